import type { Transaction } from 'tikv-client';
import { beginTransaction } from '../read/tikv-access.js';
import type { TikvAccess } from '../read/tikv-access.js';
import { DiskGuard } from './disk-space.js';

interface Opened {
  readonly txn: Transaction;
  readonly guard: DiskGuard;
}

/** Opens the transaction of each batch ahead of time, so that a batch does not wait for PD. */
export class BatchTransactions {
  readonly #tikv: TikvAccess;
  readonly #signal: AbortSignal;
  #next: Promise<Opened | undefined> | undefined;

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
      .then((opened) => opened ?? this.#begin())
      .catch(() => undefined);
  }

  /** Returns a transaction. `isEarly` means that it may have started before this call. */
  async take(minTs: bigint): Promise<Opened & { readonly isEarly: boolean }> {
    const early = await this.#takeNext(minTs);
    return { ...(early ?? (await this.#begin())), isEarly: early !== undefined };
  }

  discard(): void {
    this.#next?.then((opened) => opened?.txn.rollback()).catch(() => undefined);
    this.#next = undefined;
  }

  async #takeNext(minTs: bigint): Promise<Opened | undefined> {
    const next = this.#next;
    this.#next = undefined;
    const opened = await next;
    if (opened === undefined || opened.txn.startTs >= minTs) return opened;
    await opened.txn.rollback();
    return undefined;
  }

  /**
   * Every batch writes the store's metadata row, which orders the batches. Causal consistency is therefore enough, and
   * a one-phase commit needs no second timestamp from PD.
   */
  async #begin(): Promise<Opened> {
    const guard = new DiskGuard();
    return { txn: await beginTransaction(this.#tikv, { causalConsistency: true, interceptors: [guard] }), guard };
  }
}
