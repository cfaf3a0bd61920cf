import type { SqlServer } from '@tikv-client/sql-session';

const serializable = 'SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE';

/**
 * What makes a session's transactions keep snapshot isolation, or more. What these servers call REPEATABLE READ is less: a transaction may
 * write over what it has read and somebody else has changed since.
 */
export function settingForSnapshots(server: Pick<SqlServer, 'product' | 'has'>): string {
  if (server.product === 'tidb') return "SET SESSION tidb_txn_mode = 'optimistic'";
  return server.has('snapshot-isolation-switch') ? 'SET SESSION innodb_snapshot_isolation = ON' : serializable;
}
