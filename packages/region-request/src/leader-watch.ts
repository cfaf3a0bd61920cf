import type { Region } from '@tikv-client/region-cache';
import { PlainAbortSignal, shareSignal } from '@tikv-client/runtime';
import type { Timer } from '@tikv-client/runtime';
import type { RequesterParts } from './requester-parts.js';

/** An attempt at a store that has let others run out. */
export interface WatchedAttempt {
  readonly region: Region;
  readonly storeId: bigint;
  /** The call has been somewhere before: then the first question is asked at once. */
  readonly isRetry: boolean;
  /** The store that the call has left for before. It has come back, so the placement driver is behind with that one. */
  readonly leftFor: bigint | undefined;
  /** The caller's. */
  readonly signal: AbortSignal | undefined;
}

/**
 * Ends an attempt once another store leads its region. From here a store that is busy looks like one that hangs or is cut off; but only
 * the latter is replaced, and the placement driver hears of that. It is asked whenever the usual time of an attempt has passed.
 */
export class LeaderWatch {
  /** For the attempt: aborted with the caller's, and when there is a `successor`. */
  readonly signal = new PlainAbortSignal();
  /** The store that leads now, if the attempt was ended for it. */
  successor: bigint | undefined;
  readonly #parts: RequesterParts;
  readonly #attempt: WatchedAttempt;
  #timer: Timer;
  #isOver = false;

  constructor(parts: RequesterParts, attempt: WatchedAttempt) {
    this.#parts = parts;
    this.#attempt = attempt;
    if (attempt.signal !== undefined) shareSignal(attempt.signal).addEventListener('abort', this);
    this.#timer = this.#askIn(attempt.isRetry ? 0 : parts.options.attemptTimeoutMs);
  }

  /** The caller's signal was aborted. */
  handleEvent(): void {
    this.signal.abort(this.#attempt.signal?.reason);
  }

  /** The attempt is over. */
  end(): void {
    this.#isOver = true;
    this.#timer.cancel();
    this.#attempt.signal?.removeEventListener('abort', this);
  }

  #askIn(ms: number): Timer {
    return this.#parts.clock.setTimer(ms, () => void this.#ask());
  }

  async #ask(): Promise<void> {
    const { cache, options } = this.#parts;
    const { region, storeId, leftFor } = this.#attempt;
    this.#timer = this.#askIn(options.attemptTimeoutMs);
    const leader = await cache.askForLeader(region);
    if (this.#isOver || leader === undefined || leader === storeId || leader === leftFor) return;
    this.successor = leader;
    cache.invalidate(region, 'other');
    this.signal.abort(new Error(`store ${leader} is now the leader of region ${region.id}`));
  }
}
