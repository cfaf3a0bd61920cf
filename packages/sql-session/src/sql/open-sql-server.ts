import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { SqlServer } from './connection.js';
import { resolveServerAddress } from './server-address.js';
import type { SqlServerOptions } from './server-address.js';

export interface SqlServerDeps {
  readonly clock?: Clock | undefined;
}

/**
 * Finds out what answers at `mysql://user:password@host:port/database` (`mariadb://` and `tidb://` mean the same, TiDB's port being
 * 4000). Throws ServerAddressError for what is no address, SqlError when nobody answers or lets us in. The schema is not
 * looked for before the first connection to it.
 */
export async function openSqlServer(target: string | SqlServerOptions, deps: SqlServerDeps = {}): Promise<SqlServer> {
  const address = resolveServerAddress(target);
  // mysql2 is loaded when it is used: other targets do without.
  const { MysqlServer } = await import('./mysql/mysql-server.js');
  return MysqlServer.open(address, deps.clock ?? systemClock);
}
