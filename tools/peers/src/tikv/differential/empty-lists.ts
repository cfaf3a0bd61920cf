import { step } from './history.js';
import type { History, Scope, Step } from './history.js';
import type { Features } from './random-transaction.js';

/** One history for each write command with an empty list of keys. Most of them panic a store. */
export function emptyLists({ pipelined }: Features): History[] {
  const txn = (name: string, only: (startVersion: bigint, primary: Uint8Array) => Step): History => {
    return { name: `empty/${name}`, mode: 'txn', steps: ({ firstTs, prefix }: Scope) => [only(firstTs, prefix)] };
  };
  const raw = (name: string, only: Step): History => ({ name: `empty/${name}`, mode: 'raw', steps: () => [only] });
  return [
    txn('prewrite', (startVersion, primaryLock) => step('KvPrewrite', { startVersion, primaryLock })),
    txn('lock', (startVersion, primaryLock) => {
      return step('KvPessimisticLock', { startVersion, primaryLock, forUpdateTs: startVersion });
    }),
    txn('unlock', (startVersion) => step('KVPessimisticRollback', { startVersion, forUpdateTs: startVersion })),
    txn('commit', (startVersion) => step('KvCommit', { startVersion, commitVersion: startVersion + 1n })),
    txn('rollback', (startVersion) => step('KvBatchRollback', { startVersion })),
    txn('secondaries', (startVersion) => step('KvCheckSecondaryLocks', { startVersion })),
    ...(pipelined
      ? [txn('flush', (startTs, primaryKey) => step('KvFlush', { startTs, primaryKey, generation: 1n }))]
      : []),
    raw('put', step('RawBatchPut', {})),
    raw('delete', step('RawBatchDelete', {})),
    raw('atomic-put', step('RawBatchPut', { forCas: true })),
    raw('atomic-delete', step('RawBatchDelete', { forCas: true })),
  ];
}
