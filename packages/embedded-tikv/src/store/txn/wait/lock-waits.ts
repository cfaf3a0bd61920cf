import type { LockRecord, ReleasedLock } from '@tikv-client/percolator';
import type { Clock, Timer } from '@tikv-client/runtime';
import { keyText } from '../key-text.js';

export interface LockWaitOptions {
  /** The maximum and default wait, in ms (`pessimistic-txn.wait-for-lock-timeout`). */
  readonly timeoutMs: number;
  /** Delay between waking a key's first waiter and waking the others, in ms (`wake-up-delay-duration`). */
  readonly wakeUpDelayMs: number;
  /** Maximum number of waiting requests on one store. Further requests get their lock error immediately. */
  readonly maxWaiters: number;
}

/** How a wait ended. */
export type WaitOutcome =
  /** The lock was released. The client must retry with a later timestamp. */
  | { readonly kind: 'woken'; readonly by: ReleasedLock }
  /** The request runs again. With `holding`, it already holds the key's latch and must release it. */
  | { readonly kind: 'resumed'; readonly holding: boolean }
  | {
      readonly kind: 'timedOut';
      readonly lock: LockRecord;
      /** 0 if the lock's holder has not changed. */ readonly changedMsAgo: number;
    };

export interface Waiter {
  readonly startTs: bigint;
  /** The user key. The waiter owns this copy. */
  readonly key: Uint8Array;
  /**
   * The request may lock despite newer versions, so it runs again when the lock is released (`wake_up_mode` ForceLock).
   */
  readonly force: boolean;
  /** Whether the request is for a shared lock. */
  readonly shared: boolean;
  /** Monotonic ms. */
  readonly deadline: number;
  readonly resourceGroupTag: Uint8Array;
  readonly end: (outcome: WaitOutcome) => void;
  /** Called when the lock has a new holder. Returns true if the waiter has responded and no longer waits. */
  readonly holderChanged: (before: LockRecord, now: LockRecord) => boolean;
}

interface Waiting extends Waiter {
  readonly sequence: number;
  readonly timer: Timer;
  /** The last known lock that blocks the waiter. */
  lock: LockRecord;
  changedAt: number | undefined;
}

interface Queue {
  /** Sorted by `start_ts`, and then by arrival. */
  readonly waiting: Waiting[];
  sweep: { readonly timer: Timer; readonly by: ReleasedLock; readonly sequence: number } | undefined;
}

/** The store's pessimistic lock requests that wait for another transaction's lock, by key. */
export class LockWaits {
  readonly #clock: Clock;
  #options: LockWaitOptions;
  readonly #queues = new Map<string, Queue>();
  #size = 0;
  #sequence = 0;

  constructor(options: LockWaitOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
  }

  get options(): LockWaitOptions {
    return this.#options;
  }

  /** Changes the options for future waits and wake-ups. */
  tune(change: Partial<LockWaitOptions>): void {
    this.#options = { ...this.#options, ...change };
  }

  get size(): number {
    return this.#size;
  }

  get isFull(): boolean {
    return this.#size >= this.#options.maxWaiters;
  }

  /** The monotonic deadline of a request that may wait `timeoutMs`. 0 means the store's maximum. */
  deadlineOf(timeoutMs: bigint): number {
    const { timeoutMs: maxMs } = this.#options;
    const wanted = timeoutMs <= 0n || timeoutMs > BigInt(maxMs) ? maxMs : Number(timeoutMs);
    return this.#clock.monotonic() + wanted;
  }

