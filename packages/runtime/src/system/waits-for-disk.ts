/** A write that takes no longer than this costs less than another thread would. In milliseconds. */
const quickMs = 0.3;
/** What a write to a quick disk may seem to take: the core goes to other programs meanwhile, and a thread would have to wait for them too. */
const seemingMs = 1;
/** A disk is quick while one of so many writes was. */
const rememberedWrites = 8;
/** Of the time, slow writes hold the event loop up for at most a twentieth. */
const partHeldUp = 1 / 20;
/** The twentieth of so much time without a slow write is saved for the next: every disk has one now and then. */
const savedMs = 100;

/**
 * Whether the event loop itself may wait for a short write. Handing it to a thread and hearing of its end costs 60 µs of CPU, and on a quick
 * disk the write takes hardly more. After a slow one, whoever waited for it, threads do the writing for a while that is the longer the slower
 * it was.
 */
export class WaitsForDisk {
  #notBefore: number | undefined;
  #writesSinceQuick = Infinity;

  /** Not before anything is known of the disk. */
  mayWait(now: number): boolean {
    return this.#notBefore !== undefined && now >= this.#notBefore;
  }

  /** A write has ended at `now`. */
  took(ms: number, now: number): void {
    this.#writesSinceQuick = ms <= quickMs ? 0 : this.#writesSinceQuick + 1;
    const freeMs = this.#writesSinceQuick < rememberedWrites ? seemingMs : quickMs;
    const pauseMs = Math.max(ms - freeMs, 0) / partHeldUp;
    const before = this.#notBefore ?? now;
    // Writes of threads hold nobody up, so their pauses do not add up.
    this.#notBefore = before > now ? Math.max(before, now + pauseMs) : Math.max(before, now - savedMs) + pauseMs;
  }
}
