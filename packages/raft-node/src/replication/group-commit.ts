import type { Clock, Timer } from '@tikv-client/runtime';

/** The longest that a proposal waits for the previous batch. After that, batches overlap. */
export const maxBatchDelayMs = 5;

/** The part of `RaftDriver` that this file uses. */
export interface GroupCommitDriver {
  readonly isBatchInFlight: boolean;
}

/** Implemented by `Proposals`. */
export interface BatchQueue {
  flush(): void;
}

/**
 * Decides when queued proposals go to Raft. Every member writes, syncs and acknowledges each batch, so the cost of a
 * proposal depends on how many share one.
 *
 * The rule: a batch is sent at the end of the event-loop iteration. While the leader's previous batch is in flight, it
 * waits for that batch instead, for at most `maxBatchDelayMs`.
 */
export class GroupCommit {
  readonly #clock: Pick<Clock, 'setTimer' | 'nextTurn'>;
  readonly #driver: GroupCommitDriver;
  readonly #queue: BatchQueue;
  #timer: Timer | undefined;
  #isScheduled = false;

  constructor(clock: Pick<Clock, 'setTimer' | 'nextTurn'>, driver: GroupCommitDriver, queue: BatchQueue) {
    this.#clock = clock;
    this.#driver = driver;
    this.#queue = queue;
  }

  /** Applies the rule. Call it when a proposal is queued, and again when a batch has been applied. */
  schedule(): void {
    if (this.#isScheduled) return;
    if (this.#driver.isBatchInFlight) {
      this.#timer ??= this.#clock.setTimer(maxBatchDelayMs, this.#flush);
      return;
    }
    this.cancelTimer();
    this.#isScheduled = true;
    this.#clock.nextTurn(this.#flush);
  }

  cancelTimer(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  readonly #flush = (): void => {
    this.#timer = undefined;
    this.#isScheduled = false;
    this.#queue.flush();
  };
}
