import { ConfigError, describeValue } from '@tikv-client/errors';

/** Converts an `endpoints` option to a list. The option may be an array, a `URL` or a comma-separated string. */
export function endpointsOf(option: unknown): readonly unknown[] {
  if (Array.isArray(option)) return option;
  if (option instanceof URL) return [option];
  if (typeof option !== 'string') return [];
  const endpoints = option.split(',').map((endpoint) => endpoint.trim());
  // A password can contain commas, and an error would print its parts. So keep only the part with the `@`, which
  // `parseEndpoint` rejects without printing it.
  return endpoints.filter(endpoints.some(hasCredentials) ? hasCredentials : (endpoint) => endpoint !== '');
}

/**
 * Converts an endpoint to an address. `pd-0:2379`, `http://pd-0:2379` and `https://[::1]:2379/` become `host:port`, and
 * `unix:///run/etcd.sock` becomes `unix:PATH`.
 * @throws `ConfigError` that names `field` if the endpoint is invalid.
 */
export function parseEndpoint(given: unknown, field: string): string {
  const endpoint = given instanceof URL ? withPort(given) : given;
  if (typeof endpoint === 'string' && hasCredentials(endpoint)) {
    throw new ConfigError(field, 'must not contain a user name or password');
  }
  const address = typeof endpoint === 'string' ? addressOf(endpoint) : undefined;
  if (address !== undefined) return address;
  // Without brackets, `::1:2379` could be a host alone or a host and port.
  const isBareIpv6 = typeof endpoint === 'string' && /^(?:https?:\/\/)?[0-9a-fA-F]*:[0-9a-fA-F:.]*:/.test(endpoint);
  const wanted = isBareIpv6 ? 'have its IPv6 host in brackets, as [::1]:2379' : 'be host:port or http(s)://host:port';
  throw new ConfigError(field, `must ${wanted}, got ${describeValue(endpoint)}`);
}

function hasCredentials(endpoint: string): boolean {
  return endpoint.includes('@') && !/^unixs?:/.test(endpoint);
}

/** Formats a `URL` with an explicit port, because `href` omits the default port of the scheme. */
function withPort({ href, protocol, host, port }: URL): string {
  if (port !== '' || !/^https?:$/.test(protocol)) return href;
  return href.replace(`${host}/`, `${host}:${protocol === 'https:' ? 443 : 80}/`);
}

/** Converts an endpoint that a server advertises to an address. Returns `undefined` if it is invalid. */
export function addressOf(endpoint: string): string | undefined {
  const path = /^unixs?:(?:\/\/)?(.+)$/s.exec(endpoint)?.[1];
  if (path !== undefined) return `unix:${path}`;
  const match = /^(?:https?:\/\/)?(\[[0-9a-fA-F:.%\w]+\]|[^\s:/?#@[\]]+):(\d{1,5})\/?$/.exec(endpoint);
  const port = Number(match?.[2]);
  if (match === null || port < 1 || port > 65_535) return undefined;
  return `${match[1]}:${port}`;
}
