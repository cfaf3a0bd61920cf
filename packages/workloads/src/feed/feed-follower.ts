import type { Clock } from '@tikv-client/runtime';
import { codeOf } from '../target/failure.js';
import type { FeedTarget } from '../target/feed-target.js';
import type { FeedCopy } from './feed-copy.js';

/**
 * The error codes after which the feed is reopened, because they can occur during a fault. Any other failure stops the
 * `FeedFollower`.
 */
const transientCodes: ReadonlySet<string> = new Set(['DEADLINE_EXCEEDED', 'RETRIES_EXHAUSTED', 'TIMESTAMP_FALLBACK']);
const retryDelayMs = 50;
/** `FeedFollower` reopens its feed at this interval, as a consumer that restarts from a saved timestamp would. */
const restartEveryMs = 2000;

/** Consumes a change feed in the background and applies it to a `FeedCopy`, the local copy of the watched keys. */
export class FeedFollower {
  /** The number of times that the feed was opened. */
  starts = 0;
  readonly #copy: FeedCopy;
  readonly #clock: Clock;
  readonly #stop = new AbortController();
  /** Resolves to the error that stopped the follower, if any. */
  readonly #ended: Promise<{ readonly error: unknown } | undefined>;
  #goal: bigint | undefined;

  constructor(target: FeedTarget, prefix: Uint8Array, copy: FeedCopy, clock: Clock) {
    this.#copy = copy;
    this.#clock = clock;
    this.#ended = this.#follow(target, prefix).then(
      () => undefined,
      (error: unknown) => ({ error }),
    );
  }

  /** Stops the follower once the copy has reached `goal`. Rejects if the feed has failed or takes longer than `timeoutMs`. */
  async finish(goal: bigint, timeoutMs: number): Promise<void> {
    this.#goal = goal;
    const timer = this.#clock.setTimer(timeoutMs, () => {
      this.#stop.abort(
        new Error(`the feed is at ${this.#copy.timestamp} and has not reached ${goal} in ${timeoutMs} ms`),
      );
    });
    const failure = await this.#ended;
    timer.cancel();
    if (failure !== undefined) throw failure.error;
  }

  async #follow(target: FeedTarget, prefix: Uint8Array): Promise<void> {
    const { signal } = this.#stop;
    while (!this.#isDone()) {
      try {
        const feed = await target.watch(prefix, { after: this.#copy.timestamp, signal });
        this.starts += 1;
        const restartAt = this.#clock.monotonic() + restartEveryMs;
        for await (const batch of feed) {
          this.#copy.apply(batch);
          if (this.#isDone() || (this.#goal === undefined && this.#clock.monotonic() >= restartAt)) break;
        }
      } catch (error) {
        signal.throwIfAborted();
        if (!transientCodes.has(codeOf(error))) throw error;
        await this.#clock.sleep(retryDelayMs, signal);
      }
    }
  }

  #isDone(): boolean {
    return this.#goal !== undefined && this.#copy.timestamp >= this.#goal;
  }
}
