import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { keyToString } from '../store/key-string.js';
import type { KeyString } from '../store/key-string.js';
import { Refusal } from '../store/etcd-errors.js';
import { DeletedKeys } from './deleted-keys.js';

const { RangeRequest_SortOrder: SortOrder, RangeRequest_SortTarget: SortTarget } = rpc;

// The checks in this file run before anything is proposed, and throw a `Refusal` for an invalid request.

export function checkRangeRequest({ key, sortOrder, sortTarget }: rpc.RangeRequest): void {
  if (key.length === 0) throw new Refusal('empty-key');
  if (sortOrder < SortOrder.NONE || sortOrder > SortOrder.DESCEND) throw new Refusal('invalid-sort-option');
  if (sortTarget < SortTarget.KEY || sortTarget > SortTarget.VALUE) throw new Refusal('invalid-sort-option');
}

export function checkPutRequest({ key, value, lease, ignoreValue, ignoreLease }: rpc.PutRequest): void {
  if (key.length === 0) throw new Refusal('empty-key');
  if (ignoreValue && value.length > 0) throw new Refusal('value-provided');
  if (ignoreLease && lease !== 0n) throw new Refusal('lease-provided');
}

export function checkDeleteRequest({ key }: rpc.DeleteRangeRequest): void {
  if (key.length === 0) throw new Refusal('empty-key');
}

/**
 * Validates a transaction. `maxOps` limits each of `compare`, `success` and `failure`. The limit of a nested
 * transaction is that of its parent, minus the length of the parent's longest list.
 */
export function checkTxnRequest(txn: rpc.TxnRequest, maxOps: number): void {
  checkTxnSize(txn, maxOps);
  changesOf(txn.success);
  changesOf(txn.failure);
}

function checkTxnSize({ compare, success, failure }: rpc.TxnRequest, maxOps: number): void {
  const count = Math.max(compare.length, success.length, failure.length);
  if (count > maxOps) throw new Refusal('too-many-ops');
  for (const { key } of compare) if (key.length === 0) throw new Refusal('empty-key');
  for (const { request } of [...success, ...failure]) {
    switch (request?.$case) {
      case 'requestRange':
        checkRangeRequest(request.requestRange);
        break;
      case 'requestPut':
        checkPutRequest(request.requestPut);
        break;
      case 'requestDeleteRange':
        checkDeleteRequest(request.requestDeleteRange);
        break;
      case 'requestTxn':
        checkTxnSize(request.requestTxn, maxOps - count);
        break;
      case undefined:
        throw new Refusal('key-not-found');
    }
  }
}

/** The keys that operations would change if all branches ran. */
interface Changes {
  readonly puts: Set<KeyString>;
  readonly deletes: DeletedKeys;
}

/**
 * Rejects a key that is put twice, or both put and deleted, including in nested transactions. The exceptions are:
 * - The two branches of a nested transaction may change the same key, because only one of them runs.
 * - A nested transaction may delete a key that an earlier nested transaction puts.
 * - A delete without an upper bound conflicts with nothing.
 */
function changesOf(operations: readonly rpc.RequestOp[]): Changes {
  const puts = new Set<KeyString>();
  const deletes = new DeletedKeys();
  const add = (key: KeyString, mayRepeat?: ReadonlySet<KeyString>): void => {
    if (puts.has(key) && mayRepeat?.has(key) !== true) throw new Refusal('duplicate-key');
    if (deletes.has(key)) throw new Refusal('duplicate-key');
    puts.add(key);
  };
  for (const { request } of operations) {
    if (request?.$case !== 'requestDeleteRange') continue;
    const { key, rangeEnd } = request.requestDeleteRange;
    const start = keyToString(key);
    // As in etcd, an open range is taken literally: it ends at a single zero byte, and so contains no key.
    deletes.add(start, rangeEnd.length === 0 ? `${start}\0` : keyToString(rangeEnd));
  }
  for (const { request } of operations) {
    if (request?.$case !== 'requestTxn') continue;
    const success = changesOf(request.requestTxn.success);
    const failure = changesOf(request.requestTxn.failure);
    for (const key of success.puts) add(key);
    for (const key of failure.puts) add(key, success.puts);
    deletes.addAll(success.deletes);
    deletes.addAll(failure.deletes);
  }
  for (const { request } of operations) {
    if (request?.$case === 'requestPut') add(keyToString(request.requestPut.key));
  }
  return { puts, deletes };
}
