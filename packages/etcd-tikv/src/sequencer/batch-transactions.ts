import type { Transaction } from 'tikv-client';
import { beginTransaction } from '../read/tikv-access.js';
import type { TikvAccess } from '../read/tikv-access.js';

/** Opens the transaction of each batch ahead of time, so that a batch does not wait for PD. */
export class BatchTransactions {
  readonly #tikv: TikvAccess;
  readonly #signal: AbortSignal;
  #next: Promise<Transaction | undefined> | undefined;

  /** Nothing is opened ahead once `signal` is aborted. */
  constructor(tikv: TikvAccess, signal: AbortSignal) {
    this.#tikv = tikv;
    this.#signal = signal;
    signal.addEventListener('abort', () => this.discard(), { once: true });
  }

  /** Opens the next transaction, unless there is one that starts at `minTs` or later. */
  prepare(minTs: bigint): void {
    if (this.#signal.aborted) return;
    this.#next = this.#takeNext(minTs)
      .then((txn) => txn ?? this.#begin())
      .catch(() => undefined);
  }

  /** Returns a transaction. `isEarly` means that it may have started before this call. */
  async take(minTs: bigint): Promise<{ readonly txn: Transaction; readonly isEarly: boolean }> {
    const early = await this.#takeNext(minTs);
    return { txn: early ?? (await this.#begin()), isEarly: early !== undefined };
  }

  discard(): void {
    this.#next?.then((txn) => txn?.rollback()).catch(() => undefined);
    this.#next = undefined;
  }

  async #takeNext(minTs: bigint): Promise<Transaction | undefined> {
    const next = this.#next;
    this.#next = undefined;
    const txn = await next;
    if (txn === undefined || txn.startTs >= minTs) return txn;
    await txn.rollback();
    return undefined;
  }

  /**
   * Every batch writes the store's metadata row, which orders the batches. Causal consistency is therefore enough, and
   * a one-phase commit needs no second timestamp from PD.
   */
  #begin(): Promise<Transaction> {
    return beginTransaction(this.#tikv, { causalConsistency: true });
  }
}
