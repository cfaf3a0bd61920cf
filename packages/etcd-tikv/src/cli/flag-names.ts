import { ConfigError } from '@tikv-client/errors';
import { messageOf, peerTlsFlags, withFlagNames } from '@tikv-client/etcd-raft/internal';

/** The flag that sets each library option. */
const flagOfOption: Readonly<Record<string, string>> = {
  url: '--pd',
  pd: '--pd',
  store: '--store',
  peerUrl: '--initial-advertise-peer-urls',
  peerAddresses: '--listen-peer-urls',
  maxCommandBytes: '--max-command-bytes',
  maxReadBytes: '--max-read-bytes',
  'retention.ms': '--auto-compaction-retention',
  'retention.count': '--auto-compaction-retention',
  'services.maxRequestBytes': '--max-request-bytes',
};

/** Returns an error's message with flags in place of library options. */
export function messageWithFlags(error: unknown): string {
  const message = messageOf(error);
  if (!(error instanceof ConfigError)) return withFlagNames(message, peerTlsFlags);
  const { field } = error;
  const name = flagOfOption[field] ?? field.replace(/^url\./, '--pd parameter ');
  return name + message.slice(field.length);
}
