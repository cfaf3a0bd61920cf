import type { SqlConnection, SqlServer } from '@tikv-client/sql-session';

/**
 * Wraps a server so that a closed connection is reset, and serves the next request for the same name and schema. Its
 * users must not change their default schema. Closing the wrapper drops its connections, and leaves the server open.
 */
export function reuseConnections(server: SqlServer): SqlServer {
  const all = new Set<SqlConnection>();
  const idle = new Map<string, SqlConnection>();
  const close = async (): Promise<void> => {
    await Promise.all([...idle.values()].map((connection) => connection.close()));
    for (const connection of all) connection.drop();
  };
  return {
    product: server.product,
    version: server.version,
    store: server.store,
    address: server.address,
    has: (capability) => server.has(capability),
    kill: (serverId, what) => server.kill(serverId, what),
    lockWaits: () => server.lockWaits(),
    close,
    [Symbol.asyncDispose]: close,
    async connect(options = {}) {
      const key = `${options.name} ${options.database}`;
      const reused = idle.get(key);
      idle.delete(key);
      const connection = reused ?? (await server.connect(options));
      all.add(connection);
      const release = (): Promise<void> =>
        connection.reset().then(
          () => void idle.set(key, connection),
          () => {
            all.delete(connection);
            connection.drop();
          },
        );
      return {
        serverId: connection.serverId,
        query: (statement, queryOptions) => connection.query(statement, queryOptions),
        reset: () => connection.reset(),
        drop: () => connection.drop(),
        close: release,
        [Symbol.asyncDispose]: release,
      };
    },
  };
}
