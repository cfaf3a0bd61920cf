import type { Handlers, HttpHandler, HttpRequestHead, HttpResponse, UpgradeHandler } from '@tikv-client/transport';
import type { Registry } from 'prom-client';
import { jsonGateway } from '../gateway/json-gateway.js';
import type { GatewayOptions } from '../gateway/json-gateway.js';
import { webSockets } from '../gateway/web-sockets.js';
import { crossOrigin, misdirected } from './web-access.js';
import type { WebAccess } from './web-access.js';

/** Serves `/metrics`, and passes other requests to `fallback`. */
export function withMetrics(fallback: HttpHandler, metrics: Registry): HttpHandler {
  return async (request) => {
    if (request.url.split('?', 1)[0] !== '/metrics') return fallback(request);
    return { status: 200, headers: { 'content-type': metrics.contentType }, body: await metrics.metrics() };
  };
}

/** Rejects requests whose `Host` header is not allowed, and passes the others to `fallback`. */
export function withHostCheck(fallback: HttpHandler, access: WebAccess): HttpHandler {
  return (request) => misdirected(request, access) ?? fallback(request);
}

/**
 * The response to a gateway request whose client certificate has a common name, while certificates authenticate users.
 * etcd rejects such a request: its gateway calls the services with the server's certificate, so the client would not be
 * authenticated as the user that it expects.
 */
const ignoredName: HttpResponse = {
  status: 400,
  headers: { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' },
  body: 'CommonName of client sending a request against gateway will be ignored and not used as expected\n',
};

export interface ClientHttpOptions extends GatewayOptions {
  readonly fallback: HttpHandler;
  /** Undefined disables the gateway. */
  readonly services: Handlers | undefined;
  /** Whether client certificates currently authenticate users. */
  readonly hasCertificateUsers: () => boolean;
  readonly access: WebAccess;
  /** The maximum size of a request body, in bytes. */
  readonly maxBodyBytes: number;
}

/** Serves HTTP on a client port: the JSON gateway under `/v3/`, also over WebSockets, and `fallback` elsewhere. */
export function clientHttp(options: ClientHttpOptions): {
  readonly http: HttpHandler;
  readonly upgrade: UpgradeHandler;
} {
  const { fallback, services, hasCertificateUsers, access, maxBodyBytes } = options;
  const gateway = services === undefined ? undefined : jsonGateway(services, options);
  const upgradeToWebSocket = gateway === undefined ? undefined : webSockets(gateway, maxBodyBytes);
  /** The error response for a request that must not be served. */
  const rejectionOf = (request: HttpRequestHead): HttpResponse | undefined => {
    const { clientName = '' } = request;
    const isIgnored = clientName !== '' && gateway !== undefined && isForGateway(request) && hasCertificateUsers();
    return misdirected(request, access) ?? (isIgnored ? ignoredName : undefined);
  };
  return {
    http: async (received) => {
      const request = withV3Prefix(received);
      const rejection = rejectionOf(request);
      if (rejection !== undefined) return rejection;
      const allowed = crossOrigin(request, access);
      if (request.method === 'OPTIONS') return { status: 200, headers: allowed };
      const response = await ((isForGateway(request) ? gateway : undefined) ?? fallback)(request);
      const { body = '' } = response;
      const length = typeof body === 'string' || body instanceof Uint8Array ? Buffer.byteLength(body) : undefined;
      const sized = length === undefined ? {} : { 'content-length': String(length) };
      return { ...response, headers: { ...allowed, ...sized, ...response.headers } };
    },
    // A request that is not upgraded goes to `http`, which sends the error response.
    upgrade: (received) => {
      const head = withV3Prefix(received);
      const { upgrade = '', origin } = head.headers;
      if (upgrade.toLowerCase() !== 'websocket' || head.method === 'OPTIONS' || !isForGateway(head)) return undefined;
      // Browsers do not apply CORS to WebSockets, so the server has to check the origin.
      const isOpen = origin === undefined || 'access-control-allow-origin' in crossOrigin(head, access);
      return isOpen && rejectionOf(head) === undefined ? upgradeToWebSocket?.(head) : undefined;
    },
  };
}

const isForGateway = ({ url }: HttpRequestHead): boolean => url.startsWith('/v3/');

/** Rewrites the older prefix `/v3beta/` to `/v3/`. */
function withV3Prefix<Request extends HttpRequestHead>(request: Request): Request {
  return { ...request, url: request.url.replace(/^\/v3beta\//, '/v3/') };
}
