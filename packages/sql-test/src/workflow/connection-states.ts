import { openSqlServer } from '@tikv-client/sql-session';
import type { SqlConnection, SqlServer, SqlServerOptions } from '@tikv-client/sql-session';
import { resolveServerAddress } from '@tikv-client/sql-session/internal';
import type { ServerAddress } from '@tikv-client/sql-session/internal';
import type { StateHandler } from '@tikv-client/workflow';

/** The states that connect to a server, in order. */
export const connectionStates = [
  'initial',
  'parsing_config',
  'connecting',
  'testing_connection',
  'verifying_database',
  'getting_version',
] as const;

/** One of the {@link connectionStates}. */
export type ConnectionState = (typeof connectionStates)[number];

/** The workflow context that the connection states fill in. */
export interface ConnectionContext {
  /** The server: a URL such as `mysql://user@host:port/database`, connection options, or an already open server. */
  readonly target: string | SqlServerOptions | SqlServer;
  /** The parsed address. Undefined if `target` is an open server. */
  address?: ServerAddress | undefined;
  /** The server, set by `connecting`. */
  server?: SqlServer | undefined;
  /** The connection, set by `connecting`. */
  connection?: SqlConnection | undefined;
  /** The selected schema. Undefined if the address names none. */
  database?: string | undefined;
  /** The text of VERSION(), set by `getting_version`. */
  serverVersion?: string | undefined;
}

/**
 * Returns handlers that parse the address, connect, run `SELECT 1`, select the schema and read the version, then go to
 * `next`. Use them as the first states of a custom workflow.
 */
export function connectionHandlers<Next extends string>(
  next: Next,
): Record<ConnectionState, StateHandler<ConnectionContext, ConnectionState | Next>> {
  return {
    initial: { execute: () => 'parsing_config' },
    parsing_config: {
      execute({ context }) {
        if (!isServer(context.target)) context.address = resolveServerAddress(context.target);
        return 'connecting';
      },
    },
    connecting: {
      async execute({ context, signal }): Promise<ConnectionState | Next> {
        const { target, address } = context;
        // Select the schema later, to distinguish a missing schema from an unreachable server.
        context.server = isServer(target) ? target : await openSqlServer({ ...address, database: undefined });
        context.connection = await context.server.connect({ signal });
        return 'testing_connection';
      },
    },
    testing_connection: {
      async execute({ context, signal }): Promise<ConnectionState | Next> {
        const { rows } = await connected(context).query('SELECT 1 AS answer', { signal });
        if (rows[0]?.['answer'] !== 1) throw new Error(`SELECT 1 returned ${JSON.stringify(rows[0]?.['answer'])}`);
        return 'verifying_database';
      },
    },
    verifying_database: {
      async execute({ context, signal }): Promise<ConnectionState | Next> {
        const name = context.address?.database;
        if (name !== undefined) await connected(context).query(`USE \`${name.replaceAll('`', '``')}\``, { signal });
        context.database = name;
        return 'getting_version';
      },
    },
    getting_version: {
      async execute({ context, signal }): Promise<ConnectionState | Next> {
        const { rows } = await connected(context).query('SELECT VERSION() AS version', { signal });
        context.serverVersion = String(rows[0]?.['version']);
        return next;
      },
    },
  };
}

/** Closes what the connection states opened. A server that was passed as `target` stays open. */
export async function releaseConnection({ target, server, connection }: ConnectionContext): Promise<void> {
  await connection?.close();
  if (!isServer(target)) await server?.close();
}

/** Returns the context's connection. Throws if the workflow has not connected yet. */
export function connected({ connection }: ConnectionContext): SqlConnection {
  if (connection === undefined) throw new Error('not connected yet: this state must come after the connecting state');
  return connection;
}

function isServer(target: ConnectionContext['target']): target is SqlServer {
  return typeof target === 'object' && 'lockWaits' in target;
}
