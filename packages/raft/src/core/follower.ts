import { RaftError } from '../errors.js';
import { MessageType } from '../raftpb/enums.js';
import type { Message, Snapshot } from '../raftpb/messages.js';
import { protoText } from '../describe/describe.js';
import { hup } from './campaign.js';
import { restoreConfState } from './membership.js';
import type { Raft } from './raft.js';
import { forwardRead } from './read-index.js';

export function stepFollower(raft: Raft, message: Message): void {
  const { name, logger, term, lead } = raft;
  switch (message.type) {
    case MessageType.MsgProp:
      if (lead === 0n) {
        logger.info?.(`${name} no leader at term ${term}; dropping proposal`);
        throw new RaftError('PROPOSAL_DROPPED');
      }
      if (raft.config.disableProposalForwarding) {
        logger.info?.(`${name} not forwarding to leader ${lead.toString(16)} at term ${term}; dropping proposal`);
        throw new RaftError('PROPOSAL_DROPPED');
      }
      raft.send({ ...message, to: lead, term: 0n });
      return;
    case MessageType.MsgApp:
    case MessageType.MsgHeartbeat:
    case MessageType.MsgSnap:
      raft.electionElapsed = 0;
      raft.lead = message.from;
      handleFromLeader(raft, message);
      return;
    case MessageType.MsgTransferLeader:
      if (lead === 0n) logger.info?.(`${name} no leader at term ${term}; dropping leader transfer msg`);
      else raft.send({ ...message, to: lead, term });
      return;
    case MessageType.MsgForgetLeader:
      if (raft.config.readOnlyOption === 'lease-based') {
        logger.error?.('ignoring MsgForgetLeader due to ReadOnlyLeaseBased');
      } else if (lead !== 0n) {
        logger.info?.(`${name} forgetting leader ${lead.toString(16)} at term ${term}`);
        raft.lead = 0n;
      }
      return;
    case MessageType.MsgTimeoutNow:
      logger.info?.(
        `${name} [term ${term}] received MsgTimeoutNow from ${message.from.toString(16)} ` +
          'and starts an election to get leadership.',
      );
      // The leader requested this election, so skip the pre-vote.
      hup(raft, 'CampaignTransfer');
      return;
    case MessageType.MsgReadIndex:
      if (lead === 0n) logger.info?.(`${name} no leader at term ${term}; dropping index reading msg`);
      else forwardRead(raft, message);
      return;
    case MessageType.MsgReadIndexResp: {
      const [request] = message.entries;
      if (request === undefined || message.entries.length !== 1) {
        logger.error?.(
          `${name} invalid format of MsgReadIndexResp from ${message.from.toString(16)}, ` +
            `entries count: ${message.entries.length}`,
        );
        return;
      }
      raft.readStates.push({ index: message.index, requestContext: request.data });
    }
  }
}

/** Handles an append, heartbeat or snapshot from the current leader. */
export function handleFromLeader(raft: Raft, message: Message): void {
  if (message.type === MessageType.MsgApp) handleAppend(raft, message);
  else if (message.type === MessageType.MsgHeartbeat) {
    raft.log.commitTo(message.commit);
    raft.send({ type: MessageType.MsgHeartbeatResp, to: message.from, context: message.context });
  } else handleSnapshot(raft, message);
}

function handleAppend(raft: Raft, message: Message): void {
  const { log } = raft;
  const { from: to, index, logTerm } = message;
  if (index < log.committed) {
    raft.acknowledge(to, log.committed);
    return;
  }
  const last = log.maybeAppend(index, logTerm, message.entries, message.commit);
  if (last !== undefined) {
    raft.acknowledge(to, last);
    return;
  }
  raft.logger.debug?.(
    `${raft.name} [logterm: ${log.term(index) ?? 0n}, index: ${index}] rejected MsgApp ` +
      `[logterm: ${logTerm}, index: ${index}] from ${to.toString(16)}`,
  );
  // Hint at where the logs diverge. Local entries with a term above `logTerm` cannot be in the leader's log up to
  // `index`.
  const ownLast = log.lastIndex();
  const hint = log.findConflictByTerm(index < ownLast ? index : ownLast, logTerm);
  raft.send({ type: MessageType.MsgAppResp, to, index, reject: true, rejectHint: hint.index, logTerm: hint.term });
}

function handleSnapshot(raft: Raft, message: Message): void {
  const { snapshot } = message;
  const restored = snapshot !== undefined && restoreSnapshot(raft, snapshot);
  const { log } = raft;
  raft.logger.info?.(
    `${raft.name} [commit: ${log.committed}] ${restored ? 'restored' : 'ignored'} snapshot ` +
      `[index: ${snapshot?.metadata.index ?? 0n}, term: ${snapshot?.metadata.term ?? 0n}]`,
  );
  raft.acknowledge(message.from, restored ? log.lastIndex() : log.committed);
}

/** Replaces the log and configuration with a snapshot. Returns false if it is not needed, or lacks this member. */
function restoreSnapshot(raft: Raft, snapshot: Snapshot): boolean {
  const { log, name, logger } = raft;
  const { index, term, confState } = snapshot.metadata;
  if (index <= log.committed) return false;
  const members = [...confState.voters, ...confState.learners, ...confState.votersOutgoing];
  if (!members.includes(raft.id)) {
    logger.warn?.(
      `${name} attempted to restore snapshot but it is not in the ConfState ${protoText(confState)}; ` +
        'should never happen',
    );
    return false;
  }
  const ends = (): string => `[commit: ${log.committed}, lastindex: ${log.lastIndex()}, lastterm: ${log.lastTerm()}]`;
  if (log.matches(index, term)) {
    logger.info?.(`${name} ${ends()} fast-forwarded commit to snapshot [index: ${index}, term: ${term}]`);
    log.commitTo(index);
    return false;
  }
  log.restore(snapshot);
  restoreConfState(raft, confState);
  logger.info?.(`${name} ${ends()} restored snapshot [index: ${index}, term: ${term}]`);
  return true;
}
