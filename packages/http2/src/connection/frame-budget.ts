/**
 * A token bucket that limits a peer's control and empty frames, which cost work but carry no payload. It refills slowly
 * with time, and quickly with payload in either direction, so that an active peer never runs out. grpc-go sends a PING
 * and a WINDOW_UPDATE with nearly every sequential message.
 */
export class FrameBudget {
  readonly #max: number;
  readonly #perSecond: number;
  #left: number;
  #at: number;

  /** `now` and all later times are in milliseconds, on any consistent scale. */
  constructor(max: number, perSecond: number, now: number) {
    this.#max = max;
    this.#perSecond = perSecond;
    this.#left = max;
    this.#at = now;
  }

  /** Takes one token. Returns false if none is left. */
  spend(now: number): boolean {
    if (this.#left < 1) {
      this.#left = Math.min(this.#max, ((now - this.#at) * this.#perSecond) / 1000);
      this.#at = now;
    }
    this.#left -= 1;
    return this.#left >= 0;
  }

  earn(frames: number): void {
    if (this.#left < this.#max) this.#left += frames;
  }
}
