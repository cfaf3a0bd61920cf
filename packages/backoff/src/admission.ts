import { DeadlineExceededError } from '@tikv-client/errors';
import { CallSet, addAbortListener, removeAbortListener } from '@tikv-client/runtime';
import type { CallLimits, Clock, Timer } from '@tikv-client/runtime';

/** How long calls wait behind the same active ones, which may be stuck on one server, or be waiting for them. */
const maxStallMs = 2_000;

interface Waiter {
  readonly limits: CallLimits;
  readonly timer: Timer | undefined;
  readonly resolve: () => void;
  readonly reject: (reason: unknown) => void;
  /** Called when the call's signal aborts. */
  handleEvent(): void;
}

/**
 * Limits the calls of a burst that are active at once, and starts the others in order. If all started together, they
 * would starve the event loop and time out together. A call is identified by its `limits` object.
 *
 * Calls of later event-loop iterations do not wait behind a burst, because its active calls may be waiting for them, as
 * a transaction does for a nested one.
 */
export class Admission {
  readonly #clock: Clock;
  readonly #maxActive: number;
  /** The queue that new calls enter. */
  #open: CallQueue;
  /** The queues that have filled up, until their last waiter has started. */
  readonly #bursts = new Set<CallQueue>();

  constructor(clock: Clock, maxActive: number) {
    this.#clock = clock;
    this.#maxActive = maxActive;
    this.#open = new CallQueue(clock, maxActive);
  }

  /** Returns `undefined` if the call may start now, or else a promise for its turn. Call `leave` when it ends. */
  enter(limits: CallLimits): Promise<void> | undefined {
    const turn = this.#open.enter(limits);
    if (this.#open.isFull && !this.#bursts.has(this.#open)) {
      this.#bursts.add(this.#open);
      this.#clock.nextTurn(() => (this.#open = new CallQueue(this.#clock, this.#maxActive)));
    }
    return turn;
  }

  /** Ends an active call, and starts the next one of its burst. */
  leave(limits: CallLimits): void {
    this.#open.leave(limits);
    for (const queue of this.#bursts) {
      if (queue === this.#open) continue;
      queue.leave(limits);
      if (!queue.hasWaiters) this.#bursts.delete(queue);
    }
  }

  /** Rejects the calls that are waiting. */
  close(reason: unknown): void {
    for (const queue of this.#bursts) queue.close(reason);
  }
}

/** Keeps at most `maxActive` calls active, unless they stall. */
class CallQueue {
  readonly #clock: Clock;
  readonly #maxActive: number;
  readonly #active = new CallSet<CallLimits>();
  readonly #waiting = new Set<Waiter>();
  /** A new iterator for each admission would skip the deleted entries again, which takes quadratic time. */
  #oldest: Iterator<Waiter> | undefined;
  #stall: Timer | undefined;
  /** When the last free place was taken. A stall counts from then, because waiters may time out before it ends. */
  #fullAt = 0;

  constructor(clock: Clock, maxActive: number) {
    this.#clock = clock;
    this.#maxActive = maxActive;
  }

  get isFull(): boolean {
    return this.#active.size >= this.#maxActive;
  }

  get hasWaiters(): boolean {
    return this.#waiting.size > 0;
  }

  enter(limits: CallLimits): Promise<void> | undefined {
    if (!this.isFull) {
      this.#activate(limits);
      return undefined;
    }
    const { deadline, signal } = limits;
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const onLate = (): void => this.#take(waiter).reject(late());
      const timer =
        deadline === Infinity ? undefined : this.#clock.setTimer(deadline - this.#clock.monotonic(), onLate);
      const waiter: Waiter = {
        limits,
        timer,
        resolve,
        reject,
        handleEvent: () => this.#take(waiter).reject(signal?.reason),
      };
      addAbortListener(signal, waiter);
      this.#waiting.add(waiter);
      if (this.#waiting.size === 1) this.#watchStall();
    });
  }

  leave(limits: CallLimits): void {
    this.#active.delete(limits);
    this.#admit();
  }

  close(reason: unknown): void {
    for (const waiter of this.#waiting) this.#take(waiter).reject(reason);
  }

  #admit(): void {
    while (this.#waiting.size > 0 && !this.isFull) {
      this.#oldest ??= this.#waiting.values();
      const { limits, resolve, reject } = this.#take(this.#oldest.next().value as Waiter);
      if (limits.deadline <= this.#clock.monotonic()) {
        reject(late());
      } else {
        this.#activate(limits);
        resolve();
      }
    }
  }

  #activate(limits: CallLimits): void {
    this.#active.add(limits);
    if (this.isFull) this.#fullAt = this.#clock.monotonic();
  }

  #take(waiter: Waiter): Waiter {
    waiter.timer?.cancel();
    removeAbortListener(waiter.limits.signal, waiter);
    this.#waiting.delete(waiter);
    if (this.#waiting.size === 0) {
      this.#oldest = undefined;
      this.#stall?.cancel();
    }
    return waiter;
  }

  #watchStall(): void {
    const leftMs = Math.max(0, this.#fullAt + maxStallMs - this.#clock.monotonic());
    this.#stall = this.#clock.setTimer(leftMs, () => {
      this.#active.clear();
      this.#admit();
      if (this.#waiting.size > 0) this.#watchStall();
    });
  }
}

function late(): Error {
  return new DeadlineExceededError({ what: 'waiting behind earlier calls of this client' });
}
