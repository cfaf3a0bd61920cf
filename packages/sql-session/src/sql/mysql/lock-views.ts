import type { SqlProduct } from '../capabilities.js';
import type { SqlResult, SqlValue } from '../connection.js';
import type { LockWait } from '../lock-wait.js';

/** The queries that list lock waits. Servers have different views with equivalent information. */
export interface LockViews {
  /** Row and table locks of the storage engine: waiter, blocker, table, index, key, statement; a row for each blocker. */
  readonly engine: string;
  /** Sessions that wait for another kind of lock: waiter, state, statement. */
  readonly states: string | undefined;
}

const states = `SELECT id AS waiter, state, info AS statement FROM information_schema.processlist
  WHERE state LIKE 'Waiting for %lock%' OR state IN ('User lock', 'Waiting for table flush')`;

const lockViews: Readonly<Record<SqlProduct, LockViews>> = {
  // MariaDB gives the id 0 to every transaction that has not written, so the ids alone would join unrelated sessions.
  mariadb: {
    engine: `SELECT w.trx_mysql_thread_id AS waiter, b.trx_mysql_thread_id AS blocker, l.lock_type AS type, l.lock_table AS tbl,
        l.lock_index AS idx, l.lock_data AS lock_key, w.trx_query AS statement
      FROM information_schema.innodb_trx w
      LEFT JOIN information_schema.innodb_lock_waits lw ON lw.requested_lock_id = w.trx_requested_lock_id
      LEFT JOIN information_schema.innodb_trx b ON b.trx_id = lw.blocking_trx_id
        AND b.trx_lock_structs > 0 AND b.trx_mysql_thread_id <> w.trx_mysql_thread_id
      LEFT JOIN information_schema.innodb_locks l ON l.lock_id = lw.requested_lock_id
      WHERE w.trx_state = 'LOCK WAIT'`,
    states,
  },
  mysql: {
    engine: `SELECT w.trx_mysql_thread_id AS waiter, b.trx_mysql_thread_id AS blocker, l.lock_type AS type,
        CONCAT(l.object_schema, '.', l.object_name) AS tbl, l.index_name AS idx, l.lock_data AS lock_key, w.trx_query AS statement
      FROM information_schema.innodb_trx w
      LEFT JOIN performance_schema.data_lock_waits lw ON lw.requesting_engine_transaction_id = w.trx_id
      LEFT JOIN information_schema.innodb_trx b ON b.trx_id = lw.blocking_engine_transaction_id
      LEFT JOIN performance_schema.data_locks l ON l.engine_lock_id = lw.requesting_engine_lock_id
      WHERE w.trx_state = 'LOCK WAIT'`,
    states,
  },
  // TIDB_TRX alone is not enough, because it reports LockWaiting as soon as a transaction requests a lock, even a free
  // one. DATA_LOCK_WAITS lists real waits, including autocommit statements, which meet the lock when they commit. The
  // join with the holder omits locks left by a finished transaction, which block no session. The CLUSTER_ view is used
  // because sessions behind a load balancer are on different nodes.
  tidb: {
    engine: `SELECT w.session_id AS waiter, b.session_id AS blocker, 'RECORD' AS type, NULL AS tbl, NULL AS idx,
        l.key_info AS lock_key, w.current_sql_digest_text AS statement
      FROM information_schema.data_lock_waits l
      JOIN information_schema.cluster_tidb_trx w ON w.id = l.trx_id
      JOIN information_schema.cluster_tidb_trx b ON b.id = l.current_holding_trx_id`,
    states: undefined,
  },
};

/** MySQL before 8.0 has the views that MariaDB has kept. */
export function lockViewsOf(product: SqlProduct, version: string): LockViews {
  return lockViews[product === 'mysql' && version.startsWith('5.') ? 'mariadb' : product];
}

/** Merges the rows of both queries into one wait for each blocked session. */
export function readLockWaits(
  engine: SqlResult['rows'],
  others: SqlResult['rows'],
  serverIdOf: (value: SqlValue | undefined) => number = Number,
): LockWait[] {
  const waits = new Map<number, LockWait>();
  for (const row of engine) {
    const waiter = serverIdOf(row['waiter']);
    const before = waits.get(waiter)?.blockers ?? [];
    const blocker = row['blocker'] === null ? [] : [serverIdOf(row['blocker'])];
    waits.set(waiter, {
      waiter,
      blockers: [...new Set([...before, ...blocker])],
      kind: row['type'] === 'TABLE' ? 'table' : 'row',
      table: textOf(row['tbl'])?.replaceAll('`', ''),
      index: textOf(row['idx'])?.replaceAll('`', ''),
      key: textOf(row['lock_key']),
      statement: textOf(row['statement']),
    });
  }
  for (const row of others) {
    const waiter = serverIdOf(row['waiter']);
    if (!waits.has(waiter))
      waits.set(waiter, {
        waiter,
        blockers: [],
        kind: kindOf(String(row['state'])),
        statement: textOf(row['statement']),
      });
  }
  return [...waits.values()];
}

function kindOf(state: string): LockWait['kind'] {
  if (state === 'User lock') return 'named';
  // MyRocks reports its waits only as a session's state.
  if (state === 'Waiting for row lock') return 'row';
  if (/metadata/.test(state)) return 'metadata';
  return /global|backup|commit/.test(state) ? 'global' : 'table';
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}
