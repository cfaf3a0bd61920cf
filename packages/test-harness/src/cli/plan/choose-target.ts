import { parseRecording, RecordingError, ServerAddressError } from '@tikv-client/sql-session';
import type { Recording, SqlServerOptions } from '@tikv-client/sql-session';
import { resolveServerAddress } from '@tikv-client/sql-session/internal';
import type { ResolvedConfig } from '../../config/resolve-config.js';
import { chooseServer } from '../../config/server-choice.js';
import type { ServerChoice } from '../../config/server-choice.js';
import { allSettings } from '../../config/settings.js';
import type { serverSettings } from '../../config/settings.js';
import type { CliIo } from '../io.js';
import { UsageError } from '../usage-error.js';
import { readPassword, readPem, readUserFile, resultLimits } from './read-files.js';
import { rejectFlags } from './reject-flags.js';

type ServerConfig = ResolvedConfig<typeof serverSettings>;

/** A SQL server to connect to. */
export interface SqlTarget {
  readonly kind: 'sql';
  readonly options: SqlServerOptions;
  /** False if the user named no server, so that `options` has the default address. */
  readonly isExplicit: boolean;
  /** Whether this is the server of `--against`, to which the other connection flags do not apply. */
  readonly isAgainst?: boolean | undefined;
  /** Whether to prompt for a missing password. */
  readonly mayPrompt: boolean;
  /** The command of `--start`. */
  readonly start: string | undefined;
}

/** A recording that takes the place of a SQL server. */
export interface ReplayTarget {
  readonly kind: 'replay';
  readonly file: string;
  readonly recording: Recording;
}

/** The server that the settings name, with the password and certificates read from their files. */
export function chooseTarget(config: ServerConfig, io: CliIo): ServerChoice {
  const choice = chooseServer(config);
  const file = config.values['server.passwordFile'];
  const passwordOf = ({ user, password }: Pick<SqlServerOptions, 'user' | 'password'>): string | undefined => {
    const found = password ?? (file === undefined ? undefined : readPassword(file));
    addPassword(io, user, found);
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

/**
 * Registers a password for masking, unless it equals the user name. The user name would then be masked too, which would
 * reveal that it is the password.
 */
export function addPassword(io: CliIo, user: string | undefined, password: string | undefined): void {
  if (password !== user) io.secrets?.add(password);
}

/** Plans the connection to a SQL server. */
export function planSqlServer(
  { options, given }: Extract<ServerChoice, { kind: 'sql' }>,
  { values }: ServerConfig & { readonly values: { readonly 'workload.start'?: string | undefined } },
): SqlTarget {
  return {
    kind: 'sql',
    options,
    isExplicit: given,
    mayPrompt: values['server.passwordPrompt'],
    start: values['workload.start'],
  };
}

/** Plans a SQL server or reads a recording. For TiKV and etcd it throws UsageError, saying that `what` needs SQL. */
export function planSqlTarget(choice: ServerChoice, config: ServerConfig, what: string): SqlTarget | ReplayTarget {
  if (choice.kind === 'sql') return planSqlServer(choice, config);
  if (choice.kind !== 'replay')
    throw new UsageError(
      `--target: ${what} need a SQL server, such as tidb://root@127.0.0.1:4000; on ${choice.kind}, use "workload NAME" or "run workloads"`,
    );
  rejectFlags(config, allSettings, {
    'run.keepSchemas': 'a recording has no schemas',
    'workload.start': 'a recording needs no server',
  });
  return { ...choice, recording: readRecording(choice.file) };
}

function readRecording(file: string): Recording {
  const text = readUserFile('--target: ', file, resultLimits);
  try {
    return parseRecording(text);
  } catch (error) {
    if (!(error instanceof RecordingError)) throw error;
    throw new UsageError(`--target: ${file}: ${error.message}`, { cause: error });
  }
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
