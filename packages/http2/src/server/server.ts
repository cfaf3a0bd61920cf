import type { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Metadata, MetadataInit } from '../protocol/metadata.js';
import type { TlsLimits } from '../protocol/renewed-tls.js';
import type { Status } from '../protocol/status.js';

/** The context of a gRPC call, as passed to its handler. */
export interface ServerCall {
  /** The full method path, such as `/tikvpb.Tikv/RawGet`. */
  readonly path: string;
  /** The request metadata. */
  readonly metadata: Metadata;
  /** The client's address, or `memory` on the in-memory network. */
  readonly peer: string;
  /**
   * The common name (CN) of the client's certificate, or `''` if it has none. It is `undefined` unless the server
   * verified a certificate.
   */
  readonly clientName?: string | undefined;
  /** The absolute deadline on the monotonic scale of the server's clock, or `Infinity` if the call has none. */
  readonly deadline: number;
  /** A signal that aborts when the client cancels, the deadline passes, the connection breaks or the server closes. */
  readonly signal: AbortSignal;
  /** Sends the initial metadata. Does nothing if the metadata or a message has already been sent. */
  sendMetadata(metadata: MetadataInit): void;
  /** Sets the trailing metadata. Metadata in the final status takes precedence. */
  setTrailers(metadata: MetadataInit): void;
}

/** The sending half of a streaming call on the server. */
export interface ServerStream {
  /**
   * Queues a message. Returns false if the handler should wait for `onDrain` before sending more. Does nothing after
   * the call has ended.
   */
  send(message: Uint8Array): boolean;
  /** Ends the call with a status, by default OK. */
  end(status?: Status): void;
}

/** The callbacks of a streaming call on the server. */
export interface ServerStreamHandlers {
  /**
   * Called for each message. If it returns a promise, the next message waits for it, which applies backpressure to the
   * client. Throwing or rejecting fails the call.
   */
  onMessage(message: Uint8Array): void | Promise<void>;
  /** Called when the client has finished sending. */
  onHalfClose?(): void;
  /** Called when the call has ended, for any reason. */
  onClose?(): void;
  /** Called when the stream can accept more messages after `send` returned false. */
  onDrain?(): void;
}

/** The handler of a unary method. It returns the encoded response, or throws a `StatusError`. */
export type UnaryHandler = (request: Uint8Array, call: ServerCall) => Uint8Array | Promise<Uint8Array>;
/** The handler of a streaming method. It is called when a call starts, and returns that call's callbacks. */
export type StreamHandler = (stream: ServerStream, call: ServerCall) => ServerStreamHandlers;

/**
 * The handlers of one server. gRPC handlers are keyed by full path, such as `/tikvpb.Tikv/RawGet`. Calls to other paths
 * fail with UNIMPLEMENTED.
 */
export interface Handlers {
  /** The handlers of unary methods. */
  readonly unary?: Readonly<Record<string, UnaryHandler>> | undefined;
  /** The handlers of client-streaming, server-streaming and bidirectional methods. */
  readonly stream?: Readonly<Record<string, StreamHandler>> | undefined;
  /**
   * The handler of plain HTTP requests on the same port. Without it, HTTP/1.1 requests get status 404, and the built-in
   * HTTP/2 server responds to requests that are not gRPC with 405 or 415.
   */
  readonly http?: HttpHandler | undefined;
  /**
   * The handler of HTTP/1.1 upgrade requests, such as WebSocket. Without it, `http` serves them as ordinary requests.
   */
  readonly upgrade?: UpgradeHandler | undefined;
}

/** An HTTP request without its body. */
export interface HttpRequestHead {
  /** The HTTP method, such as `GET`. */
  readonly method: string;
  /** The path and query string, as sent. */
  readonly url: string;
  /** The request headers, by lower-case name. */
  readonly headers: Readonly<Record<string, string | undefined>>;
  /**
   * The common name (CN) of the client's certificate, or `''` if it has none. It is `undefined` unless the server
   * verified a certificate.
   */
  readonly clientName?: string | undefined;
  /** Whether the request arrived over TLS. */
  readonly isSecure?: boolean | undefined;
}

/** An HTTP request with its complete body. */
export interface HttpRequest extends HttpRequestHead {
  /** The request body. */
  readonly body: Uint8Array;
  /** A signal that aborts when the client disconnects. */
  readonly signal: AbortSignal;
}

/** The response of an `HttpHandler`. */
export interface HttpResponse {
  /** The HTTP status code. */
  readonly status: number;
  /** The response headers. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
  /** The response body. An async iterable is streamed. */
  readonly body?: Uint8Array | string | AsyncIterable<Uint8Array> | undefined;
}

/** The handler of plain HTTP requests. */
export type HttpHandler = (request: HttpRequest) => HttpResponse | Promise<HttpResponse>;

/** A connection that is waiting for the response to its `Upgrade` request, as in Node's `upgrade` event. */
export interface UpgradingConnection {
  /** The upgrade request. */
  readonly request: IncomingMessage;
  /** The connection's socket. */
  readonly socket: Socket;
  /** The bytes that the client has already sent after the request. */
  readonly head: Buffer;
}

/**
 * The handler of requests with an `Upgrade` header. It returns a function that takes over the connection, or
 * `undefined` to pass the request to `http`. That function must respond and close the socket. The server closes the
 * socket only if the function fails or the server itself closes.
 */
export type UpgradeHandler = (
  head: HttpRequestHead,
) => ((connection: UpgradingConnection) => void | Promise<void>) | undefined;

