import type { RegionErrorKind } from '@tikv-client/errors';
import type { InvalidReason } from '../region/invalid-reason.js';

/** The backoff kinds that a region error can require, by their names in the `backoff` package. */
export type RegionBackoff =
  | 'regionMiss'
  | 'regionScheduling'
  | 'tikvServerBusy'
  | 'tikvDiskFull'
  | 'regionRecoveryInProgress'
  | 'staleCommand'
  | 'maxTsNotSynced'
  | 'regionNotInitialized'
  | 'isWitness';

/**
 * The next step after a region error. `retryHere` sends to the same replica again, `nextReplica` lets the selector
 * choose, `handUp` looks the key up again (the caller of a batch regroups its keys), and `fail` fails the call.
 */
export type Action = 'retryHere' | 'nextReplica' | 'handUp' | 'fail';

/** A side effect of handling a region error, on the replica selector, the cache or the connections. */
export type Effect =
  | 'switchLeader'
  | 'flagNotLeader'
  | 'flagDeadline'
  | 'flagDataNotReady'
  | 'flagBusy'
  | 'flagSuspect'
  | 'markStoreSlow'
  | 'pendingBackoff'
  | 'turnToLeader'
  // Deprecated: no verdict has this effect. Compare with `turnToLeader`.
  | 'leaderOnly'
  | 'cacheRegions'
  | 'replaceBuckets'
  | 'storeNeedCheck'
  | 'closeAddress';

/** The decision on how to handle a region error. */
export interface Verdict {
  readonly action: Action;
  /**
   * The backoff to sleep before the action. With the effect `pendingBackoff`, it is deferred until the selector returns
   * to the store.
   */
  readonly backoff?: RegionBackoff | undefined;
  readonly invalidate?: InvalidReason | undefined;
  readonly effects?: readonly Effect[] | undefined;
}

/** The facts, besides the kind of error, that select a row of the verdict table. */
export interface VerdictFacts {
  /**
   * The leader named by a NotLeader error: absent, a replica on a reachable store, a replica on a store that is not
   * reachable, or a peer that the cached region does not have.
   */
  readonly hint: 'none' | 'usable' | 'unreachable' | 'unknownPeer';
  /** Whether this replica has already returned the same kind of error to this request. */
  readonly repeated: boolean;
  /** The attempt was a replica read or stale read on a replica that is not the leader. */
  readonly replicaRead: boolean;
  /** Whether another replica responded while this selector has not tried the presumed leader. */
  readonly leaderUntried: boolean;
  /** The caller set a read timeout shorter than the usual one. */
  readonly shortTimeout: boolean;
  /**
   * For EpochNotMatch: whether the error has no regions, our version is ahead of the store's, or the store's is newer.
   */
  readonly epoch: 'empty' | 'ahead' | 'newer';
  /** ServerIsBusy: the request's time ran out, the store announced a wait, or neither. */
  readonly busy: 'plain' | 'deadline' | 'estimate';
  /** ServerIsBusy: another replica can serve the request. */
  readonly fastRetry: boolean;
  /**
   * Whether this is the second ServerIsBusy from the leader within this selector, which suggests that it lost
   * leadership.
   */
  readonly suspect: boolean;
  /** Whether sending the request twice has the effect of sending it once. */
  readonly idempotent: boolean;
}

/** One row of `verdictTable`. The first row whose kind and facts match decides how the error is handled. */
export interface VerdictRow {
  readonly kind: RegionErrorKind;
  readonly when?: Partial<VerdictFacts> | undefined;
  readonly verdict: Verdict;
}

