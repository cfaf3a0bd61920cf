import { openSqlServer } from '@tikv-client/sql-session';
import type { SqlConnection, SqlServer, SqlServerOptions } from '@tikv-client/sql-session';
import { resolveServerAddress } from '@tikv-client/sql-session/internal';
import type { ServerAddress } from '@tikv-client/sql-session/internal';
import type { StateHandler } from '@tikv-client/workflow';

/** The states that every workflow on a server begins with, in this order. */
export const connectionStates = [
  'initial',
  'parsing_config',
  'connecting',
  'testing_connection',
  'verifying_database',
  'getting_version',
] as const;

export type ConnectionState = (typeof connectionStates)[number];

/** What those states fill in. */
export interface ConnectionContext {
  /** `mysql://user@host:port/database`, or the same as options; a server that is open already is used as it is. */
  readonly target: string | SqlServerOptions | SqlServer;
  address?: ServerAddress | undefined;
  server?: SqlServer | undefined;
  connection?: SqlConnection | undefined;
  /** The schema that was found and chosen; undefined where none was asked for. */
  database?: string | undefined;
  serverVersion?: string | undefined;
}

/**
 * Handlers that read the address, connect, ask `SELECT 1`, choose the schema and get the version, and then go to `next`: the beginning of
 * a workflow of your own, or, with `completed`, the whole standard one.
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
        // The schema is chosen later: then a missing one is told apart from a missing server.
        context.server = isServer(target) ? target : await openSqlServer({ ...address, database: undefined });
        context.connection = await context.server.connect({ signal });
        return 'testing_connection';
      },
    },
    testing_connection: {
      async execute({ context, signal }): Promise<ConnectionState | Next> {
        const { rows } = await connected(context).query('SELECT 1 AS answer', { signal });
        if (rows[0]?.['answer'] !== 1) throw new Error(`SELECT 1 answered ${JSON.stringify(rows[0]?.['answer'])}`);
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

/** Ends what those states opened. A server that was given stays open. */
export async function releaseConnection({ target, server, connection }: ConnectionContext): Promise<void> {
  await connection?.close();
  if (!isServer(target)) await server?.close();
}

/** The connection of a state after them. */
export function connected({ connection }: ConnectionContext): SqlConnection {
  if (connection === undefined) throw new Error('not connected yet: this state comes after connecting');
  return connection;
}

function isServer(target: ConnectionContext['target']): target is SqlServer {
  return typeof target === 'object' && 'lockWaits' in target;
}
