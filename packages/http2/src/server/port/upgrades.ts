import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Logger } from '@tikv-client/runtime';
import type { HttpRequestHead, UpgradeHandler } from '../server.js';

type Taker = ReturnType<UpgradeHandler>;

/** Passes upgrade requests to a handler. A request that it declines is served as an ordinary one. */
export class Upgrades {
  readonly #handler: UpgradeHandler;
  readonly #headOf: (request: IncomingMessage) => HttpRequestHead;
  readonly #logger: Logger;
  readonly #accepted = new WeakMap<IncomingMessage, Taker>();

  constructor(handler: UpgradeHandler, headOf: (request: IncomingMessage) => HttpRequestHead, logger: Logger) {
    this.#handler = handler;
    this.#headOf = headOf;
    this.#logger = logger;
  }

  /** The server's `shouldUpgradeCallback`. Node before 22.21 and 24.9 ignores that option. */
  readonly shouldUpgrade = (request: IncomingMessage): boolean => {
    const take = this.#takerOf(request);
    if (take === undefined) delete request.headers.upgrade;
    else this.#accepted.set(request, take);
    return take !== undefined;
  };

  /** Starts handling the server's upgrades. */
  serve(server: Server): void {
    onUpgradeInOrder(server, (request, socket, head) => {
      const take = this.#accepted.get(request) ?? this.#takerOf(request);
      if (take === undefined) return readAgain(server, request, socket, head);
      const run = async (): Promise<void> => take({ request, socket, head });
      run().catch((error: unknown) => {
        this.#logger.warn('an upgrade handler failed', { url: request.url, error });
        socket.destroy();
      });
    });
  }

  #takerOf(request: IncomingMessage): Taker {
    try {
      return this.#handler(this.#headOf(request));
    } catch (error) {
      return () => Promise.reject(error);
    }
  }
}

function onUpgradeInOrder(
  server: Server,
  handOn: (request: IncomingMessage, socket: Socket, head: Buffer) => void,
): void {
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
 * Replays a request without its `Upgrade` header. A Node without `shouldUpgradeCallback` passes every request with that
 * header to the 'upgrade' listener, and leaves the body unread. Many clients send the header opportunistically: Java's
 * HTTP client offers `h2c` in the first request of each connection.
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
