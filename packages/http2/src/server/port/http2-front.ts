import type { Socket } from 'node:net';
import type { Arrivals } from '../../sockets/arrivals.js';
import type { Handlers } from '../server.js';
import type { ServingDeps } from '../serving.js';
import type { ResolvedServerOptions } from '../resolve-server-options.js';

/** The gRPC implementation that serves the HTTP/2 connections of a port. */
export interface Http2Front {
  /** Whether it passes requests that are not gRPC to the HTTP handler. */
  readonly servesPlainHttp?: boolean;
  /**
   * Creates a detector for a connection that waits for `grpcFrom`. It takes each chunk of input, and returns true if the
   * connection carries plain HTTP. That connection is injected at once, so the front must refuse its early gRPC calls.
   */
  detectPlainHttp?(): (chunk: Buffer) => boolean;
  /** Takes over a connection. Its first bytes may have been pushed back with `unshift`. */
  inject(socket: Socket): void;
  /** Sends GOAWAY on every connection. Each one closes after its last call. */
  drain(): void;
  /** Releases resources. All sockets have been destroyed, but they may not have emitted 'close' yet. */
  close(): void;
}

export interface FrontDeps extends ServingDeps {
  /** The tracker of the port's new connections. */
  readonly arrivals: Arrivals;
}

/** A factory of the `Http2Front` for one server. */
export type CreateHttp2Front = (handlers: Handlers, options: ResolvedServerOptions, deps: FrontDeps) => Http2Front;
