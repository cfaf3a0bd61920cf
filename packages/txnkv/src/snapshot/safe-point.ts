import { TxnAbortedByGcError } from '@tikv-client/errors';
import type { CallLimits, CallOptions, Clock } from '@tikv-client/runtime';
import type { BackgroundWork } from '../lock/background-work.js';
import { until } from '../lock/until.js';

/** Provides the transaction safe point. PD's GC state is the usual source. */
export interface SafePointSource {
  /** The timestamp below which reads may miss versions. If it is `undefined`, no read is rejected. */
  txnSafePoint(options?: CallOptions & { readonly deadline?: number | undefined }): Promise<bigint | undefined>;
}

/** A safe point this old is refreshed in the background (client-go: every 10 s). */
const refreshAfterMs = 10_000;
/** Reads wait for a refresh of a safe point this old (client-go: its cache lifetime minus a margin). */
const trustedMs = 90_000;
const queryTimeoutMs = 5000;

/** Rejects timestamps whose versions may have been garbage-collected. */
export class SafePoint {
  readonly #source: SafePointSource | undefined;
  readonly #clock: Clock;
  readonly #background: BackgroundWork;
  #known = 0n;
  #refreshedAt = -Infinity;
  #requestedAt = -Infinity;
  /** The lookup in flight that reads wait for. */
  #lookup: Promise<void> | undefined;

  constructor(source: SafePointSource | undefined, clock: Clock, background: BackgroundWork) {
    this.#source = source;
    this.#clock = clock;
    this.#background = background;
  }

  /** The latest known safe point, or 0n before the first query. */
  get known(): bigint {
    return this.#known;
  }

  /**
   * Throws `TxnAbortedByGcError` for a timestamp below the safe point. Call it after a read, because the safe point may
   * advance during the read. Returns a promise only if the cached safe point must be refreshed.
   */
  check(timestamp: bigint, limits: CallLimits): Promise<void> | undefined {
    if (this.#source === undefined) return undefined;
    const now = this.#clock.monotonic();
    if (now - this.#refreshedAt >= trustedMs) return this.#checkSince(now - trustedMs, timestamp, limits);
    if (now - this.#refreshedAt >= refreshAfterMs && now - this.#requestedAt >= refreshAfterMs / 10) {
      this.#requestedAt = now;
      this.#background.tryStart('safe point lookup', async (signal) =>
        this.#refresh({ deadline: now + queryTimeoutMs, signal }),
      );
    }
    this.#assertReadable(timestamp);
    return undefined;
  }

  /** Like `check`, but always queries the current safe point. */
  async checkFresh(timestamp: bigint, limits: CallLimits): Promise<void> {
    await this.#checkSince(this.#clock.monotonic(), timestamp, limits);
  }

  /**
   * Checks against a safe point that was requested after `since`. Callers that arrive during an older lookup share the
   * next one, so a thousand old transactions that commit together cause only a few requests. If a shared lookup fails,
   * only the caller that started it gets the error, and the others retry.
   */
  async #checkSince(since: number, timestamp: bigint, limits: CallLimits): Promise<void> {
    while (this.#lookup !== undefined) {
      await until(this.#lookup, 'GC safe point lookup in PD', this.#clock, limits);
      if (this.#refreshedAt > since) {
        this.#assertReadable(timestamp);
        return;
      }
    }
    const lookup = this.#refresh(limits);
    this.#lookup = lookup;
    try {
      await lookup;
    } finally {
      this.#lookup = undefined;
    }
    this.#assertReadable(timestamp);
  }

  #assertReadable(timestamp: bigint): void {
    if (timestamp < this.#known) throw new TxnAbortedByGcError(timestamp, this.#known);
  }

  async #refresh(limits: CallLimits): Promise<void> {
    const requestedAt = this.#clock.monotonic();
    const safePoint = await this.#source?.txnSafePoint(limits);
    if (safePoint !== undefined && safePoint > this.#known) this.#known = safePoint;
    this.#refreshedAt = requestedAt;
  }
}
