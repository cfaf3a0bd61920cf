/** Upper limit of the timeout. client-go uses this timeout for every request. */
const maxMs = 30_000;

/**
 * A store's adaptive attempt timeout. If a store needs longer than the timeout for each request, retries would keep it
 * busy without ever getting a response. Each attempt that times out therefore doubles the timeout, up to `maxMs`.
 */
export class Patience {
  #minMs = 0;

  /** Whether attempts may take longer than usual. */
  get isRaised(): boolean {
    return this.#minMs > 0;
  }

  /** The timeout for an attempt whose default timeout is `usualMs`. */
  of(usualMs: number): number {
    return Math.max(usualMs, this.#minMs);
  }

  /** Records an attempt that timed out after `waitedMs`. */
  gaveUp(waitedMs: number): void {
    this.#minMs = Math.max(this.#minMs, Math.min(maxMs, 2 * waitedMs));
  }

  /** Records a response. One that takes at most half of the default timeout resets the timeout. */
  answered(tookMs: number, usualMs: number): void {
    if (tookMs <= usualMs / 2) this.#minMs = 0;
  }
}
