import { compareBytes } from '@tikv-client/codec';
import type { CallLimits } from '@tikv-client/runtime';
import { refuseLock, releasePessimisticLocks } from '../lock/rollback-keys.js';
import { textOf } from '../arguments/bytes.js';
import { until } from '../lock/until.js';
import type { LockTarget } from '../request/pessimistic-lock.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { TransactionCore } from '../state/transaction-core.js';
import type { TransactionState } from '../state/transaction-state.js';
import { longestStoreWaitMs } from './lock-options.js';

/** Locks that one transaction gives back in the background, one group after the other. */
export class LockReleases {
  readonly #components: ReadComponents;
  readonly #core: TransactionCore;
  #last: Promise<void> | undefined;
  /**
   * Keys that a store may still wait for on behalf of calls that gave up waiting: as soon as they are free it locks them, for nobody, and
   * others wait as long as the transaction lives.
   */
  readonly #awaited = new Map<string, Awaited>();
  /** Releases those of the keys that the transaction does not hold. */
  readonly #releaseUnheld: (keys: readonly Uint8Array[]) => void;
  #isWatching = false;

  constructor(components: ReadComponents, core: TransactionCore, releaseUnheld: (keys: readonly Uint8Array[]) => void) {
    this.#components = components;
    this.#core = core;
    this.#releaseUnheld = releaseUnheld;
  }

  /** A call asks for locks: resolves when all releases that were started are over, however they ended. */
  async before(targets: readonly LockTarget[], limits: CallLimits): Promise<void> {
    if (this.#awaited.size > 0) {
      for (const { key } of targets) {
        const awaited = this.#awaited.get(textOf(key));
        // What it gets is not to be released as a leftover.
        if (awaited !== undefined) awaited.askedUntilMs = limits.deadline + longestStoreWaitMs;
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

  /** The transaction ends: releases its locks, and sees to it that no more come. */
  async finish(held: readonly Uint8Array[], limits: CallLimits): Promise<void> {
    await this.#over(limits);
    const refused = Array.from(this.#awaited.values(), async ({ key }) =>
      refuseLock(this.#components, this.#core, key, limits),
    );
    const released = releasePessimisticLocks(this.#components, this.#core, held, this.#core.forUpdateTs, limits);
    await Promise.all([...refused, released]);
    this.#awaited.clear();
  }

  /**
   * Releases the locks of `keys` that were taken at `forUpdateTs` or before. `unheard`: they were asked for, and no store has said what
   * became of that.
   */
  start(keys: readonly Uint8Array[], forUpdateTs: bigint, unheard = false): void {
    const { clock, settings, timestamps, background } = this.#components;
    // Only who waits for a single key, in turn, is given its lock; others are told to ask again.
    if (unheard && settings.fairLocking && keys.length === 1) for (const key of keys) this.#await(key);
    const release = async (signal: AbortSignal): Promise<void> => {
      const limits = { deadline: clock.monotonic() + settings.managedLockTtlMs, signal };
      // A fair lock may have been taken above the time that it was asked for at.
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
      // Left to expire: nobody keeps them alive once the transaction is over.
      if (!started) resolve();
    });
  }

  #await(key: Uint8Array): void {
    const untilMs = this.#components.clock.monotonic() + longestStoreWaitMs;
    this.#awaited.set(textOf(key), { key, untilMs, askedUntilMs: untilMs });
    if (!this.#isWatching) void this.#watch();
  }

  /** Releases what stores have locked after all, once they do not wait any more. */
  async #watch(): Promise<void> {
    const { clock, background } = this.#components;
    this.#isWatching = true;
    try {
      while (this.#awaited.size > 0) {
        await clock.sleep(longestStoreWaitMs, background.signal);
        const now = clock.monotonic();
        const isAsking = !ended.has(this.#core.state.kind);
        const due = [...this.#awaited].filter(
          ([, { untilMs, askedUntilMs }]) => untilMs <= now && !(isAsking && askedUntilMs > now),
        );
        for (const [name] of due) this.#awaited.delete(name);
        this.#releaseUnheld(due.map(([, { key }]) => key));
      }
    } catch {
      // The client is closed: they are left to expire.
    } finally {
      this.#isWatching = false;
    }
  }
}

interface Awaited {
  readonly key: Uint8Array;
  /** Until then a store may lock it for the call that gave up, on the monotonic scale. */
  readonly untilMs: number;
  /** Until then a later call may still be asking for it. */
  askedUntilMs: number;
}

/** No call asks for locks any more. */
const ended: ReadonlySet<TransactionState> = new Set(['committed', 'rolledBack', 'undetermined']);
