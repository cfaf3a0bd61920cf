import { ServerAddressError } from '@tikv-client/sql-session';
import type { SqlServerOptions } from '@tikv-client/sql-session';
import { resolveServerAddress, splitHostPort } from '@tikv-client/sql-session/internal';
import { parseClusterTarget } from './cluster-target.js';
import type { ClusterTarget } from './cluster-target.js';
import { SettingsError } from './settings-error.js';
import { longFlag, sources } from './resolve-config.js';
import type { ResolvedConfig } from './resolve-config.js';
import { serverSettings } from './settings.js';

/** The server that the settings select. */
export type ServerChoice =
  /** `given` is false if the user named no server, so that this is the default address. */
  | { readonly kind: 'sql'; readonly given: boolean; readonly options: SqlServerOptions }
  | { readonly kind: 'replay'; readonly file: string }
  | ClusterTarget;

type ServerConfig = ResolvedConfig<typeof serverSettings>;
type Key = keyof typeof serverSettings;

/**
 * Combines `target` with the individual settings. A host from a source of higher precedence replaces the target
 * entirely. Other settings override a part of the target if they have higher precedence, and fill in the parts that it
 * omits. Throws SettingsError.
 */
export function chooseServer(config: ServerConfig): ServerChoice {
  const { values, written } = config;
  const rank = (key: Key): number => {
    const source = written.get(key)?.source;
    return source === undefined ? sources.length : sources.indexOf(source);
  };
  const defaultRank = sources.indexOf('default');
  const { target } = values;
  const common = { connectTimeoutMs: values['server.connectTimeout'], tls: values['server.tls'] };
  if (values['server.host'].includes('@'))
    throw new SettingsError([
      '--host: must be a host or host:port; pass a URL with --target, or use --user and --password',
    ]);
  if (target === undefined || rank('server.host') < rank('target')) {
    const { host, port } = splitHostPort(values['server.host']);
    return {
      kind: 'sql',
      given: Math.min(rank('server.host'), rank('server.port')) < defaultRank,
      options: {
        ...common,
        host,
        port: port ?? values['server.port'],
        user: values['server.user'],
        password: values['server.password'],
        database: values['server.database'],
      },
    };
  }
  if (target.startsWith('replay:')) {
    const file = target.slice('replay:'.length);
    if (file === '') throw new SettingsError(['--target: replay: needs a file, as in replay:run.json']);
    rejectGiven(
      config,
      [...sqlOnly, ...logins, 'server.ca', 'server.cert', 'server.key'],
      'applies only to servers, but --target is a recording',
    );
    return { kind: 'replay', file };
  }
  const over = <Value>(key: Key, inTarget: Value | undefined, single: Value | undefined): Value | undefined =>
    inTarget === undefined || rank(key) < rank('target') ? single : inTarget;
  const cluster = clusterOf(target);
  if (cluster !== undefined) {
    rejectSqlFlags(cluster, config);
    const isGiven = cluster.login !== undefined || logins.some((key) => rank(key) < defaultRank);
    if (!takesLogin(cluster) || !isGiven) return cluster;
    const user = over('server.user', cluster.login?.user, values['server.user']) ?? 'root';
    const password = over('server.password', cluster.login?.password, values['server.password']);
    return { ...cluster, login: { user, password } };
  }
  if (rank('server.host') === rank('target'))
    throw new SettingsError(['--target and --host both name a server: use only one of them']);
  const address = addressOf(target);
  const url = new URL(target);
  return {
    kind: 'sql',
    given: true,
    options: {
      host: address.host,
      port: rank('server.port') < rank('target') ? values['server.port'] : address.port,
      user: over('server.user', url.username === '' ? undefined : address.user, values['server.user']),
      password: over('server.password', url.password === '' ? undefined : address.password, values['server.password']),
      database: over('server.database', address.database, values['server.database']),
      connectTimeoutMs: common.connectTimeoutMs,
      tls: address.tls ?? common.tls,
    },
  };
}

const logins = ['server.user', 'server.password', 'server.passwordFile'] as const;
const sqlOnly = [
  'server.host',
  'server.port',
  'server.database',
  'server.tls',
  'server.tlsServerName',
  'server.connectTimeout',
] as const;

function takesLogin({ kind, addresses }: ClusterTarget): boolean {
  return kind === 'etcd' && addresses !== undefined;
}

/** Rejects the flags that do not apply to a cluster. */
function rejectSqlFlags(cluster: ClusterTarget, config: ServerConfig): void {
  rejectGiven(config, sqlOnly, 'applies only to SQL servers');
  if (!takesLogin(cluster)) rejectGiven(config, logins, 'applies only to SQL servers and etcd://host:port');
}

/** Rejects only flags. Values from the environment or the file may be meant for other commands. */
function rejectGiven({ written }: ServerConfig, keys: readonly Key[], why: string): void {
  const given = keys.find((key) => written.get(key)?.source === 'flag');
  if (given !== undefined) throw new SettingsError([`${longFlag(serverSettings[given])}: ${why}`]);
}

function clusterOf(target: string): ClusterTarget | undefined {
  try {
    return parseClusterTarget(target);
  } catch (error) {
    throw new SettingsError([`--target: ${(error as Error).message}`]);
  }
}

function addressOf(target: string): ReturnType<typeof resolveServerAddress> {
  try {
    return resolveServerAddress(target);
  } catch (error) {
    if (error instanceof ServerAddressError)
      throw new SettingsError([`--target: ${error.message}, tikv://pd:2379, etcd://host:2379 or replay:FILE`]);
    throw error;
  }
}
