import type { SqlServer } from '@tikv-client/sql-session';

const serializable = 'SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE';

/**
 * Returns the statement that gives a session at least snapshot isolation. REPEATABLE READ on these servers is weaker: a
 * transaction can overwrite a row that another transaction changed after it was read.
 */
export function settingForSnapshots(server: Pick<SqlServer, 'product' | 'has'>): string {
  if (server.product === 'tidb') return "SET SESSION tidb_txn_mode = 'optimistic'";
  return server.has('snapshot-isolation-switch') ? 'SET SESSION innodb_snapshot_isolation = ON' : serializable;
}
