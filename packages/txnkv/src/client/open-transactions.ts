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

interface Watched {
  readonly core: TransactionCore;
  readonly owner: Owner;
}

/** A transaction that began recently, and is still strongly referenced. */
interface Young {
  readonly transaction: Held;
  readonly owner: Owner;
}

/**
 * Tracks open transactions. A transaction that V8 garbage-collects while it is open is rolled back, with a warning.
 *
 * A `FinalizationRegistry` is expensive in V8: a registered object, and all that it references, survives until the next
 * full collection even after the transaction has finished. Most transactions finish within milliseconds, so they are
 * strongly referenced at first, and registered only if they stay open.
 */
export class OpenTransactions {
  readonly #clock: Clock;
  readonly #logger: Logger;
  /** `undefined` if leak detection is off. */
  readonly #registry: FinalizationRegistry<Watched> | undefined;
  readonly #young = new Map<TransactionCore, Young>();
  /** Weak references to the registered transactions. */
  readonly #old = new Map<TransactionCore, WeakRef<Held>>();
  #registerTimer: Timer | undefined;
  #count = 0;

  constructor(clock: Clock, logger: Logger, warnOnLeak: boolean) {
    this.#clock = clock;
    this.#logger = logger;
    this.#registry = warnOnLeak ? new FinalizationRegistry((watched) => this.#leaked(watched)) : undefined;
  }

  get count(): number {
    return this.#count;
  }

  begun(core: TransactionCore, transaction: Held, owner: Owner): void {
    this.#count += 1;
    if (this.#registry === undefined) return;
    this.#young.set(core, { transaction, owner });
    if (this.#registerTimer !== undefined) return;
    this.#registerTimer = this.#clock.setTimer(youngMs, () => this.registerRecent());
    this.#registerTimer.unref();
  }

  ended(core: TransactionCore): void {
    this.#count -= 1;
    if (this.#young.delete(core)) return;
    this.#old.delete(core);
    this.#registry?.unregister(core);
  }

  /**
   * Rolls back all open transactions, so that their locks block no other transaction. `start` launches each rollback.
   * The next call on such a transaction throws `ClosedError`.
   */
  close(start: (rollback: (signal: AbortSignal) => Promise<void>) => void): void {
    this.registerRecent();
    for (const [core, held] of this.#old) {
      const transaction = held.deref();
      if (transaction === undefined || core.state.kind !== 'active') continue;
      core.isClosed = true;
      start(async (signal) => transaction.rollback({ signal }));
    }
  }

  /** Registers all recent transactions for leak detection, and drops the strong references to them. */
  registerRecent(): void {
    this.#registerTimer?.cancel();
    this.#registerTimer = undefined;
    for (const [core, { transaction, owner }] of this.#young) {
      this.#registry?.register(transaction, { core, owner }, core);
      this.#old.set(core, new WeakRef(transaction));
    }
    this.#young.clear();
  }

  #leaked({ core, owner }: Watched): void {
    this.#old.delete(core);
    if (core.state.kind !== 'active') return;
    const { startTs, mode, buffer } = core;
    this.#logger.warn('an open transaction was garbage-collected: commit it or roll it back', {
      startTs,
      mode,
      keys: buffer.count,
    });
    this.#count -= 1;
    owner.abandon();
  }
}
