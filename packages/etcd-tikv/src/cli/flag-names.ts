import { ConfigError } from '@tikv-client/errors';
import { FlagError, etcdMessageOf, withFlagNames } from '@tikv-client/etcd-server/internal/cli';
import type { Listener } from '@tikv-client/transport';

/** The sources of the TLS options for connections to TiKV. */
export const pdTlsFlags = {
  ca: 'the parameter ca of --pd',
  cert: 'the parameter cert of --pd',
  key: 'the parameter key of --pd',
};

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
  const message = etcdMessageOf(error);
  if (!(error instanceof ConfigError))
    return withFlagNames(message, pdTlsFlags).replace(
      '; startTimeoutMs sets',
      '; --pd=tikv://HOST:PORT?startTimeoutMs=MS sets',
    );
  const { field } = error;
  const name = flagOfOption[field] ?? field.replace(/^(?:url|tls)\./, '--pd parameter ');
  return name + message.slice(field.length);
}

/** Wraps a listener so that its errors about TLS files name the flags that start with `--${prefix}`. */
export function listenerWithFlagNames(listener: Listener, prefix: '' | 'peer-'): Listener {
  const flagOfFile: Readonly<Record<string, string>> = {
    'tls.cert': 'cert-file',
    'tls.key': 'key-file',
    'tls.clientCa': 'trusted-ca-file',
  };
  return {
    async listen(handlers, options) {
      try {
        return await listener.listen(handlers, options);
      } catch (error) {
        if (!(error instanceof ConfigError)) throw error;
        const message = error.message.replaceAll(
          /\btls\.(?:cert|key|clientCa)\b/g,
          (option) => `--${prefix}${flagOfFile[option]}`,
        );
        throw new FlagError(message, { cause: error });
      }
    },
  };
}
