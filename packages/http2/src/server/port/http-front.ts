import { types } from 'node:util';
import { TLSSocket } from 'node:tls';
import type { IncomingMessage, Server as HttpServer, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Clock, Logger } from '@tikv-client/runtime';
import { clientNameOf } from '../client-name.js';
import { peerOf } from '../peer-of.js';
import type { Handlers, HttpHandler, HttpRequestHead, HttpResponse } from '../server.js';
import { Upgrades } from './upgrades.js';

export interface HttpFrontOptions {
  readonly maxBodyBytes: number;
  readonly handshakeTimeoutMs: number;
}

/**
 * Creates the HTTP/1.1 server of a port. It does not listen itself, and receives sockets through `emit('connection')`.
 */
export async function createHttpFront(
  { http: handler, upgrade }: Pick<Handlers, 'http' | 'upgrade'>,
  options: HttpFrontOptions,
  deps: { readonly clock: Clock; readonly logger: Logger },
): Promise<HttpServer> {
  // From Node 22 on, an `import` of `node:http` also loads undici, which takes tens of milliseconds.
  // Node 21 and 22.0 to 22.2 have no `getBuiltinModule`.
  const { createServer } = process.getBuiltinModule?.('node:http') ?? (await import('node:http'));
  const upgrades = upgrade === undefined ? undefined : new Upgrades(upgrade, headOf, deps.logger);
  const settings = { maxHeaderSize: maxHeadBytes, shouldUpgradeCallback: upgrades?.shouldUpgrade };
  const server = createServer(settings, (request, response) => {
    serve(handler, options, request, response).catch((error: unknown) => {
      deps.logger.warn('an HTTP handler failed', { url: request.url, error });
      if (response.headersSent) response.destroy();
      else respond(response, 500, 'internal error\n');
    });
  });
  // A server that does not listen never checks `headersTimeout`. The timer below limits the first headers, and
  // `timeout` limits inactivity.
  server.timeout = 60_000;
  server.keepAliveTimeout = idleMs;
  server.on('connection', (socket: Socket) => {
    // TCP keepalive detects clients that vanish while they wait for a response.
    socket.setKeepAlive(true, keepAliveMs);
    const timer = deps.clock.setTimer(options.handshakeTimeoutMs, () => {
      const reason = `no HTTP request within ${options.handshakeTimeoutMs} ms`;
      // Browsers and connection pools open connections that they never use.
      deps.logger[socket.bytesRead === 0 ? 'debug' : 'warn']('rejected a connection', { peer: peerOf(socket), reason });
      socket.destroy();
    });
    const settled = (): void => {
      timer.cancel();
      socket.removeListener('close', settled).removeListener(headSeen, settled);
    };
    socket.once('close', settled).once(headSeen, settled);
  });
  const onHead = ({ socket }: IncomingMessage): void => void socket.emit(headSeen);
  server.on('request', onHead);
  if (upgrades !== undefined) {
    server.on('upgrade', onHead);
    upgrades.serve(server);
  }
  server.on('clientError', (error: NodeJS.ErrnoException, socket) => {
    if (error.code?.startsWith('HPE_') === true) {
      deps.logger.warn('rejected a malformed HTTP request', { peer: peerOf(socket as Socket), error });
    }
    const status = error.code === 'HPE_HEADER_OVERFLOW' ? '431 Request Header Fields Too Large' : '400 Bad Request';
    if (socket.writable) socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`);
    else socket.destroy();
  });
  return server;
}

/**
 * The maximum size of a request's headers, as in Go's servers. Signed tokens and domain-wide cookies can exceed Node's
 * 16 KiB.
 */
const maxHeadBytes = 1024 * 1024;
const headSeen = 'tikv-client.head';
/**
 * The idle timeout. With Node's 5 s, a client that polls every few seconds would race with the closing of its
 * connection.
 */
export const idleMs = 600_000;
/** The idle time after which TCP keepalive probes begin. */
export const keepAliveMs = 30_000;

async function serve(
  handler: HttpHandler | undefined,
  options: HttpFrontOptions,
  message: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const gone = new AbortController();
  response.once('close', () => {
    if (!response.writableFinished) gone.abort(new Error('the client disconnected'));
  });
  if (handler === undefined) {
    message.resume();
    respond(response, 404, 'not found\n');
    return;
  }
  const head = headOf(message);
  const body = await readBody(message, options.maxBodyBytes);
  if (body === undefined) {
    response.setHeader('connection', 'close');
    respond(response, 413, `the body is longer than ${options.maxBodyBytes} bytes\n`);
    return;
  }
  // Disable the inactivity timeout while the handler runs, because a watch may send nothing for days.
  message.socket.setTimeout(0);
  await send(response, await handler({ ...head, body, signal: gone.signal }));
}

function headOf(message: IncomingMessage): HttpRequestHead {
  return {
    method: message.method ?? 'GET',
    url: message.url ?? '/',
    headers: flatHeaders(message),
    clientName: clientNameOf(message.socket),
    isSecure: message.socket instanceof TLSSocket,
  };
}

async function send(response: ServerResponse, { status, headers, body }: HttpResponse): Promise<void> {
  response.writeHead(status, headers);
  if (body === undefined || typeof body === 'string' || types.isUint8Array(body)) {
    response.end(body);
    return;
  }
  for await (const chunk of body) {
    if (response.destroyed) return;
    if (!response.write(chunk)) await drained(response);
  }
  response.end();
}

function drained(response: ServerResponse): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      response.removeListener('drain', done);
      response.removeListener('close', done);
      resolve();
    };
    response.once('drain', done);
    response.once('close', done);
  });
}

/** The whole body, or undefined when it is longer than allowed (the rest is then not read). */
async function readBody(message: IncomingMessage, maxBytes: number): Promise<Uint8Array | undefined> {
  if (Number(message.headers['content-length'] ?? 0) > maxBytes) return undefined;
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of message as AsyncIterable<Buffer>) {
    length += chunk.byteLength;
    if (length > maxBytes) return undefined;
    chunks.push(chunk);
  }
  return chunks.length === 1 && chunks[0] !== undefined ? chunks[0] : Buffer.concat(chunks);
}

function flatHeaders(message: IncomingMessage): Record<string, string | undefined> {
  const headers: Record<string, string | undefined> = {};
  for (const [name, value] of Object.entries(message.headers)) {
    headers[name] = Array.isArray(value) ? value.join(', ') : value;
  }
  return headers;
}

function respond(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' });
  response.end(text);
}
