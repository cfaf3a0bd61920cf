import type { CallOptions, Clock, Logger, Timer } from '@tikv-client/runtime';
import type { TransactionCore } from '../state/transaction-core.js';

/** Transactions that live longer are watched by the garbage collector, ms. */
const youngMs = 1000;

/** What can roll a transaction back that nobody holds any more. */
interface Owner {
  abandon(): void;
}

/** The object that users hold. */
interface Held {
  rollback(options: CallOptions): Promise<void>;
}

interface Watched {
  readonly core: TransactionCore;
  readonly owner: Owner;
}

/** A transaction that has begun a moment ago. */
interface Young {
  readonly transaction: Held;
  readonly owner: Owner;
}

/**
 * The transactions that have begun and not ended. One that is garbage-collected before its end is rolled back, with a warning.
 *
 * What a `FinalizationRegistry` watches is dear for V8: it survives until the next full collection, ended or not, with all that
 * belongs to it. Most transactions end within milliseconds, so they are held here at first, and registered only when they live on.
 */
export class OpenTransactions {
  readonly #clock: Clock;
  readonly #logger: Logger;
  /** Undefined: nobody wants them to be watched. */
  readonly #registry: FinalizationRegistry<Watched> | undefined;
  readonly #young = new Map<TransactionCore, Young>();
  /** Those that live on, while somebody holds them. */
  readonly #old = new Map<TransactionCore, WeakRef<Held>>();
  #growingUp: Timer | undefined;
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
    if (this.#growingUp !== undefined) return;
    this.#growingUp = this.#clock.setTimer(youngMs, () => this.growUp());
    this.#growingUp.unref();
  }

  ended(core: TransactionCore): void {
    this.#count -= 1;
    if (this.#young.delete(core)) return;
    this.#old.delete(core);
    this.#registry?.unregister(core);
  }

  /** Rolls back, by `start`, all that are open: nobody is to wait for their locks, and their next call hears why. */
  close(start: (rollback: (signal: AbortSignal) => Promise<void>) => void): void {
    this.growUp();
    for (const [core, held] of this.#old) {
      const transaction = held.deref();
      if (transaction === undefined || core.state.kind !== 'active') continue;
      core.isClosed = true;
      start(async (signal) => transaction.rollback({ signal }));
    }
  }

  /** Holds none any more: from now on all are watched. */
  growUp(): void {
    this.#growingUp?.cancel();
    this.#growingUp = undefined;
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
