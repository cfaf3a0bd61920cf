import type { etcdserverpb, mvccpb } from '@tikv-client/etcd-proto';
import { keyToString } from '../key-string.js';
import type { KeyState } from '../mvcc/key-history.js';
import type { KeyValueStore, WriteTxn } from '../mvcc/key-value-store.js';
import type { RecordReader } from '../mvcc/record-store.js';
import { headerAt } from '../mvcc/range-read.js';
import { Refusal } from '../etcd-errors.js';

// All checks run before any change. Applying cannot fail afterwards, so a transaction never needs a rollback.

/** @throws Refusal `lease-not-found`, or `key-not-found` for `ignoreValue` or `ignoreLease` on a missing key */
export function checkPut(store: KeyValueStore, request: etcdserverpb.PutRequest): void {
  if (request.lease !== 0n && store.leases.get(request.lease) === undefined) throw new Refusal('lease-not-found');
  if ((request.ignoreValue || request.ignoreLease) && previousState(store, request) === undefined) {
    throw new Refusal('key-not-found');
  }
}

export function recordsOfPut(store: KeyValueStore, request: etcdserverpb.PutRequest): readonly KeyState[] {
  if (!readsPrevious(request)) return none;
  const state = previousState(store, request);
  return state === undefined ? none : [state];
}

export function put(
  store: KeyValueStore,
  read: RecordReader,
  txn: WriteTxn,
  request: etcdserverpb.PutRequest,
): etcdserverpb.PutResponse {
  let previous: mvccpb.KeyValue | undefined;
  if (readsPrevious(request)) {
    const state = store.index.at(keyToString(request.key), txn.revision);
    previous = state === undefined ? undefined : read(state);
  }
  const value = request.ignoreValue && previous !== undefined ? previous.value : request.value;
  const lease = request.ignoreLease && previous !== undefined ? previous.lease : request.lease;
  const revision = txn.put(request.key, value, lease);
  return { header: headerAt(revision), prevKv: request.prevKv ? previous : undefined };
}

/**
 * Checks a read inside a transaction, before any operation runs. Unlike outside a transaction, a negative revision is
 * rejected as compacted if it is below the compact revision, which is −1 until the first compaction.
 * @throws Refusal `future-revision` or `compacted`
 */
export function checkRange(
  store: KeyValueStore,
  txn: Pick<WriteTxn, 'revision'>,
  { revision }: etcdserverpb.RangeRequest,
): void {
  if (revision === 0n) return;
  // The store may have advanced while the conditions were evaluated.
  if (revision > BigInt(txn.revision)) throw new Refusal('future-revision');
  if (revision < BigInt(store.compactRevision)) throw new Refusal('compacted');
}

const none: readonly KeyState[] = [];

/** Whether a put needs the key's current record. */
export function readsPrevious({ prevKv, ignoreValue, ignoreLease }: etcdserverpb.PutRequest): boolean {
  return prevKv || ignoreValue || ignoreLease;
}

function previousState(store: KeyValueStore, { key }: etcdserverpb.PutRequest): KeyState | undefined {
  return store.index.at(keyToString(key), store.revision);
}
