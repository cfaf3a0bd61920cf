import { composeTimestamp, extractPhysical } from '@tikv-client/codec';
import { FutureTimestampError, InvalidArgumentError } from '@tikv-client/errors';
import type { Clock } from '@tikv-client/runtime';
import type { TimestampOracle } from './timestamp-oracle.js';

/** The deadline and cancellation signal of a timestamp request. */
export interface TimestampLimits {
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
}

/** A cached timestamp this old is fetched again. */
const staleAfterMs = 2000;
const minWaitMs = 20;
const renewalMs = 3000;

/**
 * Caches the client's latest timestamp. Lock expiry is judged with it, so that encountering a lock needs a request to
 * PD only if the cached timestamp is too old to decide.
 */
export class RecentTimestamp {
  readonly #oracle: TimestampOracle;
  readonly #clock: Clock;
  #latest = 0n;
  #seenAt = -Infinity;
  #arrivedAt = -Infinity;
  #isRenewing = false;

  constructor(oracle: TimestampOracle, clock: Clock) {
    this.#oracle = oracle;
    this.#clock = clock;
  }

  /** The latest timestamp, or 0n before the first. */
  get latest(): bigint {
    return this.#latest;
  }

  /** Gets a new timestamp from PD. */
  async fresh(limits: TimestampLimits): Promise<bigint> {
    const requestedAt = this.#clock.monotonic();
    // Callers pass objects with further fields, and the oracle rejects unknown options.
    const { deadline, signal } = limits;
    const timestamp = await this.#oracle.getTimestamp({ deadline, signal });
    if (timestamp > this.#latest) {
      this.#latest = timestamp;
      this.#seenAt = requestedAt;
      this.#arrivedAt = this.#clock.monotonic();
    }
    return timestamp;
  }

  /** Returns the timestamp, or the current one if it lies in the future. */
  async notAhead(timestamp: bigint, limits: TimestampLimits): Promise<bigint> {
    if (timestamp <= this.#latest) return timestamp;
    const now = await this.fresh(limits);
    return timestamp < now ? timestamp : now;
  }

  /** Returns a timestamp that is at most two seconds old. */
  async recent(limits: TimestampLimits): Promise<bigint> {
    return this.#ageMs < staleAfterMs ? this.#latest : this.fresh(limits);
  }

  /**
   * Returns a timestamp that is at most `maxAgeMs` old, from the cache if possible. After half that time it prefetches
   * the next one, so frequent callers never wait.
   */
  async within(maxAgeMs: number, limits: TimestampLimits): Promise<bigint> {
    const ageMs = this.#ageMs;
    if (ageMs >= maxAgeMs) return this.fresh(limits);
    if (ageMs >= maxAgeMs / 2) this.#renew();
    return this.#latest;
  }

  #renew(): void {
    if (this.#isRenewing) return;
    this.#isRenewing = true;
    const over = (): void => {
      this.#isRenewing = false;
    };
    // Ignore failures. A caller that needs a new timestamp fetches it itself, and gets the error then.
    this.fresh({ deadline: this.#clock.monotonic() + renewalMs }).then(over, over);
  }

  /**
   * Returns the timestamp of `agoMs` milliseconds ago, never above one that PD has issued. It waits for PD only if the
   * cached timestamp is older than `agoMs` (see `within`). Throws `InvalidArgumentError` if `agoMs` is negative or not
   * finite, or reaches back to the Unix epoch.
   */
  async stale(agoMs: number, limits: TimestampLimits): Promise<bigint> {
    const isValid = Number.isFinite(agoMs) && agoMs >= 0;
    const latest = await this.within(isValid ? agoMs : Infinity, limits);
    const physical = extractPhysical(latest);
    if (!isValid || agoMs >= physical) {
      throw new InvalidArgumentError('stalenessMs', `a number from 0 to ${physical}`, String(agoMs));
    }
    // PD's physical time advances in steps, and stands still after a leader change: the local clock must not overtake it.
    const backMs = agoMs - Math.max(0, this.#clock.monotonic() - this.#arrivedAt);
    return backMs <= 0 ? latest : composeTimestamp(Math.floor(physical - backMs), 0);
  }

  /** Throws `FutureTimestampError` for a timestamp that PD has not reached. */
  async assertIssued(timestamp: bigint, limits: TimestampLimits): Promise<void> {
    const now = await this.notAhead(timestamp, limits);
    if (now < timestamp) throw new FutureTimestampError(timestamp, now);
  }

  /** Returns a timestamp that is recent enough to decide whether a lock with this start and TTL has expired. */
  async forExpiry(startTs: bigint, ttlMs: bigint, limits: TimestampLimits): Promise<bigint> {
    const ageMs = this.#ageMs;
    if (ageMs >= staleAfterMs) return this.fresh(limits);
    const left = this.untilExpiredMs(startTs, ttlMs);
    return left > 0 && left <= ageMs ? this.fresh(limits) : this.#latest;
  }

  /** Whether a lock that was live at the cached timestamp may have expired since. */
  mayHaveExpired(startTs: bigint, ttlMs: bigint): boolean {
    return this.untilExpiredMs(startTs, ttlMs) <= this.#ageMs;
  }

  /**
   * Milliseconds until a lock expires according to the cached timestamp, or at most 0 if it has. Stores treat a lock as
   * live through the last millisecond of its TTL, so an earlier check would be wasted.
   */
  untilExpiredMs(startTs: bigint, ttlMs: bigint): number {
    return extractPhysical(startTs) + Number(ttlMs) + 1 - extractPhysical(this.#latest);
  }

  /**
   * How long to wait before checking a live lock again: its remaining TTL minus the age of the cached timestamp. The
   * minimum prevents a busy loop while PD's physical time stands still.
   */
  waitMs(startTs: bigint, ttlMs: bigint): number {
    const left = Math.max(0, this.untilExpiredMs(startTs, ttlMs));
    return left === 0 ? 0 : Math.max(minWaitMs, left - this.#ageMs);
  }

  get #ageMs(): number {
    return this.#clock.monotonic() - this.#seenAt;
  }
}
