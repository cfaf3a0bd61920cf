import { compareBytes } from '@tikv-client/codec';
import type { CallLimits } from '@tikv-client/runtime';
import { cancelLockRequest, releasePessimisticLocks } from '../lock/rollback-keys.js';
import { textOf } from '../arguments/bytes.js';
import { until } from '../lock/until.js';
import type { LockTarget } from '../request/pessimistic-lock.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { TransactionCore } from '../state/transaction-core.js';
import type { TransactionState } from '../state/transaction-state.js';
import { maxStoreWaitMs } from './lock-options.js';

/** Releases one transaction's locks in the background, one group at a time. */
export class LockReleases {
  readonly #components: ReadComponents;
  readonly #core: TransactionCore;
  #last: Promise<void> | undefined;
  /**
   * Keys for which an abandoned lock request may still be queued in a store. The store locks such a key as soon as it
   * is free, and that orphaned lock would block other transactions until this one finishes.
   */
  readonly #awaited = new Map<string, Awaited>();
  /** Releases those of the given keys that the transaction does not hold. */
  readonly #releaseUnheld: (keys: readonly Uint8Array[]) => void;
  #isWatching = false;

  constructor(components: ReadComponents, core: TransactionCore, releaseUnheld: (keys: readonly Uint8Array[]) => void) {
    this.#components = components;
    this.#core = core;
    this.#releaseUnheld = releaseUnheld;
  }

  /** Call it before locking keys. Resolves once all releases that were started have succeeded or failed. */
  async before(targets: readonly LockTarget[], limits: CallLimits): Promise<void> {
    if (this.#awaited.size > 0) {
      for (const { key } of targets) {
        const awaited = this.#awaited.get(textOf(key));
        // Keeps `#watch` from releasing the lock of this new call as an orphaned lock.
        if (awaited !== undefined) awaited.requestedUntilMs = limits.deadline + maxStoreWaitMs;
      }
    }
    await this.#over(limits);
  }

  async #over(limits: CallLimits): Promise<void> {
    await until(this.#last, 'lock release after a failed call', this.#components.clock, limits);
  }

  get awaited(): number {
    return this.#awaited.size;
  }

  /** Releases the locks of a finished transaction, and makes its queued lock requests fail. */
  async finish(held: readonly Uint8Array[], limits: CallLimits): Promise<void> {
    await this.#over(limits);
    const cancelled = Array.from(this.#awaited.values(), async ({ key }) =>
      cancelLockRequest(this.#components, this.#core, key, limits),
    );
    const released = releasePessimisticLocks(this.#components, this.#core, held, this.#core.forUpdateTs, limits);
    await Promise.all([...cancelled, released]);
    this.#awaited.clear();
  }

  /**
   * Releases the locks on `keys` that were taken at or before `forUpdateTs`. Fair locking uses a fresh timestamp
   * instead. `outcomeUnknown` means that their lock request got no response.
   */
  start(keys: readonly Uint8Array[], forUpdateTs: bigint, outcomeUnknown = false): void {
    const { clock, settings, timestamps, background } = this.#components;
    // A store grants the lock to a queued request only if it is a fair-lock request, which has a single key. Other
    // queued requests are only woken to retry, so they cannot leave an orphaned lock.
    if (outcomeUnknown && settings.fairLocking && keys.length === 1) for (const key of keys) this.#await(key);
    const release = async (signal: AbortSignal): Promise<void> => {
      const limits = { deadline: clock.monotonic() + settings.managedLockTtlMs, signal };
      // A fair lock may have been taken above the requested timestamp.
      const latest = settings.fairLocking ? await timestamps.fresh(limits) : forUpdateTs;
      await releasePessimisticLocks(this.#components, this.#core, keys.toSorted(compareBytes), latest, limits);
    };
    const before = this.#last;
    this.#last = new Promise<void>((resolve) => {
      const started = background.tryStart('lock release', async (signal) => {
        try {
          await before;
          await release(signal);
        } finally {
          resolve();
        }
      });
      // The release is skipped at the limit of background tasks, or if the client is closed. The locks then expire, as
      // no heartbeat renews them once the transaction has finished.
      if (!started) resolve();
    });
  }

  #await(key: Uint8Array): void {
    const untilMs = this.#components.clock.monotonic() + maxStoreWaitMs;
    this.#awaited.set(textOf(key), { key, untilMs, requestedUntilMs: untilMs });
    if (!this.#isWatching) void this.#watch();
  }

  /** Once the queued requests have timed out in the stores, releases any locks that they acquired. */
  async #watch(): Promise<void> {
    const { clock, background } = this.#components;
    this.#isWatching = true;
    try {
      while (this.#awaited.size > 0) {
        await clock.sleep(maxStoreWaitMs, background.signal);
        const now = clock.monotonic();
        const isRequesting = !ended.has(this.#core.state.kind);
        const due = [...this.#awaited].filter(
          ([, { untilMs, requestedUntilMs }]) => untilMs <= now && !(isRequesting && requestedUntilMs > now),
        );
        for (const [name] of due) this.#awaited.delete(name);
        this.#releaseUnheld(due.map(([, { key }]) => key));
      }
    } catch {
      // The client is closed, so the locks are left to expire.
    } finally {
      this.#isWatching = false;
    }
  }
}

interface Awaited {
  readonly key: Uint8Array;
  /** Until this monotonic time, a store may still lock the key for the abandoned request. */
  readonly untilMs: number;
  /** Until this monotonic time, a later call may still be requesting the lock. */
  requestedUntilMs: number;
}

/** States in which the transaction requests no more locks. */
const ended: ReadonlySet<TransactionState> = new Set(['committed', 'rolledBack', 'undetermined']);
