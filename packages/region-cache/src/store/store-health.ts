import { LatencyScore, highestScore, lowestScore } from './latency-score.js';

/** A store is slow if its measured or reported score reaches this. */
const slowFrom = 80;
/** Minimum interval between accepted reports, and the age at which a new report is requested. */
const reportIntervalMs = 100;
const reportMaxAgeMs = 15_000;
/** How much an old reported score decays per millisecond. */
const decay = 20 / 60_000;

/**
 * Decides whether a store is slow, from measured latency and from the store's own score. It is pure: callers pass the
 * monotonic time in milliseconds.
 */
export class StoreHealth {
  /** Whether the store is slow, which lowers the score of its replicas. */
  isSlow = false;
  #timings = new LatencyScore();
  #reported = lowestScore;
  #reportedAt: number | undefined;

  /** The store's last reported score, after decay. */
  get reported(): number {
    return this.#reported;
  }

  /** The score from measured latency. */
  get measured(): number {
    return this.#timings.value;
  }

  /** Whether either score is above the minimum, so that `tick` must be called for it to decay. */
  get isTroubled(): boolean {
    return this.#reported > lowestScore || this.#timings.value > lowestScore;
  }

  /** Records a request's latency. */
  record(ms: number): void {
    this.#timings.record(ms);
    this.#updateIsSlow();
  }

  /** Records that the store failed, or rejected work without an estimated wait. */
  markSlow(): void {
    this.#timings.value = highestScore;
    this.#updateIsSlow();
  }

  /** Records the store's own slow score, from 1 to 100. */
  report(score: number, now: number): void {
    if (score === this.#reported) {
      if (score > lowestScore) this.#reportedAt = now;
      return;
    }
    if (this.#reportedAt !== undefined && now - this.#reportedAt < reportIntervalMs) return;
    this.#reported = score;
    this.#reportedAt = now;
    this.#updateIsSlow();
  }

  /** Whether an unhealthy store has been silent long enough to be queried. */
  wantsReport(now: number): boolean {
    return this.#reported > lowestScore && this.#reportedAt !== undefined && now - this.#reportedAt >= reportMaxAgeMs;
  }

  /** Ends a measurement interval, and decays an old reported score. */
  tick(now: number): void {
    this.#timings.tick();
    if (this.wantsReport(now)) {
      this.#reported = Math.max(lowestScore, Math.round(this.#reported - decay * (now - (this.#reportedAt ?? now))));
      this.#reportedAt = now;
    }
    this.#updateIsSlow();
  }

  /** Resets both scores, for example when the store has recovered or has a new address. */
  reset(): void {
    this.#timings = new LatencyScore();
    this.#reported = lowestScore;
    this.#reportedAt = undefined;
    this.#updateIsSlow();
  }

  #updateIsSlow(): void {
    this.isSlow = this.#timings.value >= slowFrom || this.#reported >= slowFrom;
  }
}
