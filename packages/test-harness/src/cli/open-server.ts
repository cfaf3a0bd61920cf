import { systemClock } from '@tikv-client/runtime';
import { openSqlServer, ServerAddressError, SqlError } from '@tikv-client/sql-session';
import type { SqlServer, SqlServerOptions } from '@tikv-client/sql-session';
import { loggedServer, resolveServerAddress } from '@tikv-client/sql-session/internal';
import type { ResolvedConfig } from '../config/resolve-config.js';
import { chooseServer } from '../config/server-choice.js';
import type { ServerChoice } from '../config/server-choice.js';
import type { serverSettings } from '../config/settings.js';
import { UsageError } from './io.js';
import type { CliIo } from './io.js';
import { readPassword, readPem } from './read-files.js';

type ServerConfig = ResolvedConfig<typeof serverSettings>;

/** The server that the settings name, with the password and certificates from their files. */
export async function serverChoice(config: ServerConfig, io: CliIo): Promise<ServerChoice> {
  const choice = chooseServer(config);
  const file = config.values['server.passwordFile'];
  const passwordOf = ({ user, password }: Pick<SqlServerOptions, 'user' | 'password'>): string | undefined => {
    const found = password ?? (file === undefined ? undefined : readPassword(file));
    // Masking a password that equals the user name would reveal it.
    if (found !== user) io.secrets?.add(found);
    return found;
  };
  if (choice.kind === 'sql')
    return {
      ...choice,
      options: withCertificates({ ...choice.options, password: passwordOf(choice.options) }, config),
    };
  if (choice.kind === 'etcd' && choice.login !== undefined)
    return { ...choice, login: { ...choice.login, password: passwordOf(choice.login) } };
  return choice;
}

function withCertificates(options: SqlServerOptions, { values }: ServerConfig): SqlServerOptions {
  const all = {
    ...options,
    ca: readPem('ca', values['server.ca']),
    cert: readPem('cert', values['server.cert']),
    key: readPem('key', values['server.key']),
    serverName: values['server.tlsServerName'],
  };
  try {
    return { ...all, tls: resolveServerAddress(all).tls };
  } catch (error) {
    throw error instanceof ServerAddressError ? new UsageError(`--${error.message}`, { cause: error }) : error;
  }
}

/** The same for what needs a server for SQL. Throws UsageError where another system is named. */
export async function sqlChoice(
  config: ServerConfig,
  what: string,
  io: CliIo,
): Promise<Extract<ServerChoice, { kind: 'sql' | 'replay' }>> {
  const choice = await serverChoice(config, io);
  if (choice.kind === 'sql' || choice.kind === 'replay') return choice;
  throw new UsageError(
    `--target: ${what} need a server for SQL, as in tidb://root@127.0.0.1:4000; on ${choice.kind} use workload NAME, or run workloads`,
  );
}

/** Connects, asks for a password where one is wanted, and looks for the schema. Throws UsageError, with advice. */
export async function openServer(options: SqlServerOptions, config: ServerConfig, io: CliIo): Promise<SqlServer> {
  return (await logIn(options, config, io)).server;
}

/** The same, with the options that it took: for whoever connects once more. */
export async function logIn(
  options: SqlServerOptions,
  config: ServerConfig,
  io: CliIo,
): Promise<{ readonly server: SqlServer; readonly options: SqlServerOptions }> {
  const asks = io.interactive && config.values['server.passwordPrompt'] && options.password === undefined;
  try {
    const server = await openAndLook(options);
    return { server: io.log === undefined ? server : loggedServer(server, io.log, systemClock), options };
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    if (error.errno !== 1045 || !asks)
      throw new UsageError(adviceOn(error, options, isNamed(config)), { cause: error });
  }
  const { default: ask } = await import('@inquirer/password');
  const password = await ask({ message: `password of ${options.user} at ${options.host}:${options.port}` });
  if (password !== options.user) io.secrets?.add(password);
  return logIn({ ...options, password }, config, io);
}

async function openAndLook(options: SqlServerOptions): Promise<SqlServer> {
  const server = await openSqlServer(options);
  try {
    await (await server.connect()).close();
    return server;
  } catch (error) {
    await server.close();
    throw error;
  }
}

/** Whether somebody said which server. */
function isNamed({ written }: ServerConfig): boolean {
  return (['target', 'server.host', 'server.port'] as const).some((key) => {
    const source = written.get(key)?.source;
    return source !== undefined && source !== 'default';
  });
}

function adviceOn(
  { errno, serverMessage }: SqlError,
  { host, port, user, password = '', database }: SqlServerOptions,
  isGiven: boolean,
): string {
  const place = `${host}:${port}`;
  if (errno === 2003 && !isGiven)
    return `this needs a server for SQL, and none answers at ${place}, where TiDB would: start one (tiup playground), or name yours as in --target mysql://root@127.0.0.1:3306. Without any: demo, workload bank, run workloads --target tikv`;
  if (errno === 2003) return `nobody answers at ${place}: start the server, or name another with --target or --host`;
  if (errno === 2005) return `there is no host ${host}: check --target or --host`;
  if (errno === 2026)
    return `TLS with ${place} failed (${serverMessage.trim()}): check --ca, --cert, --key and --tls-server-name`;
  if (errno === 1045 && password !== password.trim())
    return `${place} denied the login of ${user} (${serverMessage}): the password starts or ends with whitespace, which counts as part of it`;
  if (errno === 1045)
    return `${place} denied the login of ${user} (${serverMessage}): check --user, and --password, --password-file or TIDB_PASSWORD`;
  if (errno === 1049) return `${place} has no schema ${database}: create it, or name another with --database`;
  if (errno === 2013 || errno === 2006)
    return `${place} hung up before it let us in: is that a MySQL port? TiDB's is 4000, not 10080 or 2379`;
  return `${place}: ${errno} ${serverMessage}`;
}
