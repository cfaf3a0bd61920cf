import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ResolveForReadOptions } from '../lock/resolve-context.js';
import type { ReadComponents } from '../snapshot/components.js';
import { SnapshotReader } from '../snapshot/snapshot-reader.js';
import type { TransactionCore } from '../state/transaction-core.js';

/** Creates the reader of a transaction's snapshot. */
export function transactionReader(components: ReadComponents, { startTs, reads }: TransactionCore): SnapshotReader {
  if (reads === undefined) return new SnapshotReader(components, startTs);
  const reader = new ContendingReader(components, startTs);
  reader.onLock = () => (reads.hasMetLock = true);
  return reader;
}

/**
 * Reads for a serializable transaction. Each contender for a range meets the locks of all others, so checking them all
 * would take a quadratic number of requests. This reader stops at the first transaction that it must wait for. It
 * starts with the newest, which outlives the others.
 */
export class ContendingReader extends SnapshotReader {
  /** Called when a read meets another transaction's lock. */
  onLock: (() => void) | undefined;

  protected override async resolve(
    locks: readonly kvrpcpb.LockInfo[],
    options: ResolveForReadOptions,
  ): Promise<number> {
    this.onLock?.();
    const byOwner = new Map<bigint, kvrpcpb.LockInfo[]>();
    for (const lock of locks.toSorted((one, other) => Number(other.lockVersion - one.lockVersion))) {
      const owned = byOwner.get(lock.lockVersion);
      if (owned === undefined) byOwner.set(lock.lockVersion, [lock]);
      else owned.push(lock);
    }
    for (const owned of byOwner.values()) {
      const ttlMs = await this.resolveOwner(owned, options);
      if (ttlMs > 0) return ttlMs;
    }
    return 0;
  }

  /** Like `resolve`, for the locks of one transaction. */
  protected resolveOwner(locks: readonly kvrpcpb.LockInfo[], options: ResolveForReadOptions): Promise<number> {
    return super.resolve(locks, options);
  }
}
