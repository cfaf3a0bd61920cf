import type { Meter, Tracer } from '@opentelemetry/api';
import { ConfigError, checkDeps, describeValue } from '@tikv-client/errors';
import { areInterceptors, interceptorsWanted } from '@tikv-client/region-request';
import type { RpcInterceptor } from '@tikv-client/region-request';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { MinimalTransport } from '@tikv-client/transport';
import { depNames } from './options.js';
import type { HttpGet } from './server-config/http-get.js';
import type { TraceCategory } from './telemetry/spans.js';

/** What a client works with; all default to the system's. Nothing is shared between two clients that is not passed here. */
export interface TikvClientDeps {
  /** Makes the connections. @default gRPC over sockets */
  readonly transport?: MinimalTransport | undefined;
  /** Time, deadlines and pauses. @default the system's */
  readonly clock?: Clock | undefined;
  /** Jitter of pauses, and choice among equal replicas. @default the system's */
  readonly random?: Random | undefined;
  /** Hears of connections that fail, stores that move, and what goes on behind the caller's back. @default nobody */
  readonly logger?: Logger | undefined;
  /** A span for every attempt, and for what they belong to. */
  readonly tracer?: Tracer | undefined;
  /** What the tracer sees. @default all of it */
  readonly traceCategories?: readonly TraceCategory[] | undefined;
  /** Calls, attempts, errors, retries, lookups, and the state of stores. */
  readonly meter?: Meter | undefined;
  /** Around every attempt, the first outermost. */
  readonly interceptors?: readonly RpcInterceptor[] | undefined;
  /** For the stores' status ports. With a `transport` of one's own and without this, the API version is not asked for. */
  readonly http?: HttpGet | undefined;
}

/** @throws ConfigError that names what is unknown, or cannot do its work */
export function checkClientDeps(deps: TikvClientDeps): void {
  checkDeps(deps, depNames);
  const interceptors: unknown = deps.interceptors;
  if (interceptors !== undefined && !areInterceptors(interceptors)) {
    throw new ConfigError('deps.interceptors', `must be ${interceptorsWanted}; got ${describeValue(interceptors)}`);
  }
}
