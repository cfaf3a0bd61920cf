import { ServerAddressError } from '@tikv-client/sql-session';
import type { SqlServerOptions } from '@tikv-client/sql-session';
import { resolveServerAddress } from '@tikv-client/sql-session/internal';
import { parseClusterTarget } from './cluster-target.js';
import type { ClusterTarget } from './cluster-target.js';
import { ConfigError } from './config-error.js';
import { longFlag, sources } from './resolve-config.js';
import type { ResolvedConfig } from './resolve-config.js';
import { serverSettings } from './settings.js';

/** The server that a configuration means. */
export type ServerChoice =
  /** `given`: somebody named one; else it is the default address. */
  | { readonly kind: 'sql'; readonly given: boolean; readonly options: SqlServerOptions }
  | { readonly kind: 'replay'; readonly file: string }
  | ClusterTarget;

type ServerConfig = ResolvedConfig<typeof serverSettings>;
type Key = keyof typeof serverSettings;

/**
 * Puts `target` and the single settings together. A host that comes from a stronger source than the target replaces it whole; otherwise the
 * target counts, and single settings from stronger sources, or for what it leaves open, refine it. Throws ConfigError.
 */
export function chooseServer(config: ServerConfig): ServerChoice {
  const { values, written } = config;
  const rank = (key: Key): number => {
    const source = written.get(key)?.source;
    return source === undefined ? sources.length : sources.indexOf(source);
  };
  const usual = sources.indexOf('default');
  const { target } = values;
  const common = { connectTimeoutMs: values['server.connectTimeout'], tls: values['server.tls'] };
  if (values['server.host'].includes('@'))
    throw new ConfigError([
      '--host: must be a host or host:port; pass a URL with --target, or use --user and --password',
    ]);
  if (target === undefined || rank('server.host') < rank('target')) {
    const { host, port } = splitHost(values['server.host']);
    return {
      kind: 'sql',
      given: Math.min(rank('server.host'), rank('server.port')) < usual,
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
    if (file === '') throw new ConfigError(['--target: replay: needs a file, as in replay:run.json']);
    refuseGiven(
      config,
      [...sqlAlone, ...logins, 'server.ca', 'server.cert', 'server.key'],
      'is for servers, and --target names a recording',
    );
    return { kind: 'replay', file };
  }
  const over = <Value>(key: Key, inTarget: Value | undefined, single: Value | undefined): Value | undefined =>
    inTarget === undefined || rank(key) < rank('target') ? single : inTarget;
  const cluster = clusterOf(target);
  if (cluster !== undefined) {
    refuseStrangers(cluster, config);
    const isGiven = cluster.login !== undefined || logins.some((key) => rank(key) < usual);
    if (!takesLogin(cluster) || !isGiven) return cluster;
    const user = over('server.user', cluster.login?.user, values['server.user']) ?? 'root';
    const password = over('server.password', cluster.login?.password, values['server.password']);
    return { ...cluster, login: { user, password } };
  }
  if (rank('server.host') === rank('target'))
    throw new ConfigError(['--target and --host both name a server: give one of them']);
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
const sqlAlone = [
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

/** Flags that a cluster has no use for. */
function refuseStrangers(cluster: ClusterTarget, config: ServerConfig): void {
  const elsewhere = 'and --target names another';
  refuseGiven(config, sqlAlone, `is for servers for SQL, ${elsewhere}`);
  if (!takesLogin(cluster)) refuseGiven(config, logins, `is for servers for SQL and etcd://host:port, ${elsewhere}`);
}

/** The environment and the file may hold them for other commands. */
function refuseGiven({ written }: ServerConfig, keys: readonly Key[], why: string): void {
  const given = keys.find((key) => written.get(key)?.source === 'flag');
  if (given !== undefined) throw new ConfigError([`${longFlag(serverSettings[given])}: ${why}`]);
}

function clusterOf(target: string): ClusterTarget | undefined {
  try {
    return parseClusterTarget(target);
  } catch (error) {
    throw new ConfigError([`--target: ${(error as Error).message}`]);
  }
}

function addressOf(target: string): ReturnType<typeof resolveServerAddress> {
  try {
    return resolveServerAddress(target);
  } catch (error) {
    if (error instanceof ServerAddressError)
      throw new ConfigError([`--target: ${error.message}, tikv://pd:2379, etcd://host:2379 or replay:FILE`]);
    throw error;
  }
}

/** `host:port`, `[::1]:port`, or a host alone. */
function splitHost(text: string): { readonly host: string; readonly port: number | undefined } {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  // An IPv6 address without brackets has no port.
  if (host === undefined) return { host: text, port: undefined };
  return { host, port: port === undefined ? undefined : Number(port) };
}
