import { isIPv6 } from 'node:net';
import { splitHostPort } from '@tikv-client/sql-session/internal';

/**
 * Resolves the `host` and `port` arguments of a plugin's connection. A port in `host` takes precedence.
 *
 * Plugins write `f"{host}:{port}"`, so `::1:4000` is read as a host and a port unless `port` names another one.
 */
export function pluginAddress(host: string | null, port: number | null): { host: string; port: number } {
  const [, bare = '', last] = /^(.*):(\d+)$/.exec(host ?? '') ?? [];
  if (isIPv6(bare) && (port === null || port === Number(last))) return { host: bare, port: Number(last) };
  const split = splitHostPort(host ?? '127.0.0.1');
  return { host: split.host, port: split.port ?? port ?? 4000 };
}
