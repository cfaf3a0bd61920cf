import { lookup, resolveSrv } from 'node:dns/promises';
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
    const { address } = await lookup(host, { verbatim: false }).catch((error: unknown) => {
      throw explained(host, error);
    });
    return address;
  },
};

function explained(name: string, cause: unknown): Error {
  const { code = String(cause) } = cause as NodeJS.ErrnoException;
  return new Error(`lookup ${name}: ${code === 'ENOTFOUND' || code === 'ENODATA' ? 'no such host' : code}`, { cause });
}
