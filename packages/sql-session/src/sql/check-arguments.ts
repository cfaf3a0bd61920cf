import { InvalidArgumentError } from '@tikv-client/errors';
import type { SqlConnection, SqlServer } from './connection.js';

/** Validates an argument from an untyped caller. Like the other checks here, it throws InvalidArgumentError. */
export function checkServer(server: SqlServer): void {
  if (typeof (server as Partial<SqlServer> | undefined)?.connect !== 'function')
    throw InvalidArgumentError.of('server', 'a server returned by `await openSqlServer(…)`', server);
}

export function checkConnection(name: string, connection: Pick<SqlConnection, 'query'>): void {
  if (typeof (connection as Partial<SqlConnection> | undefined)?.query !== 'function')
    throw InvalidArgumentError.of(name, 'a session or a connection', connection);
}

export function checkText(name: string, text: string): void {
  if (typeof text !== 'string') throw InvalidArgumentError.of(name, 'a string', text);
}

export function checkNames(name: string, names: readonly string[]): void {
  if (!Array.isArray(names)) throw InvalidArgumentError.of(name, "an array of names, such as ['Ann', 'Bob']", names);
  for (const [place, each] of names.entries())
    if (typeof each !== 'string' || each === '')
      throw InvalidArgumentError.of(`${name}[${place}]`, 'a non-empty string', each);
}
