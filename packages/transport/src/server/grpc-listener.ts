import { checkDeps } from '@tikv-client/errors';
import { createHttp2Listener } from '@tikv-client/http2';
import type { Listener, PortListenerDeps } from '@tikv-client/http2';
import { createPortListener } from '@tikv-client/http2/building-blocks';
import { resolveImplementation } from '../protocol/implementation.js';
import type { GrpcImplementation } from '../protocol/implementation.js';

/** Dependencies of `createGrpcListener`. All are optional. */
export interface GrpcListenerDeps extends PortListenerDeps {
  /** The gRPC implementation to use. @default 'http2' */
  readonly implementation?: GrpcImplementation | undefined;
}

/**
 * Creates a listener that serves gRPC and HTTP/1.1 on one port.
 *
 * The protocol is detected from a connection's first bytes, or from ALPN under TLS, where h2 wins except with
 * grpc-js. `listen` rejects with a `TikvError` of code CONFIG for invalid options, and with Node's error if the address
 * cannot be bound.
 * @example
 * ```ts
 * const server = await createGrpcListener().listen(
 *   { unary: { '/demo.Echo/Say': (request) => request } },
 *   { address: '127.0.0.1:0' },
 * );
 * await server.close();
 * ```
 */
export function createGrpcListener({ implementation, ...deps }: GrpcListenerDeps = {}): Listener {
  return resolveImplementation(implementation) === 'http2' ? createHttp2Listener(deps) : createGrpcJsListener(deps);
}

/** Loads grpc-js on the first `listen`, so that programs on the default implementation never pay for it. */
function createGrpcJsListener(deps: PortListenerDeps): Listener {
  checkDeps(deps, { clock: true, logger: true });
  return {
    async listen(handlers, options) {
      const { createGrpcJsFront } = await import('./grpc/h2-front.js');
      return createPortListener(createGrpcJsFront, deps).listen(handlers, options);
    },
  };
}
