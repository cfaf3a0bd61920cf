import { addressOfUrl } from '@tikv-client/replication/internal';
import { isIP } from 'node:net';

/** Resolves a host name to its IP address. Rejects if the name is unknown. */
export type AddressOf = (host: string) => Promise<string>;

export function sameUrls(left: readonly string[], right: readonly string[]): boolean {
  return sorted(left) === sorted(right);
}

/**
 * Whether two lists of URLs resolve to the same addresses. As in etcd, equal strings need no DNS lookup, and
 * `localhost` is never resolved.
 */
export async function resolveToSame(
  left: readonly string[],
  right: readonly string[],
  addressOf: AddressOf,
): Promise<boolean> {
  if (sameUrls(left, right)) return true;
  if (left.length !== right.length) return false;
  const [one, other] = await Promise.all(
    [left, right].map((urls) => Promise.all(urls.map((url) => resolved(url, addressOf)))),
  );
  return sameUrls(one!, other!);
}

async function resolved(url: string, addressOf: AddressOf): Promise<string> {
  const { address, isSecure } = addressOfUrl(url);
  const [, host = '', port = ''] = /^\[?(.*?)\]?:(\d+)$/s.exec(address) ?? [];
  if (address.startsWith('unix:') || host === 'localhost') return url;
  const found = isIP(host) === 0 ? await addressOf(host).catch(() => host) : host;
  // An IPv6 address has several spellings, which `URL` normalizes.
  const { hostname } = new URL(`http://${isIP(found) === 6 ? `[${found}]` : found}`);
  return `${isSecure ? 'https' : 'http'}://${hostname}:${port}`;
}

function sorted(urls: readonly string[]): string {
  return Array.from(urls).sort().join();
}
