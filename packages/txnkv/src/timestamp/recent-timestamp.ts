import { composeTimestamp, extractPhysical } from '@tikv-client/codec';
import { FutureTimestampError, InvalidArgumentError } from '@tikv-client/errors';
import type { Clock } from '@tikv-client/runtime';
import type { TimestampOracle } from './timestamp-oracle.js';

export interface TimestampLimits {
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
}

/** A timestamp this old is asked for anew. */
const staleAfterMs = 2000;
const shortestWaitMs = 20;
const renewalMs = 3000;

/**
 * The newest timestamp that the client has seen. Whether a lock has expired is decided with it, so that meeting a lock costs
 * a request to the placement driver only when the one at hand is too old to tell.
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

  /** 0n before the first. */
  get latest(): bigint {
    return this.#latest;
  }

  /** A new timestamp from the placement driver. */
  async fresh(limits: TimestampLimits): Promise<bigint> {
    const askedAt = this.#clock.monotonic();
    // Callers hand over all that their call shares; an oracle refuses what it does not know.
    const { deadline, signal } = limits;
    const timestamp = await this.#oracle.getTimestamp({ deadline, signal });
    if (timestamp > this.#latest) {
      this.#latest = timestamp;
      this.#seenAt = askedAt;
      this.#arrivedAt = this.#clock.monotonic();
    }
    return timestamp;
  }

  /** The timestamp, or that of this moment where it has not come yet: nothing has happened after that. */
  async notAhead(timestamp: bigint, limits: TimestampLimits): Promise<bigint> {
    if (timestamp <= this.#latest) return timestamp;
    const now = await this.fresh(limits);
    return timestamp < now ? timestamp : now;
  }

  /** One that is at most two seconds old. */
  async recent(limits: TimestampLimits): Promise<bigint> {
    return this.#ageMs < staleAfterMs ? this.#latest : this.fresh(limits);
  }

  /**
   * One that is at most `maxAgeMs` old, without waiting for the placement driver while there is one. Whoever keeps asking never waits:
   * when half of that time has passed, the next one is fetched meanwhile.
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
    // Who needs one and has none hears of failures.
    this.fresh({ deadline: this.#clock.monotonic() + renewalMs }).then(over, over);
  }

  /**
   * The time of `agoMs` milliseconds ago, never above a timestamp that PD has issued. PD is asked only when the newest timestamp is
   * older than that (see `within`). Throws `InvalidArgumentError` where there is no such time.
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
  async demandIssued(timestamp: bigint, limits: TimestampLimits): Promise<void> {
    const now = await this.notAhead(timestamp, limits);
    if (now < timestamp) throw new FutureTimestampError(timestamp, now);
  }

  /** One that is good enough to tell whether a lock with this start and time to live has expired. */
  async forExpiry(startTs: bigint, ttlMs: bigint, limits: TimestampLimits): Promise<bigint> {
    const ageMs = this.#ageMs;
    if (ageMs >= staleAfterMs) return this.fresh(limits);
    const left = this.untilExpiredMs(startTs, ttlMs);
    return left > 0 && left <= ageMs ? this.fresh(limits) : this.#latest;
  }

  /** Whether a lock that lives by the newest timestamp may have expired since that came. */
  mayHaveExpired(startTs: bigint, ttlMs: bigint): boolean {
    return this.untilExpiredMs(startTs, ttlMs) <= this.#ageMs;
  }

  /**
   * Milliseconds until a lock expires, as the newest timestamp tells; 0 or less when it has. Stores let it live through the last
   * millisecond of its time: to ask them sooner would be asking in vain.
   */
  untilExpiredMs(startTs: bigint, ttlMs: bigint): number {
    return extractPhysical(startTs) + Number(ttlMs) + 1 - extractPhysical(this.#latest);
  }

  /**
   * How long to wait for a live lock before it is looked at again: the newest timestamp may be old, so the time since then is
   * taken off. The minimum prevents a spin while PD's physical time stands still.
   */
  waitMs(startTs: bigint, ttlMs: bigint): number {
    const left = Math.max(0, this.untilExpiredMs(startTs, ttlMs));
    return left === 0 ? 0 : Math.max(shortestWaitMs, left - this.#ageMs);
  }

  get #ageMs(): number {
    return this.#clock.monotonic() - this.#seenAt;
  }
}
