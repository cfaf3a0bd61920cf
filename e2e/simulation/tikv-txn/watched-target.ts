import type { TransactionBody, TransactionHandle, TxnReads, TxnTarget } from '@tikv-client/workloads';
import type { CommitOrder } from './commit-order.js';
import type { Life } from './life.js';

/** Wraps a target so that every call is timed, counted and checked, and fails if its process crashes. */
export function watchedTarget(target: TxnTarget, life: Life, order: CommitOrder): TxnTarget {
  const reads = (from: TxnReads, inner: boolean): TxnReads => ({
    get: (key) => life.call('get', () => from.get(key), inner),
    batchGet: (keys) => life.call('batchGet', () => from.batchGet(keys), inner),
    scan: (start, end, limit) => life.call('scan', () => from.scan(start, end, limit), inner),
  });
  const body = (txn: TransactionBody, inner: boolean): TransactionBody => ({
    ...reads(txn, inner),
    startTs: txn.startTs,
    get commitTs() {
      return txn.commitTs;
    },
    put(key, value) {
      life.wrote();
      txn.put(key, value);
    },
    insert(key, value) {
      life.wrote();
      txn.insert(key, value);
    },
    delete(key) {
      life.wrote();
      txn.delete(key);
    },
    getForUpdate: (key) => life.call('getForUpdate', () => txn.getForUpdate(key), inner),
    batchGetForUpdate: (keys) => life.call('batchGetForUpdate', () => txn.batchGetForUpdate(keys), inner),
    lockKeys: (keys) => life.call('lockKeys', () => txn.lockKeys(keys), inner),
    rollback: () => life.call(`rollback ${txn.startTs}`, () => txn.rollback(), inner),
    outcome: () => life.call(`outcome ${txn.startTs}`, async () => txn.outcome?.()),
  });
  return {
    async begin(mode, isolation): Promise<TransactionHandle> {
      const txn = await life.call(`begin ${mode}`, () => target.begin(mode, isolation));
      const commit = (): Promise<void> => life.call(`commit ${txn.startTs}`, () => order.watch(txn));
      return Object.assign(body(txn, false), { commit });
    },
    runTransaction: (mode, work, isolation) =>
      life.call(`run ${mode}`, () => target.runTransaction(mode, (txn) => work(body(txn, true)), isolation)),
    async snapshot(timestamp) {
      const snapshot = await life.call('snapshot', () => target.snapshot(timestamp));
      return { timestamp: snapshot.timestamp, ...reads(snapshot, false) };
    },
  };
}
