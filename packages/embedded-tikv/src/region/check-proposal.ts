import type { errorpb } from '@tikv-client/kvproto';
import type { Replica } from '../replication/replica.js';
import type { PeerOptions } from './peer-options.js';
import type { RegionCommand, RegionState } from './region-command.js';
import { regionErrors } from './region-errors.js';

/** The state that a leader checks before it appends a command to the log. */
export interface ProposalFacts {
  readonly regionId: bigint;
  readonly replica: Replica<RegionCommand, RegionState>;
  /** Whether the region is frozen for a merge. */
  readonly isFrozen: boolean;
  /** Whether a leader transfer is in progress. */
  readonly isLeaving: boolean;
}

/** The error with which a leader rejects a proposal of `bytes`, or undefined if it accepts it. */
export function checkProposal(
  { regionId, replica, isFrozen, isLeaving }: ProposalFacts,
  kind: RegionCommand['kind'],
  bytes: number,
  { maxEntryBytes, maxPendingWriteBytes }: PeerOptions,
): errorpb.Error | undefined {
  if (isFrozen && kind !== 'thaw') return regionErrors.proposalInMergingMode(regionId);
  if (bytes > maxEntryBytes) return regionErrors.raftEntryTooLarge(regionId, bytes);
  if (isLeaving) return regionErrors.notLeader(regionId, undefined);
  const isWaiting = replica.commitIndex < replica.log.last.index;
  if (isWaiting && replica.uncommittedBytes() + bytes > maxPendingWriteBytes) {
    return regionErrors.serverIsBusy('scheduler is busy');
  }
  return undefined;
}
