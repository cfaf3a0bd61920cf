import type { Snapshot, Transaction, TxnClient } from 'tikv-client';

/** The part of the TiKV client through which a front end reads and writes its store. */
export type TikvAccess = Pick<TxnClient, 'begin' | 'snapshot'>;

/** A TiKV timestamp is Unix milliseconds followed by this many logical bits. */
export const logicalBits = 18n;

/** The reads of one snapshot. */
export type RowReader = Pick<Snapshot, 'batchGet' | 'get' | 'reverseScan' | 'scan'>;

/** Opens a snapshot at a timestamp that is recent, or that the store's GC barrier protects. */
export async function readAt(tikv: TikvAccess, timestamp: bigint, { cache = false } = {}): Promise<RowReader> {
  const snapshot = await tikv.snapshot({ timestamp, cache, cachedSafePoint: true });
  snapshot.release();
  return snapshot;
}

/** Runs `work` with a new transaction and a snapshot at its start. It is rolled back unless `work` has committed it. */
export async function withTransaction<Result>(
  tikv: TikvAccess,
  work: (txn: Transaction, reader: RowReader) => Promise<Result>,
): Promise<Result> {
  // After an async commit, the lock on the head would outlive the response, and the next batch would run into it.
  const txn = await tikv.begin({ asyncCommit: false });
  try {
    return await work(txn, await readAt(tikv, txn.startTs));
  } finally {
    if (txn.state === 'active') await txn.rollback();
  }
}
