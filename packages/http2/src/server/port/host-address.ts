import { isIPv4 } from 'node:net';
import { lookupHost } from '@tikv-client/runtime';

/**
 * Resolves a host name to listen on, preferring IPv4. Most systems list `::1` first for `localhost`, so a client that
 * dials 127.0.0.1 would otherwise be refused.
 */
export async function addressOfHost(name: string, lookup = lookupHost): Promise<string> {
  const addresses = await lookup(name);
  return addresses.find((address) => isIPv4(address)) ?? addresses[0]!;
}
