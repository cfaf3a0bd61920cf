import type { ChannelTls, Metadata, RpcOptions, Status } from '@tikv-client/http2';
import type { Link } from './link.js';

// The interfaces between the client's and the server's half of in-memory connections and calls. They let the two halves
// avoid importing each other.

/** The client's half of a call, which receives the server's packets. */
export interface ClientHalf {
  readonly path: string;
  readonly options: RpcOptions;
  /** The equivalent of `grpc-timeout`. */
  readonly timeoutMs: number;
  onMetadata(metadata: Metadata): void;
  onMessage(message: Uint8Array): void;
  /** Runs `step` once all earlier messages have been consumed. */
  whenTaken(step: () => void): void;
  onStatus(status: Status): void;
  onBroken(reason: string): void;
}

/** The server's half of a call, which receives the client's packets. */
export interface ServerHalf {
  onMessage(message: Uint8Array): void;
  /** Runs `step` once all earlier messages have been consumed. */
  whenTaken(step: () => void): void;
  onHalfClose(): void;
  /** Called when the client cancels the call or the connection is lost. */
  onReset(): void;
}

/** The interface of a client's connection that the server uses. */
export interface ClientConnection {
  readonly dialing: { readonly tls: ChannelTls | undefined };
  readonly toClient: Link;
  /** Reports that the server accepts no new calls. */
  goAway(): void;
  /** Breaks the connection immediately, for both sides. */
  breakOff(reason: string): void;
}

/** The server's half of one connection. */
export interface ServedConnection {
  /** The promise that delays the handshake, from `ServerOptions.grpcFrom`. */
  readonly from: Promise<void> | undefined;
  /** Starts a call. If the call is rejected, returns `undefined` and sends the status to the client. */
  open(call: ClientHalf, connection: ClientConnection): ServerHalf | undefined;
  /** The client has closed the connection, or it broke. */
  onGone(): void;
}
