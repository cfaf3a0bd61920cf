import { isIP } from 'node:net';
import { FlagError } from './parse-flags.js';

/** @throws FlagError unless the host of a URL to listen at is an address */
export function requireAddress(url: string): void {
  const { host, scheme } = partsOf(url);
  if (scheme.startsWith('unix') || host === 'localhost' || isIP(host) !== 0) return;
  throw new FlagError(`expected IP in URL for binding (${url})`);
}

/** True for a URL like `http://:2379`, which nobody can dial. */
export function lacksHost(url: string): boolean {
  const { host, scheme } = partsOf(url);
  return !scheme.startsWith('unix') && host === '';
}

/** Without the brackets of IPv6. */
export function hostOf(url: string): string {
  return partsOf(url).host;
}

/** What stands between commas. */
export function listOf(written: string): string[] {
  return written
    .split(',')
    .map((url) => url.trim())
    .filter((url) => url !== '');
}

function partsOf(url: string): { readonly scheme: string; readonly address: string; readonly host: string } {
  const at = url.indexOf('://');
  const address = url.slice(at + 3);
  return { scheme: url.slice(0, at), address, host: address.replace(/:\d*$/, '').replaceAll(/[[\]]/g, '') };
}
