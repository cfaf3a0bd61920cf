import type { Region } from '@tikv-client/region-cache';
import { PlainAbortSignal, addAbortListener, removeAbortListener } from '@tikv-client/runtime';
import type { Timer } from '@tikv-client/runtime';
import type { RequesterParts } from './requester-parts.js';

/** An attempt on a store whose earlier attempts have timed out. */
export interface WatchedAttempt {
  readonly region: Region;
  readonly storeId: bigint;
  /** Whether this is a retry. PD is then queried immediately. */
  readonly isRetry: boolean;
  /**
   * The store that PD last named as the new leader, and to which this call switched. The call has since been redirected
   * away from that store, so PD is out of date if it names that store again.
   */
  readonly leftFor: bigint | undefined;
  /** The caller's signal. */
  readonly signal: AbortSignal | undefined;
}

/**
 * Cancels an attempt once another store leads its region. To the client, a busy store looks the same as a hung or
 * partitioned store. A busy store keeps its leadership, however, while a hung or partitioned store loses it. So this
 * class queries PD for the leader each time the normal attempt timeout has passed.
 */
export class LeaderWatch {
  /** The attempt's signal. It is aborted when the caller's signal is, and when another store has become the leader. */
  readonly signal = new PlainAbortSignal();
  readonly #parts: RequesterParts;
  readonly #attempt: WatchedAttempt;
  #timer: Timer;
  #isOver = false;
  /** The new leader's store, if the attempt was cancelled because of it. */
  #successor: bigint | undefined;

  constructor(parts: RequesterParts, attempt: WatchedAttempt) {
    this.#parts = parts;
    this.#attempt = attempt;
    addAbortListener(attempt.signal, this);
    this.#timer = this.#scheduleCheck(attempt.isRetry ? 0 : parts.options.attemptTimeoutMs);
  }

  /** The caller's signal was aborted. */
  handleEvent(): void {
    this.signal.abort(this.#attempt.signal?.reason);
  }

  /** `WatchedAttempt.leftFor` of the call's later attempts. */
  get leftFor(): bigint | undefined {
    return this.#successor ?? this.#attempt.leftFor;
  }

  /** Stops watching. The first call returns whether a leader change, and not the caller, cancelled the attempt. */
  end(): boolean {
    if (this.#isOver) return false;
    this.#isOver = true;
    this.#timer.cancel();
    removeAbortListener(this.#attempt.signal, this);
    return this.#successor !== undefined && this.#attempt.signal?.aborted !== true;
  }

  #scheduleCheck(ms: number): Timer {
    return this.#parts.clock.setTimer(ms, () => void this.#checkLeader());
  }

  async #checkLeader(): Promise<void> {
    const { cache, options } = this.#parts;
    const { region, storeId, leftFor } = this.#attempt;
    this.#timer = this.#scheduleCheck(options.attemptTimeoutMs);
    const leader = await cache.askForLeader(region);
    if (this.#isOver || leader === undefined || leader === storeId || leader === leftFor) return;
    this.#successor = leader;
    cache.invalidate(region, 'other');
    this.signal.abort(new Error(`store ${leader} is now the leader of region ${region.id}`));
  }
}
