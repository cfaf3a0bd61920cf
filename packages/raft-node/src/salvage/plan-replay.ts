import type { Entry } from '@tikv-client/raft';
import { StorageError } from '../model/storage-error.js';
import type { SnapshotHead } from '../snapshot/snapshot-head.js';
import { KnownVoters } from './known-voters.js';
import type { Voters } from './known-voters.js';
import type { SalvagedLog } from './salvaged-log.js';

/** What is known of a member besides its WAL. */
export interface ReplayStart {
  /** The last entry in the newest intact state, or 0. */
  readonly stateIndex: bigint;
  /** The index in the name of the newest snapshot, which may be unreadable, or 0. */
  readonly snapshotIndex: bigint;
  /** The newest readable head of a snapshot. */
  readonly head: Pick<SnapshotHead, 'index' | 'term' | 'membership'> | undefined;
  readonly memberId: bigint | undefined;
}

export interface ReplayPlan {
  /** The entries to apply to the state. They follow it without a gap. */
  readonly entries: readonly Entry[];
  /** The last entry in the resulting state. */
  readonly index: bigint;
  readonly voters: Voters;
  /** The number of readable entries after `index` that the WAL does not show as committed. */
  readonly skippedEntries: number;
  /** Why acknowledged writes may be missing from the result, if the files show that. */
  readonly loss: string | undefined;
}

/**
 * Selects the entries that continue a state. A sole voter has committed all of its log, although the commit index on
 * disk can be older.
 * @throws StorageError `foreign` if the log contradicts the snapshot
 */
export function planReplay(log: SalvagedLog, start: ReplayStart): ReplayPlan {
  const { head, stateIndex } = start;
  const known = new KnownVoters(head, start.memberId);
  const entries: Entry[] = [];
  let index = stateIndex;
  for (const entry of log.entries) {
    if (entry.index === head?.index && entry.term !== head.term && log.isCommitted(entry)) {
      throw new StorageError('foreign', `the WAL and the snapshot of entry ${head.index} have different histories`);
    }
    if (entry.index > stateIndex) {
      known.skipTo(entry.index - 1n);
      if (entry.index > index + 1n || !(log.isCommitted(entry) || known.voters === 'sole')) break;
      entries.push(entry);
      index = entry.index;
    }
    known.apply(entry);
  }
  const { voters } = known;
  const skippedEntries = log.entries.filter((entry) => entry.index > index && !log.isCommitted(entry)).length;
  return { entries, index, voters, skippedEntries, loss: lossAfter(index, voters, log, start) };
}

function lossAfter(index: bigint, voters: Voters, log: SalvagedLog, start: ReplayStart): string | undefined {
  const ends = [log.commit, start.snapshotIndex, voters === 'others' ? 0n : log.lastIndex];
  const end = ends.reduce((one, other) => (one > other ? one : other));
  if (index < end) return `log entries ${index + 1n} to ${end} cannot be replayed`;
  if (!log.isEndKnown || log.lastIndex < index) return `the WAL's end is missing, with any entries after ${index}`;
  return undefined;
}