/** client-go's region-error handling (locate: onRegionError, replica selector), as data. */
export const verdictTable: readonly VerdictRow[] = [
  { kind: 'undeterminedResult', when: { idempotent: false }, verdict: { action: 'fail' } },
  { kind: 'undeterminedResult', verdict: { action: 'handUp' } },

  {
    kind: 'notLeader',
    when: { hint: 'usable' },
    verdict: { action: 'nextReplica', effects: ['flagNotLeader', 'switchLeader'] },
  },
  { kind: 'notLeader', when: { hint: 'unreachable' }, verdict: { action: 'nextReplica', effects: ['flagNotLeader'] } },
  { kind: 'notLeader', when: { hint: 'unknownPeer' }, verdict: { action: 'handUp', invalidate: 'storeNotFound' } },
  { kind: 'notLeader', verdict: { action: 'nextReplica', backoff: 'regionScheduling', effects: ['flagNotLeader'] } },

  { kind: 'diskFull', verdict: { action: 'retryHere', backoff: 'tikvDiskFull' } },
  {
    kind: 'recoveryInProgress',
    verdict: { action: 'handUp', backoff: 'regionRecoveryInProgress', invalidate: 'other' },
  },
  { kind: 'isWitness', verdict: { action: 'handUp', backoff: 'isWitness', invalidate: 'other' } },
  {
    kind: 'flashbackInProgress',
    when: { replicaRead: true },
    verdict: { action: 'nextReplica', effects: ['turnToLeader'] },
  },
  { kind: 'flashbackInProgress', verdict: { action: 'fail' } },
  { kind: 'flashbackNotPrepared', verdict: { action: 'fail' } },

  {
    kind: 'regionNotFound',
    when: { leaderUntried: true },
    verdict: { action: 'nextReplica', invalidate: 'regionNotFound', effects: ['turnToLeader'] },
  },
  { kind: 'regionNotFound', verdict: { action: 'handUp', invalidate: 'regionNotFound' } },
  { kind: 'keyNotInRegion', verdict: { action: 'handUp', invalidate: 'other' } },

  { kind: 'epochNotMatch', when: { epoch: 'ahead' }, verdict: { action: 'retryHere', backoff: 'regionMiss' } },
  {
    kind: 'epochNotMatch',
    when: { epoch: 'newer' },
    verdict: { action: 'handUp', invalidate: 'epochNotMatch', effects: ['cacheRegions'] },
  },
  { kind: 'epochNotMatch', verdict: { action: 'handUp', backoff: 'regionMiss', invalidate: 'epochNotMatch' } },
  { kind: 'bucketVersionNotMatch', verdict: { action: 'handUp', effects: ['replaceBuckets'] } },

  {
    kind: 'serverIsBusy',
    when: { busy: 'deadline', shortTimeout: true },
    verdict: { action: 'nextReplica', effects: ['flagDeadline'] },
  },
  {
    kind: 'serverIsBusy',
    when: { busy: 'estimate', fastRetry: true },
    verdict: { action: 'nextReplica', backoff: 'tikvServerBusy', effects: ['flagBusy', 'pendingBackoff'] },
  },
  { kind: 'serverIsBusy', when: { busy: 'estimate' }, verdict: { action: 'retryHere', backoff: 'tikvServerBusy' } },
  {
    kind: 'serverIsBusy',
    when: { suspect: true },
    verdict: {
      action: 'nextReplica',
      backoff: 'tikvServerBusy',
      effects: ['markStoreSlow', 'flagSuspect', 'pendingBackoff'],
    },
  },
  {
    kind: 'serverIsBusy',
    when: { fastRetry: true },
    verdict: {
      action: 'nextReplica',
      backoff: 'tikvServerBusy',
      effects: ['markStoreSlow', 'flagBusy', 'pendingBackoff'],
    },
  },
  { kind: 'serverIsBusy', verdict: { action: 'retryHere', backoff: 'tikvServerBusy', effects: ['markStoreSlow'] } },

  { kind: 'staleCommand', when: { repeated: true }, verdict: { action: 'retryHere', backoff: 'staleCommand' } },
  { kind: 'staleCommand', verdict: { action: 'retryHere' } },
  {
    kind: 'storeNotMatch',
    verdict: { action: 'handUp', invalidate: 'storeNotFound', effects: ['storeNeedCheck', 'closeAddress'] },
  },
  { kind: 'raftEntryTooLarge', verdict: { action: 'fail' } },
  { kind: 'maxTimestampNotSynced', verdict: { action: 'retryHere', backoff: 'maxTsNotSynced' } },
  { kind: 'regionNotInitialized', verdict: { action: 'retryHere', backoff: 'regionNotInitialized' } },
  { kind: 'readIndexNotReady', verdict: { action: 'retryHere', backoff: 'regionScheduling' } },
  { kind: 'proposalInMergingMode', verdict: { action: 'retryHere', backoff: 'regionScheduling' } },
  { kind: 'dataIsNotReady', verdict: { action: 'nextReplica', effects: ['flagDataNotReady'] } },
  {
    kind: 'deadlineExceeded',
    when: { shortTimeout: true },
    verdict: { action: 'nextReplica', effects: ['flagDeadline'] },
  },
  // Back off if a store keeps returning this error. client-go would use up its attempts immediately.
  {
    kind: 'deadlineExceeded',
    when: { repeated: true },
    verdict: { action: 'nextReplica', backoff: 'regionScheduling' },
  },
  { kind: 'deadlineExceeded', verdict: { action: 'nextReplica' } },
  { kind: 'mismatchPeerId', verdict: { action: 'handUp', invalidate: 'other' } },
  { kind: 'invalidMaxTsUpdate', verdict: { action: 'fail' } },
  { kind: 'unknown', when: { repeated: true }, verdict: { action: 'nextReplica', backoff: 'regionScheduling' } },
  { kind: 'unknown', verdict: { action: 'nextReplica' } },
];

/** Decides how to handle a region error. */
export function regionErrorVerdict(kind: RegionErrorKind, facts: VerdictFacts): Verdict {
  const row = verdictTable.find((one) => one.kind === kind && (one.when === undefined || matches(facts, one.when)));
  if (row === undefined) throw new Error(`no verdict for region error ${kind}`);
  return row.verdict;
}

function matches(facts: VerdictFacts, when: Partial<VerdictFacts>): boolean {
  for (const [name, value] of Object.entries(when)) {
    if (facts[name as keyof VerdictFacts] !== value) return false;
  }
  return true;
}
