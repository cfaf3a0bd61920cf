import type { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Metadata, MetadataInit } from '../protocol/metadata.js';
import type { TlsLimits } from '../protocol/renewed-tls.js';
import type { Status } from '../protocol/status.js';

/** What a handler knows of its call, whatever front serves it. */
export interface ServerCall {
  readonly path: string;
  readonly metadata: Metadata;
  /** The caller's address, `memory` for the in-memory network. */
  readonly peer: string;
  /** Common name in the caller's certificate, empty if that has none. Undefined unless the port has verified a certificate. */
  readonly clientName?: string | undefined;
  /** Absolute deadline on the monotonic scale of the server's clock; `Infinity` without one. */
  readonly deadline: number;
  /** Aborted when the caller cancels, the deadline passes, the connection breaks or the server is closed. */
  readonly signal: AbortSignal;
  /** Sends initial metadata; only the first time and only before the first message. */
  sendMetadata(metadata: MetadataInit): void;
  /** Metadata that goes out with the final status. A status with metadata of its own wins. */
  setTrailers(metadata: MetadataInit): void;
}

/** The server's side of a streaming call, push style: cheap enough for BatchCommands. */
export interface ServerStream {
  /** Queues one message; false asks to wait for `onDrain`. Does nothing after the call ended. */
  send(message: Uint8Array): boolean;
  /** Ends the call; no status means OK. */
  end(status?: Status): void;
}

/** What the handler of a streaming call does with the caller's messages. */
export interface ServerStreamHandlers {
  /**
   * With a promise the next message comes once it is settled, and the caller is made to wait before its messages pile up here. Throwing
   * and rejecting end the call.
   */
  onMessage(message: Uint8Array): void | Promise<void>;
  /** The caller will send no more. */
  onHalfClose?(): void;
  /** The call is over, however it ended. */
  onClose?(): void;
  onDrain?(): void;
}

export type UnaryHandler = (request: Uint8Array, call: ServerCall) => Uint8Array | Promise<Uint8Array>;
export type StreamHandler = (stream: ServerStream, call: ServerCall) => ServerStreamHandlers;

/** Handlers of one port by full gRPC path (`/tikvpb.Tikv/RawGet`). What is not here is answered UNIMPLEMENTED. */
export interface Handlers {
  readonly unary?: Readonly<Record<string, UnaryHandler>> | undefined;
  /** Server-streaming, client-streaming and bidirectional calls alike. */
  readonly stream?: Readonly<Record<string, StreamHandler>> | undefined;
  /** HTTP/1.1 on the same port. Absent: 404 for every path. */
  readonly http?: HttpHandler | undefined;
  /** HTTP/1.1 requests for another protocol, such as WebSocket. Absent: `http` answers them, as if they had not asked for it. */
  readonly upgrade?: UpgradeHandler | undefined;
}

/** A request before its body. */
export interface HttpRequestHead {
  readonly method: string;
  /** Path and query as sent. */
  readonly url: string;
  readonly headers: Readonly<Record<string, string | undefined>>;
  /** As in `ServerCall`. */
  readonly clientName?: string | undefined;
  /** It came over TLS. */
  readonly isSecure?: boolean | undefined;
}

export interface HttpRequest extends HttpRequestHead {
  readonly body: Uint8Array;
  readonly signal: AbortSignal;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly body?: Uint8Array | string | AsyncIterable<Uint8Array> | undefined;
}

export type HttpHandler = (request: HttpRequest) => HttpResponse | Promise<HttpResponse>;

/** A connection whose client waits for the answer to its `Upgrade`: what Node gives to listeners of that event. */
export interface UpgradingConnection {
  readonly request: IncomingMessage;
  readonly socket: Socket;
  /** What the client has sent behind its request. */
  readonly head: Buffer;
}

/**
 * Says who takes over the connection of a request that has an `Upgrade` header: that function answers and closes it; the server does so
 * only when it is closed itself, or the function fails. Undefined: the request goes to `http`.
 */
