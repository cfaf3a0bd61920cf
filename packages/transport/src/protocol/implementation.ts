import { ConfigError, describeValue } from '@tikv-client/errors';

/** The name of a gRPC implementation: `@tikv-client/http2` or `@grpc/grpc-js`. */
export type GrpcImplementation = 'http2' | 'grpc-js';

const defaultImplementation: GrpcImplementation = 'http2';

/** Applies the default. Throws a `ConfigError` for an unknown name. */
export function resolveImplementation(requested: GrpcImplementation | undefined): GrpcImplementation {
  const implementation = requested ?? defaultImplementation;
  if (implementation === 'http2' || implementation === 'grpc-js') return implementation;
  throw new ConfigError('implementation', `must be 'http2' or 'grpc-js', got ${describeValue(implementation)}`);
}
