import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import { connectToHost, systemClock, systemRandom } from '@tikv-client/runtime';
import type { Clock, Random } from '@tikv-client/runtime';
import { reservePort } from '../process/free-ports.js';
import type { ReservedPort } from '../process/free-ports.js';
import { DelayedPipe } from './delayed-pipe.js';
import type { DelayedPipeDeps } from './delayed-pipe.js';

/**
 * The way a proxy treats its connections.
 *
 * - `pass`: forwards data. It adds `latencyMs` and a random delay of up to `jitterMs` in each direction, limits the
 * rate to `bytesPerSecond`, and splits writes longer than `pieceBytes`.
 * - `silence`: accepts new connections, but reads and sends nothing on them. Existing connections continue.
 * - `stall`: holds the bytes of the named direction, and delivers them when the mode changes.
 * - `refuse`: stops listening. Existing connections continue.
 */
export type ProxyMode =
  | {
      readonly kind: 'pass';
      readonly latencyMs?: number | undefined;
      readonly jitterMs?: number | undefined;
      readonly bytesPerSecond?: number | undefined;
      readonly pieceBytes?: number | undefined;
    }
  | { readonly kind: 'silence' }
  | { readonly kind: 'stall'; readonly direction: 'toServer' | 'toClient' | 'both' }
  | { readonly kind: 'refuse' };

/** The options of `createTcpProxy`. */
export interface TcpProxyOptions {
  /** The `host:port` of the server behind the proxy. */
  readonly target: string;
  /** The `host:port` to listen on. @default '127.0.0.1:0' */
  readonly listen?: string | undefined;
  /**
   * The number of bytes buffered per direction of a connection before backpressure slows the sender.
   * @default 1048576
   */
  readonly maxHeldBytes?: number | undefined;
}

/** The dependencies of `createTcpProxy`. */
export interface TcpProxyDeps {
  /** The clock for delays. @default the system's */
  readonly clock?: Clock | undefined;
  /** The source of randomness for jitter. */
  readonly random?: Random | undefined;
}

/** The faults that can be injected into proxied connections. */
export interface ConnectionFaults {
  /** Changes how connections are treated. */
  setMode(mode: ProxyMode): Promise<void>;
  /** Breaks every connection with RST, and returns their number. */
  reset(): number;
  /**
   * Makes every current connection break instead of delivering the server's next response. The server has then
   * processed a request whose outcome the client never learns.
   *
   * @param to limits the fault to the response to a client write that contains these bytes, such as `COMMIT`
   * @returns a function that cancels the fault on the connections where it is still pending
   */
  loseResponses(to?: string | Uint8Array): () => void;
}

/** A TCP proxy that injects faults on demand, for tests with real sockets. */
export interface TcpProxy extends ConnectionFaults {
  /** @deprecated Use `loseResponses`. */
  loseAnswers(to?: string | Uint8Array): () => void;
  /** The `host:port` to connect to. It never changes. */
  readonly address: string;
  /** The number of open connections. */
  readonly connections: number;
  /** The number of connections accepted so far. */
  readonly accepted: number;
  /** Points new connections at another server. */
  setTarget(target: string): void;
  /** Stops listening and closes all connections. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

interface Connection {
  readonly client: Socket;
  readonly toServer: DelayedPipe;
  readonly toClient: DelayedPipe;
  server: Socket | undefined;
  /** The response to drop: the next response, or the response to a client write that contains these bytes. */
  loses: 'next' | Buffer | undefined;
}

/**
 * Starts a TCP proxy in the mode `pass`.
 *
 * @example
 * ```ts
 * await using proxy = await createTcpProxy({ target: serverAddress });
 * // Connect the client to proxy.address, then:
 * proxy.reset();
 * ```
 */
export async function createTcpProxy(
  options: TcpProxyOptions,
  { clock = systemClock, random = systemRandom }: TcpProxyDeps = {},
): Promise<TcpProxy> {
  const proxy = new SocketProxy(options, { clock, random });
  try {
    await proxy.start();
  } catch (error) {
    await proxy.close();
    throw error;
  }
  return proxy;
}

class SocketProxy implements TcpProxy {
  readonly #deps: DelayedPipeDeps;
  readonly #maxHeldBytes: number;
  readonly #connections = new Set<Connection>();
  #listenOn: { host: string; port: number };
  /** The reservation of an automatically chosen port, so that the proxy can listen on it again after `refuse`. */
  #reserved: ReservedPort | undefined;
  #target: string;
  #mode: ProxyMode = { kind: 'pass' };
  #server: Server | undefined;
  #accepted = 0;

