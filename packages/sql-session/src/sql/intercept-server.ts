import type { ConnectOptions, QueryOptions, SqlConnection, SqlResult, SqlServer } from './connection.js';

/** A statement about to be sent. */
export interface QueryCall {
  readonly statement: string;
  readonly options: QueryOptions;
}

/** Middleware around the statements of one connection. */
export type QueryInterceptor = (call: QueryCall, next: (call: QueryCall) => Promise<SqlResult>) => Promise<SqlResult>;

export interface ServerInterceptor {
  /** Changes the options of a new connection. */
  readonly connecting?: ((options: ConnectOptions) => ConnectOptions) | undefined;
  /** Returns the interceptor for a new connection. */
  readonly connected: (connection: SqlConnection, options: ConnectOptions) => QueryInterceptor;
  /** Called before a connection closes and releases its locks. */
  readonly ending?: ((connection: SqlConnection) => void) | undefined;
}

/**
 * Wraps a server so that every statement passes through an interceptor, for logging, recording and mutation testing.
 */
export function interceptServer(server: SqlServer, interceptor: ServerInterceptor): SqlServer {
  const { hasRecorded } = server;
  return {
    product: server.product,
    version: server.version,
    store: server.store,
    address: server.address,
    has: (capability) => server.has(capability),
    kill: (serverId, what) => server.kill(serverId, what),
    lockWaits: () => server.lockWaits(),
    hasRecorded:
      hasRecorded && ((statement, name) => hasRecorded(statement, interceptor.connecting?.({ name }).name ?? name)),
    close: () => server.close(),
    [Symbol.asyncDispose]: () => server.close(),
    async connect(requested = {}) {
      const options = interceptor.connecting?.(requested) ?? requested;
      const connection = await server.connect(options);
      return interceptConnection(connection, interceptor.connected(connection, options), interceptor.ending);
    },
  };
}

function interceptConnection(
  connection: SqlConnection,
  intercept: QueryInterceptor,
  ending: ServerInterceptor['ending'],
): SqlConnection {
  const close = (): Promise<void> => {
    ending?.(connection);
    return connection.close();
  };
  return {
    serverId: connection.serverId,
    query: (statement, options = {}) =>
      intercept({ statement, options }, (call) => connection.query(call.statement, call.options)),
    reset: () => connection.reset(),
    drop() {
      ending?.(connection);
      connection.drop();
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}
