import { deadlineAfter, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { describeWait } from '@tikv-client/sql-schedule/internal';
import type { SqlServer } from '@tikv-client/sql-session';
import type { StatementRecord } from './result.js';

/** A statement that has no answer yet. */
export interface OpenStatement {
  readonly record: { -readonly [Field in keyof StatementRecord]: StatementRecord[Field] };
  /** Of its connection. */
  readonly serverId: number;
}

/** A server that hangs does not tell who waits for whom, either. */
const patienceMs = 2_000;

/**
 * Notes in the records of these statements whom they wait for. To be called while all sessions are still there: when they are closed, the
 * first one lets the others go on, and nothing seems to have waited.
 */
export async function noteWaits(
  open: readonly OpenStatement[],
  server: SqlServer,
  nameOf: (serverId: number) => string | undefined,
  clock: Clock,
): Promise<void> {
  if (open.length === 0) return;
  const late = (): Error => new Error('it does not tell');
  const asked = waitWithin(server.lockWaits(), clock, { deadline: deadlineAfter(clock, patienceMs) }, late);
  const waits = await asked.catch(() => undefined);
  for (const { record, serverId } of open) {
    const wait = waits?.find(({ waiter }) => waiter === serverId);
    record.answer = wait === undefined ? 'no answer' : describeWait(wait, nameOf);
  }
}

/** In one line, as a schedule has it. `nameOf`: a session's name for people. */
export function describeOpen(
  open: readonly StatementRecord[],
  nameOf: (session: string) => string = (session) => session,
): string {
  return open.map(({ session, statement, answer }) => `${nameOf(session)}: ${statement} => ${answer}`).join('; ');
}
