import { compareBytes } from '@tikv-client/codec';
import { etcdserverpb } from '@tikv-client/etcd-proto';
import type { WireRange } from '../arguments/key-range.js';
import type { KeyPrefix } from '../kv/key-prefix.js';
import { txnRequest } from '../kv/txn.js';
import type { Txn } from '../kv/txn.js';

/** The commit of a software transaction, with the prefix of its namespace and the revision in its response. */
export interface Commit {
  readonly txn: Txn;
  readonly prefix: KeyPrefix;
  readonly revision: bigint;
}

/** Returns the revisions of the nested commits that have made a condition of the failed commit false. */
export function conflictingRevisions(failed: Commit, nested: readonly Commit[]): bigint[] {
  if (nested.length === 0) return [];
  const { compare } = requestOf(failed);
  const conflicts = (commit: Commit): boolean =>
    requestOf(commit).success.some((write) => compare.some((one) => violates(write, commit.revision, one)));
  return nested.filter(conflicts).map(({ revision }) => revision);
}

function requestOf({ txn, prefix }: Commit): etcdserverpb.TxnRequest {
  return prefix.addToTxn(txnRequest(txn).request);
}

/** A software transaction requires that a `modRevision` equals the one that it read, or is below a limit. */
function violates({ request }: etcdserverpb.RequestOp, revision: bigint, condition: etcdserverpb.Compare): boolean {
  const expected = condition.targetUnion?.$case === 'modRevision' ? condition.targetUnion.modRevision : 0n;
  const isRead = condition.result === etcdserverpb.Compare_CompareResult.EQUAL;
  if (isRead ? revision <= expected : revision < expected) return false;
  if (request?.$case === 'requestPut') return contains(condition, request.requestPut.key);
  const existed = isRead && expected > 0n;
  return existed && request?.$case === 'requestDeleteRange' && contains(request.requestDeleteRange, condition.key);
}

function contains({ key: start, rangeEnd: end }: WireRange, key: Uint8Array): boolean {
  if (end.length === 0) return compareBytes(start, key) === 0;
  return compareBytes(start, key) <= 0 && ((end.length === 1 && end[0] === 0) || compareBytes(key, end) < 0);
}
