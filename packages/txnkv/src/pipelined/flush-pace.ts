/** Weight of the latest flush in an exponential moving average over about 10 flushes (client-go: age 10). */
const weight = 2 / (10 + 1);

/** Computes the pause after each flush, which limits the fraction of time spent flushing. */
export class FlushPace {
  readonly #ratio: number;
  #meanMs: number | undefined;

  /** `ratio` is the fraction of time without a flush. */
  constructor(ratio: number) {
    this.#ratio = ratio;
  }

  /** The pause after a flush that took `tookMs`, in milliseconds. */
  pauseAfter(tookMs: number): number {
    this.#meanMs = this.#meanMs === undefined ? tookMs : this.#meanMs + weight * (tookMs - this.#meanMs);
    return (this.#ratio / (1 - this.#ratio)) * this.#meanMs;
  }
}
