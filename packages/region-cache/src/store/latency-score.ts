/** The range of slow scores, from healthy to slowest. */
export const lowestScore = 1;
export const highestScore = 100;
/** The initial latency estimate, and the latency that immediately gives the highest score. */
const usualMs = 500;
const maxMs = 30_000;
/**
 * Maximum factor by which a score rises in one interval, and maximum step by which it falls (client-go: locate, slow
 * score).
 */
const steepestRise = 5.43;
const steepestFall = 2.71;

/** A moving average of the last ten values. */
class SlidingMean {
  readonly #values: number[] = [];
  mean = 0;

  /** Adds a value, and returns its relative difference from the previous mean. */
  append(value: number): number {
    const before = this.mean;
    this.#values.push(value);
    if (this.#values.length > 10) this.#values.shift();
    this.mean = this.#values.reduce((sum, one) => sum + one, 0) / this.#values.length;
    return before > 0 && value !== before ? (value - before) / before : 1e-6;
  }
}

/**
 * A store's slow score from measured latency. It rises while throughput falls and latency grows, and falls otherwise.
 * It is pure: callers record requests, and call `tick` at the end of each measurement interval.
 */
export class LatencyScore {
  value = lowestScore;
  readonly #durations = new SlidingMean();
  readonly #counts = new SlidingMean();
  #usualMs = 0;
  #sumMs = 0;
  #count = 0;

  record(ms: number): void {
    this.#count += 1;
    if (this.#usualMs === 0) {
      this.value = lowestScore;
      this.#usualMs = usualMs;
      this.#sumMs = ms;
    } else if (ms >= maxMs) this.value = highestScore;
    else this.#sumMs += ms;
  }

  tick(): void {
    if (this.#usualMs === 0) {
      this.value = lowestScore;
      this.#usualMs = usualMs;
      return;
    }
    const moreRequests = this.#count > 0 ? this.#counts.append(this.#count) : 1;
    const moreTime = this.#count > 0 ? this.#durations.append(this.#sumMs / this.#count) : 1;
    if (moreRequests < -0.1 && moreTime > 0.1) {
      const rise = Math.min(steepestRise, Math.abs(moreTime / moreRequests));
      this.value = Math.ceil(Math.min(this.value * rise + 1, highestScore));
    } else {
      const fall = Math.ceil(Math.min(steepestFall, 1 + Math.abs(moreRequests)));
      this.value = Math.max(lowestScore, this.value - fall);
    }
    this.#usualMs = this.#durations.mean;
    this.#sumMs = 0;
    this.#count = 0;
  }
}
