import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { checkNames, checkServer } from '../sql/check-arguments.js';
import type { SqlServer } from '../sql/connection.js';
import { dial, SessionError, SqlSession } from './session.js';
import type { Session, SessionOptions } from './session.js';

/** Options of {@link openSessions}. They apply to every session. */
export interface OpenSessionsOptions extends SessionOptions {
  /** The clock for lock-wait detection and event times. Default: the system clock. */
  readonly clock?: Clock | undefined;
}

/** Sessions by name. Disposing of the object closes them all. */
export type Sessions<Name extends string> = Readonly<Record<Name, Session>> & AsyncDisposable;

/**
 * Opens one session, with a separate connection, for each name. If any session fails to open, the others are closed.
 *
 * @example
 * await using sessions = await openSessions(server, ['A', 'B']);
 * await sessions.A.query('BEGIN');
 * await sessions.A.query('UPDATE t SET v = 1');
 * await sessions.B.start('UPDATE t SET v = 2').blocked(); // true
 */
export async function openSessions<const Name extends string>(
  server: SqlServer,
  names: readonly Name[],
  options: OpenSessionsOptions = {},
): Promise<Sessions<Name>> {
  checkServer(server);
  checkNames('names', names);
  const twice = names.find((name, place) => names.indexOf(name) !== place);
  if (twice !== undefined) throw new SessionError(twice, 'duplicate session name');
  const clock = options.clock ?? systemClock;
  const opened = await Promise.allSettled(
    names.map(async (name) => {
      const parts = { name, server, clock, options };
      return new SqlSession(parts, await dial(parts));
    }),
  );
  const sessions = opened.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
  const closeAll = async (): Promise<void> => {
    await Promise.all(sessions.map((session) => session.close()));
  };
  const failed = opened.find((one) => one.status === 'rejected');
  if (failed !== undefined) {
    await closeAll();
    throw failed.reason;
  }
  const byName = Object.fromEntries(sessions.map((session) => [session.name, session])) as Record<Name, SqlSession>;
  return Object.assign(byName, { [Symbol.asyncDispose]: closeAll });
}
