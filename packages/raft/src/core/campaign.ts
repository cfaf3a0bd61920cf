import { noBytes } from '@tikv-client/wire';
import { RaftInvariantError } from '../errors.js';
import { jointIds } from '../quorum/joint.js';
import { sortedIds } from '../quorum/majority.js';
import { EntryType, MessageType, nameOf } from '../raftpb/enums.js';
import type { Raft } from './raft.js';

/**
 * The kind of election. With `checkQuorum`, voters ignore candidates while they have a live leader. They do not ignore
 * a `CampaignTransfer`, because the leader itself requested it.
 */
export type CampaignType = 'CampaignPreElection' | 'CampaignElection' | 'CampaignTransfer';

export const transferContext: Uint8Array = new TextEncoder().encode('CampaignTransfer');

/** Starts an election if this member is eligible. */
export function hup(raft: Raft, type: CampaignType): void {
  const { name, logger, term } = raft;
  if (raft.state === 'StateLeader') {
    logger.debug?.(`${name} ignoring MsgHup because already leader`);
    return;
  }
  if (!raft.promotable) {
    logger.warn?.(`${name} is unpromotable and can not campaign`);
    return;
  }
  if (hasUnappliedConfChange(raft)) {
    logger.warn?.(
      `${name} cannot campaign at term ${term} since there are still pending configuration changes to apply`,
    );
    return;
  }
  logger.info?.(`${name} is starting a new election at term ${term}`);
  campaign(raft, type);
}

/** Scans the committed but unapplied entries, in pages, for a configuration change. */
function hasUnappliedConfChange({ log }: Raft): boolean {
  let next = log.applied + 1n;
  while (next <= log.committed) {
    const entries = log.slice(next, log.committed + 1n, log.maxApplyingBytes);
    if (entries === undefined || entries.length === 0) {
      throw new RaftInvariantError(`error scanning unapplied entries [${next}, ${log.committed + 1n})`);
    }
    if (entries.some(({ type }) => type !== EntryType.EntryNormal)) return true;
    next += BigInt(entries.length);
  }
  return false;
}

export function campaign(raft: Raft, type: CampaignType): void {
  const isPreVote = type === 'CampaignPreElection';
  if (isPreVote) raft.becomePreCandidate();
  else raft.becomeCandidate();
  // A pre-vote is for the next term, without incrementing the current one.
  const term = isPreVote ? raft.term + 1n : raft.term;
  const request = isPreVote ? MessageType.MsgPreVote : MessageType.MsgVote;
  const response = isPreVote ? MessageType.MsgPreVoteResp : MessageType.MsgVoteResp;
  const context = type === 'CampaignTransfer' ? transferContext : noBytes;
  const index = raft.log.lastIndex();
  const logTerm = raft.log.lastTerm();
  for (const to of sortedIds(jointIds(raft.tracker.configuration.voters))) {
    if (to === raft.id) {
      // A candidate's vote for itself counts only once it is durable.
      raft.send({ type: response, to, term });
      continue;
    }
    raft.logger.info?.(
      `${raft.name} [logterm: ${logTerm}, index: ${index}] sent ${nameOf(MessageType, request)} request ` +
        `to ${to.toString(16)} at term ${raft.term}`,
    );
    raft.send({ type: request, to, term, index, logTerm, context });
  }
}
