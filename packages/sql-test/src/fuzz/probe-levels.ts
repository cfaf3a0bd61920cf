import { SqlError } from '@tikv-client/sql-session';
import type { IsolationLevel, SqlServer, StepOutcome } from '@tikv-client/sql-session';
import type { SequentialRunner } from './sequential-runner.js';

/** The isolation levels, in the order in which schedules cycle through them. */
export const allLevels = ['REPEATABLE READ', 'READ COMMITTED', 'SERIALIZABLE', 'READ UNCOMMITTED'] as const;

/** Runs statements in one session, in a new schema with the empty table `t (id)`. */
export function runProbe(runner: SequentialRunner, statements: readonly string[]): Promise<StepOutcome[]> {
  const lines = statements.map((sql) => ({ session: 'probe', sql }));
  return runner.run({
    title: 'A probe of what the server supports',
    setup: ['CREATE TABLE t (id INT PRIMARY KEY)'],
    lines,
  });
}

/** Describes the first error among the outcomes, if there is one. */
export function firstFailure(outcomes: readonly StepOutcome[]): string | undefined {
  const error = outcomes.find((outcome) => !outcome.ok)?.error;
  return error instanceof SqlError ? describeError(error) : undefined;
}

export function describeError({ errno, serverMessage }: SqlError): string {
  return `error ${errno} ${serverMessage.replaceAll(/\s+/g, ' ')}`.trimEnd();
}

/** Whether the product has a level. TiDB can be configured to accept the other two, but it never provides them. */
export function offersLevel(server: SqlServer, level: IsolationLevel): boolean {
  if (level === 'SERIALIZABLE') return server.has('serializable');
  return level !== 'READ UNCOMMITTED' || server.has('read-uncommitted');
}

/**
 * Returns the levels that a server lacks, each with the reason. An engine may reject a level only when it is used. The
 * session first runs the statements in `prepare`.
 */
export async function probeLevels(
  server: SqlServer,
  runner: SequentialRunner,
  prepare: readonly string[] = [],
): Promise<Map<IsolationLevel, string>> {
  const missing = new Map<IsolationLevel, string>();
  const use = ['BEGIN', 'SELECT id FROM t', 'INSERT INTO t VALUES (1)', 'COMMIT'];
  for (const level of allLevels) {
    const statements = [...prepare, `SET SESSION TRANSACTION ISOLATION LEVEL ${level}`, ...use];
    const failure = offersLevel(server, level) ? firstFailure(await runProbe(runner, statements)) : 'not supported';
    if (failure !== undefined) missing.set(level, failure);
  }
  return missing;
}
