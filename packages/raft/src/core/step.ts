import { entriesSize, payloadSize } from '../raftpb/entry-size.js';
import { leaveJointEntry } from '../raftpb/conf-change.js';
import { MessageType, nameOf } from '../raftpb/enums.js';
import type { Message, Snapshot } from '../raftpb/messages.js';
import { describeConfiguration } from '../tracker/configuration.js';
import { hup, transferContext } from './campaign.js';
import { stepCandidate } from './candidate.js';
import { stepFollower } from './follower.js';
import { checkQuorum, proposeAsLeader, stepLeader } from './leader.js';
import type { Raft } from './raft.js';
import { broadcastHeartbeat } from './replication.js';

/** Advances the election and heartbeat timers by one tick. */
export function tick(raft: Raft): void {
  raft.electionElapsed++;
  if (raft.state === 'StateLeader') tickLeader(raft);
  else if (raft.promotable && raft.pastElectionTimeout) {
    raft.electionElapsed = 0;
    startElection(raft);
  }
}

function tickLeader(raft: Raft): void {
  const { electionTick, heartbeatTick } = raft.config;
  raft.heartbeatElapsed++;
  if (raft.electionElapsed >= electionTick) {
    raft.electionElapsed = 0;
    if (raft.config.checkQuorum) checkQuorum(raft);
    // Abort a leadership transfer that has not completed in time.
    raft.leadTransferee = 0n;
  }
  // The quorum check may have made this node step down.
  if (raft.state === 'StateLeader' && raft.heartbeatElapsed >= heartbeatTick) {
    raft.heartbeatElapsed = 0;
    broadcastHeartbeat(raft);
  }
}

export function startElection(raft: Raft): void {
  hup(raft, raft.config.preVote ? 'CampaignPreElection' : 'CampaignElection');
}

/** Processes one message. @throws RaftError `PROPOSAL_DROPPED` */
export function step(raft: Raft, message: Message): void {
  const { term, type } = message;
  // Term 0 marks a local message, or a forwarded proposal or read.
  if (term !== 0n && term !== raft.term) {
    if (term < raft.term) {
      handleLowerTerm(raft, message);
      return;
    }
    if (!acceptHigherTerm(raft, message)) return;
  }
  switch (type) {
    case MessageType.MsgHup:
      startElection(raft);
      return;
    case MessageType.MsgStorageAppendResp:
      if (message.index !== 0n) raft.log.unstable.stableTo(message.index, message.logTerm);
      if (message.snapshot !== undefined) appliedSnapshot(raft, message.snapshot);
      return;
    case MessageType.MsgStorageApplyResp: {
      const last = message.entries.at(-1);
      if (last === undefined) return;
      appliedTo(raft, last.index, entriesSize(message.entries));
      raft.uncommittedSize = Math.max(
        raft.uncommittedSize - payloadSize(message.entries, raft.config.entryOverheadBytes),
        0,
      );
      return;
    }
    case MessageType.MsgVote:
    case MessageType.MsgPreVote:
      handleVoteRequest(raft, message);
      return;
  }
  if (raft.state === 'StateLeader') stepLeader(raft, message);
  else if (raft.state === 'StateFollower') stepFollower(raft, message);
  else stepCandidate(raft, message);
}

/** Formats this member's election state for the log, as in `[logterm: 1, index: 2, vote: 3]`. */
function describeElectionState({ log, vote }: Raft): string {
  return `[logterm: ${log.lastTerm()}, index: ${log.lastIndex()}, vote: ${vote.toString(16)}]`;
}

function candidate({ from, logTerm, index }: Message): string {
  return `${from.toString(16)} [logterm: ${logTerm}, index: ${index}]`;
}

/** Handles a higher term, usually by becoming a follower in it. Returns false if the message must be ignored. */
function acceptHigherTerm(raft: Raft, message: Message): boolean {
  const { type, term, from } = message;
  const { name, logger, config } = raft;
  const typeName = nameOf(MessageType, type);
  if (type === MessageType.MsgVote || type === MessageType.MsgPreVote) {
    // With `checkQuorum`, a member with a live leader ignores vote requests, except for a leadership transfer.
    const inLease = config.checkQuorum && raft.lead !== 0n && raft.electionElapsed < config.electionTick;
    if (inLease && !isTransfer(message.context)) {
      logger.info?.(
        `${name} ${describeElectionState(raft)} ignored ${typeName} from ${candidate(message)} at term ${raft.term}: ` +
          `lease is not expired (remaining ticks: ${config.electionTick - raft.electionElapsed})`,
      );
      return false;
    }
  }
  // A pre-vote and its grant carry a future term, so do not adopt it. A rejection carries the sender's actual term.
  if (type === MessageType.MsgPreVote || (type === MessageType.MsgPreVoteResp && !message.reject)) return true;
  logger.info?.(
    `${name} [term: ${raft.term}] received a ${typeName} message with higher term from ${from.toString(16)} [term: ${term}]`,
  );
  const fromLeader = type === MessageType.MsgApp || type === MessageType.MsgHeartbeat || type === MessageType.MsgSnap;
  raft.becomeFollower(term, fromLeader ? from : 0n);
  return true;
}

