/** A write that takes at most this many milliseconds is cheaper inline than on the thread pool. */
const fastWriteMs = 0.3;
/** On a fast disk, tolerate writes up to this long: the cause is probably preemption, which delays threads too. */
const toleratedWriteMs = 1;
/** The disk counts as fast if at least one of this many recent writes was fast. */
const recentWriteCount = 8;
/** Slow writes may block the event loop for at most this fraction of the time. */
const maxBlockedFraction = 1 / 20;
/** Unused blocking budget accumulates for up to this long, so that an occasional slow write is absorbed. */
const budgetWindowMs = 100;

/**
 * Decides whether a short write may run synchronously on the event loop, for the disk option `inlineWrites`.
 *
 * A round trip through the thread pool costs about as much CPU as a write to a fast disk takes. After a slow write,
 * inline or not, writes go to the thread pool for a period proportional to its duration.
 */
export class InlineWritePolicy {
  #notBefore: number | undefined;
  #writesSinceFast = Infinity;

  /** Whether the next write may be inline. False until one write has been measured. */
  allowsInlineWrite(now: number): boolean {
    return this.#notBefore !== undefined && now >= this.#notBefore;
  }

  /** Records a write that took `ms` milliseconds and completed at `now`. */
  recordWrite(ms: number, now: number): void {
    this.#writesSinceFast = ms <= fastWriteMs ? 0 : this.#writesSinceFast + 1;
    const freeMs = this.#writesSinceFast < recentWriteCount ? toleratedWriteMs : fastWriteMs;
    const pauseMs = Math.max(ms - freeMs, 0) / maxBlockedFraction;
    const before = this.#notBefore ?? now;
    // If a pause is still running (`before > now`), this write ran on the thread pool and did not block the event loop.
    // Its pause therefore overlaps the running pause instead of being added to it.
    this.#notBefore = before > now ? Math.max(before, now + pauseMs) : Math.max(before, now - budgetWindowMs) + pauseMs;
  }
}
