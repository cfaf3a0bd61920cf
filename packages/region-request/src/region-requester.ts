import type { Meter, Tracer } from '@opentelemetry/api';
import type { BackoffKind } from '@tikv-client/backoff';
import type { RegionErrorKind } from '@tikv-client/errors';
import { chain } from '@tikv-client/interceptor';
import type { Command } from '@tikv-client/kvproto';
import type { Region, RegionCache } from '@tikv-client/region-cache';
import type { CallLimits, Clock, Logger, Random } from '@tikv-client/runtime';
import { BurstPacer } from './burst-pacer.js';
import { Contexts } from './context.js';
import type { Admission } from './interceptors/admission.js';
import type { RpcInterceptor } from './interceptors/intercepted.js';
import { InterceptorWaits } from './interceptors/interceptor-wait.js';
import { requestMetrics } from './interceptors/metrics.js';
import type { ReadResponse, RegionRequest, RegionResponse, Regroup, RequestFor } from './region-message.js';
import { isRecentBuild } from './recent-build.js';
import { RegionCall } from './region-call.js';
import type { RequestCodec } from './codec/request-codec.js';
import type { RequesterParts, RequesterRpc } from './requester-parts.js';
import type { RequestGate, SendOptions } from './send-options.js';
import { tracingInterceptor } from './interceptors/tracing.js';
import type { RegionRequesterOptions } from './options.js';
import { resolveRegionRequesterOptions } from './options.js';
import type { ShardJob } from './shard/shard-job.js';
import { runShards } from './shard/shard-job.js';
import { ClusterFeatures } from './versions/cluster-features.js';
import type { StoreFeatures } from './versions/store-features.js';

/** Dependencies of `createRegionRequester`. */
export interface RegionRequesterDeps {
  readonly cache: RegionCache;
  readonly rpc: RequesterRpc;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Wrap each attempt. The first is outermost. */
  readonly interceptors?: readonly RpcInterceptor[] | undefined;
  /** Consulted before every attempt, and may delay it. */
  readonly admission?: Admission | undefined;
  /** Gets a span for each attempt. */
  readonly tracer?: Tracer | undefined;
  /** Gets the durations of attempts and backoffs, and counts of region errors and retries. */
  readonly meter?: Meter | undefined;
  /** Maps requests and responses to a keyspace. */
  readonly codec?: RequestCodec | undefined;
  /** Called with the name of each request's command, before its first attempt. */
  readonly onRequest?: ((command: string) => void) | undefined;
  /** Called for each region error, before it is handled. */
  readonly onRegionError?: ((kind: RegionErrorKind, storeId: bigint) => void) | undefined;
  /** Called after each backoff. */
  readonly onBackoff?: ((kind: BackoffKind, sleptMs: number) => void) | undefined;
}

/**
 * Sends requests to the regions that own their keys, retrying across splits, leader changes, failures and busy stores.
 * It rejects a request that can harm an older store with `InvalidArgumentError`, unless every store is known to handle it.
 */
export class RegionRequester {
  /** The features of the cluster's stores, by which a caller chooses a request that the requester will send. */
  readonly features: StoreFeatures;
  readonly #parts: RequesterParts;

  /** Use `createRegionRequester`. */
  constructor(parts: RequesterParts);
  /** For subclasses. Otherwise use `createRegionRequester`. */
  constructor(options: RegionRequesterOptions, deps: RegionRequesterDeps);
  constructor(...args: [RequesterParts] | [RegionRequesterOptions, RegionRequesterDeps]) {
    this.#parts = args.length === 1 ? args[0] : createParts(...args);
    this.features = this.#parts.features;
  }

  /** Returns a view of this requester that reports the reason of every backoff to one caller. */
  noting(hear: (kind: BackoffKind, reason: Error) => void): RegionRequester {
    const { onBackoff } = this.#parts;
    return new RegionRequester({
      ...this.#parts,
      onBackoff: (kind, sleptMs, reason) => {
        onBackoff?.(kind, sleptMs, reason);
        hear(kind, reason);
      },
    });
  }

