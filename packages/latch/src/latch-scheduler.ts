import { Latches } from './latches.js';
import type { LatchesOptions, Lock } from './latches.js';

/** Options of a `LatchScheduler`. */
export interface LatchSchedulerOptions extends LatchesOptions {
  /** Maximum number of `acquire` calls that wait. More are rejected with `RangeError`. @default 100_000 */
  readonly maxWaiting?: number | undefined;
  /**
   * Expired keys (see `expireMs`) are evicted whenever commit timestamps have advanced by this many milliseconds.
   * @default 60_000
   */
  readonly recycleEveryMs?: number | undefined;
  /** Expired keys are also evicted at the next commit after this many releases. @default 50_000 */
  readonly recycleEveryReleases?: number | undefined;
}

/** The result of `LatchScheduler.acquire`. It holds its latches until `release`, even if it is stale. */
export interface LatchGuard {
  readonly startTs: bigint;
  /** Whether a key was committed after `startTs`. If so, release the guard and restart the transaction. */
  readonly isStale: boolean;
  /** Releases the latches and wakes their waiters. Pass `commitTs` if the keys were committed. Idempotent. */
  release(commitTs?: bigint): void;
}

interface Waiter {
  readonly lock: Lock;
  readonly settle: () => void;
}

/** An asynchronous, cancellable interface to `Latches`. It has no timers: old keys are evicted during releases. */
export class LatchScheduler {
  readonly #latches: Latches;
  readonly #maxWaiting: number;
  readonly #recycleEveryMs: bigint;
  readonly #recycleEveryReleases: number;
  readonly #waiters = new Map<Lock, Waiter>();
  #releases = 0;
  #recycledMs = 0n;

  constructor(options: LatchSchedulerOptions = {}) {
    this.#latches = new Latches(options);
    this.#maxWaiting = options.maxWaiting ?? 100_000;
    this.#recycleEveryMs = BigInt(options.recycleEveryMs ?? 60_000);
    this.#recycleEveryReleases = options.recycleEveryReleases ?? 50_000;
  }

  /** Number of waiting locks. */
  get waiting(): number {
    return this.#waiters.size;
  }

  /** The number of keys that are held or remembered. */
  get size(): number {
    return this.#latches.size;
  }

  /**
   * Resolves when all keys are held, or when one of them turns out to have been committed after `startTs` (`isStale`).
   * The guard must be released in both cases. If aborted, it releases its latches and rejects with `signal.reason`.
   */
  async acquire(startTs: bigint, keys: readonly Uint8Array[], signal?: AbortSignal): Promise<LatchGuard> {
    signal?.throwIfAborted();
    const lock = this.#latches.lock(startTs, keys);
    if (this.#latches.acquire(lock) === 'waiting') {
      if (this.#waiters.size >= this.#maxWaiting) {
        this.#wake(this.#latches.withdraw(lock));
        throw new RangeError(`maxWaiting: ${this.#maxWaiting} locks are waiting for latches`);
      }
      await this.#wait(lock, signal);
    }
    return this.#guard(lock);
  }

  #wait(lock: Lock, signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const onAbort = () => {
        this.#waiters.delete(lock);
        this.#wake(this.#latches.withdraw(lock));
        reject(signal?.reason);
      };
      const settle = () => {
        this.#waiters.delete(lock);
        signal?.removeEventListener('abort', onAbort);
        resolve();
      };
      signal?.addEventListener('abort', onAbort, { once: true });
      this.#waiters.set(lock, { lock, settle });
    });
  }

  #guard(lock: Lock): LatchGuard {
    let released = false;
    return {
      startTs: lock.startTs,
      isStale: lock.isStale,
      release: (commitTs = 0n) => {
        if (released) return;
        released = true;
        this.#wake(this.#latches.release(lock, commitTs));
        this.#recycleAfter(commitTs > lock.startTs ? commitTs : 0n);
      },
    };
  }

  #wake(woken: readonly Lock[]): void {
    for (const lock of woken) {
      if (this.#latches.acquire(lock) !== 'waiting') this.#waiters.get(lock)?.settle();
    }
  }

  #recycleAfter(commitTs: bigint): void {
    this.#releases += 1;
    if (commitTs === 0n) return;
    const nowMs = commitTs >> 18n;
    const due = nowMs - this.#recycledMs > this.#recycleEveryMs || this.#releases > this.#recycleEveryReleases;
    if (!due) return;
    this.#latches.recycle(commitTs);
    this.#recycledMs = nowMs;
    this.#releases = 0;
  }
}