export type UpgradeHandler = (
  head: HttpRequestHead,
) => ((connection: UpgradingConnection) => void | Promise<void>) | undefined;

/** A connection that did not get as far as to say something. */
export interface RejectedConnection {
  /** `host:port` of the client. */
  readonly peer: string;
  /** That the client has asked for, empty without one. */
  readonly hostName: string;
  readonly error: unknown;
}

/** `cert`, `key` and `clientCa` are read for each new connection: an object with getters hands out renewed certificates. */
export interface ServerTls extends TlsLimits {
  readonly cert: string | Uint8Array;
  readonly key: string | Uint8Array;
  /** PEM of the trust anchors for client certificates: roots or intermediates. If set, clients need a certificate. */
  readonly clientCa?: string | Uint8Array | undefined;
  /**
   * Checks a client whose certificate is trusted. `chain` is that certificate, followed by at least the intermediates
   * that lead to a trust anchor. The connection is closed if the promise rejects.
   */
  readonly checkClient?: ((chain: readonly X509Certificate[], address: string) => Promise<void>) | undefined;
  /**
   * Hears of connections that are turned away and why, instead of the log. Clients that hang up before anything is said are not told of.
   */
  readonly onRejected?: ((rejected: RejectedConnection) => void) | undefined;
  /** Connections in plain text are served at the same port. @default false */
  readonly alsoPlain?: boolean | undefined;
}

export interface ServerOptions {
  /** `host:port`, where port 0 lets the system choose, or `unix:PATH` for a socket in the file system. */
  readonly address: string;
  readonly tls?: ServerTls | undefined;
  /** Longest message accepted, in bytes. @default 256 MiB */
  readonly maxReceiveBytes?: number | undefined;
  /** Longest HTTP/1.1 body accepted, in bytes. @default 16 MiB */
  readonly maxHttpBodyBytes?: number | undefined;
  /** Connections that have not said what they speak (first bytes, TLS, HTTP/2 settings, HTTP/1.1 head) by then are dropped. @default 10000 */
  readonly handshakeTimeoutMs?: number | undefined;
  /**
   * Interval of HTTP/2 pings and time for their answers: what finds clients that vanished without a word, and sessions that Node
   * keeps open without reading after a peer broke the protocol. @default 10000
   */
  readonly keepaliveTimeMs?: number | undefined;
  /** @default 10000 */
  readonly keepaliveTimeoutMs?: number | undefined;
  /** Connections at a time; further ones are closed at once. @default as many as the system gives */
  readonly maxConnections?: number | undefined;
  /** Others that say the same may listen at the port too, and the system shares out its connections. Before Node 23.1 nobody may. @default false */
  readonly reusePort?: boolean | undefined;
  /** Calls that one connection may have open. @default 10000 */
  readonly maxConcurrentStreams?: number | undefined;
  /** HTTP/2 window per stream and connection, in bytes. @default 16 MiB */
  readonly windowBytes?: number | undefined;
  /**
   * Connections for gRPC are taken, and hear nothing before this is settled: their clients turn to other servers, and no call fails.
   * HTTP/1.1 is served at once. @default gRPC is, too
   */
  readonly grpcFrom?: Promise<void> | undefined;
}

export interface Server {
  /** The bound `host:port`, or `unix:PATH`. */
  readonly address: string;
  /** Stops accepting, lets running calls finish for `graceMs`, then breaks them. Idempotent. */
  close(options?: CloseOptions): Promise<void>;
}

export interface CloseOptions {
  /** @default 0 */
  readonly graceMs?: number | undefined;
  /**
   * Connections are refused as at any closed port, and nobody else is given the port by chance until `close` is called once more
   * without this, or the process ends: for a server that comes back where it was. One that listens there again may do so before.
   * @default false
   */
  readonly keepAddress?: boolean | undefined;
}

/** Serves handlers on an address. `createGrpcListener` binds a socket, `MemoryNetwork` a name inside the process. */
export interface Listener {
  listen(handlers: Handlers, options: ServerOptions): Promise<Server>;
}
