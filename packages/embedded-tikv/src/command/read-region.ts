import type { errorpb, kvrpcpb } from '@tikv-client/kvproto';
import { regionErrors } from '../region/region-errors.js';
import { RegionPeer } from '../region/region-peer.js';
import { byKey, byRegion } from './rejection.js';
import type { Reject } from './rejection.js';
import type { ReadGuard } from '../store/replica-reads.js';
import type { Store } from '../store/store.js';

/**
 * Handles one request by calling `done` or `reject`, at most once. Calls neither if the store stops or lacks a quorum.
 */
export type CommandHandler<Req, Res> = (
  store: Store,
  request: Req,
  done: (response: Res) => void,
  reject: Reject,
) => void;

/** Extra inputs of a read that a follower may serve. Empty for raw reads. */
export interface ReplicaQuery {
  /** The read timestamp. */
  readonly version?: bigint | undefined;
  /** See `ReadGuard`. */
  readonly guard?: ReadGuard | undefined;
}

export const rawReplicaQuery: ReplicaQuery = {};

/** Whether a follower may serve the request. */
export function isReplicaRequest(context: kvrpcpb.Context | undefined): boolean {
  return context !== undefined && (context.replicaRead || context.staleRead);
}

/** Whether the request is a stale read. Without a timestamp it is an ordinary read. */
export function isStaleRead(context: kvrpcpb.Context | undefined, version: bigint): boolean {
  return context?.staleRead === true && version !== 0n;
}

/**
 * Calls `run` on the leader's current data, or rejects. If `query` is given, a replica read or stale read may be served
 * by a follower instead.
 */
export function readRegion(
  store: Store,
  context: kvrpcpb.Context | undefined,
  run: (peer: RegionPeer) => void,
  reject: Reject,
  query?: ReplicaQuery,
): void {
  const anyReplica = query !== undefined && isReplicaRequest(context);
  const found = store.locate(context, 'storeFirst', anyReplica);
  if (!(found instanceof RegionPeer)) {
    reject(byRegion(found));
    return;
  }
  const rejectByRegion = (error: errorpb.Error): void => reject(byRegion(error));
  const checked = (): void => {
    // The region may have split while the read was waiting.
    const epochError = found.checkEpoch(context?.regionEpoch);
    if (epochError === undefined) run(found);
    else rejectByRegion(epochError);
  };
  if (!anyReplica) found.read(checked, rejectByRegion);
  else if (isStaleRead(context, query.version ?? 0n)) readStale(store, found, query, checked, reject);
  else if (context?.replicaRead !== true) {
    if (found.refusesAsLeader) rejectByRegion(regionErrors.notLeader(found.region.id, found.leaderPeer));
    else found.read(checked, rejectByRegion);
  } else if (store.options.peers.seededBugs.replicaReadsUnasked === true) checked();
  else if (!found.replica.isLeader && store.disks.of(store.storeId) !== 'normal') {
    const reason = 'reject follower read request when self disk is full';
    rejectByRegion(regionErrors.diskFull([store.storeId], reason));
  } else {
    const fail = (error: kvrpcpb.KeyError): void => reject(byKey(error));
    store.replicaReads.serve(found, { guard: query.guard, run: checked, refuse: rejectByRegion, fail });
  }
}

/** Serves a read at or below the safe timestamp locally. Above it, newer TiKV versions fall back to a leader read. */
function readStale(
  store: Store,
  peer: RegionPeer,
  { version = 0n, guard }: ReplicaQuery,
  run: () => void,
  reject: Reject,
): void {
  const safeTs = peer.safeTs.value;
  if (safeTs >= version || store.options.peers.seededBugs.staleReadsUnchecked === true) {
    run();
  } else if (peer.refusesAsLeader || !store.options.release.servesStaleReadsAsLeader) {
    store.refusedStale(peer, version);
    reject(byRegion(regionErrors.dataIsNotReady(peer.region.id, peer.peer.id, safeTs)));
  } else {
    const locked = guard?.(store.txn);
    if (locked === undefined) peer.read(run, (error) => reject(byRegion(error)));
    else reject(byKey(locked));
  }
}
