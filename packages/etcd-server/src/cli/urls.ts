import { isIP } from 'node:net';
import { FlagError } from './parse-flags.js';

/** @throws FlagError unless a listen URL has an IP address or `localhost` as its host, or is a Unix socket */
export function requireAddress(url: string): void {
  const { host, scheme } = partsOf(url);
  if (scheme.startsWith('unix') || host === 'localhost' || isIP(host) !== 0) return;
  throw new FlagError(`expected IP in URL for binding (${url})`);
}

/** Returns true for a URL such as `http://:2379`, which cannot be dialed. */
export function lacksHost(url: string): boolean {
  const { host, scheme } = partsOf(url);
  return !scheme.startsWith('unix') && host === '';
}

/** Returns a URL's host, without IPv6 brackets. */
export function hostOf(url: string): string {
  return partsOf(url).host;
}

/** Splits a comma-separated list, and drops whitespace and empty items. */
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
