import { CallMap } from '@tikv-client/runtime';
import type { CallOptions, Clock, Logger, Timer } from '@tikv-client/runtime';
import type { TransactionCore } from '../state/transaction-core.js';

/** Interval at which the transactions that are still open are registered for leak detection. */
const youngMs = 1000;

/** Rolls back a transaction that has become unreachable. */
interface Owner {
  abandon(): void;
}

/** The transaction object that the application holds, and whose garbage collection reveals a leak. */
interface Held {
  rollback(options: CallOptions): Promise<void>;
}

interface Open<Reference> {
  readonly transaction: Reference;
  readonly owner: Owner;
}

interface LeakSettings {
  readonly warnOnLeak: boolean;
  readonly maxTxnAgeMs: number;
}

/**
 * Tracks open transactions. With `warnOnLeak`, one that V8 garbage-collects is rolled back, with a warning.
 *
 * A `FinalizationRegistry` is expensive in V8: a registered object, and all that it references, survives until the next
 * full collection even after the transaction has finished. Most transactions finish within milliseconds, so they are
 * strongly referenced at first, and registered only if they stay open.
 */
export class OpenTransactions {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #settings: LeakSettings;
  readonly #registry = new FinalizationRegistry<TransactionCore>((core) => this.#leaked(core));
  readonly #young = new CallMap<TransactionCore, Open<Held>>();
  readonly #old = new Map<TransactionCore, Open<WeakRef<Held>>>();
  #registerTimer: Timer | undefined;
  #count = 0;

  constructor(clock: Clock, logger: Logger, settings: LeakSettings) {
    this.#clock = clock;
    this.#logger = logger;
    this.#settings = settings;
  }

  get count(): number {
    return this.#count;
  }

  begun(core: TransactionCore, transaction: Held, owner: Owner): void {
    this.#count += 1;
    this.#young.set(core, { transaction, owner });
    if (this.#registerTimer !== undefined) return;
    this.#registerTimer = this.#clock.setTimer(youngMs, () => this.registerRecent());
    this.#registerTimer.unref();
  }

  ended(core: TransactionCore): void {
    this.#count -= 1;
    if (this.#young.delete(core)) return;
    this.#old.delete(core);
    this.#registry.unregister(core);
  }

  /** Rolls back the active transactions, so that they release their locks. Their next call throws `ClosedError`. */
  async close(signal: AbortSignal): Promise<void> {
    this.registerRecent();
    const rollbacks = [...this.#old].map(async ([core, { transaction, owner }]) => {
      if (core.state.kind !== 'active') return;
      core.isClosed = true;
      const held = transaction.deref();
      return held === undefined ? owner.abandon() : held.rollback({ signal });
    });
    // A rollback logs its own failure.
    await Promise.allSettled(rollbacks);
  }

  /** Registers all recent transactions for leak detection, and drops the strong references to them. */
  registerRecent(): void {
    this.#registerTimer?.cancel();
    this.#registerTimer = undefined;
    for (const [core, { transaction, owner }] of this.#young.entries()) {
      this.#registry.register(transaction, core, core);
      this.#old.set(core, { transaction: new WeakRef(transaction), owner });
    }
    this.#young.clear();
  }

  #leaked(core: TransactionCore): void {
    const { warnOnLeak, maxTxnAgeMs } = this.#settings;
    if (!warnOnLeak && core.primary !== undefined) {
      // A transaction with a primary key has locks, which `close` has to release until their heartbeats end.
      this.#clock.setTimer(Math.max(0, maxTxnAgeMs - core.ageMs), () => this.#old.delete(core)).unref();
      return;
    }
    const open = this.#old.get(core);
    this.#old.delete(core);
    if (!warnOnLeak || core.state.kind !== 'active') return;
    const { startTs, mode, buffer } = core;
    this.#logger.warn('an open transaction was garbage-collected: commit it or roll it back', {
      startTs,
      mode,
      keys: buffer.count,
    });
    this.#count -= 1;
    open?.owner.abandon();
  }
}
