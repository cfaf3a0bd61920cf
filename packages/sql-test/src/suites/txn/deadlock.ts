import { SqlError } from '@tikv-client/sql-session';
import type { Session } from '@tikv-client/sql-session';
import type { TestContext } from '../../suite/test.js';

export interface LockRequest {
  readonly session: Session;
  /** A statement that requests the lock that the other session holds. */
  readonly statement: string;
}

/** Causes a deadlock between two sessions, and checks that the server aborts exactly one of the transactions. */
export async function causeDeadlock(
  t: TestContext,
  first: LockRequest,
  second: LockRequest,
): Promise<{ victim: LockRequest; survivor: LockRequest }> {
  const waiting = first.session.start(first.statement);
  await t.expect.blocked(waiting, `${first.session.name} requests the lock that ${second.session.name} holds`);
  const closing = second.session.start(second.statement);
  const [one, other] = await Promise.allSettled([waiting.result(), closing.result()]);
  const errors = [one, other].map((end) => (end.status === 'fulfilled' ? 0 : errnoOf(end.reason)));
  t.expect.equal(
    errors.toSorted((a, b) => a - b),
    [0, 1213],
    'errors of the two sessions',
  );
  return errors[0] === 0 ? { victim: second, survivor: first } : { victim: first, survivor: second };
}

function errnoOf(reason: unknown): number {
  if (reason instanceof SqlError) return reason.errno;
  throw reason;
}