  constructor(options: TcpProxyOptions, deps: DelayedPipeDeps) {
    this.#deps = deps;
    this.#target = options.target;
    this.#maxHeldBytes = options.maxHeldBytes ?? 1024 * 1024;
    this.#listenOn = splitAddress(options.listen ?? '127.0.0.1:0');
  }

  get address(): string {
    return `${this.#listenOn.host}:${this.#listenOn.port}`;
  }

  get connections(): number {
    return this.#connections.size;
  }

  get accepted(): number {
    return this.#accepted;
  }

  async start(): Promise<void> {
    const server = createServer({ allowHalfOpen: true }, (client) => this.#accept(client));
    const { host } = this.#listenOn;
    if (this.#listenOn.port === 0) this.#reserved = await reservePort();
    const port = this.#reserved?.port ?? this.#listenOn.port;
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, host, resolve);
    });
    this.#server = server;
    this.#listenOn = { host, port };
  }

  async setMode(mode: ProxyMode): Promise<void> {
    this.#mode = mode;
    if (mode.kind === 'refuse') await this.#stopListening();
    else if (this.#server === undefined) await this.start();
    for (const connection of this.#connections) this.#apply(connection);
  }

  setTarget(target: string): void {
    this.#target = target;
  }

  reset(): number {
    const { size } = this.#connections;
    for (const { client, server } of this.#connections) {
      client.resetAndDestroy();
      server?.resetAndDestroy();
    }
    return size;
  }

  loseAnswers(to?: string | Uint8Array): () => void {
    return this.loseResponses(to);
  }

  loseResponses(to?: string | Uint8Array): () => void {
    const marked = [...this.#connections];
    const mark = (loses: Connection['loses']): void => marked.forEach((connection) => (connection.loses = loses));
    mark(to === undefined ? 'next' : Buffer.from(to));
    return () => mark(undefined);
  }

  async close(): Promise<void> {
    for (const { client, server } of this.#connections) {
      client.destroy();
      server?.destroy();
    }
    await this.#stopListening();
    this.#reserved?.release();
    this.#reserved = undefined;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #stopListening(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    if (server === undefined) return;
    // Do not wait for the callback, which waits for all connections to close. New connections are refused immediately.
    server.close();
    await Promise.resolve();
  }

  #accept(client: Socket): void {
    this.#accepted += 1;
    const pipe = (admits: (bytes: Buffer) => boolean): DelayedPipe =>
      new DelayedPipe({ ...this.#deps, admits }, this.#maxHeldBytes);
    const connection: Connection = {
      client,
      toServer: pipe((bytes) => {
        if (connection.loses instanceof Buffer && bytes.includes(connection.loses)) connection.loses = 'next';
        return true;
      }),
      toClient: pipe(() => {
        if (connection.loses !== 'next') return true;
        client.resetAndDestroy();
        return false;
      }),
      server: undefined,
      loses: undefined,
    };
    this.#connections.add(connection);
    client.setNoDelay(true);
    client.on('error', () => client.destroy());
    client.on('close', () => this.#end(connection));
    client.pause();
    this.#apply(connection);
  }

  #apply(connection: Connection): void {
    const mode = this.#mode;
    if (connection.server === undefined && mode.kind !== 'silence') this.#connect(connection);
    const pace = mode.kind === 'pass' ? mode : {};
    const stalled = mode.kind === 'stall' ? mode.direction : undefined;
    connection.toServer.set({ ...pace, stalled: stalled === 'toServer' || stalled === 'both' });
    connection.toClient.set({ ...pace, stalled: stalled === 'toClient' || stalled === 'both' });
  }

  #connect(connection: Connection): void {
    const { client } = connection;
    const server = connectToHost({ ...splitAddress(this.#target), allowHalfOpen: true });
    connection.server = server;
    server.setNoDelay(true);
    server.on('error', () => client.resetAndDestroy());
    server.on('close', () => this.#end(connection));
    connection.toServer.join(client, server);
    connection.toClient.join(server, client);
  }

  #end(connection: Connection): void {
    if (!this.#connections.delete(connection)) return;
    connection.toServer.close();
    connection.toClient.close();
    connection.client.destroy();
    connection.server?.destroy();
  }
}

function splitAddress(address: string): { host: string; port: number } {
  const colon = address.lastIndexOf(':');
  const port = Number(address.slice(colon + 1));
  if (colon < 1 || !Number.isInteger(port) || port < 0 || port > 65_535)
    throw new TypeError(`expected an address as host:port, got ${address}`);
  return { host: address.slice(0, colon).replace(/^\[|\]$/g, ''), port };
}