function isTransfer(context: Uint8Array): boolean {
  return context.length === transferContext.length && context.every((byte, at) => byte === transferContext[at]);
}

function handleLowerTerm(raft: Raft, message: Message): void {
  const { type, term, from: to } = message;
  const { name, logger, config } = raft;
  if ((config.checkQuorum || config.preVote) && (type === MessageType.MsgHeartbeat || type === MessageType.MsgApp)) {
    // The sender is a leader with a stale term. The group ignores this member's vote requests while that leader is
    // alive, so only this response can inform the leader of the newer term.
    raft.send({ type: MessageType.MsgAppResp, to });
  } else if (type === MessageType.MsgPreVote) {
    // Without a response, a group that has just enabled pre-vote could deadlock.
    logger.info?.(
      `${name} ${describeElectionState(raft)} rejected MsgPreVote from ${candidate(message)} at term ${raft.term}`,
    );
    raft.send({ type: MessageType.MsgPreVoteResp, to, reject: true });
  } else if (type === MessageType.MsgStorageAppendResp) {
    // Ignore the written entries, because they may have been replaced since they were handed to storage. A written
    // snapshot is still accepted, because it is committed state and stays valid in any term.
    if (message.index !== 0n) {
      logger.info?.(
        `${name} [term: ${raft.term}] ignored entry appends from a MsgStorageAppendResp message with lower term [term: ${term}]`,
      );
    }
    if (message.snapshot !== undefined) appliedSnapshot(raft, message.snapshot);
  } else {
    logger.info?.(
      `${name} [term: ${raft.term}] ignored a ${nameOf(MessageType, type)} message with lower term from ` +
        `${to.toString(16)} [term: ${term}]`,
    );
  }
}

function handleVoteRequest(raft: Raft, message: Message): void {
  const { type, from: to, term } = message;
  const { name, logger } = raft;
  const response = type === MessageType.MsgVote ? MessageType.MsgVoteResp : MessageType.MsgPreVoteResp;
  const canVote =
    raft.vote === to || (raft.vote === 0n && raft.lead === 0n) || (type === MessageType.MsgPreVote && term > raft.term);
  // Learners vote too, because they may have been promoted without knowing it yet.
  if (canVote && raft.log.isUpToDate(message.index, message.logTerm)) {
    logger.info?.(
      `${name} ${describeElectionState(raft)} cast ${nameOf(MessageType, type)} for ${candidate(message)} at term ${raft.term}`,
    );
    // Use the request's term, because a pre-candidate would ignore a response with an older one.
    raft.send({ type: response, to, term });
    if (type === MessageType.MsgVote) {
      raft.electionElapsed = 0;
      raft.vote = to;
    }
    return;
  }
  logger.info?.(
    `${name} ${describeElectionState(raft)} rejected ${nameOf(MessageType, type)} from ${candidate(message)} at term ${raft.term}`,
  );
  raft.send({ type: response, to, term: raft.term, reject: true });
}

function appliedSnapshot(raft: Raft, { metadata }: Snapshot): void {
  raft.log.unstable.stableSnapshotTo(metadata.index);
  appliedTo(raft, metadata.index, 0);
}

function appliedTo(raft: Raft, index: bigint, bytes: number): void {
  const { log, tracker, logger } = raft;
  log.appliedTo(index > log.applied ? index : log.applied, bytes);
  if (!tracker.configuration.autoLeave || log.applied < raft.pendingConfIndex || raft.state !== 'StateLeader') return;
  const configuration = describeConfiguration(tracker.configuration);
  if (proposeAsLeader(raft, [leaveJointEntry])) {
    logger.info?.(`initiating automatic transition out of joint configuration ${configuration}`);
  } else {
    // Proposals are dropped during a leadership transfer. The next applied entry retries.
    logger.debug?.(
      `not initiating automatic transition out of joint configuration ${configuration}: raft proposal dropped`,
    );
  }
}
