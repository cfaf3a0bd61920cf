import dns from 'node:dns';
import { connect, isIP } from 'node:net';
import type { LookupFunction, Socket, TcpNetConnectOpts } from 'node:net';
import { SharedLookups } from './shared-lookups.js';

// These belong to the whole process, as the threads that run the lookups do.
const addresses = new SharedLookups(systemAddresses);
const names = new SharedLookups(async (address) => [(await dns.promises.lookupService(address, 0)).hostname]);

/**
 * Resolves a host name to its IP addresses with `dns.lookup`, as `net.connect` does. Concurrent lookups of one name are
 * shared, so one slow name delays no other. `signal` ends the wait, but not the system's lookup.
 *
 * Rejects as `dns.lookup` does, with a code such as `ENOTFOUND` or `EAI_AGAIN`, or with the signal's reason.
 */
export async function lookupHost(host: string, signal?: AbortSignal): Promise<string[]> {
  return isIP(host) === 0 ? addresses.get(host, signal) : [host];
}

/**
 * Resolves an IP address to its host names: those in DNS, and the one that the system's resolver returns. A failed
 * lookup finds no names. Rejects only with the signal's reason.
 */
export async function lookupAddress(address: string, signal?: AbortSignal): Promise<string[]> {
  signal?.throwIfAborted();
  // DNS goes first. It needs no thread, so a caller that stops waiting for a slow reverse zone leaves none occupied.
  const resolver = new dns.promises.Resolver();
  const cancel = (): void => resolver.cancel();
  signal?.addEventListener('abort', cancel);
  const inDns = await resolver.reverse(address).catch(() => []);
  signal?.removeEventListener('abort', cancel);
  const ofSystem = await names.get(address, signal).catch(() => []);
  signal?.throwIfAborted();
  return [...new Set([...ofSystem, ...inDns])];
}

/** Opens a TCP connection as `net.connect` does, but shares its lookup as `lookupHost` does. */
export function connectToHost(options: Omit<TcpNetConnectOpts, 'lookup' | 'family' | 'hints'>): Socket {
  const closed = new AbortController();
  const lookup: LookupFunction = (host, { all }, report) => {
    const onFound = (found: readonly string[]): void => {
      const entries = found.map((address) => ({ address, family: isIP(address) }));
      if (all === true) return report(null, entries);
      const { address, family } = entries.find((entry) => entry.family === 4) ?? entries[0]!;
      report(null, address, family);
    };
    lookupHost(host, closed.signal).then(onFound, (error: Error) => report(error, []));
  };
  return connect({ ...options, lookup }).once('close', () => closed.abort());
}

function systemAddresses(host: string): Promise<string[]> {
  // With `ADDRCONFIG`, a machine without IPv6 does not wait for AAAA records. It would also hide ::1 there.
  const hints = process.platform === 'win32' || /\blocalhost\.?$/i.test(host) ? 0 : dns.ADDRCONFIG;
  return new Promise((resolve, reject) => {
    dns.lookup(host, { all: true, hints }, (error, found) => {
      if (error) reject(error);
      else resolve(found.map(({ address }) => address));
    });
  });
}
