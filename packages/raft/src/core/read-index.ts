import { noBytes } from '@tikv-client/wire';
import { jointCommittedIndex } from '../quorum/joint.js';
import { MessageType } from '../raftpb/enums.js';
import type { Message } from '../raftpb/messages.js';
import type { Raft } from './raft.js';
import { broadcastHeartbeat } from './replication.js';

/**
 * Forwards a read to the leader. With `followersConfirmOwnReads`, the otherwise unused `logTerm` carries the
 * originating member's term.
 */
export function forwardRead(raft: Raft, { from, entries, logTerm }: Message): void {
  const confirms = from === 0n && raft.config.followersConfirmOwnReads;
  raft.send({ type: MessageType.MsgReadIndex, to: raft.lead, from, entries, logTerm: confirms ? raft.term : logTerm });
}

/** Handles a read on the leader, or defers it until the leader has committed an entry in its term. */
export function handleReadIndex(raft: Raft, request: Message): void {
  // Before that commit, the leader does not know the group's commit index. This holds for a single voter too, because
  // its latest commit index may not have been on disk when it crashed.
  const isEarly = raft.tracker.isSingleton && raft.config.earlySingletonReads;
  if (!isEarly && !committedInTerm(raft)) raft.pendingReadIndexMessages.push(request);
  else confirmRead(raft, request);
}

export function releasePendingReads(raft: Raft): void {
  if (raft.pendingReadIndexMessages.length === 0) return;
  if (!committedInTerm(raft)) {
    raft.logger.error?.('pending MsgReadIndex should be released only after first commit in current term');
    return;
  }
  const requests = raft.pendingReadIndexMessages;
  raft.pendingReadIndexMessages = [];
  for (const request of requests) confirmRead(raft, request);
}

function committedInTerm({ log, term }: Raft): boolean {
  return log.matches(log.committed, term);
}

function confirmRead(raft: Raft, request: Message): void {
  const { readOnly, log } = raft;
  if (isOnlyVoter(raft) || isConfirmedByReader(raft, request) || raft.config.readOnlyOption === 'lease-based') {
    respondToRead(raft, request, log.committed);
    return;
  }
  readOnly.add(request, log.committed);
  readOnly.acknowledge(raft.id, readOnly.heartbeatContext());
  broadcastHeartbeat(raft);
}

/**
 * Returns whether this node is the only voter, whose reads need no confirmation. A removed leader does not qualify,
 * because the remaining voter may lead a newer term. `earlySingletonReads` skips that check.
 */
function isOnlyVoter({ tracker, config, id }: Raft): boolean {
  return tracker.isSingleton && (config.earlySingletonReads || tracker.configuration.voters.incoming.has(id));
}

/**
 * Returns whether the reading follower and the leader form a quorum. The follower's request shows that it was still in
 * this term after the read began, which is all that a heartbeat response would show. No later leader can then have
 * acknowledged a write before the read.
 */
function isConfirmedByReader({ config, tracker, id, term }: Raft, { from, logTerm }: Message): boolean {
  if (!config.followersConfirmOwnReads || logTerm !== term) return false;
  const confirmed = (voter: bigint): bigint => (voter === id || voter === from ? 1n : 0n);
  return jointCommittedIndex(tracker.configuration.voters, confirmed) > 0n;
}

/** Handles a heartbeat response that may confirm pending reads. */
export function acknowledgeReads(raft: Raft, from: bigint, context: Uint8Array): void {
  if (raft.config.readOnlyOption !== 'safe' || context.length === 0) return;
  raft.readOnly.acknowledge(from, context);
  for (const { request, index } of raft.readOnly.advance(raft.tracker.configuration.voters)) {
    respondToRead(raft, request, index);
  }
}

function respondToRead(raft: Raft, { from, entries }: Message, index: bigint): void {
  if (from === 0n || from === raft.id) {
    raft.readStates.push({ index, requestContext: entries[0]?.data ?? noBytes });
  } else raft.send({ type: MessageType.MsgReadIndexResp, to: from, index, entries });
}
