import type { Meter, Tracer } from '@opentelemetry/api';
import type { ChangeFeedSnapshot, FeedObserver } from '@tikv-client/change-feed';
import { ConfigError, checkDeps } from '@tikv-client/errors';
import { openRawClient } from '@tikv-client/rawkv';
import type { RawClient, RawClientOptions, RawConnection } from '@tikv-client/rawkv';
import type { RegionLoader } from '@tikv-client/region-cache';
import type { RpcInterceptor } from '@tikv-client/region-request';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { createTxnClient } from '@tikv-client/txnkv';
import type { ObserveWork, TxnClient, TxnClientOptions, TxnConnection } from '@tikv-client/txnkv';
import { feedMetrics } from './feed-metrics.js';
import { ObservedLoader } from './observed-loader.js';
import { observedOracle } from './observed-oracle.js';
import { ObservedRawClient } from './observed-raw-client.js';
import { traceCategories, txnSpans } from './spans.js';
import type { TraceCategory } from './spans.js';
import { txnMetrics } from './txn-metrics.js';
import { txnRequestMetrics } from './txn-request-metrics.js';

/** Where metrics and spans go. */
export interface TelemetryOptions {
  /** OpenTelemetry tracer, which gets a span for each attempt and its enclosing operation. @default none */
  readonly tracer?: Tracer | undefined;
  /** The kinds of work that are traced. @default all */
  readonly traceCategories?: readonly TraceCategory[] | undefined;
  /**
   * OpenTelemetry meter, which gets calls, attempts, errors, retries, lookups and the state of stores.
   * @default none
   */
  readonly meter?: Meter | undefined;
}

/**
 * Wraps a client's components for metrics and tracing. Without a meter or tracer they are left unwrapped, at no cost.
 */
export class Telemetry {
  /** The tracer for attempts, if that category is enabled. */
  readonly requestTracer: Tracer | undefined;
  readonly meter: Meter | undefined;
  readonly #tracer: Tracer | undefined;
  readonly #categories: readonly TraceCategory[];
  readonly #clock: Clock;

  /** Throws `ConfigError` for an unknown trace category. */
  constructor({ meter, tracer, traceCategories: wanted = traceCategories }: TelemetryOptions, clock: Clock) {
    if (
      !Array.isArray(wanted) ||
      wanted.some((one: unknown) => !(traceCategories as readonly unknown[]).includes(one))
    ) {
      throw new ConfigError('traceCategories', `takes a list of ${traceCategories.join(', ')}`);
    }
    this.meter = meter;
    this.#tracer = tracer;
    this.#categories = wanted;
    this.#clock = clock;
    this.requestTracer = wanted.includes('requests') ? tracer : undefined;
  }

  /** The interceptors for transactional requests. */
  interceptors(): readonly RpcInterceptor[] {
    return this.meter === undefined ? [] : [txnRequestMetrics(this.meter, this.#clock)];
  }

  /** The wrapper for transactional work that spans several requests. */
  #ofTransactions(): ObserveWork | undefined {
    const measure = this.meter === undefined ? undefined : txnMetrics(this.meter, this.#clock);
    const isTraced = this.#categories.includes('commits') || this.#categories.includes('locks');
    const span = this.#tracer === undefined || !isTraced ? undefined : txnSpans(this.#tracer, this.#categories);
    if (measure === undefined || span === undefined) return measure ?? span;
    return async (about, work) => span(about, async () => measure(about, work));
  }

  ofRegions(loader: RegionLoader): RegionLoader {
    const tracer = this.#categories.includes('regions') ? this.#tracer : undefined;
    const meter = this.meter;
    if (meter === undefined && tracer === undefined) return loader;
    return new ObservedLoader(loader, { meter, tracer, clock: this.#clock });
  }

  /** Measures change feeds until `closing` is aborted. */
  ofFeeds(feeds: () => readonly ChangeFeedSnapshot[], closing: AbortSignal): FeedObserver | undefined {
    return this.meter && feedMetrics(this.meter, { feeds, clock: this.#clock, closing });
  }

  /** Like `openRawClient` of `rawkv`, but the client's calls are measured. */
  openRawClient(connection: RawConnection, options: RawClientOptions = {}): RawClient {
    const { meter } = this;
    if (meter === undefined) return openRawClient(connection, options);
    checkConnection(connection, 'attachRaw');
    return connection.attachRaw(options, (merged, deps) => new ObservedRawClient(merged, deps, meter));
  }

  /** Like `openTxnClient` of `txnkv`, but the client's calls are measured and traced. */
  openTxnClient(connection: TxnConnection, options: TxnClientOptions = {}): TxnClient {
    checkConnection(connection, 'attachTxn');
    return connection.attachTxn(options, (merged, deps) => {
      const oracle = this.meter === undefined ? deps.oracle : observedOracle(deps.oracle, this.meter, this.#clock);
      return createTxnClient(merged, { ...deps, oracle, observe: this.#ofTransactions() });
    });
  }
}

function checkConnection<T>(connection: T | undefined, method: keyof T): void {
  if (typeof connection?.[method] !== 'function')
    throw new ConfigError('connection', 'must be the result of await connect() of @tikv-client/connection');
}

/**
 * Creates the telemetry of a connection. Pass it to `connect`, and open the clients with its methods.
 * @throws ConfigError for an unknown option or trace category
 */
export function createTelemetry(options: TelemetryOptions, clock: Clock = systemClock): Telemetry {
  checkDeps(options, { meter: true, tracer: true, traceCategories: true });
  return new Telemetry(options, clock);
}
