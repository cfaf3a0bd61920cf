import { noBytes } from '@tikv-client/wire';
import { jointCommittedIndex } from '../quorum/joint.js';
import { MessageType } from '../raftpb/enums.js';
import type { Message } from '../raftpb/messages.js';
import type { Raft } from './raft.js';
import { broadcastHeartbeat } from './replication.js';

/** Sends a follower's read to its leader. `logTerm`, which reads leave empty otherwise, is the term of the member that it began on. */
export function forwardRead(raft: Raft, { from, entries, logTerm }: Message): void {
  const confirms = from === 0n && raft.config.followersConfirmOwnReads;
  raft.send({ type: MessageType.MsgReadIndex, to: raft.lead, from, entries, logTerm: confirms ? raft.term : logTerm });
}

/** Answers a leader's reader, or lets it wait. */
export function handleReadIndex(raft: Raft, request: Message): void {
  // Before it has committed anything in its term, a leader does not know how far the group is; nor, if it is alone, how far it was itself
  // before it died: what it committed last may not be on its disk as such.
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
  if (needsNobody(raft) || isConfirmedByReader(raft, request) || raft.config.readOnlyOption === 'lease-based') {
    answerRead(raft, request, log.committed);
    return;
  }
  readOnly.add(request, log.committed);
  readOnly.acknowledge(raft.id, readOnly.heartbeatContext());
  broadcastHeartbeat(raft);
}

/** The only voter asks itself. A leader that was removed is not that voter, who may lead a newer term by now. */
function needsNobody({ tracker, config, id }: Raft): boolean {
  return tracker.isSingleton && (config.earlySingletonReads || tracker.configuration.voters.incoming.has(id));
}

/**
 * The answer to a heartbeat would show no more than that the member was still in this term after the read began, and its request shows
 * that. If it is a majority with the leader, no later leader can have answered a write before.
 */
function isConfirmedByReader({ config, tracker, id, term }: Raft, { from, logTerm }: Message): boolean {
  if (!config.followersConfirmOwnReads || logTerm !== term) return false;
  const confirmed = (voter: bigint): bigint => (voter === id || voter === from ? 1n : 0n);
  return jointCommittedIndex(tracker.configuration.voters, confirmed) > 0n;
}

/** A member has answered a heartbeat that asked for the confirmation of reads. */
export function acknowledgeReads(raft: Raft, from: bigint, context: Uint8Array): void {
  if (raft.config.readOnlyOption !== 'safe' || context.length === 0) return;
  raft.readOnly.acknowledge(from, context);
  for (const { request, index } of raft.readOnly.advance(raft.tracker.configuration.voters)) {
    answerRead(raft, request, index);
  }
}

function answerRead(raft: Raft, { from, entries }: Message, index: bigint): void {
  if (from === 0n || from === raft.id) {
    raft.readStates.push({ index, requestContext: entries[0]?.data ?? noBytes });
  } else raft.send({ type: MessageType.MsgReadIndexResp, to: from, index, entries });
}
