import type { SqlResult, SqlValue } from '../connection.js';
import type { LockWait } from '../lock-wait.js';

/** The statements that are running on all nodes. */
export const runningQuery = `SELECT id, db, time, info FROM information_schema.cluster_processlist WHERE info IS NOT NULL`;

/**
 * One row for each open transaction that blocks a DDL job. The view exists from TiDB 6.3, which introduced metadata
 * locks.
 */
export const blockedJobsQuery = `SELECT db_name, table_name, query, session_id FROM mysql.tidb_mdl_view`;

type Rows = SqlResult['rows'];

/** If the user may not read `tidb_mdl_view`, DDL that has run for this many seconds counts as a possible wait. */
const silentDdlSeconds = 5;

export function isDdl(statement: unknown): boolean {
  return /^(?:\s|\/\*.*?\*\/)*(?:ALTER|CREATE|DROP|RENAME|TRUNCATE)\b/is.test(String(statement));
}

/** The waits that DATA_LOCK_WAITS does not show. `blockedJobs` is undefined if its view cannot be read. */
export function readTidbWaits(
  running: Rows,
  blockedJobs: Rows | undefined,
  serverIdOf: (value: SqlValue | undefined) => number,
): LockWait[] {
  return running.flatMap((row): LockWait[] => {
    const statement = String(row['info']);
    const seconds = Number(row['time']);
    const wait = (kind: LockWait['kind'], blockers: readonly number[] = []): LockWait[] => [
      { waiter: serverIdOf(row['id']), blockers, kind, statement },
    ];
    // TiDB runs GET_LOCK in an internal session, so no view links the wait to the caller. Assume a wait after one
    // second.
    if (/^\s*(?:SELECT|DO)\s+GET_LOCK\s*\([^()]*\)[^(]*$/i.test(statement)) return seconds >= 1 ? wait('named') : [];
    if (!isDdl(statement)) return [];
    if (blockedJobs === undefined) return seconds >= silentDdlSeconds ? wait('unknown') : [];
    // Match the schema, because concurrent tests run the same SQL in different schemas. Also match jobs by table name,
    // because this statement may be queued behind a blocked job on the same table.
    const words = new Set(statement.toLowerCase().split(/[^\p{L}\p{N}_$]+/u));
    const lower = (value: SqlValue | undefined): string => String(value).toLowerCase();
    const jobs = blockedJobs.filter(
      (job) =>
        (lower(job['db_name']) === lower(row['db']) || words.has(lower(job['db_name']))) &&
        (String(job['query']).trim() === statement.trim() || words.has(lower(job['table_name']))),
    );
    return jobs.length === 0 ? [] : wait('metadata', [...new Set(jobs.map((job) => serverIdOf(job['session_id'])))]);
  });
}
