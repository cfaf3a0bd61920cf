import { RaftError, RaftInvariantError } from '../errors.js';
import { payloadSize } from '../raftpb/entry-size.js';
import { MessageType } from '../raftpb/enums.js';
import { draft } from '../raftpb/messages.js';
import type { Entry, Snapshot } from '../raftpb/messages.js';
import type { Progress } from '../tracker/progress.js';
import type { Raft } from './raft.js';

/** Sends a follower its missing entries, or only the commit index. Does nothing while the follower is paused. */
export function sendAppend(raft: Raft, to: bigint, progress: Progress): void {
  maybeSendAppend(raft, to, progress, true);
}

/** Like `sendAppend`, but sends a message without entries only if `sendIfEmpty` is set. Returns whether it sent one. */
export function maybeSendAppend(raft: Raft, to: bigint, progress: Progress, sendIfEmpty: boolean): boolean {
  if (progress.paused) return false;
  const { log } = raft;
  const { next } = progress;
  const index = next - 1n;
  const logTerm = log.term(index);
  if (logTerm === undefined) return maybeSendSnapshot(raft, to, progress);
  // At the limit of appends in flight, send an empty append. If all appends in flight were lost, the response to the
  // empty one restarts replication.
  const throttled = progress.state === 'StateReplicate' && progress.inflights.full;
  const entries: Entry[] | undefined = throttled ? [] : log.entries(next, raft.config.maxSizePerMsg);
  if ((entries === undefined || entries.length === 0) && !sendIfEmpty) return false;
  if (entries === undefined) return maybeSendSnapshot(raft, to, progress);
  const commit = log.committed;
  const append = draft(MessageType.MsgApp, to);
  append.index = index;
  append.logTerm = logTerm;
  append.entries = entries;
  append.commit = commit;
  raft.sendDraft(append);
  progress.sentEntries(entries.at(-1)?.index, payloadSize(entries));
  progress.sentCommit(commit);
  return true;
}

function maybeSendSnapshot(raft: Raft, to: bigint, progress: Progress): boolean {
  const { name, logger, log } = raft;
  const target = to.toString(16);
  if (!progress.recentActive) {
    logger.debug?.(`ignore sending snapshot to ${target} since it is not recently active`);
    return false;
  }
  let snapshot: Snapshot;
  try {
    snapshot = log.snapshot();
  } catch (error) {
    if (!RaftError.is(error, 'SNAPSHOT_TEMPORARILY_UNAVAILABLE')) throw error;
    logger.debug?.(`${name} failed to send snapshot to ${target} because snapshot is temporarily unavailable`);
    return false;
  }
  const { index, term } = snapshot.metadata;
  if (index === 0n) throw new RaftInvariantError('need non-empty snapshot');
  logger.debug?.(
    `${name} [firstindex: ${log.firstIndex()}, commit: ${log.committed}] sent snapshot[index: ${index}, term: ${term}] ` +
      `to ${target} [${progress.toString()}]`,
  );
  progress.becomeSnapshot(index);
  logger.debug?.(`${name} paused sending replication messages to ${target} [${progress.toString()}]`);
  raft.send({ type: MessageType.MsgSnap, to, snapshot });
  return true;
}

export function broadcastAppend(raft: Raft): void {
  for (const [id, progress] of raft.tracker.progress) if (id !== raft.id) sendAppend(raft, id, progress);
}

/** Sends heartbeats, which also request confirmation of the pending reads. */
export function broadcastHeartbeat(raft: Raft): void {
  const context = raft.readOnly.heartbeatContext();
  const { committed } = raft.log;
  for (const [to, progress] of raft.tracker.progress) {
    if (to === raft.id) continue;
    // A follower must not commit entries that it may not have.
    const commit = progress.match < committed ? progress.match : committed;
    raft.send({ type: MessageType.MsgHeartbeat, to, commit, context });
    progress.sentCommit(commit);
  }
}

/** Advances the commit index to what a quorum has. If it returns true, the caller must broadcast the new index. */
export function maybeCommit(raft: Raft): boolean {
  return raft.log.maybeCommit(raft.tracker.committed(), raft.term);
}
