import { RaftError } from '../errors.js';
import { MessageType, nameOf } from '../raftpb/enums.js';
import type { Message } from '../raftpb/messages.js';
import { campaign } from './campaign.js';
import { handleFromLeader } from './follower.js';
import type { Raft } from './raft.js';
import { broadcastAppend } from './replication.js';

/** Handles a message as a candidate or pre-candidate. They differ only in which vote responses they count. */
export function stepCandidate(raft: Raft, message: Message): void {
  const { name, logger, term } = raft;
  const isPreVote = raft.state === 'StatePreCandidate';
  switch (message.type) {
    case MessageType.MsgProp:
      logger.info?.(`${name} no leader at term ${term}; dropping proposal`);
      throw new RaftError('PROPOSAL_DROPPED');
    case MessageType.MsgApp:
    case MessageType.MsgHeartbeat:
    case MessageType.MsgSnap:
      // Another member has won this term.
      raft.becomeFollower(message.term, message.from);
      handleFromLeader(raft, message);
      return;
    case MessageType.MsgPreVoteResp:
      if (isPreVote) countVote(raft, message);
      return;
    case MessageType.MsgVoteResp:
      if (!isPreVote) countVote(raft, message);
      return;
    case MessageType.MsgTimeoutNow:
      logger.debug?.(
        `${name} [term ${term} state ${raft.state}] ignored MsgTimeoutNow from ${message.from.toString(16)}`,
      );
  }
}

function countVote(raft: Raft, { from, type, reject }: Message): void {
  const { name, logger, tracker } = raft;
  const response = nameOf(MessageType, type);
  logger.info?.(
    `${name} received ${response}${reject ? ' rejection' : ''} from ${from.toString(16)} at term ${raft.term}`,
  );
  tracker.recordVote(from, !reject);
  const { granted, rejected, result } = tracker.tallyVotes();
  logger.info?.(`${name} has received ${granted} ${response} votes and ${rejected} vote rejections`);
  if (result === 'VoteLost') raft.becomeFollower(raft.term, 0n);
  else if (result === 'VoteWon') {
    if (raft.state === 'StatePreCandidate') campaign(raft, 'CampaignElection');
    else {
      raft.becomeLeader();
      broadcastAppend(raft);
    }
  }
}
