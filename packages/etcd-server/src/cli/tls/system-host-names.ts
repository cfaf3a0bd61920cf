import { lookup, lookupService, reverse } from 'node:dns/promises';
import type { HostNames } from './client-rules.js';

/** Name resolution through the system's hosts file and DNS. A failed lookup returns no results. */
export const systemHostNames: HostNames = {
  async namesOf(address) {
    const found = await Promise.allSettled([
      lookupService(address, 0).then(({ hostname }) => [hostname]),
      reverse(address),
    ]);
    return found.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  },
  async addressesOf(name) {
    const found = await lookup(name, { all: true }).catch(() => []);
    return found.map(({ address }) => address);
  },
};
