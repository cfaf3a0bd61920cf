import type { HttpRequestHead, HttpResponse } from '@tikv-client/transport';

/** The CORS origins and `Host` headers that a member accepts. `*` allows all. */
export interface WebAccess {
  /** The origins whose pages may read responses, such as `https://example.com`. */
  readonly origins: readonly string[];
  /** The host names allowed in plain-text requests. This prevents DNS rebinding. */
  readonly hosts: readonly string[];
}

export const openToAll: WebAccess = { origins: ['*'], hosts: ['*'] };

/** Returns the error response for a request whose `Host` is not allowed, and otherwise undefined. */
export function misdirected({ headers, isSecure }: HttpRequestHead, { hosts }: WebAccess): HttpResponse | undefined {
  const host = (headers['host'] ?? '').replace(/:\d+$/, '');
  if (isSecure === true || hosts.length === 0 || hosts.includes('*') || hosts.includes(host)) return undefined;
  return {
    status: 421,
    headers: { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' },
    body: `
etcd received your request, but the Host header was unrecognized.

To fix this, choose one of the following options:
- Enable TLS, then any HTTPS request will be allowed.
- Add the hostname you want to use to the whitelist in settings.
  - e.g. etcd --host-whitelist ${JSON.stringify(host)}

This requirement has been added to help prevent "DNS Rebinding" attacks (CVE-2018-5702).

`,
  };
}

/** Returns the CORS headers for a request. There are none if its origin is not allowed. */
export function crossOrigin({ headers }: HttpRequestHead, { origins }: WebAccess): Readonly<Record<string, string>> {
  const { origin = '' } = headers;
  const isOpen = origins.length === 0 || origins.includes('*');
  if (!isOpen && !origins.includes(origin)) return {};
  return {
    'access-control-allow-headers': 'accept, content-type, authorization',
    'access-control-allow-methods': 'POST, GET, OPTIONS, PUT, DELETE',
    'access-control-allow-origin': isOpen ? '*' : origin,
  };
}
