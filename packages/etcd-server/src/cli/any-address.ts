import type { Listener } from '@tikv-client/transport';

/** How systems refuse an address of IPv6 where they have none. */
const lacksIpv6: ReadonlySet<unknown> = new Set(['EAFNOSUPPORT', 'EADDRNOTAVAIL', 'EINVAL']);

/**
 * `0.0.0.0` stands for every address of the machine, as in etcd: charts and scripts name it where there is nothing but IPv6, too. Node
 * takes it for those of IPv4.
 */
export function atAnyAddress(listener: Listener): Listener {
  return {
    async listen(handlers, options) {
      const { address } = options;
      if (!address.startsWith('0.0.0.0:')) return listener.listen(handlers, options);
      try {
        return await listener.listen(handlers, { ...options, address: address.replace('0.0.0.0', '[::]') });
      } catch (error) {
        if (lacksIpv6.has((error as NodeJS.ErrnoException).code)) return listener.listen(handlers, options);
        throw error;
      }
    },
  };
}
