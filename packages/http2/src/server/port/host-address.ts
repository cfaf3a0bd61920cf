import { lookup } from 'node:dns/promises';

/**
 * Resolves a host name to listen on, preferring IPv4. Most systems list `::1` first for `localhost`, so a client that
 * dials 127.0.0.1 would otherwise be refused.
 */
export async function addressOfHost(name: string): Promise<string> {
  return (await lookup(name, { verbatim: false })).address;
}
