import { DeadlineExceededError, RetriesExhaustedError } from 'tikv-client';
import type { Snapshot, Transaction, TransactionOptions, TxnClient } from 'tikv-client';

/** The part of the TiKV client through which a front end reads and writes its store. */
export type TikvAccess = Pick<TxnClient, 'begin' | 'snapshot'>;

/** A TiKV timestamp is Unix milliseconds followed by this many logical bits. */
export const logicalBits = 18n;

/** The reads of one snapshot. */
export type RowReader = Pick<Snapshot, 'batchGet' | 'get' | 'reverseScan' | 'scan'>;

/** Returns whether a call failed because TiKV or PD did not serve it in time. */
export function isUnreachable(error: unknown): boolean {
  return error instanceof DeadlineExceededError || error instanceof RetriesExhaustedError;
}

/** Opens a snapshot at a timestamp that is recent, or that the store's GC barrier protects. */
export async function readAt(tikv: TikvAccess, timestamp: bigint, { cache = false } = {}): Promise<RowReader> {
  const snapshot = await tikv.snapshot({ timestamp, cache, cachedSafePoint: true });
  snapshot.release();
  return snapshot;
}

/** Opens a reader whose `get` returns the latest committed value, without a request to PD. */
export async function readLatest(tikv: TikvAccess): Promise<Pick<RowReader, 'get'>> {
  const snapshot = await tikv.snapshot({ timestamp: 2n ** 64n - 1n });
  snapshot.release();
  return snapshot;
}

/** Begins a transaction on a store. */
export function beginTransaction(tikv: TikvAccess, options: TransactionOptions = {}): Promise<Transaction> {
  // After an async commit, the lock on the store's metadata row would outlive the response, and block the next commit.
  return tikv.begin({ ...options, asyncCommit: false });
}

/**
 * Runs `work` with a transaction and a snapshot at its start timestamp. Rolls the transaction back unless `work` has
 * committed it.
 *
 * Without `opened`, the transaction may use TiKV's reserved disk space, so that elections and cleanups work on almost
 * full disks.
 */
export async function withTransaction<Result>(
  tikv: TikvAccess,
  work: (txn: Transaction, reader: RowReader) => Promise<Result>,
  opened?: Transaction,
): Promise<Result> {
  const txn = opened ?? (await beginTransaction(tikv, { diskFullOpt: 'allowedOnAlmostFull' }));
  try {
    return await work(txn, await readAt(tikv, txn.startTs));
  } finally {
    if (txn.state === 'active') await txn.rollback();
  }
}
