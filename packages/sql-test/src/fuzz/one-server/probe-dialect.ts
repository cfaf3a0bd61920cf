import { InvalidArgumentError } from '@tikv-client/errors';
import { SessionError } from '@tikv-client/sql-session';
import type { IsolationLevel, SqlProduct, SqlServer } from '@tikv-client/sql-session';
import type { ComparedServer } from '../../differential/comparison.js';
import { allLevels, firstFailure, probeLevels, runProbe } from '../probe-levels.js';
import type { SequentialRunner } from '../sequential-runner.js';
import { changeFeatures, fuzzFeatures } from './features.js';
import type { FuzzFeature } from './features.js';
import { tableCheckOf } from './script.js';

/** What the schedules for one server may use. */
export interface Dialect {
  readonly features: readonly FuzzFeature[];
  /** The writer's isolation levels. */
  readonly levels: readonly IsolationLevel[];
  /** The other features and levels, each with the reason. */
  readonly leftOut: readonly string[];
}

/**
 * The checks assume that a statement outside a transaction commits, that COMMIT starts no new transaction, and that
 * each statement checks its constraints and may read or write all rows.
 */
export const requiredSettings: Readonly<Record<string, string>> = {
  autocommit: 'ON',
  completion_type: 'NO_CHAIN',
  unique_checks: 'ON',
  sql_select_limit: '18446744073709551615',
  sql_safe_updates: 'OFF',
  sql_big_selects: 'ON',
  tidb_txn_mode: "'pessimistic'",
  tidb_constraint_check_in_place_pessimistic: 'ON',
};

const table = (definition: string, options = ''): string[] => [`CREATE TABLE p (${definition}) ${options}`];

const tidbFeatures: ReadonlySet<FuzzFeature> = new Set([
  'clustered-keys',
  'nonclustered-keys',
  'global-indexes',
  'partial-indexes',
  'schema-states',
  'cancelled-changes',
]);

/** For the features that constrain rows, a row of the probe's table that must be rejected, and what it means otherwise. */
const forbiddenRows: Readonly<Partial<Record<FuzzFeature, readonly [value: number, reason: string]>>> = {
  // Some servers parse these constraints and ignore them.
  'foreign-keys': [1, 'not enforced'],
  'check-constraints': [1, 'not enforced'],
  'schema-changes': [1000, 'the checks need a strict sql_mode'],
};

/** Statements that succeed on a server that has a feature. Every server has those that are not listed. */
const probesOf = (product: SqlProduct): Readonly<Partial<Record<FuzzFeature, readonly string[]>>> => ({
  strings: table('x VARCHAR(20), KEY (x)'),
  collations: table('x VARCHAR(20) COLLATE utf8mb4_general_ci, y VARCHAR(20) COLLATE utf8mb4_unicode_ci, KEY (x, y)'),
  unsigned: table('x BIGINT UNSIGNED, KEY (x)'),
  decimals: table('x DECIMAL(12, 2), KEY (x)'),
  dates: table('x DATE, KEY (x)'),
  'unique-keys': table('x INT, UNIQUE KEY (x)'),
  'prefix-keys': table('x VARCHAR(20), KEY (x(1))'),
  'composite-keys': table('x INT, y INT, KEY (x, y)'),
  'descending-keys': table('x INT, KEY (x DESC)'),
  'clustered-keys': table('x INT, PRIMARY KEY (x) CLUSTERED'),
  'nonclustered-keys': table('x INT, PRIMARY KEY (x) NONCLUSTERED'),
  'generated-columns': table('x INT, y INT AS (x + 5) VIRTUAL, z INT AS (x + 5) STORED, KEY (y), KEY (z)'),
  partitions: table('x INT', 'PARTITION BY HASH (x) PARTITIONS 2'),
  'foreign-keys': table('x INT, FOREIGN KEY (x) REFERENCES t (id) ON DELETE CASCADE'),
  'check-constraints': table('x INT, CHECK (x <> 1)'),
  'global-indexes': table('x INT, y INT, KEY (y) GLOBAL, UNIQUE KEY (y) GLOBAL', 'PARTITION BY HASH (x) PARTITIONS 2'),
  'expression-indexes': table('x INT, KEY ((x + 1))'),
  'partial-indexes': table('x INT, KEY (x) WHERE x > 1'),
  'schema-changes': [...table('x TINYINT'), 'ALTER TABLE t ADD COLUMN x INT'],
  'schema-states': ['[hold] ALTER TABLE t ADD COLUMN x INT', '[finish]'],
  'cancelled-changes': ['[hold] ALTER TABLE t ADD COLUMN x INT', '[cancel]'],
  nulls: [...table('x INT, KEY (x)'), 'INSERT INTO p VALUES (NULL)'],
  savepoints: [
    'BEGIN',
    'INSERT INTO t VALUES (1)',
    'SAVEPOINT p',
    'DELETE FROM t',
    'ROLLBACK TO SAVEPOINT p',
    'COMMIT',
  ],
  replace: ['REPLACE INTO t VALUES (1)'],
  upserts: ['INSERT INTO t VALUES (1) ON DUPLICATE KEY UPDATE id = VALUES(id)'],
  joins: [...table('x INT'), 'UPDATE t JOIN p ON x = id SET x = 1', 'DELETE t FROM t JOIN p ON x = id'],
  'locking-reads': ['BEGIN', 'SELECT id FROM t FOR UPDATE', 'COMMIT'],
  'table-check': [tableCheckOf(product, 't')],
});

