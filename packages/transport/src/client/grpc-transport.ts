import { createHttp2Transport } from '@tikv-client/http2';
import type { Transport, TransportDeps } from '@tikv-client/http2';
import { resolveImplementation } from '../protocol/implementation.js';
import type { GrpcImplementation } from '../protocol/implementation.js';
import { createGrpcJsTransport } from './grpc/grpc-transport.js';

/** Dependencies of `createGrpcTransport`. All are optional. */
export interface GrpcTransportDeps extends TransportDeps {
  /** The gRPC implementation to use. @default 'http2' */
  readonly implementation?: GrpcImplementation | undefined;
}

/**
 * Creates a transport that opens gRPC channels over sockets.
 *
 * `open` throws a `ConfigError` for invalid options and unreadable certificates. An address must be `host:port` or,
 * except with grpc-js, `unix:PATH`. Calls to any other address fail with UNAVAILABLE.
 * @example
 * ```ts
 * const channel = createGrpcTransport().open('127.0.0.1:50051');
 * const status = await checkHealth(channel, '', { deadline: performance.now() + 1_000 });
 * channel.close();
 * ```
 */
export function createGrpcTransport({ implementation, ...deps }: GrpcTransportDeps = {}): Transport {
  return resolveImplementation(implementation) === 'http2' ? createHttp2Transport(deps) : createGrpcJsTransport(deps);
}
