import type { X509Certificate } from 'node:crypto';
import type { Metadata } from '../protocol/metadata.js';
import type { TlsLimits } from '../protocol/renewed-tls.js';
import type { Status } from '../protocol/status.js';

/** Settings of one RPC. */
export interface RpcOptions {
  /**
   * Absolute deadline on the monotonic scale of the transport's clock, in milliseconds. It bounds name resolution, connecting,
   * TLS and HTTP/2 settings as well as the call. `Infinity` only for streams that live as long as the channel.
   */
  readonly deadline: number;
  /** Ends the call with CANCELLED. */
  readonly signal?: AbortSignal | undefined;
  /** Sent before the first message. */
  readonly metadata?: Metadata | undefined;
  /** Called at most once, before the first message, with the server's initial metadata. */
  readonly onMetadata?: ((metadata: Metadata) => void) | undefined;
}

/** Receives the outcome of a unary call, once and never before `unary` has returned: exactly one of the two is set. */
export type UnaryDone = (failure: Status | undefined, response: Uint8Array | undefined) => void;

/** Receives what a streaming call produces. `onEnd` is called exactly once, after the last message; code OK means a clean end. */
export interface StreamHandlers {
  /** With a promise the next message comes once it is settled, and the server is made to wait before its messages pile up here. */
  onMessage(message: Uint8Array): void | Promise<void>;
  onEnd(status: Status): void;
  /** The stream can take more after `send` returned false. */
  onDrain?(): void;
}

/** The sending half of an open streaming call. */
export interface ClientStream {
  /** Queues one message; false asks the caller to wait for `onDrain` (the message is queued all the same). */
  send(message: Uint8Array): boolean;
  /** No more messages from this side. */
  end(): void;
  /** Ends the call now; `onEnd` follows with CANCELLED unless the call has ended before. */
  cancel(reason?: string): void;
}

export type ChannelState = 'idle' | 'connecting' | 'ready' | 'transientFailure' | 'closed';

/**
 * One logical connection to one address. It connects on first use and reconnects by itself until it is closed. The callbacks of a
 * call run in the async context in which that call was started.
 */
export interface Channel {
  readonly address: string;
  readonly state: ChannelState;
  /** Bytes that came over the present connection, pings and the like included; 0 without one. */
  readonly bytesReceived: number;
  /** Bytes that this machine has taken to send over the present connection. */
  readonly bytesSent: number;
  /** Sends one request and waits for one response. Returns a function that cancels the call; `done` then gets CANCELLED. */
  unary(path: string, request: Uint8Array, options: RpcOptions, done: UnaryDone): () => void;
  /** Opens a call of any of the three streaming kinds (the kinds differ only in who sends how many messages). */
  stream(path: string, options: RpcOptions, handlers: StreamHandlers): ClientStream;
  /** Ends all calls with UNAVAILABLE and closes the connection. Idempotent. */
  close(): void;
}

/** `ca`, `cert` and `key` are read for each new connection: an object with getters hands out renewed certificates. */
export interface ChannelTls extends TlsLimits {
  /** PEM of the trust anchors: roots, intermediates or the server's own certificate. @default Node's roots */
  readonly ca?: string | Uint8Array | undefined;
  readonly cert?: string | Uint8Array | undefined;
  readonly key?: string | Uint8Array | undefined;
  /** Name to verify instead of the host of the address. */
  readonly serverName?: string | undefined;
  /** Looks at the certificate of a server that is who it should be; an error refuses it. */
  readonly checkServer?: ((certificate: X509Certificate) => Error | undefined) | undefined;
  /** False: whoever answers is trusted, which keeps only listeners out. @default true */
  readonly rejectUnauthorized?: boolean | undefined;
}

export interface ChannelOptions {
  /** Left out: plain text. */
  readonly tls?: ChannelTls | undefined;
  /**
   * The `:authority` of every request, as `host` or `host:port`. Its host is also the name that TLS verifies, unless
   * `tls.serverName` is set. @default the address, with `tls.serverName` as its host if that is set
   */
  readonly authority?: string | undefined;
  /** Bound on one attempt: name resolution, TCP, TLS and HTTP/2 settings together. @default 5000 */
  readonly connectTimeoutMs?: number | undefined;
  /** While calls run the server is pinged so often; never without a call. @default 10000 */
  readonly keepaliveTimeMs?: number | undefined;
  /** A connection that stays silent for so long after a ping is given up; one on which data still moves is not. @default 3000 */
  readonly keepaliveTimeoutMs?: number | undefined;
  /** A connection on which no call has run for so long is closed; the next call makes a new one. @default 1800000 */
  readonly idleTimeoutMs?: number | undefined;
  /** Longest message accepted, in bytes. @default 256 MiB */
  readonly maxReceiveBytes?: number | undefined;
  /** HTTP/2 window per stream and connection, in bytes. @default 16 MiB */
  readonly windowBytes?: number | undefined;
  /** How messages to the server are packed, which answers in kind; gzip and deflate responses are always accepted. @default not at all */
  readonly compression?: 'gzip' | undefined;
}

/** Makes channels. `createGrpcTransport` speaks gRPC over sockets, `MemoryNetwork` delivers inside the process. */
export interface Transport {
  /** A new channel to `host:port`; every call makes a separate connection. */
  open(address: string, options?: ChannelOptions): Channel;
}
