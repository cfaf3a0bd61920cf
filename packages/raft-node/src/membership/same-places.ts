import { isIP } from 'node:net';
import { placeOfUrl } from './peer-urls.js';

/** The address that connections to a host go to. Rejects where nobody knows it. */
export type AddressOf = (host: string) => Promise<string>;

export function sameUrls(left: readonly string[], right: readonly string[]): boolean {
  return sorted(left) === sorted(right);
}

/**
 * Whether URLs lead to the same places, although one list may name hosts and the other their addresses. As in etcd, equal texts need no
 * name server, and `localhost` is never an address.
 */
export async function leadToSame(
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
  const { address, isSecure } = placeOfUrl(url);
  const [, host = '', port = ''] = /^\[?(.*?)\]?:(\d+)$/s.exec(address) ?? [];
  if (address.startsWith('unix:') || host === 'localhost') return url;
  const found = isIP(host) === 0 ? await addressOf(host).catch(() => host) : host;
  // An address of IPv6 can be written in several ways.
  const { hostname } = new URL(`http://${isIP(found) === 6 ? `[${found}]` : found}`);
  return `${isSecure ? 'https' : 'http'}://${hostname}:${port}`;
}

function sorted(urls: readonly string[]): string {
  return Array.from(urls).sort().join();
}
