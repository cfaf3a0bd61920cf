import type { Clock } from '@tikv-client/runtime';

/**
 * The budget of one event-loop iteration. It allows about 4,000 small responses, which take some tens of milliseconds
 * if each goes to a different connection.
 */
const bytesPerTurn = 8 * 1024 * 1024;
/** Sending a response costs as much as copying this many bytes. */
const bytesPerResponse = 2048;

/**
 * Limits the watch responses that one sender produces per event-loop iteration. The last response of an iteration may
 * exceed the limit.
 */
export class SendBudget {
  readonly #clock: Pick<Clock, 'nextTurn'>;
  #used = 0;
  readonly #waiting: (() => void)[] = [];

  constructor(clock: Pick<Clock, 'nextTurn'>) {
    this.#clock = clock;
  }

  get isSpent(): boolean {
    return this.#used >= bytesPerTurn;
  }

  /** Accounts for one response. */
  spend(bytes: number): void {
    if (this.#used === 0) this.#clock.nextTurn(this.#renew);
    this.#used += bytesPerResponse + bytes;
  }

  /**
   * Resolves in the next event-loop iteration. Call it only while `isSpent`, and check `isSpent` again afterwards,
   * because another waiter may have spent the new budget.
   */
  renewed(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  readonly #renew = (): void => {
    this.#used = 0;
    for (const resolve of this.#waiting.splice(0)) resolve();
  };
}
