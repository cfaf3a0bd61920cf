import { SqlError } from '@tikv-client/sql-session';
import type { SqlConnection, SqlServer } from '@tikv-client/sql-session';

/** The collation of a schedule that has no `collation:` line. */
export const implicitCollation = 'utf8mb4_bin';
/** A case-insensitive collation that MySQL, MariaDB and TiDB all have. */
const portableCollation = 'utf8mb4_general_ci';
const defaultQuery = 'SELECT @@collation_server';
const unknownCollation = 1273;

/** The error for a server that lacks a schedule's collation. */
class CollationError extends Error {
  override readonly name = 'CollationError';

  constructor({ product, version }: SqlServer, collation: string) {
    super(
      `${product} ${version} has no collation ${collation}; change the schedule's "collation:" line, for example to ${portableCollation}`,
    );
  }
}

/** Replaces `default` with the server's default collation. Returns any other value as it is. */
export async function resolveCollation(
  server: SqlServer,
  collation: string | undefined,
  signal?: AbortSignal,
): Promise<string | undefined> {
  if (collation !== 'default') return collation;
  // Releases up to 0.4 recorded pasted reports under the implicit collation.
  if (server.hasRecorded?.(defaultQuery, 'sandbox') === false) return undefined;
  await using connection = await server.connect({ name: 'sandbox', signal });
  const { columns, rows } = await connection.query(defaultQuery, { signal });
  const name = rows[0]?.[columns[0] ?? ''];
  return typeof name === 'string' ? name : undefined;
}

/**
 * Chooses one collation under which a schedule runs on all the servers. For `default`, it is the first of the servers'
 * defaults that all of them have. Rejects with CollationError if a server lacks a collation that the schedule names.
 */
export async function chooseCollation(
  servers: readonly SqlServer[],
  collation: string | undefined,
  signal?: AbortSignal,
): Promise<string> {
  if (collation === undefined) return implicitCollation;
  for (const server of servers) {
    const name = await resolveCollation(server, collation, signal);
    if (name === undefined) continue;
    try {
      for (const other of servers) await checkCollation(other, name, signal);
      return name;
    } catch (error) {
      if (!(error instanceof CollationError) || collation !== 'default') throw error;
    }
  }
  return portableCollation;
}

/** Sets a session variable, because SHOW COLLATION lists some of MariaDB's collations under shorter names. */
async function checkCollation(server: SqlServer, collation: string, signal: AbortSignal | undefined): Promise<void> {
  await using connection = await server.connect({ name: 'sandbox', signal });
  await queryWithCollation(server, connection, sessionStatement(collation), collation, signal);
}

/** Runs a statement that names a collation. Rejects with CollationError if the server lacks it. */
export async function queryWithCollation(
  server: SqlServer,
  connection: SqlConnection,
  statement: string,
  collation: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  try {
    await connection.query(statement, { signal });
  } catch (error) {
    throw error instanceof SqlError && error.errno === unknownCollation ? new CollationError(server, collation) : error;
  }
}

/**
 * The statement that makes a session use a collation. `collation_server` applies to the schemas that it creates.
 *
 * User variables take `collation_connection`, and comparing one with a column of another utf8mb4 collation fails with
 * error 1267. A binary collation, or one of another character set, has no such conflict and leaves it as it is.
 */
export function sessionStatement(collation: string): string {
  const conflicts = collation.startsWith('utf8mb4_') && collation !== implicitCollation;
  return `SET SESSION collation_server = '${collation}'${conflicts ? `, collation_connection = '${collation}'` : ''}`;
}
