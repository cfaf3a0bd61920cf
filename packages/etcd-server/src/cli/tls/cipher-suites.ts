import { FlagError } from '../parse-flags.js';

const ecdhe = (suite: string): readonly (readonly [string, string])[] =>
  ['RSA', 'ECDSA'].map((key) => [`TLS_ECDHE_${key}_WITH_${suite}`, `ECDHE-${key}`]);

/** OpenSSL's names of cipher suites, by Go's names. */
const openSslNames: ReadonlyMap<string, string> = new Map([
  ...Object.entries({
    AES_128_CBC_SHA: 'AES128-SHA',
    AES_256_CBC_SHA: 'AES256-SHA',
    AES_128_CBC_SHA256: 'AES128-SHA256',
    AES_128_GCM_SHA256: 'AES128-GCM-SHA256',
    AES_256_GCM_SHA384: 'AES256-GCM-SHA384',
    CHACHA20_POLY1305: 'CHACHA20-POLY1305',
    CHACHA20_POLY1305_SHA256: 'CHACHA20-POLY1305',
    RC4_128_SHA: 'RC4-SHA',
    '3DES_EDE_CBC_SHA': 'DES-CBC3-SHA',
  }).flatMap(([suite, name]) =>
    ecdhe(suite).map(([whole, exchange]): [string, string] => [whole, `${exchange}-${name}`]),
  ),
  ['TLS_RSA_WITH_AES_128_CBC_SHA', 'AES128-SHA'],
  ['TLS_RSA_WITH_AES_256_CBC_SHA', 'AES256-SHA'],
  ['TLS_RSA_WITH_AES_128_CBC_SHA256', 'AES128-SHA256'],
  ['TLS_RSA_WITH_AES_128_GCM_SHA256', 'AES128-GCM-SHA256'],
  ['TLS_RSA_WITH_AES_256_GCM_SHA384', 'AES256-GCM-SHA384'],
  ['TLS_RSA_WITH_RC4_128_SHA', 'RC4-SHA'],
  ['TLS_RSA_WITH_3DES_EDE_CBC_SHA', 'DES-CBC3-SHA'],
]);
/** The TLS 1.3 suites. They are always enabled, as in Go. */
const always = ['TLS_AES_128_GCM_SHA256', 'TLS_AES_256_GCM_SHA384', 'TLS_CHACHA20_POLY1305_SHA256'];

/**
 * Converts `--cipher-suites` to an OpenSSL cipher list. Returns `undefined` for OpenSSL's default.
 * @throws FlagError for a name that Go does not have
 */
export function cipherList(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  const chosen = names.flatMap((name) => {
    const found = openSslNames.get(name);
    if (found === undefined && !always.includes(name)) {
      throw new FlagError(`unexpected TLS cipher suite ${JSON.stringify(name)}`);
    }
    return found ?? [];
  });
  return [...always, ...chosen].join(':');
}
