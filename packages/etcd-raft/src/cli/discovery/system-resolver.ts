import { lookupHost } from '@tikv-client/runtime';
import { resolveSrv } from 'node:dns/promises';
import { isIPv4 } from 'node:net';
import type { Resolver } from './srv-records.js';

/** The system's DNS resolver, with Go's error messages. */
export const systemResolver: Resolver = {
  services: async (name) => {
    const records = await resolveSrv(name).catch((error: unknown) => {
      throw explained(name, error);
    });
    return records.map((record) => ({ host: record.name, port: record.port }));
  },
  address: async (host) => {
    const addresses = await lookupHost(host).catch((error: unknown) => {
      throw explained(host, error);
    });
    return addresses.find((address) => isIPv4(address)) ?? addresses[0]!;
  },
};

function explained(name: string, cause: unknown): Error {
  const { code = String(cause) } = cause as NodeJS.ErrnoException;
  return new Error(`lookup ${name}: ${code === 'ENOTFOUND' || code === 'ENODATA' ? 'no such host' : code}`, { cause });
}
