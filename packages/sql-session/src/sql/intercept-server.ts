import type { ConnectOptions, QueryOptions, SqlConnection, SqlResult, SqlServer } from './connection.js';

/** A statement on its way to the server. */
export interface QueryCall {
  readonly statement: string;
  readonly options: QueryOptions;
}

/** What stands between one connection and its user. */
export type QueryInterceptor = (call: QueryCall, next: (call: QueryCall) => Promise<SqlResult>) => Promise<SqlResult>;

export interface ServerInterceptor {
  /** Changes how a connection is asked for. */
  readonly connecting?: ((options: ConnectOptions) => ConnectOptions) | undefined;
  /** Gives each new connection its interceptor. */
  readonly connected: (connection: SqlConnection, options: ConnectOptions) => QueryInterceptor;
  /** Told before a connection ends, and gives up what it holds. */
  readonly ending?: (() => void) | undefined;
}

/** The same server, with every statement seen on its way: for logs, recordings and answers that are wrong on purpose. */
export function interceptServer(server: SqlServer, interceptor: ServerInterceptor): SqlServer {
  const { hasRecorded } = server;
  return {
    product: server.product,
    version: server.version,
    address: server.address,
    has: (capability) => server.has(capability),
    kill: (serverId, what) => server.kill(serverId, what),
    lockWaits: () => server.lockWaits(),
    hasRecorded:
      hasRecorded && ((statement, name) => hasRecorded(statement, interceptor.connecting?.({ name }).name ?? name)),
    close: () => server.close(),
    [Symbol.asyncDispose]: () => server.close(),
    async connect(asked = {}) {
      const options = interceptor.connecting?.(asked) ?? asked;
      const connection = await server.connect(options);
      return interceptConnection(connection, interceptor.connected(connection, options), interceptor.ending);
    },
  };
}

function interceptConnection(
  connection: SqlConnection,
  intercept: QueryInterceptor,
  ending: () => void = () => {},
): SqlConnection {
  const close = (): Promise<void> => {
    ending();
    return connection.close();
  };
  return {
    serverId: connection.serverId,
    query: (statement, options = {}) =>
      intercept({ statement, options }, (call) => connection.query(call.statement, call.options)),
    reset: () => connection.reset(),
    drop() {
      ending();
      connection.drop();
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}
