import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import type { CommitOptions } from '../commit/commit-options.js';
import type { CommitResult } from '../commit/committer.js';
import type { LockKeysOptions, LockWaitOptions, LockedKey } from '../pessimistic/lock-options.js';
import type { ObserveWork } from '../request/observed-work.js';
import type { TxnReadOptions } from '../snapshot/snapshot-options.js';
import type { TransactionParts } from './transaction.js';
import { abandonable } from './abandonable.js';
import { Transaction } from './transaction.js';

/** A transaction that reports its calls to metrics and tracing. */
export class ObservedTransaction extends Transaction {
  readonly #observe: ObserveWork;

  constructor(own: TransactionParts, onEnd: () => void, observe: ObserveWork) {
    super(own, onEnd);
    this.#observe = observe;
  }

  override get(key: Bytes, options?: TxnReadOptions): Promise<Uint8Array | undefined> {
    const read = this.#observe({ name: 'get', startTs: this.startTs }, () => super.get(key, options));
    return abandonable(this.isolation, read);
  }

  override batchGet(keys: readonly Bytes[], options?: TxnReadOptions): Promise<(Uint8Array | undefined)[]> {
    const read = this.#observe({ name: 'batchGet', startTs: this.startTs }, () => super.batchGet(keys, options));
    return abandonable(this.isolation, read);
  }

  override lockKeys(keys: readonly Bytes[], options?: LockKeysOptions): Promise<LockedKey[]> {
    return this.#observe({ name: 'lockKeys', startTs: this.startTs }, () => super.lockKeys(keys, options));
  }

  /** This also covers `getForUpdate`. */
  override batchGetForUpdate(keys: readonly Bytes[], options?: LockWaitOptions): Promise<(Uint8Array | undefined)[]> {
    return this.#observe({ name: 'lockKeys', startTs: this.startTs }, () => super.batchGetForUpdate(keys, options));
  }

  override commit(options?: CommitOptions): Promise<CommitResult> {
    // Read the totals first, because the commit discards the buffered values.
    const { startTs, count: keys, size: bytes } = this;
    return this.#observe({ name: 'commit', startTs, keys, bytes }, () => super.commit(options));
  }

  override rollback(options?: CallOptions): Promise<void> {
    return this.#observe({ name: 'rollback', startTs: this.startTs }, () => super.rollback(options));
  }
}
