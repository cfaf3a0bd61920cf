import { SeededRandom } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import type { IsolationLevel } from '@tikv-client/sql-session';
import { pick } from './pick.js';

/** This many consecutive schedules have the same table definition, so that they can share the table. */
export const schedulesPerTable = 10;

/** The indexes of the table `t (id, u, k, v)`. A table has any subset of them. */
const indexes = ['PRIMARY KEY (id)', 'UNIQUE KEY u (u)', 'KEY k (k)'];
/** The keys of the initial rows. Statements also use the gaps between them. */
const keys = [10, 20, 30, 40, 50];

interface Dialect {
  /** The isolation level that each session sets, if any. */
  readonly level: IsolationLevel | undefined;
  readonly hasSharedLocks: boolean;
  /**
   * Whether a transaction takes its snapshot when it starts. After a plain BEGIN, TiDB takes it at once, and InnoDB at
   * the first read. That harmless difference would have the same signatures as wrong rows.
   */
  readonly startsSnapshot?: boolean;
}

/**
 * Generates the schedule with this number, from 0: a small table, and two or three interleaved transactions.
 *
 * No statement's result depends on the order in which the server visits rows. There is therefore no LIMIT, and no
 * arithmetic on a unique column.
 */
export function generateSchedule(
  seed: number | string,
  number: number,
  { level, hasSharedLocks, startsSnapshot = false }: Dialect,
): string {
  const forTable = new SeededRandom(String(seed)).fork(`table ${Math.floor(number / schedulesPerTable)}`);
  const definition = ['id INT NOT NULL, u INT, k INT, v INT', ...indexes.filter(() => forTable.below(3) > 0)];
  const random = new SeededRandom(String(seed)).fork(`schedule ${number}`);
  const rows = keys
    .filter((key) => key === 30 || random.below(4) > 0)
    .map((key) => `(${key}, ${key}, ${pick(random, keys)}, 0)`);
  const sessions = random.below(3) === 0 ? ['A', 'B', 'C'] : ['A', 'B'];
  const begin = startsSnapshot ? 'START TRANSACTION WITH CONSISTENT SNAPSHOT' : 'BEGIN';
  let writes = 0;
  const transactions = sessions.map((session) => {
    const statements = Array.from({ length: 1 + random.below(4) }, () => statement(random, ++writes, hasSharedLocks));
    return [begin, ...statements, random.below(5) === 0 ? 'ROLLBACK' : 'COMMIT'].map((sql) => `${session}: ${sql}`);
  });
  // One ticket for each line makes every interleaving equally likely.
  const tickets = transactions.flatMap((lines) => lines.map(() => lines));
  return [
    `# Seed ${seed}, schedule ${number + 1}`,
    `setup: CREATE TABLE t (${definition.join(', ')})`,
    `setup: INSERT INTO t VALUES ${rows.join(', ')}`,
    ...(level === undefined
      ? []
      : sessions.map((session) => `${session}: SET SESSION TRANSACTION ISOLATION LEVEL ${level}`)),
    ...Array.from({ length: tickets.length }, () => tickets.splice(random.below(tickets.length), 1)[0]!.shift()!),
  ].join('\n');
}

/** `value` is unique in its schedule, so that a row shows which statement wrote it. */
function statement(random: Random, value: number, hasSharedLocks: boolean): string {
  const key = (): number => pick(random, keys) + pick(random, [0, 0, 0, -5, 5]);
  const nullable = (): number | string => (random.below(8) === 0 ? 'NULL' : key());
  const column = pick(random, ['id', 'id', 'u', 'k']);
  const from = key();
  const where = pick(random, [
    ` WHERE ${column} = ${from}`,
    ` WHERE ${column} = ${from}`,
    ` WHERE ${column} ${pick(random, ['<', '<=', '>', '>='])} ${from}`,
    ` WHERE ${column} BETWEEN ${from} AND ${from + 10}`,
    pick(random, ['', ' WHERE v = 0', ` WHERE ${column} IN (${from}, ${key()})`]),
  ]);
  const insert = `INSERT INTO t VALUES (${key()}, ${nullable()}, ${nullable()}, ${value})`;
  return pick(random, [
    `SELECT * FROM t${where}`,
    `SELECT ${pick(random, ['*', column])} FROM t${where}`,
    `SELECT * FROM t${where} FOR UPDATE`,
    `SELECT * FROM t${where} ${hasSharedLocks ? 'LOCK IN SHARE MODE' : 'FOR UPDATE'}`,
    insert,
    `${insert} ON DUPLICATE KEY UPDATE v = ${value}`,
    `UPDATE t SET v = ${pick(random, [value, 'v + 100'])}${where}`,
    `UPDATE t SET ${pick(random, ['id', 'u', 'k'])} = ${key()}${where}`,
    `DELETE FROM t${where}`,
  ]);
}
