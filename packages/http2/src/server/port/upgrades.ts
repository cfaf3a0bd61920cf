import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Logger } from '@tikv-client/runtime';
import type { HttpRequestHead, UpgradeHandler } from '../server.js';

/** Passes upgrade requests to `handler`. A request that it declines is parsed again as an ordinary request. */
export function serveUpgrades(
  server: Server,
  handler: UpgradeHandler,
  headOf: (request: IncomingMessage) => HttpRequestHead,
  logger: Logger,
): void {
  const handOn = (request: IncomingMessage, socket: Socket, head: Buffer): void => {
    const fail = (error: unknown): void => {
      logger.warn('an upgrade handler failed', { url: request.url, error });
      socket.destroy();
    };
    try {
      const take = handler(headOf(request));
      if (take === undefined) {
        readAgain(server, request, socket, head);
        return;
      }
      Promise.resolve(take({ request, socket, head })).catch(fail);
    } catch (error) {
      fail(error);
    }
  };
  /** The last unfinished response of each connection. */
  const unfinished = new WeakMap<Socket, ServerResponse>();
  server.on('request', ({ socket }: IncomingMessage, response: ServerResponse) => {
    unfinished.set(socket, response);
    response.once('close', () => {
      if (unfinished.get(socket) === response) unfinished.delete(socket);
    });
  });
  server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
    const next = (): void => {
      if (!socket.destroyed) handOn(request, socket, head);
    };
    // Node emits 'upgrade' without waiting for earlier responses, but responses must be sent in request order.
    const before = unfinished.get(socket);
    if (before === undefined) next();
    else before.once('close', next);
  });
}

/**
 * Replays a request without its `Upgrade` header. Once there is an 'upgrade' listener, Node passes it every request
 * with that header, and leaves the body unread. Many clients send the header opportunistically: Java's HTTP client
 * offers `h2c` in the first request of each connection.
 */
function readAgain(server: Server, request: IncomingMessage, socket: Socket, head: Buffer): void {
  const { method, url, httpVersion, rawHeaders } = request;
  const lines = [`${method} ${url} HTTP/${httpVersion}`];
  for (let at = 0; at < rawHeaders.length; at += 2) {
    if (rawHeaders[at]!.toLowerCase() !== 'upgrade') lines.push(`${rawHeaders[at]}: ${rawHeaders[at + 1]}`);
  }
  socket.unshift(Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), head]));
  server.emit('connection', socket);
}
