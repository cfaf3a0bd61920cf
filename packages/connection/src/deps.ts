import type { Meter, Tracer } from '@opentelemetry/api';
import type { ChangeFeedSnapshot, FeedObserver } from '@tikv-client/change-feed';
import { ConfigError, checkDeps, describeValue } from '@tikv-client/errors';
import type { RegionLoader } from '@tikv-client/region-cache';
import { areInterceptors, interceptorsWanted } from '@tikv-client/region-request';
import type { RpcInterceptor } from '@tikv-client/region-request';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { MinimalTransport } from '@tikv-client/transport';
import type { HttpGet } from './server-config/http-get.js';

/** The dependencies that `connect` and `createTikvClient` have in common. */
export interface SharedDeps {
  /** Creates the connections. @default gRPC over sockets */
  readonly transport?: MinimalTransport | undefined;
  /** Source of time for deadlines and backoff. @default the system's */
  readonly clock?: Clock | undefined;
  /** Source of backoff jitter and of the choice among equal replicas. @default the system's */
  readonly random?: Random | undefined;
  /** Receives connection failures, store changes and failures of background work. @default none */
  readonly logger?: Logger | undefined;
  /** Interceptors that wrap each attempt of a request. The first is outermost. @default none */
  readonly interceptors?: readonly RpcInterceptor[] | undefined;
  /**
   * Fetches from status ports and PD's HTTP API. With a custom `transport` and no `http`, a given `apiVersion` is not
   * verified, and detection and `minSafeTs` use the stores' gRPC ports.
   * @default the system's
   */
  readonly http?: HttpGet | undefined;
}

/** Dependencies of `connect`. Two connections share only what is passed here. */
export interface ConnectionDeps extends SharedDeps {
  /** Records metrics and spans. `createTelemetry` of `@tikv-client/telemetry` creates it. @default none */
  readonly telemetry?: ConnectionTelemetry | undefined;
}

/** The hooks through which a connection is measured and traced. */
export interface ConnectionTelemetry {
  readonly meter: Meter | undefined;
  /** The tracer for attempts. */
  readonly requestTracer: Tracer | undefined;
  /** The interceptors for transactional requests. */
  interceptors(): readonly RpcInterceptor[];
  ofRegions(loader: RegionLoader): RegionLoader;
  /** Observes change feeds until `closing` is aborted. */
  ofFeeds(feeds: () => readonly ChangeFeedSnapshot[], closing: AbortSignal): FeedObserver | undefined;
}

/** Validates the dependencies. @throws ConfigError that names an unknown or unusable one */
export function checkSharedDeps(deps: SharedDeps, names: Readonly<Record<string, true>>): void {
  checkDeps(deps, names);
  const interceptors: unknown = deps.interceptors;
  if (interceptors !== undefined && !areInterceptors(interceptors)) {
    throw new ConfigError('deps.interceptors', `must be ${interceptorsWanted}; got ${describeValue(interceptors)}`);
  }
}
