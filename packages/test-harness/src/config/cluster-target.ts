import { masked } from '@tikv-client/sql-session/internal';

/** A cluster of keys and values. Without addresses it is one that the program starts in its own process, and may hurt. */
export interface ClusterTarget {
  readonly kind: 'tikv' | 'etcd';
  /** `host:port` of PD, or of etcd's members. */
  readonly addresses: readonly string[] | undefined;
  /** Who asks an etcd with authentication. */
  readonly login?: EtcdLogin | undefined;
}

export interface EtcdLogin {
  readonly user: string;
  readonly password?: string | undefined;
}

/** Port of PD, and of etcd. */
const usualPort = 2379;

/** Reads `tikv://pd1,pd2:2379` and `etcd://user:password@host:port`; `tikv` and `etcd` alone; undefined for any other target. Throws TypeError. */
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
    const embedded = `${name} alone starts a cluster in this process`;
    throw new TypeError(`${(error as Error).message}, as in ${name}://10.0.0.1:${usualPort}; ${embedded}`, {
      cause: error,
    });
  }
}

/** What stands before the `@` of an address. Its text is in no error, as it may hold a password. */
function parseLogin(kind: ClusterTarget['kind'], text: string): EtcdLogin {
  if (kind === 'tikv') throw new TypeError('TiKV knows no users: leave out what stands before the @');
  const [, user, password] = /^([^:@/]+)(?::([^:@/]*))?$/.exec(text) ?? [];
  try {
    if (user !== undefined)
      return { user: decodeURIComponent(user), password: password && decodeURIComponent(password) };
  } catch {
    // Said below.
  }
  throw new TypeError(
    'before the @ there must be user or user:password, with %3A for :, %40 for @, %2F for / and %25 for %',
  );
}

/** `host:port` with commas between them; the port may be left out. Throws TypeError. */
export function parseAddresses(text: string): readonly string[] {
  // The text may hold a password, so errors repeat as little of it as possible.
  if (text.includes('@')) throw new TypeError('must be host:port with commas between them, without user and password');
  return text.split(',').map((part) => {
    const [, host, port = String(usualPort)] = /^(\[[0-9a-fA-F:]+\]|[\w.-]+)(?::(\d{1,5}))?$/.exec(part.trim()) ?? [];
    if (host === undefined || Number(port) < 1 || Number(port) > 65_535)
      throw new TypeError(
        `must be host:port with commas between them, not "${part.replace(/:(?!\d*$|\/\/).{4,}/s, `:${masked}`)}"`,
      );
    return `${host}:${port}`;
  });
}
