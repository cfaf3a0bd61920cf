import { EntryType } from '@tikv-client/raft';
import type { Entry } from '@tikv-client/raft';
import type { CommittedEntry, StateMachine } from '@tikv-client/replication';
import type { Clock } from '@tikv-client/runtime';
import { identityFile } from '../directory/identity-file.js';
import { namesIn } from '../directory/member-files.js';
import { logFolder, segmentsOf } from '../log/raft-log.js';
import { StorageError } from '../model/storage-error.js';
import { kindOf, payloadOf } from '../replication/proposal-format.js';
import type { SnapshotHead } from '../snapshot/snapshot-head.js';
import { positionOf, snapshotFolder, SnapshotStore } from '../snapshot/snapshot-store.js';
import type { StoredSnapshot } from '../snapshot/snapshot-store.js';
import { describeDamage } from './describe-damage.js';
import { planReplay } from './plan-replay.js';
import type { ReplayPlan, ReplayStart } from './plan-replay.js';
import { readWal } from './read-wal.js';
import { SalvagedLog } from './salvaged-log.js';
import type { StoppedMember } from './stopped-member.js';

/** What `salvageMember` has recovered. `index` is 0 if it is nothing. */
export interface Salvage extends Omit<ReplayPlan, 'entries'> {
  /** The highest term in the files. */
  readonly term: bigint;
  /** Whether any WAL segment exists, readable or not. */
  readonly hasWal: boolean;
  /** Whether the WAL ends in an incomplete write. */
  readonly isTorn: boolean;
}

interface SalvageDeps {
  readonly clock: Pick<Clock, 'nextTurn'>;
  readonly signal: AbortSignal;
  /** Receives each file, or part of one, that cannot be read. */
  readonly onUnreadable: (problem: string) => void;
}

const entriesPerTurn = 1_000;

/**
 * Brings `stateMachine` to the newest state that a member's files can reproduce, however damaged they are. It must be
 * empty, or hold a copy of the member's persisted state.
 * @throws StorageError `foreign`, `newer-format`
 */
export async function salvageMember(
  member: StoppedMember,
  stateMachine: StateMachine<unknown>,
  { clock, signal, onUnreadable }: SalvageDeps,
): Promise<Salvage> {
  if (member.identity === undefined) onUnreadable(`${identityFile} is missing or damaged`);
  const start = await restoreNewest(member, stateMachine, onUnreadable);
  const head = start.head ?? { index: 0n, term: 0n };
  const log = new SalvagedLog(head.index < start.stateIndex ? head.index : start.stateIndex);
  let isTorn = false;
  for await (const part of readWal(member.logDisk)) {
    signal.throwIfAborted();
    log.add(part);
    isTorn ||= part.kind === 'torn';
  }
  for (const problem of log.problems) onUnreadable(problem);
  const { entries, ...result } = planReplay(log, start);
  for (let at = 0; at < entries.length; at += entriesPerTurn) {
    await stateMachine.apply(entries.slice(at, at + entriesPerTurn).flatMap(proposalOf));
    await new Promise<void>((resolve) => clock.nextTurn(resolve));
    signal.throwIfAborted();
  }
  const hasWal = segmentsOf(await namesIn(member.logDisk, logFolder)).length > 0;
  return { ...result, hasWal, isTorn, term: log.term > head.term ? log.term : head.term };
}

/** Returns an entry as a state machine receives it, or nothing for an entry of Raft or of the membership. */
export function proposalOf({ type, index, term, data }: Entry): CommittedEntry[] {
  const isProposal = type === EntryType.EntryNormal && data.length > 0 && kindOf(data) === 'state-machine';
  return isProposal ? [{ index, term, data: payloadOf(data), isAwaited: false }] : [];
}

/** Restores the newest intact snapshot, unless the state machine is past it. */
async function restoreNewest(
  { disk, identity }: StoppedMember,
  stateMachine: StateMachine<unknown>,
  onUnreadable: SalvageDeps['onUnreadable'],
): Promise<ReplayStart> {
  const positions = (await namesIn(disk, snapshotFolder)).flatMap((name) => positionOf(name) ?? []).toReversed();
  let stateIndex = stateMachine.appliedIndex;
  let head: SnapshotHead | undefined;
  for (const position of positions) {
    let snapshot: StoredSnapshot | undefined;
    try {
      snapshot = await new SnapshotStore(disk).at(position);
      const { clusterId, index, isHeadAlone } = snapshot.head;
      if (identity !== undefined && clusterId !== identity.clusterId) {
        throw new StorageError('foreign', `the snapshot of entry ${index} belongs to another cluster`);
      }
      head ??= snapshot.head;
      if (index <= stateIndex) break;
      if (isHeadAlone === true) {
        onUnreadable(`the engine's data is missing, or older than the snapshot of entry ${index}`);
        continue;
      }
      await stateMachine.restore(index, snapshot.chunks);
      stateIndex = index;
      break;
    } catch (error) {
      onUnreadable(describeDamage(snapshotFolder, error));
    } finally {
      await snapshot?.close();
    }
  }
  return { stateIndex, snapshotIndex: positions[0]?.index ?? 0n, head, memberId: identity?.memberId };
}
