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
 * What became of an anomaly: `seen`; or how the server kept it away. `versions`: everybody read what fits together. `waits`: somebody
 * had to wait until it was over. A number: somebody's transaction was refused with it. `damaged`: worse than all of these, the table does
 * not hold what the committed writes leave when they are done one after the other, in the order of their answers.
 */
export type AnomalyVerdict = 'seen' | 'versions' | 'waits' | 'damaged' | number;

export interface ProbeOptions extends OpenSessionsOptions {
  /** How transactions begin. Default `BEGIN`; TiDB also knows `BEGIN OPTIMISTIC`. */
  readonly begin?: string | undefined;
}

/** Plays one of Hermitage's schedules, in `options.database` or a schema of its own, and says what came of it. */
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
  try {
    await connection.query(`USE ${database}`);
    await connection.query('CREATE TABLE test (id INT PRIMARY KEY, value INT)');
    await connection.query(firstRows);
    await using sessions = await openSessions(server, ['T1', 'T2', 'T3'], { ...options, database });
    for (const name of ['T1', 'T2', 'T3'] as const) await sessions[name].query(options.begin ?? 'BEGIN');
    const played = await interleave(sessions, moves);
    const final = await tableOf(connection);
    await connection.query('DELETE FROM test');
    await connection.query(firstRows);
    for (const statement of committedWrites(moves, played)) await connection.query(statement);
    if ((await tableOf(connection)).join() !== final.join()) return 'damaged';
    if (seen(evidenceOf(played, final))) return 'seen';
    const [refusal] = played.aborted.values();
    if (refusal !== undefined) return refusal.errno;
    return played.made.some((one) => one?.waited === true) ? 'waits' : 'versions';
  } finally {
    await connection.query(database === own ? `DROP DATABASE ${own}` : 'DROP TABLE IF EXISTS test');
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
