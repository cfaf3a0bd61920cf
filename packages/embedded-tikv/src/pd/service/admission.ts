import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Metadata } from '@tikv-client/transport';
import type { MemberContext } from './member-context.js';
import type { PdMember } from '../state/members.js';
import type { PdState } from '../state/pd-state.js';

/** Which members serve a method: `any`, only the `leader`, or also a `follower` if the caller allows it. */
export type ServedBy = 'any' | 'leader' | 'follower';

export function notLeader(): StatusError {
  return new StatusError(StatusCode.UNAVAILABLE, 'not leader');
}

export function clusterMismatch(state: PdState, got: bigint): StatusError {
  return new StatusError(StatusCode.FAILED_PRECONDITION, `mismatch cluster id, need ${state.clusterId} but got ${got}`);
}

function header(metadata: Metadata, name: string): string {
  const found = metadata.find((entry) => entry[0] === name)?.[1];
  return typeof found === 'string' ? found : '';
}

/** The member that must respond: the one named by `pd-forwarded-host`, or else the one that received the call. */
function servingMember(context: MemberContext, metadata: Metadata): PdMember {
  const host = header(metadata, 'pd-forwarded-host').replace(/^https?:\/\//, '');
  if (host === '' || host === context.member.address) {
    return context.member;
  }
  const leader = context.state.members.leader;
  if (leader?.address === host) {
    return leader;
  }
  const text = `forwarded host ${JSON.stringify(host)} is not a client URL of the PD leader: pd is not leader of cluster`;
  throw new StatusError(StatusCode.UNAVAILABLE, text);
}

/** Whether the member that received the call, or the one it forwards to, is the leader. */
export function servedByLeader(context: MemberContext, metadata: Metadata): boolean {
  return context.state.members.isLeader(servingMember(context, metadata));
}

/**
 * Rejects the call as PD does, checking the member's role and then the cluster id. Returns true if a follower serves
 * the call itself, which changes the response of some methods.
 */
export function admit(context: MemberContext, servedBy: ServedBy, clusterId: bigint, metadata: Metadata): boolean {
  if (servedBy === 'any') {
    return false;
  }
  const follower = !servedByLeader(context, metadata);
  if (follower) {
    if (servedBy === 'leader' || !context.state.release.followersServeRegions) {
      throw notLeader();
    }
    // Only the header's presence counts, because Go clients send it without a value.
    if (!metadata.some(([name]) => name === 'pd-allow-follower-handle')) {
      throw new StatusError(StatusCode.UNAVAILABLE, 'not leader and follower handling not allowed');
    }
  }
  if (clusterId !== context.state.clusterId) {
    throw clusterMismatch(context.state, clusterId);
  }
  return follower;
}
