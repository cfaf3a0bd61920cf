import type { Meter, Tracer } from '@opentelemetry/api';
import { ConfigError, checkDeps, describeValue } from '@tikv-client/errors';
import { areInterceptors, interceptorsWanted } from '@tikv-client/region-request';
import type { RpcInterceptor } from '@tikv-client/region-request';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { MinimalTransport } from '@tikv-client/transport';
import { depNames } from './options.js';
import type { HttpGet } from './server-config/http-get.js';
import type { TraceCategory } from './telemetry/spans.js';

/**
 * Dependencies of a client, passed as the second argument of `createTikvClient`. Two clients share only what is passed
 * here.
 */
export interface TikvClientDeps {
  /** Creates the connections. @default gRPC over sockets */
  readonly transport?: MinimalTransport | undefined;
  /** Source of time for deadlines and backoff. @default the system's */
  readonly clock?: Clock | undefined;
  /** Source of backoff jitter and of the choice among equal replicas. @default the system's */
  readonly random?: Random | undefined;
  /** Receives connection failures, store changes and failures of background work. @default none */
  readonly logger?: Logger | undefined;
  /** OpenTelemetry tracer, which gets a span for each attempt and its enclosing operation. @default none */
  readonly tracer?: Tracer | undefined;
  /** The kinds of work that are traced. @default all */
  readonly traceCategories?: readonly TraceCategory[] | undefined;
  /**
   * OpenTelemetry meter, which gets calls, attempts, errors, retries, lookups and the state of stores.
   * @default none
   */
  readonly meter?: Meter | undefined;
  /** Interceptors that wrap each attempt of a request. The first is outermost. @default none */
  readonly interceptors?: readonly RpcInterceptor[] | undefined;
  /**
   * Fetches from status ports and PD's HTTP API. With a custom `transport` and no `http`, a given `apiVersion` is not
   * verified, and detection and `minSafeTs` use the stores' gRPC ports.
   * @default the system's
   */
  readonly http?: HttpGet | undefined;
}

/** Validates the dependencies. @throws ConfigError that names an unknown or unusable one */
export function checkClientDeps(deps: TikvClientDeps): void {
  checkDeps(deps, depNames);
  const interceptors: unknown = deps.interceptors;
  if (interceptors !== undefined && !areInterceptors(interceptors)) {
    throw new ConfigError('deps.interceptors', `must be ${interceptorsWanted}; got ${describeValue(interceptors)}`);
  }
}
