import type { LogPosition } from './replica-log.js';
import type { Replica } from './replica.js';

/**
 * Raft's election restriction: whether a log that ends at `candidate` is at least as up to date as one ending at `own`.
 */
export function isAsComplete(candidate: LogPosition, own: LogPosition): boolean {
  return candidate.term > own.term || (candidate.term === own.term && candidate.index >= own.index);
}

/**
 * Makes a replica the leader if a quorum of its group, including itself, votes for it. `voters` are the other replicas
 * that are reachable and see no live leader. The vote is atomic: all granting voters join the new term before anything
 * else happens.
 */
export function campaign<T, S>(candidate: Replica<T, S>, voters: readonly Replica<T, S>[]): boolean {
  const last = candidate.log.last;
  const granting = voters.filter((voter) => isAsComplete(last, voter.log.last));
  if (granting.length + 1 < candidate.quorum) return false;
  let term = candidate.term;
  for (const voter of granting) term = Math.max(term, voter.term);
  term += 1;
  for (const voter of granting) voter.follow(term, undefined);
  candidate.lead(term);
  return true;
}