  add(waiter: Waiter, lock: LockRecord): void {
    const text = keyText(waiter.key);
    let queue = this.#queues.get(text);
    if (queue === undefined) {
      queue = { waiting: [], sweep: undefined };
      this.#queues.set(text, queue);
    }
    const now = this.#clock.monotonic();
    const timer = this.#clock.setTimer(Math.max(0, waiter.deadline - now), () => this.#timeOut(text, waiting));
    timer.unref();
    this.#sequence += 1;
    const waiting: Waiting = { ...waiter, sequence: this.#sequence, timer, lock, changedAt: undefined };
    const { waiting: line } = queue;
    let at = line.length;
    while (at > 0 && (line[at - 1]?.startTs ?? 0n) > waiting.startTs) at -= 1;
    line.splice(at, 0, waiting);
    this.#size += 1;
  }

  /**
   * Wakes the waiters of a released lock. The caller holds the key's latch. Returns true if a waiter took over that
   * latch and will release it.
   */
  released(by: ReleasedLock): boolean {
    if (this.#size === 0) return false;
    const text = keyText(by.key);
    const queue = this.#queues.get(text);
    const first = queue?.waiting[0];
    if (queue === undefined || first === undefined) return false;
    this.#remove(text, queue, first);
    if (first.force) {
      first.end({ kind: 'resumed', holding: true });
      return true;
    }
    first.end({ kind: 'woken', by });
    // If the first waiter wants a shared lock, wake the shared waiters directly behind it too.
    for (let next = queue.waiting[0]; first.shared && next?.shared === true && !next.force; next = queue.waiting[0]) {
      this.#remove(text, queue, next);
      next.end({ kind: 'woken', by });
    }
    this.#sweepLater(text, by);
    return false;
  }

  /** Called when a transaction locks a key. The key's waiters then wait for the new holder. */
  acquired(key: Uint8Array, lock: LockRecord): void {
    if (this.#size === 0) return;
    const text = keyText(key);
    const queue = this.#queues.get(text);
    if (queue === undefined) return;
    const now = this.#clock.monotonic();
    // Iterate over a copy, because waiters may leave the queue.
    for (const waiting of queue.waiting.slice()) {
      const before = waiting.lock;
      if (ownerOf(before) === ownerOf(lock)) continue;
      waiting.lock = lock;
      waiting.changedAt = now;
      if (waiting.holderChanged(before, lock)) this.#remove(text, queue, waiting);
    }
  }

  /** Every waiter, with the lock that it waits for. */
  *all(): Iterable<{ readonly waiter: Waiter; readonly lock: LockRecord }> {
    for (const { waiting } of this.#queues.values()) {
      for (const one of waiting) yield { waiter: one, lock: one.lock };
    }
  }

  /** Drops all waiters without calling back. */
  clear(): void {
    for (const { waiting, sweep } of this.#queues.values()) {
      sweep?.timer.cancel();
      for (const one of waiting) one.timer.cancel();
    }
    this.#queues.clear();
    this.#size = 0;
  }

  #sweepLater(text: string, by: ReleasedLock): void {
    const queue = this.#queues.get(text);
    if (queue === undefined) return;
    queue.sweep?.timer.cancel();
    const timer = this.#clock.setTimer(this.#options.wakeUpDelayMs, () => this.#sweep(text, queue));
    timer.unref();
    queue.sweep = { timer, by, sequence: this.#sequence };
  }

  /**
   * Wakes the waiters that were already queued when the key's first waiter was woken. Stops after a waiter with
   * `force`, which runs again and may take the lock.
   */
  #sweep(text: string, queue: Queue): void {
    const { sweep } = queue;
    queue.sweep = undefined;
    if (sweep === undefined) return;
    for (;;) {
      const first = queue.waiting[0];
      if (first === undefined || first.sequence > sweep.sequence) return;
      this.#remove(text, queue, first);
      if (first.force) {
        first.end({ kind: 'resumed', holding: false });
        return;
      }
      first.end({ kind: 'woken', by: sweep.by });
    }
  }

  #timeOut(text: string, waiting: Waiting): void {
    const queue = this.#queues.get(text);
    if (queue === undefined || !queue.waiting.includes(waiting)) return;
    this.#remove(text, queue, waiting);
    const { changedAt, lock } = waiting;
    const changedMsAgo = changedAt === undefined ? 0 : Math.max(1, Math.floor(this.#clock.monotonic() - changedAt));
    waiting.end({ kind: 'timedOut', lock, changedMsAgo });
  }

  #remove(text: string, queue: Queue, waiting: Waiting): void {
    waiting.timer.cancel();
    queue.waiting.splice(queue.waiting.indexOf(waiting), 1);
    this.#size -= 1;
    if (queue.waiting.length > 0) return;
    queue.sweep?.timer.cancel();
    if (this.#queues.get(text) === queue) this.#queues.delete(text);
  }
}

/** The `start_ts` of the lock's holder, or 0 for a shared lock. */
function ownerOf(lock: LockRecord): bigint {
  return lock.kind === 'shared' ? 0n : lock.startTs;
}
