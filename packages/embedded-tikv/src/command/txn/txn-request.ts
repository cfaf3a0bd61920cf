import { encodeBytes } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import { keyErrors } from '@tikv-client/percolator';
import type { MvccView, ReadScope } from '@tikv-client/percolator';
import { checkTxnKeyMode, maxKeyBytes } from '../admission.js';
import type { TxnTarget } from '../admission.js';
import { byKey, byRegion, byStorage } from '../rejection.js';
import type { Rejection, Reject } from '../rejection.js';
import { isReplicaRequest, isStaleRead } from '../read-region.js';
import type { ReplicaQuery } from '../read-region.js';
import { regionErrors } from '../../region/region-errors.js';
import type { RegionPeer } from '../../region/region-peer.js';
import { compareKeys, containsKey, containsSeek } from '../../region/region-range.js';
import type { ReadGuard } from '../../store/replica-reads.js';
import type { Store } from '../../store/store.js';
import type { GuardedLocks } from '../../store/txn/concurrency/guarded-locks.js';
import { raiseMaxTs } from './raise-max-ts.js';
import type { MaxTsCommand } from './raise-max-ts.js';

type Context = kvrpcpb.Context | undefined;

const empty = new Uint8Array();

/** Rejects a request whose API version or key mode does not match the store's. */
export function checkMode(store: Store, context: Context, target: TxnTarget, command: string): Rejection | undefined {
  return checkTxnKeyMode(store.options.mode, context?.apiVersion ?? 0, target, command);
}

/** Rejects a write with a key that is too long. The limit applies to the encoded key. */
export function checkSize(keys: readonly Uint8Array[]): Rejection | undefined {
  for (const key of keys) {
    const size = Math.floor(key.length / 8 + 1) * 9;
    if (size <= maxKeyBytes) continue;
    return byStorage({ display: '', debug: `Error(KeyTooLarge { size: ${size}, limit: ${maxKeyBytes} })` });
  }
  return undefined;
}

/** Raises `max_ts` for a read. A stale read does not: no transaction can commit below the safe timestamp. */
export function raiseForRead(store: Store, command: MaxTsCommand, ts: bigint, context: Context): Rejection | undefined {
  return isStaleRead(context, ts) ? undefined : raiseMaxTs(store, command, ts, context);
}

/** The visibility rules of a read, taken from its context. */
export function scopeOf(context: Context, version: bigint): ReadScope {
  return {
    version,
    isolation: context?.isolationLevel ?? kvrpcpb.IsolationLevel.SI,
    bypass: context?.resolvedLocks ?? [],
    // A read never treats the lock of an in-flight write as committed, even if the client lists its transaction in
    // `committed_locks`.
    access: [],
    replicaRead: context?.replicaRead ?? false,
  };
}

/** Rejects a read of keys that an in-flight async or one-phase commit has locked. */
export function guardedConflict(
  store: Store,
  context: Context,
  keys: readonly Uint8Array[],
  version: bigint,
): Rejection | undefined {
  const { guarded, options } = store.txn;
  if (guarded.isEmpty || options.seededBugs.guardedLocksIgnored === true) return undefined;
  return byKey(guarded.conflict(keys, scopeOf(context, version)));
}

/** The inputs of a replica read, or undefined for a leader read. `conflict` checks the locks of in-flight writes. */
export function replicaQuery(
  context: Context,
  version: bigint,
  conflict: (guarded: GuardedLocks, scope: ReadScope) => kvrpcpb.KeyError | undefined,
): ReplicaQuery | undefined {
  if (!isReplicaRequest(context)) return undefined;
  if ((context?.isolationLevel ?? kvrpcpb.IsolationLevel.SI) !== kvrpcpb.IsolationLevel.SI) return { version };
  // Locks that the client lists in `resolved_locks` block the read too, because a read index request does not carry
  // that list to the leader.
  const scope = { ...scopeOf(context, version), bypass: [] };
  const guard: ReadGuard = (leader) => {
    // TiKV does not raise max_ts for a stale read, even when a leader serves it above the safe timestamp. A transaction
    // can therefore still commit below that read's timestamp.
    const raises = !isStaleRead(context, version);
    if (raises && leader.options.seededBugs.maxTsNotRaisedByRead !== true) leader.maxTs.raise(version);
    return leader.options.seededBugs.guardedLocksIgnored === true ? undefined : conflict(leader.guarded, scope);
  };
  return { version, guard };
}

/** The peer's data and in-memory locks, in the form that the `percolator` package's functions read. */
export function viewOf(store: Store, peer: RegionPeer): MvccView {
  return { reader: peer.data, memoryLocks: store.txn.memoryLocks.view(peer), legacy: store.options.release };
}

/**
 * Runs code that decodes locks and write records. Raw commands can write to those column families too, so undecodable
 * data must fail only this request, not the store or the rest of the stream.
 */
export function tryRead<Result>(read: () => Result, done: (result: Result) => void, reject: Reject): void {
  let result: Result;
  try {
    result = read();
  } catch (thrown) {
    reject(byKey(keyErrors.other(`bad format data: ${thrown instanceof Error ? thrown.message : String(thrown)}`)));
    return;
  }
  done(result);
}

/** Rejects a key that the region does not contain. */
export function keyOutside(peer: RegionPeer, key: Uint8Array): Rejection | undefined {
  const span = peer.userSpan;
  if (span === undefined ? containsKey(peer.readable, encodeBytes(key)) : containsKey(span, key)) return undefined;
  return byKey(keyErrors.invalidReqRange(encodeBytes(key), empty, peer.region.startKey, peer.region.endKey));
}

export function keysOutside(peer: RegionPeer, keys: readonly Uint8Array[]): Rejection | undefined {
  for (const key of keys) {
    const error = keyOutside(peer, key);
    if (error !== undefined) return error;
  }
  return undefined;
}

/** Rejects a seek to a user key outside the region with a region error. Seeking to the region's end key is allowed. */
export function seekOutside({ readable, region }: RegionPeer, key: Uint8Array): Rejection | undefined {
  const at = encodeBytes(key);
  return containsSeek(readable, at) ? undefined : byRegion(regionErrors.keyNotInRegion(at, region));
}

/** Rejects a scan whose bounds exceed the region. An empty start is the lowest key, and an empty end is unbounded. */
export function rangeOutside(peer: RegionPeer, request: kvrpcpb.ScanRequest): Rejection | undefined {
  const { startKey, endKey } = peer.readable;
  const from = encodeBytes(request.startKey);
  const to = request.endKey.length === 0 ? empty : encodeBytes(request.endKey);
  const [start, end] = request.reverse ? [to, from] : [from, to];
  const tooLow = start.length > 0 && compareKeys(start, startKey) < 0;
  const tooHigh = endKey.length > 0 && end.length > 0 && compareKeys(end, endKey) > 0;
  return tooLow || tooHigh ? byKey(keyErrors.invalidReqRange(start, end, startKey, endKey)) : undefined;
}