/** A connection that was rejected before it could send a request. */
export interface RejectedConnection {
  /** The client's `host:port`. */
  readonly peer: string;
  /** The server name (SNI) that the client requested, or `''`. */
  readonly hostName: string;
  /** The reason for the rejection. */
  readonly error: unknown;
}

/**
 * The TLS options of a server. `cert`, `key` and `clientCa` are read for each new connection, so getters can supply
 * renewed certificates.
 */
export interface ServerTls extends TlsLimits {
  /** The server's certificate chain, in PEM. */
  readonly cert: string | Uint8Array;
  /** The private key of `cert`, in PEM. */
  readonly key: string | Uint8Array;
  /** PEM of the trust anchors for client certificates: roots or intermediates. If set, clients need a certificate. */
  readonly clientCa?: string | Uint8Array | undefined;
  /**
   * Checks a client whose certificate is trusted. `chain` is that certificate, followed by at least the intermediates
   * that lead to a trust anchor. `address` is the client's IP address. The connection is closed if the promise rejects.
   *
   * For revocation, call `related` before the first `await`. It returns the other certificates that the client sent, and
   * the CAs of `clientCa` above the anchor. They are not verified, so use them only to reject a client.
   */
  readonly checkClient?:
    | ((
        chain: readonly X509Certificate[],
        address: string,
        related?: () => readonly X509Certificate[],
      ) => Promise<void>)
    | undefined;
  /**
   * Called with the `peer`, `hostName` and `error` of each rejected connection. Clients that disconnect without sending
   * anything are not reported.
   * @default a rate-limited log line
   */
  readonly onRejected?: ((rejected: RejectedConnection) => void) | undefined;
  /** Whether the port also serves plain-text connections. @default false */
  readonly alsoPlain?: boolean | undefined;
}

/** Options of a server. */
export interface ServerOptions {
  /** The address to listen on: `host:port`, where port 0 picks a free port, or `unix:PATH`. */
  readonly address: string;
  /** The TLS options. Without them, plain text is used. */
  readonly tls?: ServerTls | undefined;
  /**
   * The maximum size of a received message in bytes, from 1 to 2³¹ − 1. Larger messages fail with RESOURCE_EXHAUSTED.
   * @default 256 MiB
   */
  readonly maxReceiveBytes?: number | undefined;
  /**
   * The maximum size of an HTTP request body in bytes, from 0 to 2³¹ − 1. Larger bodies get status 413.
   * @default 16 MiB
   */
  readonly maxHttpBodyBytes?: number | undefined;
  /**
   * The milliseconds that a new connection has for its first bytes, TLS, and HTTP/2 settings or HTTP/1.1 headers, from
   * 10 to 600,000.
   * @default 10000
   */
  readonly handshakeTimeoutMs?: number | undefined;
  /**
   * The interval between keepalive pings in milliseconds, from 10 to 86,400,000. Pings detect clients that vanished.
   * With grpc-js, they also detect HTTP/2 sessions that Node keeps open without reading after a protocol error.
   * @default 10000
   */
  readonly keepaliveTimeMs?: number | undefined;
  /**
   * The milliseconds to wait after a keepalive ping before disconnecting the client, from 10 to 600,000.
   * @default 10000
   */
  readonly keepaliveTimeoutMs?: number | undefined;
  /** The maximum number of open connections. Further ones are closed immediately. @default no limit */
  readonly maxConnections?: number | undefined;
  /**
   * Whether to share the port with other listeners that set this option (`SO_REUSEPORT`). Needs Node 23.1.
   * @default false
   */
  readonly reusePort?: boolean | undefined;
  /** The maximum number of concurrent calls per connection, from 1 to 2³¹ − 1. @default 10000 */
  readonly maxConcurrentStreams?: number | undefined;
  /**
   * The HTTP/2 flow-control window of the connection and of each stream in bytes, from 65,535 to 2³¹ − 1.
   * @default 16 MiB
   */
  readonly windowBytes?: number | undefined;
  /**
   * Whether to defer acks of the BDP (bandwidth-delay product) pings of grpc-go and grpc-java until 16 KiB have been
   * sent or one second has passed. This saves one wake-up per call for a client that makes small sequential calls.
   * Other pings are always acknowledged immediately. It has no effect with grpc-js or the in-memory network.
   * @default false
   */
  readonly deferBdpPingAcks?: boolean | undefined;
  /**
   * A promise that delays serving gRPC until it settles. Until then, gRPC connections are accepted but get no response,
   * so clients fail over without a failed call. Other HTTP requests are served immediately. On a connection that began
   * with one, gRPC calls are refused as unsent.
   * @default no delay
   */
  readonly grpcFrom?: Promise<void> | undefined;
}

/** A running server. */
export interface Server {
  /** The bound `host:port`, or `unix:PATH`. */
  readonly address: string;
  /** Stops accepting connections, waits up to `graceMs` for calls in flight, then aborts them. Idempotent. */
  close(options?: CloseOptions): Promise<void>;
}

/** Options of `Server.close`. */
export interface CloseOptions {
  /** The milliseconds to wait for calls in flight. @default 0 */
  readonly graceMs?: number | undefined;
  /**
   * Whether to keep the port reserved, for a server that will restart on it. Connections are refused, but the system
   * does not hand the port to another program. The reservation lasts until `close` is called without this option or the
   * process exits. A server can listen on the port again meanwhile.
   * @default false
   */
  readonly keepAddress?: boolean | undefined;
}

/** A factory of servers. `createGrpcListener` binds sockets, and `MemoryNetwork` stays inside the process. */
export interface Listener {
  /** Starts a server, and resolves once it is listening. */
  listen(handlers: Handlers, options: ServerOptions): Promise<Server>;
}
