import { noBytes } from '@tikv-client/wire';
import { describeConfChange } from '../describe/describe.js';
import { RaftError } from '../errors.js';
import { asV2, confChangeOf } from '../raftpb/conf-change.js';
import { EntryType, MessageType } from '../raftpb/enums.js';
import type { AnyConfChange, Entry, Message } from '../raftpb/messages.js';
import { describeConfiguration } from '../tracker/configuration.js';
import type { Progress } from '../tracker/progress.js';
import type { Raft } from './raft.js';
import { acknowledgeReads, handleReadIndex, releasePendingReads } from './read-index.js';
import { broadcastAppend, broadcastHeartbeat, maybeCommit, maybeSendAppend, sendAppend } from './replication.js';

export function stepLeader(raft: Raft, message: Message): void {
  switch (message.type) {
    case MessageType.MsgBeat:
      broadcastHeartbeat(raft);
      return;
    case MessageType.MsgCheckQuorum:
      checkQuorum(raft);
      return;
    case MessageType.MsgProp:
      if (!proposeAsLeader(raft, message.entries)) throw new RaftError('PROPOSAL_DROPPED');
      return;
    case MessageType.MsgReadIndex:
      handleReadIndex(raft, message);
      return;
    case MessageType.MsgForgetLeader:
      return;
  }
  const { from } = message;
  const progress = raft.tracker.progress.get(from);
  if (progress === undefined) {
    raft.logger.debug?.(`${raft.name} no progress available for ${from.toString(16)}`);
    return;
  }
  switch (message.type) {
    case MessageType.MsgAppResp:
      progress.recentActive = true;
      if (message.reject) handleRejection(raft, message, progress);
      else handleAcknowledgement(raft, message, progress);
      return;
    case MessageType.MsgHeartbeatResp:
      progress.recentActive = true;
      progress.appendPaused = false;
      // A member in `StateProbe` needs an append even if it is up to date, because only an append response ends that
      // state.
      if (progress.match < raft.log.lastIndex() || progress.state === 'StateProbe') sendAppend(raft, from, progress);
      acknowledgeReads(raft, from, message.context);
      return;
    case MessageType.MsgSnapStatus:
      handleSnapshotStatus(raft, message, progress);
      return;
    case MessageType.MsgUnreachable:
      // The pipelined appends are probably lost.
      if (progress.state === 'StateReplicate') progress.becomeProbe();
      raft.logger.debug?.(
        `${raft.name} failed to send message to ${from.toString(16)} because it is unreachable [${progress.toString()}]`,
      );
      return;
    case MessageType.MsgTransferLeader:
      transferLeader(raft, from, progress);
  }
}

/** Steps down unless a quorum has been active since the last check. */
export function checkQuorum(raft: Raft): void {
  if (!raft.tracker.quorumActive()) {
    raft.logger.warn?.(`${raft.name} stepped down to follower since quorum is not active`);
    raft.becomeFollower(raft.term, 0n);
  }
  for (const [id, progress] of raft.tracker.progress) if (id !== raft.id) progress.recentActive = false;
}

type Proposal = Pick<Entry, 'type' | 'data' | 'typeIsWritten'>;

/** Appends and broadcasts a proposal. Returns false if it was dropped. */
export function proposeAsLeader(raft: Raft, entries: readonly Proposal[]): boolean {
  // A removed leader may keep leading until its term ends, but accepts no proposals.
  if (entries.length === 0 || !raft.tracker.progress.has(raft.id)) return false;
  if (raft.leadTransferee !== 0n) {
    raft.logger.debug?.(
      `${raft.name} [term ${raft.term}] transfer leadership to ${raft.leadTransferee.toString(16)} is in progress; ` +
        'dropping proposal',
    );
    return false;
  }
  const checked = entries.every(({ type }) => type === EntryType.EntryNormal)
    ? entries
    : entries.map((entry, at) => checkConfChange(raft, entry, at));
  if (!raft.appendEntries(checked)) return false;
  broadcastAppend(raft);
  return true;
}

/** Replaces a configuration change with an empty entry if it is not allowed in the current state. */
function checkConfChange(raft: Raft, entry: Proposal, at: number): Proposal {
  const change = confChangeOf(entry);
  if (change === undefined) return entry;
  const reason = raft.config.disableConfChangeValidation ? undefined : rejectionReason(raft, change);
  if (reason === undefined) {
    raft.pendingConfIndex = raft.log.lastIndex() + BigInt(at) + 1n;
    return entry;
  }
  raft.logger.info?.(
    `${raft.name} ignoring conf change ${describeConfChange(change)} at config ` +
      `${describeConfiguration(raft.tracker.configuration)}: ${reason}`,
  );
  return { type: EntryType.EntryNormal, data: noBytes, typeIsWritten: true };
}

