import { StatusCode, StatusError } from '@tikv-client/http2';
import type { Handlers, StreamHandler, UnaryHandler } from '@tikv-client/http2';
import { HealthCheckRequest, HealthCheckResponse, HealthListResponse } from '../gen/health.js';
import { ServingStatus } from './health-statuses.js';
import type { HealthSource } from './health-statuses.js';

/** The gRPC paths of the methods of `grpc.health.v1.Health`. */
export const healthPaths = {
  check: '/grpc.health.v1.Health/Check',
  list: '/grpc.health.v1.Health/List',
  watch: '/grpc.health.v1.Health/Watch',
} as const;

/** Creates the handlers of `grpc.health.v1.Health`. Spread them into a server's `Handlers`. */
export function healthHandlers(source: HealthSource): {
  /** The handlers of `Check` and `List`. */
  readonly unary: NonNullable<Handlers['unary']>;
  /** The handler of `Watch`. */
  readonly stream: NonNullable<Handlers['stream']>;
} {
  const check: UnaryHandler = (bytes) => {
    const status = source.status(serviceIn(bytes));
    if (status === undefined) throw new StatusError(StatusCode.NOT_FOUND, 'unknown service');
    return encodeStatus(status);
  };
  const list: UnaryHandler = () => {
    const statuses = new Map<string, HealthCheckResponse>();
    for (const service of source.services()) {
      statuses.set(service, { status: source.status(service) ?? ServingStatus.SERVICE_UNKNOWN });
    }
    return HealthListResponse.encode({ statuses }).finish();
  };
  const watch: StreamHandler = (stream) => {
    let stop: (() => void) | undefined;
    return {
      onMessage: (bytes) => {
        if (stop !== undefined) throw new StatusError(StatusCode.INVALID_ARGUMENT, 'Watch takes one request message');
        const service = serviceIn(bytes);
        let lastSent: ServingStatus | undefined;
        const sendIfChanged = () => {
          const status = source.status(service) ?? ServingStatus.SERVICE_UNKNOWN;
          if (status === lastSent) return;
          lastSent = status;
          stream.send(encodeStatus(status));
        };
        stop = source.watch(sendIfChanged);
        sendIfChanged();
      },
      onClose: () => stop?.(),
    };
  };
  return {
    unary: { [healthPaths.check]: check, [healthPaths.list]: list },
    stream: { [healthPaths.watch]: watch },
  };
}

function serviceIn(bytes: Uint8Array): string {
  try {
    return HealthCheckRequest.decode(bytes).service;
  } catch {
    throw new StatusError(StatusCode.INTERNAL, 'the health request cannot be decoded');
  }
}

function encodeStatus(status: ServingStatus): Uint8Array {
  return HealthCheckResponse.encode({ status }).finish();
}
