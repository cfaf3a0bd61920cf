/** A refill of a bucket, and its fill rate from now on. */
export interface Filling {
  /** Tokens that are available immediately. */
  readonly tokens: number;
  readonly tokensPerMs: number;
}

/** A token bucket that can go into debt. It is pure: `now` is the monotonic time in milliseconds. */
export class TokenBucket {
  #tokens: number;
  #perMs = 0;
  #at: number;

  constructor(tokens: number, now: number) {
    this.#tokens = tokens;
    this.#at = now;
  }

  /** The balance, which is negative while the bucket is in debt. */
  available(now: number): number {
    return this.#tokens + this.#perMs * Math.max(0, now - this.#at);
  }

  /** How long until `count` tokens are available, ms. Infinity if they are missing and none are coming. */
  waitMs(count: number, now: number): number {
    const missing = count - this.available(now);
    if (missing <= 0) return 0;
    return this.#perMs > 0 ? missing / this.#perMs : Infinity;
  }

  /** Takes tokens, whether or not they are available. A negative count refunds them. */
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
