import { InvalidArgumentError } from '@tikv-client/errors';
import { systemClock } from '@tikv-client/runtime';
import { openSessions } from '@tikv-client/sql-session';
import type { OpenSessionsOptions, SqlConnection, SqlServer } from '@tikv-client/sql-session';
import { checkServer } from '@tikv-client/sql-session/internal';
import { interleave } from '../run/interleave.js';
import type { Interleaved } from '../run/interleave.js';
import { evidenceOf, hermitage, rowText } from './hermitage.js';
import type { Anomaly, HermitageTest } from './hermitage.js';

/**
 * Whether an anomaly occurred, or how the server prevented it.
 *
 * - `seen`: the anomaly occurred.
 * - `versions`: every read was consistent, without waiting.
 * - `waits`: a statement blocked until the other transaction ended.
 * - A number: a transaction was aborted with this error number.
 * - `damaged`: the table differs from the result of applying the committed writes in response order.
 */
export type AnomalyVerdict = 'seen' | 'versions' | 'waits' | 'damaged' | number;

/** Options of {@link probeIsolation}. */
export interface ProbeOptions extends OpenSessionsOptions {
  /** The statement that starts each transaction. Default `BEGIN`. TiDB also accepts `BEGIN OPTIMISTIC`. */
  readonly begin?: string | undefined;
}

/** Runs one Hermitage test, in `options.database` or a temporary schema, and reports whether its anomaly occurred. */
export async function probeIsolation(
  server: SqlServer,
  anomaly: Anomaly,
  options: ProbeOptions = {},
): Promise<AnomalyVerdict> {
  checkServer(server);
  if (!Object.hasOwn(hermitage, anomaly))
    throw InvalidArgumentError.of('anomaly', `one of ${Object.keys(hermitage).join(', ')}`, anomaly);
  const { moves, seen }: HermitageTest = hermitage[anomaly];
  await using connection = await server.connect({ name: 'observer', signal: options.signal });
  const clock = options.clock ?? systemClock;
  const own = `isolation_${connection.serverId}_${Math.trunc(clock.now())}`;
  const database = options.database ?? own;
  if (database === own) await connection.query(`CREATE DATABASE ${own}`);
  let hasTable = false;
  try {
    await connection.query(`USE ${database}`);
    await connection.query('CREATE TABLE test (id INT PRIMARY KEY, value INT)');
    hasTable = true;
    await connection.query(firstRows);
    await using sessions = await openSessions(server, ['T1', 'T2', 'T3'], { ...options, database });
    for (const name of ['T1', 'T2', 'T3'] as const) await sessions[name].query(options.begin ?? 'BEGIN');
    const run = await interleave(sessions, moves);
    const final = await tableOf(connection);
    await connection.query('DELETE FROM test');
    await connection.query(firstRows);
    for (const statement of committedWrites(moves, run)) await connection.query(statement);
    if ((await tableOf(connection)).join() !== final.join()) return 'damaged';
    if (seen(evidenceOf(run, final))) return 'seen';
    const [abortError] = run.aborted.values();
    if (abortError !== undefined) return abortError.errno;
    return run.made.some((one) => one?.waited === true) ? 'waits' : 'versions';
  } finally {
    if (database === own) await connection.query(`DROP DATABASE ${own}`);
    // If the creation failed, a table of that name belongs to the user.
    else if (hasTable) await connection.query('DROP TABLE IF EXISTS test');
  }
}

const firstRows = 'INSERT INTO test VALUES (1, 10), (2, 20)';

async function tableOf(connection: SqlConnection): Promise<readonly string[]> {
  const { rows } = await connection.query('SELECT id, value FROM test ORDER BY id');
  return rows.map(rowText);
}

function committedWrites(moves: HermitageTest['moves'], { made, aborted }: Interleaved): string[] {
  const undone = new Set(moves.flatMap(({ session, sql }) => (sql === 'ROLLBACK' ? [session] : [])));
  return moves
    .flatMap(({ session, sql }, place) => {
      const one = made[place];
      const counts = one !== undefined && !aborted.has(session) && !undone.has(session);
      return counts && /^(UPDATE|INSERT|DELETE)/.test(sql) ? [{ sql, answered: one.answered }] : [];
    })
    .toSorted((a, b) => a.answered - b.answered)
    .map(({ sql }) => sql);
}
