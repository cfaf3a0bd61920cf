import { deadlineAfter, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { LockWait, SqlServer, Step } from '@tikv-client/sql-session';

/** A statement that waits for a lock. */
export interface BlockedStep {
  readonly step: Step;
  /** The server's id for the statement's connection. */
  readonly serverId: number;
  /** The wait as it was last seen, if it is known. */
  readonly wait?: LockWait | undefined;
}

/** How long a killed statement may take to finish. */
const killGraceMs = 5_000;

/**
 * Kills blocked statements one at a time, so that none of them takes effect. Call it before closing their sessions:
 * otherwise a statement outside a transaction gets its lock when the holder disconnects, and commits.
 *
 * Killing a statement can unblock others, so those are killed first. Among the rest the latest goes first, because it
 * may be queued behind an earlier request for the same lock.
 *
 * @param blocked The statements, in the order in which they began to wait.
 * @returns The statements that may have taken effect: they are still running, or completed before the kill arrived.
 */
export async function cancelWaits<Blocked extends BlockedStep>(
  server: SqlServer,
  blocked: readonly Blocked[],
  clock: Clock,
): Promise<Blocked[]> {
  const uncancelled: Blocked[] = [];
  let left = blocked;
  const blocksOthers = ({ serverId }: Blocked): boolean => left.some(({ wait }) => wait?.blockers.includes(serverId));
  while (left.length > 0) {
    const next = left.findLast((one) => !blocksOthers(one)) ?? left.at(-1)!;
    left = left.filter((one) => one !== next);
    if (!(await cancel(server, next, clock))) uncancelled.push(next);
  }
  return uncancelled;
}

async function cancel(server: SqlServer, { step, serverId }: BlockedStep, clock: Clock): Promise<boolean> {
  const killed = server.kill(serverId, 'query').then(() => step.outcome());
  const limits = { deadline: deadlineAfter(clock, killGraceMs) };
  const outcome = await waitWithin(killed, clock, limits, () => new Error('still running')).catch(() => undefined);
  // A killed GET_LOCK returns NULL instead of an error.
  return outcome !== undefined && (!outcome.ok || outcome.result.columns.length > 0);
}
