import { experimental } from '@grpc/grpc-js';
import type { ChannelOptions as GrpcChannelOptions } from '@grpc/grpc-js';

/**
 * A resolved address for grpc-js. On its own, grpc-js caches DNS results for 30 seconds and cannot cancel a TCP
 * connection attempt. This object avoids both problems: grpc-js then needs no DNS, and uses the object as the options
 * of `net.connect`, so `signal` destroys the socket in any phase.
 */
export interface DialAddress {
  readonly host: string;
  readonly port: number;
  readonly signal: AbortSignal;
}

export const endpointScheme = 'tikv-client';
const endpointsKey = 'tikv-client.endpoints';

export function withEndpoints(options: GrpcChannelOptions, addresses: readonly DialAddress[]): GrpcChannelOptions {
  return { ...options, [endpointsKey]: addresses };
}

/** Registers the scheme with grpc-js. Idempotent. */
export function registerEndpointResolver(): void {
  experimental.registerResolver(endpointScheme, EndpointResolver);
}

class EndpointResolver implements experimental.Resolver {
  readonly #addresses: readonly DialAddress[];
  readonly #listener: experimental.ResolverListener;
  #reported = false;

  constructor(_target: experimental.GrpcUri, listener: experimental.ResolverListener, options: GrpcChannelOptions) {
    const addresses: unknown = options[endpointsKey];
    this.#addresses = Array.isArray(addresses) ? (addresses as DialAddress[]) : [];
    this.#listener = listener;
  }

  updateResolution(): void {
    if (this.#reported) return;
    this.#reported = true;
    const endpoints = this.#addresses.map((address) => ({ addresses: [address] }));
    process.nextTick(() => {
      if (this.#reported) this.#listener(experimental.statusOrFromValue(endpoints), {}, null, '');
    });
  }

  destroy(): void {
    this.#reported = false;
  }

  static getDefaultAuthority(target: experimental.GrpcUri): string {
    return target.path;
  }
}
