import type { X509Certificate } from 'node:crypto';
import type { Metadata } from '../protocol/metadata.js';
import type { TlsLimits } from '../protocol/renewed-tls.js';
import type { Status } from '../protocol/status.js';

/** Options of one RPC. */
export interface RpcOptions {
  /**
   * The absolute deadline in milliseconds, on the monotonic scale of the transport's clock. It also covers name
   * resolution, connecting, TLS and the HTTP/2 handshake. Use `Infinity` only for streams that last as long as the
   * channel.
   */
  readonly deadline: number;
  /** A signal that cancels the call with CANCELLED. */
  readonly signal?: AbortSignal | undefined;
  /** The request metadata. */
  readonly metadata?: Metadata | undefined;
  /**
   * Holds the call back if the connection's keepalive is overdue, until the peer has acknowledged a ping or another
   * connection is ready. The keepalive is overdue after `keepaliveTimeMs` plus `keepaliveTimeoutMs` without data from the
   * peer. Set it for a request that must not be repeated. It has no effect with grpc-js or the in-memory network.
   * @default false
   */
  readonly checkConnection?: boolean | undefined;
  /** Called at most once, before the first message, with the server's initial metadata. */
  readonly onMetadata?: ((metadata: Metadata) => void) | undefined;
}

/** The callback of a unary call. Exactly one argument is set. It is called once, and never before `unary` returns. */
export type UnaryDone = (failure: Status | undefined, response: Uint8Array | undefined) => void;

/** The callbacks of a streaming call on the client. */
export interface StreamHandlers {
  /**
   * Called for each message. If it returns a promise, the next message waits for it, which applies backpressure to the
   * server.
   */
  onMessage(message: Uint8Array): void | Promise<void>;
  /** Called exactly once, after the last message. The code is OK if the call succeeded. */
  onEnd(status: Status): void;
  /** Called when the stream can accept more messages after `send` returned false. */
  onDrain?(): void;
}

/** The sending half of an open streaming call. */
export interface ClientStream {
  /** Whether the stream's connection may have died while the process was frozen. See `RpcOptions.checkConnection`. */
  readonly keepaliveOverdue?: boolean;
  /** Queues a message. Returns false if the caller should wait for `onDrain` before sending more. */
  send(message: Uint8Array): boolean;
  /** Half-closes the call: this side sends no more messages. */
  end(): void;
  /** Cancels the call. `onEnd` follows with CANCELLED, unless the call has already ended. */
  cancel(reason?: string): void;
}

/** The connectivity state of a channel, as in gRPC. */
export type ChannelState = 'idle' | 'connecting' | 'ready' | 'transientFailure' | 'closed';

/**
 * A logical connection to one address. It connects on first use, and reconnects automatically until it is closed. A
 * call's callbacks run in the async context in which the call was started.
 */
export interface Channel {
  /** The address that the channel was opened with. */
  readonly address: string;
  /** The current connectivity state. */
  readonly state: ChannelState;
  /** The bytes received on the current connection, including control frames, or 0 without a connection. */
  readonly bytesReceived: number;
  /** The bytes of the current connection that the operating system has accepted for sending. */
  readonly bytesSent: number;
  /** Starts a unary call. Returns a function that cancels it, in which case `done` receives CANCELLED. */
  unary(path: string, request: Uint8Array, options: RpcOptions, done: UnaryDone): () => void;
  /** Starts a client-streaming, server-streaming or bidirectional call. */
  stream(path: string, options: RpcOptions, handlers: StreamHandlers): ClientStream;
  /** Fails all calls with UNAVAILABLE and closes the connection. Idempotent. */
  close(): void;
}

/**
 * The TLS options of a channel. `ca`, `cert` and `key` are read for each new connection, so getters can supply renewed
 * certificates.
 */
export interface ChannelTls extends TlsLimits {
  /** The trust anchors in PEM: roots, intermediates or the server's own certificate. @default Node's roots */
  readonly ca?: string | Uint8Array | undefined;
  /** The client certificate in PEM, for mutual TLS. */
  readonly cert?: string | Uint8Array | undefined;
  /** The private key of `cert`, in PEM. */
  readonly key?: string | Uint8Array | undefined;
  /** The name to verify instead of the host of the address. */
  readonly serverName?: string | undefined;
  /** An additional check of a server certificate that has passed verification. Return an error to reject it. */
  readonly checkServer?: ((certificate: X509Certificate) => Error | undefined) | undefined;
  /**
   * Whether to verify the server's certificate. With false, TLS protects only against passive eavesdropping.
   * @default true
   */
  readonly rejectUnauthorized?: boolean | undefined;
}

/** Options of a channel. */
export interface ChannelOptions {
  /** The TLS options. Without them, plain text is used. */
  readonly tls?: ChannelTls | undefined;
  /**
   * The `:authority` of every request, as `host` or `host:port`. Its host is also the name that TLS verifies, unless
   * `tls.serverName` is set. @default the address, with `tls.serverName` as its host if that is set
   */
  readonly authority?: string | undefined;
  /**
   * The timeout of one connection attempt in milliseconds, from 1 to 600,000. It includes name resolution, TCP, TLS and
   * the HTTP/2 handshake.
   * @default 5000
   */
  readonly connectTimeoutMs?: number | undefined;
  /**
   * The interval between keepalive pings in milliseconds, from 100 to 86,400,000. Pings are sent only while calls are
   * in flight.
   * @default 10000
   */
  readonly keepaliveTimeMs?: number | undefined;
  /**
   * The milliseconds without any traffic after a ping before the connection is closed, from 10 to 600,000.
   * @default 3000
   */
  readonly keepaliveTimeoutMs?: number | undefined;
  /**
   * The milliseconds without a call after which the connection is closed, from 10 to 2³¹ − 1. The next call reconnects.
   * @default 1800000
   */
  readonly idleTimeoutMs?: number | undefined;
  /**
   * Whether the process may exit while the connection has no call or stream. The grpc-js transport ignores it.
   * @default false
   */
  readonly allowExitOnIdle?: boolean | undefined;
  /**
   * The maximum size of a received message in bytes, from 1 to 2³¹ − 1. Larger messages fail with RESOURCE_EXHAUSTED.
   * @default 256 MiB
   */
  readonly maxReceiveBytes?: number | undefined;
  /**
   * The HTTP/2 flow-control window of the connection and of each stream in bytes, from 65,535 to 2³¹ − 1.
   * @default 16 MiB
   */
  readonly windowBytes?: number | undefined;
  /**
   * The compression of requests, which can only be `'gzip'`. This project's servers then compress their responses too.
   * Responses in gzip and deflate are always accepted.
   * @default none
   */
  readonly compression?: 'gzip' | undefined;
}

/** A factory of channels. `createGrpcTransport` uses sockets, and `MemoryNetwork` stays inside the process. */
export interface Transport {
  /** Creates a channel to `host:port`. Each channel has a separate connection. */
  open(address: string, options?: ChannelOptions): Channel;
}
