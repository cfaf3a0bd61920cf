import type { Awaitable } from '@tikv-client/engine';
import type { Clock } from '@tikv-client/runtime';

/** The bytes that may be read in one event-loop iteration before the next read must wait. */
const bytesPerTurn = 1024 * 1024;

/**
 * The pause in milliseconds after an iteration that has used up `bytesPerTurn`. A write takes several event-loop
 * iterations, and without the pause each of them would be delayed by a whole large read.
 */
const pauseMs = 2;

/**
 * Interleaves large reads with a member's other work, so that writes, peers and watchers wait for at most one large
 * read.
 */
export class ReadTurns {
  readonly #clock: Pick<Clock, 'nextTurn' | 'setTimer'>;
  readonly #waiting: (() => void)[] = [];
  #spent = 0;
  #isScheduled = false;

  constructor(clock: Pick<Clock, 'nextTurn' | 'setTimer'>) {
    this.#clock = clock;
  }

  /**
   * Calls `read` now if this iteration has budget left, and otherwise in a later one, in order. `sizeOf` returns a
   * result's size in bytes.
   */
  run<Result>(read: () => Awaitable<Result>, sizeOf: (result: Result) => number): Awaitable<Result> {
    const act = (): Awaitable<Result> => {
      const result = read();
      if (!(result instanceof Promise)) this.#spend(sizeOf(result));
      return result;
    };
    if (this.#spent < bytesPerTurn && this.#waiting.length === 0) return act();
    return new Promise((resolve, reject) => {
      this.#waiting.push(() => {
        try {
          resolve(act());
        } catch (error) {
          reject(error as Error);
        }
      });
    });
  }

  /**
   * Yields to the event loop within a long read. The read continues after the reads that are already waiting, in an
   * event-loop iteration that it shares with no later read.
   */
  async next(): Promise<void> {
    this.#spend(bytesPerTurn);
    await this.run(
      () => undefined,
      () => bytesPerTurn,
    );
  }

  #spend(bytes: number): void {
    this.#spent += bytes;
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#clock.nextTurn(() => {
      if (this.#spent < bytesPerTurn) this.#resume();
      else this.#clock.setTimer(pauseMs, () => this.#resume());
    });
  }

  #resume(): void {
    this.#isScheduled = false;
    this.#spent = 0;
    while (this.#waiting.length > 0 && this.#spent < bytesPerTurn) this.#waiting.shift()!();
  }
}
