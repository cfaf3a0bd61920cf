/** A parsed `host:port` address. */
export interface HostPort {
  /** The host name or IP address. An IPv6 address has no brackets. */
  readonly host: string;
  /** The port, from 0 to 65535. */
  readonly port: number;
}

/** Parses `host:port` or `[ipv6]:port`. Returns `undefined` for any other form, or a port above 65535. */
export function parseAddress(address: string): HostPort | undefined {
  const match = /^(?:\[([0-9a-fA-F:.%\w]+)\]|([^\s:/[\]]+)):(\d{1,5})$/.exec(address);
  if (match === null) return undefined;
  const host = match[1] ?? match[2];
  const port = Number(match[3]);
  if (host === undefined || port > 65_535) return undefined;
  return { host, port };
}

/** Formats a host and port as an address, putting an IPv6 host in brackets. */
export function formatAddress(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Returns the path of a `unix:PATH` address, or `undefined` for any other address. */
export function socketPath(address: unknown): string | undefined {
  return typeof address === 'string' ? /^unix:(.+)$/s.exec(address)?.[1] : undefined;
}

/** The host in an HTTP/2 `:authority`, which is `host` or `host:port`. Undefined when it is malformed. */
export function hostOfAuthority(authority: string): string | undefined {
  if (!/^[!-~]+$/.test(authority) || /[@?#]/.test(authority)) return undefined;
  return (parseAddress(authority) ?? parseAddress(`${authority}:0`))?.host;
}
