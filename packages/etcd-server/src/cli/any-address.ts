import type { Listener } from '@tikv-client/transport';

/** The errors of binding an IPv6 address on a system without IPv6. */
const lacksIpv6: ReadonlySet<unknown> = new Set(['EAFNOSUPPORT', 'EADDRNOTAVAIL', 'EINVAL']);

/**
 * Makes `0.0.0.0` listen on both IPv4 and IPv6, as in etcd. Helm charts and scripts use it even on IPv6-only hosts, but
 * Node binds it to IPv4 only.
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
