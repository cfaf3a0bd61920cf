/** Parses `host:port`, `[::1]:port` or a bare host. */
export function splitHostPort(text: string): { readonly host: string; readonly port: number | undefined } {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  // An IPv6 address without brackets has no port.
  if (host === undefined) return { host: text, port: undefined };
  return { host, port: port === undefined ? undefined : Number(port) };
}

/** Returns `host:port`, with an IPv6 address in brackets. */
export function joinHostPort({ host, port }: { readonly host: string; readonly port: number }): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
