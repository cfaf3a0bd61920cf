import type { Meter, Tracer } from '@opentelemetry/api';
import { ConfigError } from '@tikv-client/errors';
import { createRawClient } from '@tikv-client/rawkv';
import type { RawClient, RawClientDeps, RawClientOptions } from '@tikv-client/rawkv';
import type { RegionLoader } from '@tikv-client/region-cache';
import type { RpcInterceptor } from '@tikv-client/region-request';
import type { Clock } from '@tikv-client/runtime';
import type { ObserveWork, TimestampOracle } from '@tikv-client/txnkv';
import { ObservedLoader } from './observed-loader.js';
import { observedOracle } from './observed-oracle.js';
import { ObservedRawClient } from './observed-raw-client.js';
import { traceCategories, txnSpans } from './spans.js';
import type { TraceCategory } from './spans.js';
import { txnMetrics } from './txn-metrics.js';
import { txnRequestMetrics } from './txn-request-metrics.js';

export interface TelemetryDeps {
  readonly meter?: Meter | undefined;
  readonly tracer?: Tracer | undefined;
  readonly traceCategories?: readonly TraceCategory[] | undefined;
}

/**
 * Wraps a client's components for metrics and tracing. Without a meter or tracer they are left unwrapped, at no cost.
 */
export class Telemetry {
  /** The tracer for attempts, if that category is enabled. */
  readonly requestTracer: Tracer | undefined;
  readonly #meter: Meter | undefined;
  readonly #tracer: Tracer | undefined;
  readonly #categories: readonly TraceCategory[];
  readonly #clock: Clock;

  /** Throws `ConfigError` for an unknown trace category. */
  constructor({ meter, tracer, traceCategories: wanted = traceCategories }: TelemetryDeps, clock: Clock) {
    if (
      !Array.isArray(wanted) ||
      wanted.some((one: unknown) => !(traceCategories as readonly unknown[]).includes(one))
    ) {
      throw new ConfigError('traceCategories', `takes a list of ${traceCategories.join(', ')}`);
    }
    this.#meter = meter;
    this.#tracer = tracer;
    this.#categories = wanted;
    this.#clock = clock;
    this.requestTracer = wanted.includes('requests') ? tracer : undefined;
  }

  /** The interceptors for transactional requests. */
  interceptors(): readonly RpcInterceptor[] {
    return this.#meter === undefined ? [] : [txnRequestMetrics(this.#meter, this.#clock)];
  }

  /** The wrapper for transactional work that spans several requests. */
  ofTransactions(): ObserveWork | undefined {
    const measure = this.#meter === undefined ? undefined : txnMetrics(this.#meter, this.#clock);
    const isTraced = this.#categories.includes('commits') || this.#categories.includes('locks');
    const span = this.#tracer === undefined || !isTraced ? undefined : txnSpans(this.#tracer, this.#categories);
    if (measure === undefined || span === undefined) return measure ?? span;
    return async (about, work) => span(about, async () => measure(about, work));
  }

  ofRegions(loader: RegionLoader): RegionLoader {
    const tracer = this.#categories.includes('regions') ? this.#tracer : undefined;
    const meter = this.#meter;
    if (meter === undefined && tracer === undefined) return loader;
    return new ObservedLoader(loader, { meter, tracer, clock: this.#clock });
  }

  ofTimestamps(oracle: TimestampOracle): TimestampOracle {
    return this.#meter === undefined ? oracle : observedOracle(oracle, this.#meter, this.#clock);
  }

  rawClient(options: RawClientOptions, deps: RawClientDeps): RawClient {
    return this.#meter === undefined
      ? createRawClient(options, deps)
      : new ObservedRawClient(options, deps, this.#meter);
  }
}
