import { BodyMissingError, ClosedError, TikvError } from '@tikv-client/errors';
import type { RegionErrorKind } from '@tikv-client/errors';
import type { errorpb, kvrpcpb } from '@tikv-client/kvproto';
import { regionErrorKind } from '@tikv-client/region-cache';
import { RpcError } from '@tikv-client/rpc';

/*
 * Which results prove that a write was not applied. These are allow-lists, derived from TiKV 6.5 to 9.0 (scheduler,
 * raftstore and raftstore-v2): a result that is not listed leaves the outcome undetermined.
 *
 * `StaleCommand` and `RegionNotFound` are missing on purpose. A peer fails its pending proposals with them when it
 * applies a snapshot or is destroyed, and the other replicas may have committed those proposals.
 */

const rejections: ReadonlySet<RegionErrorKind> = new Set<RegionErrorKind>([
  // The scheduler checks these before it passes the write to raftstore. It never times out a write in progress.
  'serverIsBusy',
  'deadlineExceeded',
  'maxTimestampNotSynced',
  'invalidMaxTsUpdate',
  // Raftstore checks these before it appends the write to the log.
  'notLeader',
  'storeNotMatch',
  'mismatchPeerId',
  'regionNotInitialized',
  'isWitness',
  'recoveryInProgress',
  'diskFull',
  'raftEntryTooLarge',
  'proposalInMergingMode',
  // Only the read path returns these, and a command takes its snapshot before it writes.
  'readIndexNotReady',
  'dataIsNotReady',
  'bucketVersionNotMatch',
  // These are checked again when the entry is applied. Every replica then discards the whole entry.
  'epochNotMatch',
  'keyNotInRegion',
  'flashbackInProgress',
  'flashbackNotPrepared',
]);

/** Rejections that only their message identifies. */
const rejectionMessages: Partial<Record<RegionErrorKind, RegExp>> = {
  // The read path's wording: the store has no such region. The write path reports "region N not found".
  regionNotFound: /^region \d+ is missing$/,
  // Raft drops proposals during a leader transfer. Before TiKV 7.4, a peer mismatch has no field in the error.
  unknown: /raft: proposal dropped|mismatch peer id \d+ != \d+/,
};

function provesNotApplied(error: errorpb.Error): boolean {
  const kind = regionErrorKind(error);
  return rejections.has(kind) || rejectionMessages[kind]?.test(error.message) === true;
}

/**
 * Whether a store may have applied an attempt that failed with `error` or received `response`. Once the request was
 * sent, no gRPC status proves that it was not applied, because a status belongs to a stream that many requests share.
 */
export function mayBeApplied(error: unknown, response: unknown): boolean {
  if (error === undefined) {
    const { regionError } = (response ?? {}) as { readonly regionError?: errorpb.Error | undefined };
    return regionError === undefined || !provesNotApplied(regionError);
  }
  if (error instanceof RpcError) return error.sent;
  return !(error instanceof TikvError && error.code === 'STORE_LIMIT');
}

/** Whether a result leaves the outcome open even if an interceptor produced it without passing the request on. */
export function reportsUnknownOutcome(
  error: unknown,
  response: { readonly regionError?: errorpb.Error | undefined } | undefined,
): boolean {
  if (error === undefined) return response === undefined || response?.regionError?.undeterminedResult !== undefined;
  return error instanceof RpcError ? error.sent : error instanceof BodyMissingError || error instanceof ClosedError;
}

/**
 * Whether a response without a region error also determines the outcome of the earlier attempts of a commit. A key
 * error proves only that its own attempt wrote nothing. The exception is `TxnLockNotFound`, which proves that no
 * attempt committed: the key has neither the transaction's lock nor its commit record.
 */
export function settlesEarlierAttempts(response: object): boolean {
  const { error } = response as { readonly error?: kvrpcpb.KeyError | string | undefined };
  if (error === undefined || error === '') return true;
  return typeof error === 'object' && error.retryable.includes('TxnLockNotFound');
}
