/** Number of bits in a timestamp's logical part. */
const logicalBits = 18;
const logicalLimit = 2 ** logicalBits;
/** PD's `tso-update-physical-interval`. */
const tickMs = 50;

/** `physical` is in milliseconds since the Unix epoch. The composed timestamp is `physical << 18 | logical`. */
export interface Timestamp {
  readonly physical: number;
  readonly logical: number;
}

export function composeTimestamp(timestamp: Timestamp): bigint {
  return (BigInt(timestamp.physical) << BigInt(logicalBits)) | BigInt(timestamp.logical);
}

/**
 * Issues timestamps that never repeat or decrease, whatever the wall clock does, unless `stepBack` injects that fault.
 * One oracle serves all members.
 *
 * As on a real PD, the physical part follows the wall clock only every 50 ms, and the logical part counts in between. A
 * leader persists a time window ahead of its physical time. The next leader's physical time starts at the end of that
 * window, which can be seconds ahead of the wall clock, and stays there until the clock catches up.
 */
export class TimestampOracle {
  readonly #now: () => number;
  readonly #saveIntervalMs: number;
  #offsetMs = 0;
  /** Wall time at which the leader took over; ticks count from here. `undefined` without a leader. */
  #ledSince: number | undefined;
  /** End of the persisted window: every issued physical time is below it. */
  #saved = 0;
  #physical = 0;
  #logical = 0;
  #newest = 0n;

  /** `now`: wall time in milliseconds since the Unix epoch. `saveIntervalMs`: length of the persisted window. */
  constructor(now: () => number, saveIntervalMs: number) {
    this.#now = now;
    this.#saveIntervalMs = saveIntervalMs;
  }

  /** The highest timestamp ever issued, or 0. */
  get newest(): bigint {
    return this.#newest;
  }

  /**
   * Reserves `count` (1 to 2^18 - 1) timestamps and returns the last. Returns `undefined` if `count` is too large for
   * the logical part.
   */
  next(count: number): Timestamp | undefined {
    if (count >= logicalLimit) {
      return undefined;
    }
    this.#tick();
    if (this.#logical + count >= logicalLimit) {
      // The logical part is used up. A real PD may wait for its next tick, but this oracle moves to the next
      // millisecond at once.
      this.#moveTo(this.#physical + 1);
    }
    this.#logical += count;
    const last = this.last();
    const composed = composeTimestamp(last);
    if (composed > this.#newest) this.#newest = composed;
    return last;
  }

  /** The current physical time and the last logical part issued in it. */
  last(): Timestamp {
    return { physical: this.#physical, logical: this.#logical };
  }

  /** A new leader starts at the wall clock, or after the persisted window if that is later. */
  leaderChanged(): void {
    this.#tick();
    this.#ledSince = this.#wall();
    this.#physical = Math.max(this.#ledSince, this.#saved + 1);
    this.#logical = 0;
    this.#saved = this.#physical + this.#saveIntervalMs;
  }

  /** Without a leader, the window is not extended. */
  leaderLost(): void {
    this.#tick();
    this.#ledSince = undefined;
  }

  /** Fault: moves the oracle's time back by `ms`, so that the next timestamps repeat the past. */
  stepBack(ms: number): void {
    this.#tick();
    this.#offsetMs -= ms;
    if (this.#ledSince !== undefined) this.#ledSince -= ms;
    this.#saved -= ms;
    this.#physical = Math.max(0, this.#physical - ms);
    this.#logical = 0;
  }

  #wall(): number {
    return Math.floor(this.#now()) + this.#offsetMs;
  }

  /** Applies the ticks since the last call, so that the oracle needs no timer. */
  #tick(): void {
    if (this.#ledSince === undefined) return;
    const lastTick = this.#ledSince + Math.floor((this.#wall() - this.#ledSince) / tickMs) * tickMs;
    if (lastTick > this.#physical) this.#moveTo(lastTick);
  }

  #moveTo(physical: number): void {
    this.#physical = physical;
    this.#logical = 0;
    if (physical >= this.#saved) {
      const windowsPassed = Math.floor((physical - this.#saved) / this.#saveIntervalMs) + 1;
      this.#saved += windowsPassed * this.#saveIntervalMs;
    }
  }
}
