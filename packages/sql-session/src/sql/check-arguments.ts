import { InvalidArgumentError } from '@tikv-client/errors';
import type { SqlConnection, SqlServer } from './connection.js';

/** What programs without types get wrong. Each throws InvalidArgumentError, which names the argument. */
export function checkServer(server: SqlServer): void {
  if (typeof (server as Partial<SqlServer> | undefined)?.connect !== 'function')
    throw InvalidArgumentError.of('server', 'a server, as `await openSqlServer(…)` gives one', server);
}

export function checkConnection(name: string, connection: Pick<SqlConnection, 'query'>): void {
  if (typeof (connection as Partial<SqlConnection> | undefined)?.query !== 'function')
    throw InvalidArgumentError.of(name, 'a session or a connection', connection);
}

export function checkText(name: string, text: string): void {
  if (typeof text !== 'string') throw InvalidArgumentError.of(name, 'a text', text);
}

export function checkNames(name: string, names: readonly string[]): void {
  if (!Array.isArray(names)) throw InvalidArgumentError.of(name, "a list of names, as in ['Ann', 'Bob']", names);
  for (const [place, each] of names.entries())
    if (typeof each !== 'string' || each === '')
      throw InvalidArgumentError.of(`${name}[${place}]`, 'a name, which is a text that is not empty', each);
}
