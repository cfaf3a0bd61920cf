import { systemClock } from '@tikv-client/runtime';
import { openSqlServer, SqlError } from '@tikv-client/sql-session';
import type { SqlServer, SqlServerOptions } from '@tikv-client/sql-session';
import { joinHostPort, loggedServer } from '@tikv-client/sql-session/internal';
import type { CliIo } from '../io.js';
import { addPassword } from '../plan/choose-target.js';
import type { SqlTarget } from '../plan/choose-target.js';
import { UsageError } from '../usage-error.js';

/**
 * Connects to a SQL server and checks that the schema exists, prompting for a password if one is needed.
 *
 * @returns the server, and the options that worked
 * @throws UsageError with advice
 */
export async function logIn(
  target: SqlTarget,
  io: CliIo,
): Promise<{ readonly server: SqlServer; readonly options: SqlServerOptions }> {
  const { options } = target;
  const mayPrompt = io.interactive && target.mayPrompt && options.password === undefined;
  try {
    const server = await openAndProbe(options);
    return { server: io.log === undefined ? server : loggedServer(server, io.log, systemClock), options };
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    if (error.errno !== 1045 || !mayPrompt) throw new UsageError(describeLoginError(error, target), { cause: error });
  }
  const { default: prompt } = await import('@inquirer/password');
  const password = await prompt({ message: `Password for ${options.user} at ${addressOf(options)}` });
  addPassword(io, options.user, password);
  return logIn({ ...target, options: { ...options, password } }, io);
}

async function openAndProbe(options: SqlServerOptions): Promise<SqlServer> {
  const server = await openSqlServer(options);
  try {
    await (await server.connect()).close();
    return server;
  } catch (error) {
    await server.close();
    throw error;
  }
}

/** The server's `host:port`. */
export function addressOf({ host = '127.0.0.1', port = 4000 }: SqlServerOptions): string {
  return joinHostPort({ host, port });
}

/** Explains why a login failed and what to do about it. */
export function describeLoginError(
  { errno, serverMessage }: Pick<SqlError, 'errno' | 'serverMessage'>,
  { options, isExplicit, isAgainst }: Pick<SqlTarget, 'options' | 'isExplicit' | 'isAgainst'>,
): string {
  const { host, user, password = '', database } = options;
  const address = addressOf(options);
  if (isAgainst === true)
    return `--against: cannot log in to ${address} as ${user} (${serverMessage.trim()}): check the URL${errno === 1045 ? ' and --against-password-file' : ''}`;
  if (errno === 2003 && !isExplicit)
    return `this command needs a SQL server, and cannot connect to TiDB's default address ${address}: start one (tiup playground), or pass --target mysql://root@127.0.0.1:3306. These commands need no server: "demo", "workload bank", "run workloads --target tikv"`;
  if (errno === 2003) return `cannot connect to ${address}: start the server, or check --target or --host`;
  if (errno === 2005) return `cannot resolve the host ${host}: check --target or --host`;
  if (errno === 2026)
    return `TLS with ${address} failed (${serverMessage.trim()}): check --ca, --cert, --key and --tls-server-name`;
  if (errno === 1045 && password !== password.trim())
    return `${address} denied the login of ${user} (${serverMessage}): the password starts or ends with whitespace, which counts as part of it`;
  if (errno === 1045)
    return `${address} denied the login of ${user} (${serverMessage}): check --user, and --password, --password-file or TIDB_PASSWORD`;
  if (errno === 1049) return `${address} has no schema ${database}: create it, or choose another with --database`;
  if (errno === 2013 || errno === 2006)
    return `${address} closed the connection before the login: check that it is a MySQL port (TiDB's is 4000, not 10080 or 2379)`;
  return `${address}: ${errno} ${serverMessage}`;
}