/**
 * Tries each feature and isolation level on the server. Rejects with SqlError if it cannot create a plain table, and
 * with InvalidArgumentError if it lacks transactions, the reader's level or the requested one.
 */
export async function probeDialect(
  { server, isolation }: ComparedServer,
  runner: SequentialRunner,
  excluded: readonly FuzzFeature[],
): Promise<Dialect> {
  const { product } = server;
  const missing = new Map<string, string>(await probeLevels(server, runner));
  for (const [level, reason] of missing)
    if (level === 'REPEATABLE READ' || level === isolation)
      throw InvalidArgumentError.of('target', `a server that runs transactions at ${level}`, reason);
  await assertRollsBack(runner);
  const isOfChanges = (feature: FuzzFeature): boolean => changeFeatures.some((one) => one === feature);
  const candidates = fuzzFeatures.filter(
    (feature) =>
      (product === 'tidb' || !tidbFeatures.has(feature)) &&
      !(excluded.includes('schema-changes') && isOfChanges(feature)),
  );
  for (const feature of candidates) {
    const reason = excluded.includes(feature) ? 'excluded' : await probeFeature(runner, server, feature);
    if (reason !== undefined) missing.set(feature, reason);
  }
  return {
    features: candidates.filter((feature) => !missing.has(feature)),
    levels: isolation === undefined ? allLevels.filter((level) => !missing.has(level)) : [isolation],
    leftOut: [...missing].map(([name, reason]) => `${name}: ${reason}`),
  };
}

async function assertRollsBack(runner: SequentialRunner): Promise<void> {
  const outcomes = await runProbe(runner, [
    'BEGIN',
    'INSERT INTO t VALUES (1)',
    'ROLLBACK',
    'SELECT id AS kept FROM t',
  ]);
  const read = outcomes.at(-1)!;
  if (read.ok && read.result.rows.length > 0)
    throw new InvalidArgumentError(
      'target',
      'a server with transactional tables, but ROLLBACK kept an inserted row; set default_storage_engine to an engine such as InnoDB',
    );
}

/** Returns why the server lacks a feature, if it does. */
async function probeFeature(
  runner: SequentialRunner,
  server: SqlServer,
  feature: FuzzFeature,
): Promise<string | undefined> {
  const statements = probesOf(server.product)[feature];
  if (statements === undefined) return undefined;
  if (statements[0]!.startsWith('[hold]') && !server.has('schema-states')) return 'not supported';
  const [value, reason] = forbiddenRows[feature] ?? [];
  try {
    const outcomes = await runProbe(runner, [...statements, ...(value ? [`INSERT INTO p VALUES (${value})`] : [])]);
    return value && outcomes.pop()!.ok ? reason : firstFailure(outcomes);
  } catch (error) {
    // Metadata locks are off.
    if (error instanceof SessionError) return error.message;
    throw error;
  }
}

/** Returns the required settings that the server has, except for those that already have their value. */
export async function probeSettings(runner: SequentialRunner): Promise<Record<string, string>> {
  const required = Object.entries(requiredSettings);
  const outcomes = await runProbe(
    runner,
    // LIMIT overrides sql_select_limit.
    required.map(([name]) => `SELECT @@${name} AS setting LIMIT 1`),
  );
  return Object.fromEntries(
    required.filter(([, value], at) => {
      const outcome = outcomes[at]!;
      if (!outcome.ok) return false;
      const current = String(outcome.result.rows[0]?.['setting']);
      return value.replaceAll("'", '') !== (current === '1' ? 'ON' : current === '0' ? 'OFF' : current);
    }),
  );
}
