import { masked } from '@tikv-client/sql-session/internal';

/** A TiKV or etcd cluster. Without addresses, it is embedded in this process. */
export interface ClusterTarget {
  readonly kind: 'tikv' | 'etcd';
  /** The `host:port` addresses of PD or of the etcd members. */
  readonly addresses: readonly string[] | undefined;
  /** The login for etcd with authentication. */
  readonly login?: EtcdLogin | undefined;
}

export interface EtcdLogin {
  readonly user: string;
  readonly password?: string | undefined;
}

/** The default client port of both PD and etcd. */
const defaultPort = 2379;

/**
 * Parses `tikv://pd1,pd2:2379`, `etcd://user:password@host:port`, `tikv` and `etcd`. Returns undefined for any other
 * kind of target. Throws TypeError.
 */
export function parseClusterTarget(text: string): ClusterTarget | undefined {
  const [, name, rest] = /^(tikv|etcd)(?::\/\/(.*))?$/.exec(text) ?? [];
  if (name === undefined) return undefined;
  const kind = name as ClusterTarget['kind'];
  if (rest === undefined) return { kind, addresses: undefined };
  const at = rest.lastIndexOf('@');
  const login = at < 0 ? undefined : parseLogin(kind, rest.slice(0, at));
  try {
    return { kind, addresses: parseAddresses(rest.slice(at + 1).replace(/\/$/, '')), ...(login && { login }) };
  } catch (error) {
    const embedded = `use --target ${name} for an embedded cluster`;
    throw new TypeError(`${(error as Error).message}, as in ${name}://10.0.0.1:${defaultPort}; ${embedded}`, {
      cause: error,
    });
  }
}

/** Parses the text before the `@`. Errors never quote it, because it may contain a password. */
function parseLogin(kind: ClusterTarget['kind'], text: string): EtcdLogin {
  if (kind === 'tikv') throw new TypeError('TiKV has no user accounts: remove the part before the @');
  const [, user, password] = /^([^:@/]+)(?::([^:@/]*))?$/.exec(text) ?? [];
  try {
    if (user !== undefined)
      return { user: decodeURIComponent(user), password: password && decodeURIComponent(password) };
  } catch {
    // Reported below.
  }
  throw new TypeError(
    'the part before the @ must be user or user:password; write %3A for :, %40 for @, %2F for / and %25 for %',
  );
}

/** Parses comma-separated `host:port` addresses. The port is optional. Throws TypeError. */
export function parseAddresses(text: string): readonly string[] {
  // The text may hold a password, so errors repeat as little of it as possible.
  if (text.includes('@'))
    throw new TypeError('must be comma-separated host:port addresses, without a user or password');
  return text.split(',').map((part) => {
    const [, host, port = String(defaultPort)] = /^(\[[0-9a-fA-F:]+\]|[\w.-]+)(?::(\d{1,5}))?$/.exec(part.trim()) ?? [];
    if (host === undefined || Number(port) < 1 || Number(port) > 65_535)
      throw new TypeError(
        `must be comma-separated host:port addresses, got "${part.replace(/:(?!\d*$|\/\/).{4,}/s, `:${masked}`)}"`,
      );
    return `${host}:${port}`;
  });
}
