import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { SqlServer } from './connection.js';
import { resolveServerAddress } from './server-address.js';
import type { SqlServerOptions } from './server-address.js';

/** Injected dependencies of {@link openSqlServer}. */
export interface SqlServerDeps {
  /** The clock for timeouts and polling. Default: the system clock. */
  readonly clock?: Clock | undefined;
}

/**
 * Connects to `mysql://user:password@host:port/database` and detects the server's product and version.
 *
 * `mariadb://` and `tidb://` are equivalent, except that the default port of `tidb://` is 4000. Rejects with
 * ServerAddressError for an invalid address, and with SqlError if the server is unreachable or rejects the login.
 *
 * @example
 * await using server = await openSqlServer('tidb://root@db.example.com/test');
 * console.log(server.product, server.version);
 */
export async function openSqlServer(target: string | SqlServerOptions, deps: SqlServerDeps = {}): Promise<SqlServer> {
  const address = resolveServerAddress(target);
  // Load mysql2 on first use, because other targets do not need it.
  const { MysqlServer } = await import('./mysql/mysql-server.js');
  return MysqlServer.open(address, deps.clock ?? systemClock);
}
