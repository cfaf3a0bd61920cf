import { parseConnectionUrl } from 'tikv-client';
import type { TikvClientOptions } from 'tikv-client';
import { CommandError } from '../command-error.js';

export interface ConnectionFlags {
  readonly url?: string;
}

/**
 * The maximum size of a key and its value together. Such a pair fits in a line of a dump. The limit is far above TiKV's
 * default, so in practice the store decides what is too large.
 */
export const maxPairBytes = 64 * 2 ** 20;

/** The client's options from `--url` or `TIKV_URL`. There is no default address: a command must never reach a cluster by accident. */
export function clientOptions(
  flags: ConnectionFlags,
  env: Readonly<Record<string, string | undefined>>,
): TikvClientOptions {
  const url = (flags.url ?? env['TIKV_URL'] ?? '').trim();
  if (url === '') {
    throw new CommandError(
      'usage',
      'no cluster is named. Set --url or TIKV_URL to tikv://HOST:PORT, the address of PD',
    );
  }
  const options: TikvClientOptions = /^(?!https?:)[a-z]+:\/\//i.test(url) ? parseConnectionUrl(url) : { pd: url };
  return {
    ...options,
    raw: { ...options.raw, maxEntryBytes: maxPairBytes },
    // Other clients store empty values, and a dump or a scan must not treat those keys as absent.
    txn: { ...options.txn, maxEntryBytes: maxPairBytes, allowEmptyValues: true },
  };
}
