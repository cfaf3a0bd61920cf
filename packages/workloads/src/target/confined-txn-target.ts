import { prefixEnd } from './confined-target.js';
import type { Pair } from './raw-target.js';
import type { SnapshotHandle, TransactionBody, TransactionHandle, TxnReads, TxnTarget } from './txn-target.js';

/** Returns a view of a transactional store that is confined to the keys with `prefix`, as {@link confineTo} does. */
export function confineTxnTo(target: TxnTarget, prefix: Uint8Array): TxnTarget {
  if (prefix.length === 0) throw new RangeError('prefix: must not be empty');
  const end = prefixEnd(prefix);
  const inside = (key: Uint8Array): Uint8Array => Buffer.concat([prefix, key]);
  const insideEnd = (key: Uint8Array): Uint8Array => (key.length === 0 ? end : inside(key));
  const outside = ({ key, value }: Pair): Pair => ({ key: key.subarray(prefix.length), value });
  const reads = (from: TxnReads): TxnReads => ({
    get: (key) => from.get(inside(key)),
    batchGet: async (keys) => (await from.batchGet(keys.map(inside))).map(outside),
    scan: async (start, to, limit) => (await from.scan(inside(start), insideEnd(to), limit)).map(outside),
  });
  const body = (txn: TransactionBody): TransactionBody => ({
    ...reads(txn),
    startTs: txn.startTs,
    get commitTs() {
      return txn.commitTs;
    },
    put: (key, value) => txn.put(inside(key), value),
    insert: (key, value) => txn.insert(inside(key), value),
    delete: (key) => txn.delete(inside(key)),
    getForUpdate: (key) => txn.getForUpdate(inside(key)),
    batchGetForUpdate: async (keys) => (await txn.batchGetForUpdate(keys.map(inside))).map(outside),
    lockKeys: (keys) => txn.lockKeys(keys.map(inside)),
    rollback: () => txn.rollback(),
    ...(txn.outcome === undefined ? {} : { outcome: () => txn.outcome?.() ?? Promise.resolve(undefined) }),
  });
  return {
    hasSerializable: target.hasSerializable,
    async begin(mode, isolation): Promise<TransactionHandle> {
      const txn = await target.begin(mode, isolation);
      return Object.assign(body(txn), { commit: () => txn.commit() });
    },
    runTransaction: (mode, work, isolation) => target.runTransaction(mode, (txn) => work(body(txn)), isolation),
    async snapshot(timestamp): Promise<SnapshotHandle> {
      const snapshot = await target.snapshot(timestamp);
      return { timestamp: snapshot.timestamp, ...reads(snapshot) };
    },
  };
}