function rejectionReason({ pendingConfIndex, log, tracker }: Raft, change: AnyConfChange): string | undefined {
  if (pendingConfIndex > log.applied) {
    return `possible unapplied conf change at index ${pendingConfIndex} (applied to ${log.applied})`;
  }
  const joint = tracker.configuration.voters.outgoing.size > 0;
  const leaving = asV2(change).changes.length === 0;
  if (joint && !leaving) return 'must transition out of joint config first';
  return !joint && leaving ? 'not in joint state; refusing empty conf change' : undefined;
}

function handleRejection(raft: Raft, message: Message, progress: Progress): void {
  const { name, logger, log } = raft;
  const { from, index, logTerm, rejectHint } = message;
  const member = from.toString(16);
  logger.debug?.(
    `${name} received MsgAppResp(rejected, hint: (index ${rejectHint}, term ${logTerm})) from ${member} for index ${index}`,
  );
  // The follower has `logTerm` at `rejectHint`, so no earlier entry with a higher term can match.
  const hint = logTerm > 0n ? log.findConflictByTerm(rejectHint, logTerm).index : rejectHint;
  if (!progress.maybeDecrTo(index, hint)) return;
  logger.debug?.(`${name} decreased progress of ${member} to [${progress.toString()}]`);
  if (progress.state === 'StateReplicate') progress.becomeProbe();
  sendAppend(raft, from, progress);
}

function handleAcknowledgement(raft: Raft, { from, index }: Message, progress: Progress): void {
  const { name, logger, log } = raft;
  // A response that does not advance `match` still ends a probe.
  if (!progress.maybeUpdate(index) && !(progress.match === index && progress.state === 'StateProbe')) return;
  if (progress.state === 'StateProbe') progress.becomeReplicate();
  else if (progress.state === 'StateReplicate') progress.inflights.freeTo(index);
  else if (progress.match + 1n >= log.firstIndex()) {
    // The follower can continue from the log again, whichever snapshot it got.
    logger.debug?.(
      `${name} recovered from needing snapshot, resumed sending replication messages to ${from.toString(16)} ` +
        `[${progress.toString()}]`,
    );
    progress.becomeProbe();
    progress.becomeReplicate();
  }
  if (maybeCommit(raft)) {
    releasePendingReads(raft);
    broadcastAppend(raft);
  } else if (from !== raft.id && progress.canBumpCommit(log.committed)) sendAppend(raft, from, progress);
  if (from === raft.id) return;
  // The response may have freed capacity for several more appends in flight.
  while (maybeSendAppend(raft, from, progress, false));
  if (from === raft.leadTransferee && progress.match === log.lastIndex()) {
    logger.info?.(`${name} sent MsgTimeoutNow to ${from.toString(16)} after received MsgAppResp`);
    raft.send({ type: MessageType.MsgTimeoutNow, to: from });
  }
}

function handleSnapshotStatus(raft: Raft, { from, reject }: Message, progress: Progress): void {
  if (progress.state !== 'StateSnapshot') return;
  // The snapshot did not arrive. Forget its index, so that probing resumes after `match` and not after the snapshot.
  if (reject) progress.pendingSnapshot = 0n;
  progress.becomeProbe();
  raft.logger.debug?.(
    `${raft.name} snapshot ${reject ? 'failed' : 'succeeded'}, resumed sending replication messages to ` +
      `${from.toString(16)} [${progress.toString()}]`,
  );
  // Wait for the follower's append response or, after a failure, for the next heartbeat.
  progress.appendPaused = true;
}

function transferLeader(raft: Raft, to: bigint, progress: Progress): void {
  const { name, logger, term, leadTransferee } = raft;
  const target = to.toString(16);
  if (progress.isLearner) {
    logger.debug?.(`${name} is learner. Ignored transferring leadership`);
    return;
  }
  if (leadTransferee !== 0n) {
    if (leadTransferee === to) {
      logger.info?.(
        `${name} [term ${term}] transfer leadership to ${target} is in progress, ignores request to same node ${target}`,
      );
      return;
    }
    raft.leadTransferee = 0n;
    logger.info?.(`${name} [term ${term}] abort previous transferring leadership to ${leadTransferee.toString(16)}`);
  }
  if (to === raft.id) {
    logger.debug?.(`${name} is already leader. Ignored transferring leadership to self`);
    return;
  }
  logger.info?.(`${name} [term ${term}] starts to transfer leadership to ${target}`);
  // The transfer must complete within one election timeout.
  raft.electionElapsed = 0;
  raft.leadTransferee = to;
  if (progress.match === raft.log.lastIndex()) {
    raft.send({ type: MessageType.MsgTimeoutNow, to });
    logger.info?.(`${name} sends MsgTimeoutNow to ${target} immediately as ${target} already has up-to-date log`);
  } else sendAppend(raft, to, progress);
}
