import { checkDeps } from '@tikv-client/errors';
import { createHttp2Listener } from '@tikv-client/http2';
import type { Listener, PortListenerDeps } from '@tikv-client/http2';
import { createPortListener } from '@tikv-client/http2/building-blocks';
import { settleImplementation } from '../protocol/implementation.js';
import type { GrpcImplementation } from '../protocol/implementation.js';

export interface GrpcListenerDeps extends PortListenerDeps {
  /** @default 'http2' */
  readonly implementation?: GrpcImplementation | undefined;
}

/**
 * gRPC (HTTP/2) and HTTP/1.1 on one port. Plain connections are told apart by their first bytes; under TLS by ALPN, where
 * http/1.1 wins if it is offered, and by first bytes without ALPN. `listen` rejects with a `TikvError` of code CONFIG for bad
 * options and with Node's error when the address cannot be bound.
 */
export function createGrpcListener({ implementation, ...deps }: GrpcListenerDeps = {}): Listener {
  return settleImplementation(implementation) === 'http2' ? createHttp2Listener(deps) : createGrpcJsListener(deps);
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
