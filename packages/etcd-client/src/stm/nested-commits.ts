import { compareBytes } from '@tikv-client/codec';
import { etcdserverpb } from '@tikv-client/etcd-proto';
import { addAbortListener, awaitingMarks, runMarked } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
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

/** The number of nested commits that are kept for one run of a callback. */
const maxCommits = 1000;

/** Finds the software transactions of one client that the callback of another one awaits. */
export class NestedCommits {
  readonly #random: Random;
  readonly #watched = new Map<string, Commit[]>();

  constructor(random: Random) {
    this.#random = random;
  }

  /** Runs a callback, and adds its nested commits to `found` until it ends or is aborted. */
  watch<T>(found: Commit[], signal: AbortSignal, callback: () => Promise<T>): Promise<T> {
    // A counter would repeat the marks of other clients in the process.
    const mark = String(this.#random.below(2 ** 32));
    this.#watched.set(mark, found);
    const unwatch = (): void => void this.#watched.delete(mark);
    addAbortListener(signal, unwatch);
    return runMarked(mark, callback).finally(unwatch);
  }

  /** Reports a successful commit, from the call that made it. */
  committed(commit: Commit): void {
    if (this.#watched.size === 0) return;
    for (const mark of awaitingMarks()) {
      const found = this.#watched.get(mark);
      if (found !== undefined && found.length < maxCommits) found.push(commit);
    }
  }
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
