import { lookup, lookupService, Resolver } from 'node:dns/promises';
import { readFile } from 'node:fs/promises';
import { connect, isIP } from 'node:net';
import type { LookupFunction, Socket, TcpNetConnectOpts } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { NameResolver } from './name-resolver.js';
import type { ResolverSettings } from './resolver-config.js';

/** There is one resolver, because the threads that run `getaddrinfo` belong to the whole process. */
const resolver = new NameResolver({
  readSettings: () => readSettings().catch(() => undefined),
  createClient: (options) => new Resolver(options),
  getaddrinfo: async (host) => (await lookup(host, { all: true })).map(({ address }) => address),
  getnameinfo: async (address) => [(await lookupService(address, 0)).hostname],
});

/**
 * Resolves a host name to its IP addresses, by the system's hosts file, search domains and name servers. Concurrent
 * lookups of one name are shared. On Linux, a slow name delays no other name, and a lookup that `signal` has cancelled
 * does not keep the process alive.
 *
 * Rejects as `dns.lookup` does, with the code `ENOTFOUND` or `EAI_AGAIN`, or with the signal's reason.
 */
export function lookupHost(host: string, signal?: AbortSignal): Promise<string[]> {
  return resolver.addressesOf(host, signal);
}

/** Resolves an IP address to its host names, in the manner of `lookupHost`. A failed lookup finds no names. */
export function lookupAddress(address: string, signal?: AbortSignal): Promise<string[]> {
  return resolver.namesOf(address, signal);
}

/** Opens a TCP connection as `net.connect` does, but with `lookupHost`. Destroying the socket cancels the lookup. */
export function connectToHost(options: Omit<TcpNetConnectOpts, 'lookup' | 'family' | 'hints'>): Socket {
  const closed = new AbortController();
  const lookUp: LookupFunction = (host, { all }, report) => {
    const onFound = (addresses: readonly string[]): void => {
      const v4 = addresses.filter((address) => isIP(address) === 4);
      const usable = v4.length === 0 || (all === true && hasIpv6()) ? addresses : v4;
      const entries = usable.map((address) => ({ address, family: isIP(address) }));
      if (all === true) report(null, entries);
      else report(null, entries[0]!.address, entries[0]!.family);
    };
    lookupHost(host, closed.signal).then(onFound, (error: Error) => report(error, []));
  };
  return connect({ ...options, lookup: lookUp }).once('close', () => closed.abort());
}

/** The test that `net.connect` asks of libc with `AI_ADDRCONFIG`. */
function hasIpv6(): boolean {
  try {
    return Object.values(networkInterfaces()).some((all) => all?.some((one) => one.family === 'IPv6' && !one.internal));
  } catch {
    // Some sandboxes hide the interfaces.
    return true;
  }
}

async function readSettings(): Promise<ResolverSettings | undefined> {
  // Other systems keep their settings elsewhere, and other runtimes have their own resolvers.
  if (process.platform !== 'linux' || 'bun' in process.versions || 'deno' in process.versions) return undefined;
  const [hosts, nsswitch, resolvConf] = await Promise.all(['hosts', 'nsswitch.conf', 'resolv.conf'].map(readEtc));
  if (resolvConf === undefined) return undefined;
  const { LOCALDOMAIN: localDomain, RES_OPTIONS: resOptions } = process.env;
  return { hosts, nsswitch, resolvConf, localDomain, resOptions, hostName: hostname() };
}

async function readEtc(name: string): Promise<string | undefined> {
  try {
    return await readFile(`/etc/${name}`, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
