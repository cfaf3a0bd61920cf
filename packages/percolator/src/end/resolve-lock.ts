import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult } from '../mvcc/action-result.js';
import { commitKey } from '../commit/commit-key.js';
import { keyErrors } from '../mvcc/key-errors.js';
import { MvccKey } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { MvccWriter, unchanged } from '../mvcc/mvcc-writer.js';
import { rollBackKeys } from './batch-rollback.js';
import type { AcceptLock, FoundLock } from './find-locks.js';

/** The number of locks that a region-wide KvResolveLock handles in one step. */
export const resolveBatchLocks = 256;
const resolveBatchBytes = 32 * 1024;

/** Result of one step of a region-wide KvResolveLock. */
export interface ResolvedBatch extends ActionResult<kvrpcpb.ResolveLockResponse> {
  /**
   * How many of the given locks were resolved. Fewer than all if their writes exceed `resolveBatchBytes`, and 0 on an
   * error.
   */
  readonly resolved: number;
}

/**
 * KvResolveLock with keys: commits them if there is a `commitVersion`, and otherwise rolls them back. It resolves all
 * keys or none.
 */
export function resolveLock(
  view: MvccView,
  request: kvrpcpb.ResolveLockRequest,
): ActionResult<kvrpcpb.ResolveLockResponse> {
  const { keys, startVersion: startTs, commitVersion: commitTs } = request;
  const reader = new MvccReader(view);
  const writer = new MvccWriter();
  if (commitTs === 0n) {
    const error = rollBackKeys(reader, writer, keys, startTs);
    return error === undefined ? writer.result(replyOf(undefined)) : writer.discard(replyOf(error));
  }
  for (const raw of keys) {
    const error = commitKey(reader, writer, new MvccKey(raw), { startTs, commitTs });
    if (error !== undefined) return unchanged(replyOf(error));
  }
  return writer.result(replyOf(undefined));
}

/** Returns the `findLocks` filter for the locks that a KvResolveLock without keys applies to. */
export function resolvableBy(request: kvrpcpb.ResolveLockRequest): AcceptLock {
  const outcomes = outcomesOf(request);
  return ({ startTs }) => outcomes.has(startTs);
}

/**
 * One step of a KvResolveLock without keys, over locks found with `findLocks`. Steps are applied separately, so if a
 * step fails, the earlier steps have still taken effect.
 */
export function resolveLockBatch(
  view: MvccView,
  request: kvrpcpb.ResolveLockRequest,
  found: readonly FoundLock[],
): ResolvedBatch {
  const outcomes = outcomesOf(request);
  const reader = new MvccReader(view);
  const writer = new MvccWriter();
  let resolved = 0;
  for (const { key, lock } of found) {
    const { startTs } = lock;
    const commitTs = outcomes.get(startTs);
    if (commitTs !== undefined) {
      const error = resolveOne(reader, writer, key, { startTs, commitTs, wasPessimistic: lock.kind === 'pessimistic' });
      if (error !== undefined) return { ...writer.discard(replyOf(error)), resolved: 0 };
    }
    resolved += 1;
    if (writer.size >= resolveBatchBytes) break;
  }
  return { ...writer.result(replyOf(undefined)), resolved };
}

interface Outcome {
  readonly startTs: bigint;
  readonly commitTs: bigint;
  readonly wasPessimistic: boolean;
}

function resolveOne(
  reader: MvccReader,
  writer: MvccWriter,
  raw: Uint8Array,
  { startTs, commitTs, wasPessimistic }: Outcome,
): kvrpcpb.KeyError | undefined {
  if (commitTs === 0n) return rollBackKeys(reader, writer, [raw], startTs);
  if (commitTs <= startTs) return keyErrors.invalidTxnTso(startTs, commitTs);
  const error = commitKey(reader, writer, new MvccKey(raw), { startTs, commitTs });
  // A pessimistic lock may be left over from a retried statement, and may have been removed since it was found.
  return wasPessimistic && error?.retryable.includes('TxnLockNotFound') === true ? undefined : error;
}

/** The commit timestamp of each transaction in the request, or 0 if it was rolled back. */
function outcomesOf({
  startVersion,
  commitVersion,
  txnInfos,
}: kvrpcpb.ResolveLockRequest): ReadonlyMap<bigint, bigint> {
  if (startVersion > 0n) return new Map([[startVersion, commitVersion]]);
  return new Map(txnInfos.map(({ txn, status }) => [txn, status]));
}

function replyOf(error: kvrpcpb.KeyError | undefined): kvrpcpb.ResolveLockResponse {
  return { regionError: undefined, error, execDetailsV2: undefined };
}
