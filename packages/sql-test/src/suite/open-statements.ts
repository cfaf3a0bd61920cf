import { deadlineAfter, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { describeWait } from '@tikv-client/sql-schedule/internal';
import type { SqlServer } from '@tikv-client/sql-session';
import type { StatementRecord } from './result.js';

/** A statement that is still in flight. */
export interface OpenStatement {
  readonly record: { -readonly [Field in keyof StatementRecord]: StatementRecord[Field] };
  /** The id of its connection. */
  readonly serverId: number;
}

/** The timeout for querying the server's lock waits. It is needed because the server may be hung. */
const lockViewTimeoutMs = 2_000;

/**
 * Adds to each statement's record the sessions that block it. Call it before closing any session, because closing one
 * unblocks the others and hides the waits.
 */
export async function noteWaits(
  open: readonly OpenStatement[],
  server: SqlServer,
  nameOf: (serverId: number) => string | undefined,
  clock: Clock,
): Promise<void> {
  if (open.length === 0) return;
  const late = (): Error => new Error('the lock views did not respond');
  const query = waitWithin(server.lockWaits(), clock, { deadline: deadlineAfter(clock, lockViewTimeoutMs) }, late);
  const waits = await query.catch(() => undefined);
  for (const { record, serverId } of open) {
    const wait = waits?.find(({ waiter }) => waiter === serverId);
    record.answer = wait === undefined ? 'no answer' : describeWait(wait, nameOf);
  }
}

/**
 * Formats the statements as one line, each as `session: statement => result`. `nameOf` gives a session's display name.
 */
export function describeOpen(
  open: readonly StatementRecord[],
  nameOf: (session: string) => string = (session) => session,
): string {
  return open.map(({ session, statement, answer }) => `${nameOf(session)}: ${statement} => ${answer}`).join('; ');
}