  /**
   * Returns a view of this requester that consults `gate` before every attempt, in place of any other gate. The view's
   * calls are delegated to this object's methods.
   */
  gated(gate: RequestGate): RegionRequester {
    return new GatedRequester(this.#parts, this, gate);
  }

  get cache(): RegionCache {
    return this.#parts.cache;
  }

  /** Number of calls in progress, including those that are waiting. */
  get inFlight(): number {
    return this.#parts.running.calls;
  }

  /**
   * Sends one request to the region of `options.key`, retrying until it is served, and resolves to the result of
   * `read`. It fills in the context of the request object. A function can build the request for the region that will
   * serve it.
   *
   * Rejects with `DeadlineExceededError`, `RetriesExhaustedError`, `UndeterminedError`, a `RegionError` that a retry
   * cannot fix, `ServerError`, `BodyMissingError`, `ClosedError` or `signal.reason`.
   */
  send<Req extends RegionRequest, Res extends RegionResponse, T>(
    command: Command<Req, Res>,
    request: RequestFor<Req>,
    options: SendOptions & { readonly key: Uint8Array },
    read: ReadResponse<Res, T>,
  ): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      this.start(command, request, options, read, resolve, reject);
    });
  }

  /** Like `send`, with callbacks, for callers that create the promise themselves. Never throws. */
  start<Req extends RegionRequest, Res extends RegionResponse, T>(
    command: Command<Req, Res>,
    request: RequestFor<Req>,
    options: SendOptions & { readonly key: Uint8Array },
    read: ReadResponse<Res, T>,
    resolve: (value: T) => void,
    reject: (reason: unknown) => void,
  ): void {
    new RegionCall(
      this.#parts,
      command,
      request,
      options,
      read,
      resolve as (value: T | Regroup) => void,
      reject,
    ).start();
  }

  /**
   * Like `send`, for the exact region version by which the caller grouped its keys. If that region has changed, it
   * resolves to `regroup` after any due backoff.
   */
  sendToRegion<Req extends RegionRequest, Res extends RegionResponse, T>(
    command: Command<Req, Res>,
    request: RequestFor<Req>,
    options: SendOptions & { readonly region: Region },
    read: ReadResponse<Res, T>,
  ): Promise<T | Regroup> {
    return new Promise<T | Regroup>((resolve, reject) => {
      new RegionCall(this.#parts, command, request, options, read, resolve, reject).start();
    });
  }

  /** Sends many items in batches by region, count and size. See `ShardJob`. */
  async sendShards(job: ShardJob): Promise<void> {
    const { running, pacer } = this.#parts;
    running.calls += 1;
    try {
      const turn = pacer.turn(running.calls);
      if (turn !== undefined) await turn;
      await runShards(job, this.#parts);
    } finally {
      running.calls -= 1;
    }
  }
}

/** Adds a gate to the options of each call and delegates it, so that a subclass or a spy of the inner requester sees the call. */
class GatedRequester extends RegionRequester {
  readonly #inner: RegionRequester;
  readonly #gate: RequestGate;

  constructor(parts: RequesterParts, inner: RegionRequester, gate: RequestGate) {
    super(parts);
    this.#inner = inner;
    this.#gate = gate;
  }

  override noting(hear: (kind: BackoffKind, reason: Error) => void): RegionRequester {
    return this.#inner.noting(hear).gated(this.#gate);
  }

  override gated(gate: RequestGate): RegionRequester {
    return this.#inner.gated(gate);
  }

  override send: RegionRequester['send'] = (command, request, options, read) =>
    this.#inner.send(command, request, this.#withGate(options), read);

  override start: RegionRequester['start'] = (command, request, options, read, resolve, reject) =>
    this.#inner.start(command, request, this.#withGate(options), read, resolve, reject);

  override sendToRegion: RegionRequester['sendToRegion'] = (command, request, options, read) =>
    this.#inner.sendToRegion(command, request, this.#withGate(options), read);

  override sendShards(job: ShardJob): Promise<void> {
    return this.#inner.sendShards(job);
  }

  #withGate<Options extends SendOptions>(options: Options): Options {
    // In V8, `{ ...options, gate }` costs as much as the rest of a snapshot get, because it adds a property after a spread.
    // Frequent callers declare `gate`, which allows the cheapest copy.
    const gated: { gate?: RequestGate | undefined } & Options =
      'gate' in options ? { ...options } : { gate: undefined, ...options };
    gated.gate = this.#gate;
    return gated;
  }
}

function both<A, B>(
  first: ((a: A, b: B) => void) | undefined,
  second: ((a: A, b: B) => void) | undefined,
): ((a: A, b: B) => void) | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  return (a, b) => {
    first(a, b);
    second(a, b);
  };
}

/** Creates a requester on top of a region cache and store connections. It needs no closing. */
export function createRegionRequester(options: RegionRequesterOptions, deps: RegionRequesterDeps): RegionRequester {
  return new RegionRequester(options, deps);
}

function createParts(options: RegionRequesterOptions, deps: RegionRequesterDeps): RequesterParts {
  const resolved = resolveRegionRequesterOptions(options);
  const { cache, rpc, clock, random, logger, codec, tracer, meter } = deps;
  const forget = rpc.onHealthFeedback((_, { health }) => {
    if (health !== undefined) cache.stores.reported(health.storeId, health.slowScore);
  });
  cache.closing.addEventListener('abort', forget, { once: true });
  const metrics = meter === undefined ? undefined : requestMetrics(meter, clock);
  const tracing = tracer === undefined ? undefined : tracingInterceptor(tracer, clock);
  const layers = [...(deps.interceptors ?? []), tracing, metrics?.interceptor].filter((layer) => layer !== undefined);
  const probe = async (limits: CallLimits): Promise<boolean> => isRecentBuild(parts, limits);
  const parts: RequesterParts = {
    cache,
    rpc,
    clock,
    random,
    codec,
    onRequest: deps.onRequest,
    onRegionError: both(deps.onRegionError, metrics?.onRegionError),
    onBackoff: both(deps.onBackoff, metrics?.onBackoff),
    onRetried: metrics?.onRetried,
    onStaleRead: metrics?.onStaleRead,
    running: { calls: 0 },
    pacer: new BurstPacer(clock),
    options: resolved,
    contexts: new Contexts({ ...resolved, keyspaceId: codec?.keyspaceId }, resolved.attemptTimeoutMs),
    features: new ClusterFeatures({ stores: cache.stores, isRecentBuild: probe, clock, logger }),
    interceptors: layers.length === 0 ? undefined : chain(...layers),
    admission: deps.admission,
    waits: new InterceptorWaits(clock, cache.closing),
  };
  return parts;
}
