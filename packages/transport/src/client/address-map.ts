import { ConfigError, describeValue } from '@tikv-client/errors';
import { addressOf } from '@tikv-client/http2/building-blocks';

/**
 * Maps the addresses that a cluster advertises to addresses that are reachable from this process.
 *
 * - A table (a plain object or a `Map`) maps `host:port` to `host:port`, or `host` to `host` with the port unchanged. An entry with
 *   a port takes precedence. Hosts are compared without case, and IPv6 hosts are written in brackets.
 * - A function receives `host:port` and synchronously returns `host:port`, or `undefined` to leave the address unchanged. It is
 *   called when a channel is opened, and again after a failure to connect.
 *
 * An address is mapped once: the result is not looked up again.
 */
export type AddressMap =
  | Readonly<Record<string, string>>
  | ReadonlyMap<string, string>
  | ((address: string) => string | undefined);

/** Returns the `host:port` to connect to. Throws `ConfigError` if the user's function throws or returns an invalid address. */
export type AddressMapper = (address: string) => string;

/** Validates an address map and returns its mapper. A table is copied. Throws a `ConfigError` that names `field`. */
export function resolveAddressMap(map: AddressMap, field: string): AddressMapper {
  if (typeof map === 'function') return functionMapper(map, field);
  if (map instanceof Map) return tableMapper(map, field);
  if (typeof map === 'object' && map !== null && !(Symbol.iterator in map) && !('then' in map))
    return tableMapper(Object.entries(map), field);
  const example = "{ 'pd-0:2379': '127.0.0.1:12379' }";
  throw new ConfigError(field, `must be a function or a table such as ${example}, got ${describeValue(map)}`);
}

function tableMapper(entries: Iterable<readonly [unknown, unknown]>, field: string): AddressMapper {
  const table = new Map<string, string>();
  for (const [key, value] of entries) {
    const parse = hostAndPort(key) === undefined ? hostAlone : hostAndPort;
    const from = parse(key)?.toLowerCase();
    if (from === undefined) throw new ConfigError(field, `keys must be host:port or host, got ${describeValue(key)}`);
    const to = parse(value);
    if (to === undefined) {
      const expected = parse === hostAlone ? 'a host without a port' : 'host:port';
      throw new ConfigError(field, `must map ${from} to ${expected}, got ${describeValue(value)}`);
    }
    if ((table.get(from) ?? to) !== to) throw new ConfigError(field, `maps ${from} to two different addresses`);
    table.set(from, to);
  }
  return (address) => {
    const key = address.toLowerCase();
    const [, advertisedHost = '', port = ''] = /^(.*):(\d+)$/.exec(key) ?? [];
    const host = table.get(advertisedHost);
    return table.get(key) ?? (host === undefined ? address : `${host}:${port}`);
  };
}

function functionMapper(map: (address: string) => unknown, field: string): AddressMapper {
  return (address) => {
    let result: unknown;
    try {
      result = map(address);
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : describeValue(cause);
      throw new ConfigError(field, `threw for ${address}: ${reason}`, { cause });
    }
    const target = result === undefined ? address : hostAndPort(result);
    if (target !== undefined) return target;
    // The error below reports an async function; its rejection must not end the process as well.
    if (result instanceof Promise) result.catch(() => {});
    throw new ConfigError(field, `must return host:port or undefined for ${address}, got ${describeValue(result)}`);
  };
}

function hostAndPort(value: unknown): string | undefined {
  return typeof value === 'string' && !/^unixs?:/.test(value) ? addressOf(value) : undefined;
}

function hostAlone(value: unknown): string | undefined {
  return typeof value === 'string' && /^(?:[\w.-]+|\[[0-9a-f:.]+\])$/i.test(value) ? value : undefined;
}
