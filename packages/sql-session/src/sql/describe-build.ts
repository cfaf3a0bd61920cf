import type { SqlConnection, SqlResult, SqlServer } from './connection.js';
import { SqlError } from './sql-error.js';

/**
 * Describes the server for a bug report. For TiDB it adds what `VERSION()` omits: the commit, the storage engine, and
 * non-default settings that affect transactions.
 */
export async function describeBuild(server: SqlServer): Promise<string> {
  if (server.product !== 'tidb') return server.version;
  try {
    await using connection = await server.connect({ name: 'version' });
    const build = await queryRows(connection, 'SELECT tidb_version()');
    const names = Object.keys(defaults).map((name) => `'${name}'`);
    const settings = await queryRows(connection, `SHOW VARIABLES WHERE Variable_name IN (${names.join(', ')})`);
    return [server.version, ...buildFacts(build[0]?.[0] ?? ''), ...changedSettings(settings)].join(', ');
  } catch (error) {
    if (error instanceof SqlError) throw error;
    // The server is a replay whose recording lacks these queries.
    return server.version;
  }
}

/** TiDB's defaults, which the expected results assume. */
const defaults: Readonly<Record<string, string>> = {
  autocommit: 'ON',
  foreign_key_checks: 'ON',
  tidb_constraint_check_in_place_pessimistic: 'ON',
  tidb_enable_metadata_lock: 'ON',
  tidb_retry_limit: '10',
  tidb_skip_isolation_level_check: 'OFF',
  tidb_txn_mode: 'pessimistic',
  transaction_isolation: 'REPEATABLE-READ',
};

/** Returns a query's values row by row, or no rows if the server rejects the query. */
async function queryRows(connection: SqlConnection, sql: string): Promise<readonly (readonly string[])[]> {
  try {
    const { columns, rows }: SqlResult = await connection.query(sql);
    return rows.map((row) => columns.map((column) => String(row[column])));
  } catch (error) {
    if (error instanceof SqlError && error.class !== 'connection') return [];
    throw error;
  }
}

/** Returns one value from the text of `tidb_version()`. */
export function buildFact(text: string, name: 'Git Commit Hash' | 'Store'): string | undefined {
  return new RegExp(`^${name}: *(\\S+)`, 'm').exec(text)?.[1];
}

/** Extracts facts from lines such as `Git Commit Hash: 945d07c5…` and `Store: tikv`. */
export function buildFacts(text: string): readonly string[] {
  const [commit, store] = [buildFact(text, 'Git Commit Hash'), buildFact(text, 'Store')];
  return [
    ...(commit === undefined ? [] : [`commit ${commit.slice(0, 12)}`]),
    ...(store === undefined ? [] : [`store ${store}`]),
  ];
}

/**
 * Lists the name-value rows that differ from TiDB's defaults. A cluster created before 3.0.8 has an empty
 * `tidb_txn_mode`, which counts as a difference.
 */
export function changedSettings(rows: readonly (readonly string[])[]): readonly string[] {
  return rows.flatMap(([name = '', value = '']) =>
    defaults[name]?.toLowerCase() === value.toLowerCase() ? [] : [`${name}=${value}`],
  );
}
