import { DeadlineExceededError } from '@tikv-client/errors';
import { waitWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock, Timer } from '@tikv-client/runtime';
import { textOf } from '../arguments/bytes.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { boundsContain } from '../arguments/key-bounds.js';

/** The longest turn. Its call then continues beside the next one, so a slow or nested callback cannot block the queue. */
const turnMs = 250;

interface Queue {
  /** Starts the turn of each waiting call, oldest first. */
  readonly waiting: Set<() => void>;
  active: number;
}

/** Ends a turn. `written` are the entries that the call's last attempt tried to commit. */
export type EndTurn = (written: readonly { readonly key: Uint8Array }[]) => void;

/**
 * Orders one client's retries of transactions that read a range and change it. At most one of them can commit at a
 * time, and each would wait for the locks of all the others. The queues hold only calls that are in progress.
 */
export class RangeTurns {
  readonly #clock: Clock;
  readonly #queues = new Map<string, Queue>();
  #isClosed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Ends all waits, including later ones, so that their calls find the client closed. */
  close(): void {
    this.#isClosed = true;
    for (const queue of this.#queues.values()) while (queue.waiting.size > 0) startNext(queue);
  }

  /** Waits for a turn on the range. A timeout names `conflict` as its cause. */
  async take(range: KeyBounds, limits: CallLimits, conflict: Error): Promise<EndTurn> {
    const clock = this.#clock;
    const name = JSON.stringify([textOf(range.start), textOf(range.end)]);
    const queue = this.#queues.get(name) ?? { waiting: new Set(), active: 0 };
    this.#queues.set(name, queue);
    let timer: Timer | undefined;
    const leave = (): void => {
      if (timer === undefined) return;
      timer.cancel();
      timer = undefined;
      queue.active -= 1;
      if (queue.active === 0 && !startNext(queue)) this.#queues.delete(name);
    };
    let start = (): void => {};
    const started = new Promise<void>((resolve) => {
      start = () => {
        queue.active += 1;
        timer = clock.setTimer(turnMs, leave);
        resolve();
      };
    });
    queue.waiting.add(start);
    if (queue.active === 0 || this.#isClosed) startNext(queue);
    const what = "waiting behind this client's other transactions on a range";
    const attempts = [{ kind: 'txnRetry', reason: conflict, time: clock.now() }];
    try {
      await waitWithin(started, clock, limits, () => new DeadlineExceededError({ what, attempts }));
    } catch (error) {
      queue.waiting.delete(start);
      leave();
      throw error;
    }
    return (written) => {
      // Calls that no longer write to the range, as when a room is full, do not conflict. Each admits two more.
      if (!written.some(({ key }) => boundsContain(range, key)) && startNext(queue)) startNext(queue);
      leave();
    };
  }
}

/** Starts the oldest waiting call, and returns whether there was one. */
function startNext({ waiting }: Queue): boolean {
  const [start] = waiting;
  start?.();
  return start !== undefined && waiting.delete(start);
}
