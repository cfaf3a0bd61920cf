import type { Member, ReplicationErrorCode } from '@tikv-client/replication';

/** One member's view of its connections. */
export interface Connections {
  readonly self: bigint;
  /** Whether there is a connection to the member now. */
  readonly isConnected: (id: bigint) => boolean;
  /** Whether the connection has lasted long enough to count as healthy. */
  readonly isHealthy: (id: bigint) => boolean;
}

/*
 * etcd's strict reconfiguration check, which rejects a change that could leave the cluster without a quorum. `members`
 * is the membership before the change.
 */

export function mayAdd(
  members: readonly Member[],
  isLearner: boolean,
  connections: Connections,
): ReplicationErrorCode | undefined {
  const voters = members.filter((member) => !member.isLearner);
  const started = countStarted(voters);
  // A cluster of one may grow: that is how a lost cluster is restored.
  const growsFromOne = started === 1 && voters.length === 1;
  if (!isLearner && !growsFromOne && started < quorum(voters.length + 1)) return 'not-enough-started-members';
  if (voters.length > 1 && countHealthy(voters, connections) < quorum(voters.length + 1)) return 'unhealthy-cluster';
  return undefined;
}

export function mayRemove(
  members: readonly Member[],
  id: bigint,
  connections: Connections,
): ReplicationErrorCode | undefined {
  if (members.some((member) => member.id === id && member.isLearner)) return undefined;
  const voters = members.filter((member) => !member.isLearner);
  const remaining = voters.filter((member) => member.id !== id);
  if (countStarted(remaining) < quorum(remaining.length)) return 'not-enough-started-members';
  // Removing a member that is down costs no availability.
  if (id !== connections.self && !connections.isConnected(id)) return undefined;
  if (countHealthy(voters, connections) - 1 < quorum(voters.length - 1)) return 'unhealthy-cluster';
  return undefined;
}

/** Checks that a quorum of voters has started after a promotion, counting the promoted learner as started. */
export function mayPromote(members: readonly Member[]): ReplicationErrorCode | undefined {
  const voters = members.filter((member) => !member.isLearner);
  return countStarted(voters) + 1 < quorum(voters.length + 1) ? 'not-enough-started-members' : undefined;
}

function countStarted(members: readonly Member[]): number {
  return members.filter((member) => member.name !== '').length;
}

function countHealthy(members: readonly Member[], { self, isHealthy }: Connections): number {
  return members.filter(({ id }) => id === self || isHealthy(id)).length;
}

function quorum(count: number): number {
  return Math.floor(count / 2) + 1;
}
