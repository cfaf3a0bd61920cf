/** What a bucket is filled with from now on. */
export interface Filling {
  /** To spend at once. */
  readonly tokens: number;
  readonly tokensPerMs: number;
}

/** Tokens that are there or will be. Synchronous; `now` is monotonic time in milliseconds. */
export class TokenBucket {
  #tokens: number;
  #perMs = 0;
  #at: number;

  constructor(tokens: number, now: number) {
    this.#tokens = tokens;
    this.#at = now;
  }

  /** Below zero: spent before they were there. */
  available(now: number): number {
    return this.#tokens + this.#perMs * Math.max(0, now - this.#at);
  }

  /** How long until `count` tokens are available, ms. Infinity if they are missing and none are coming. */
  waitMs(count: number, now: number): number {
    const missing = count - this.available(now);
    if (missing <= 0) return 0;
    return this.#perMs > 0 ? missing / this.#perMs : Infinity;
  }

  /** Takes what has been used already, whether or not it is there. A negative count is given back. */
  take(count: number, now: number): void {
    this.#set(this.available(now) - count, now);
  }

  fill({ tokens, tokensPerMs }: Filling, now: number): void {
    this.#set(this.available(now) + tokens, now);
    this.#perMs = tokensPerMs;
  }

  #set(tokens: number, now: number): void {
    this.#tokens = tokens;
    this.#at = Math.max(this.#at, now);
  }
}
