import type { DeadlineHandle, DeadlineWheel } from '@tikv-client/runtime';
import { Connection } from '../../connection/connection.js';
import { ErrorCode } from '../../frames/connection-error.js';
import { keptBytesFor } from '../../grpc/message-stream.js';
import { HeaderTemplate } from '../../hpack/hpack-encoder.js';
import type { ServingDeps } from '../serving.js';
import type { ResolvedServerOptions } from '../resolve-server-options.js';
import type { Methods } from './request-reading.js';
import { ServerCall } from './server-call.js';
import type { ResponseHeads, ServerCallHost } from './server-call.js';

export interface ServerSessionEvents {
  onOutput(): void;
  /** As in `ConnectionEvents`. */
  onPingOwed(): void;
  /** Called for each SETTINGS frame of the client. */
  onReady(): void;
  /** Called when the client violates the protocol or exceeds a limit. */
  onError(reason: string): void;
  /** Called for each new request. Returns false if it must be refused. */
  readonly admit: (isGrpc: boolean) => boolean;
  /** Called when a call's stream has closed. */
  onCallOver(): void;
}

/** The identity of a connection's client. */
export interface Client {
  readonly peer: string;
  readonly clientName: string | undefined;
  readonly isSecure: boolean;
}

/** The same limit as for HTTP/1.1. */
const maxHeaderListBytes = 1024 * 1024;
/** The bytes of unread responses above which a client's further unary calls wait. */
const unreadBytes = 64 * 1024 * 1024;

/**
 * The server's side of a connection, without a socket. It dispatches calls to handlers within the per-client limits.
 */
export class ServerSession implements ServerCallHost {
  readonly connection: Connection;
  readonly maxReceiveBytes: number;
  readonly prefix: Buffer = Buffer.alloc(5);
  readonly peer: string;
  readonly clientName: string | undefined;
  readonly isSecure: boolean;
  readonly maxHttpBodyBytes: number;
  readonly methods: Methods;
  readonly deps: ServingDeps;
  readonly admit: ServerSessionEvents['admit'];
  readonly heads: ResponseHeads = {
    none: new HeaderTemplate([]),
    plain: new HeaderTemplate([
      [':status', '200'],
      ['content-type', 'application/grpc'],
    ]),
    packed: new HeaderTemplate([
      [':status', '200'],
      ['content-type', 'application/grpc'],
      ['grpc-encoding', 'gzip'],
    ]),
    ok: new HeaderTemplate([['grpc-status', '0']]),
  };
  readonly #maxHandlers: number;
  readonly #deadlines: DeadlineWheel<ServerCall>;
  /** Unary calls that wait for the client to read. */
  #held: ServerCall[] = [];
  /** The number of running handlers, including those whose calls have ended. */
  #handlers = 0;

  constructor(
    methods: Methods,
    { peer, clientName, isSecure }: Client,
    options: ResolvedServerOptions,
    deps: ServingDeps,
    deadlines: DeadlineWheel<ServerCall>,
    events: ServerSessionEvents,
  ) {
    this.methods = methods;
    this.peer = peer;
    this.clientName = clientName;
    this.isSecure = isSecure;
    this.maxHttpBodyBytes = options.maxHttpBodyBytes;
    this.deps = deps;
    this.admit = events.admit;
    this.maxReceiveBytes = options.maxReceiveBytes;
    this.#deadlines = deadlines;
    this.#maxHandlers = options.maxConcurrentStreams;
    this.connection = new Connection(
      {
        isServer: true,
        windowBytes: options.windowBytes,
        keptBytes: keptBytesFor(options.maxReceiveBytes),
        maxConcurrentStreams: options.maxConcurrentStreams,
        maxHeaderListBytes,
        now: deps.clock.monotonic(),
      },
      {
        onOutput: () => events.onOutput(),
        ...(options.deferBdpPingAcks === true && { onPingOwed: () => events.onPingOwed() }),
        onSettings: () => events.onReady(),
        accept: () => new ServerCall(this),
        onGoaway: (code, reason) => {
          if (code !== ErrorCode.NO_ERROR)
            deps.logger.warn('an HTTP/2 client sent GOAWAY with an error', { peer, code, reason });
        },
        onError: (error) => events.onError(error.message),
        onStreamOver: (stream) => {
          if (stream instanceof ServerCall) stream.onClosed();
          events.onCallOver();
        },
      },
    );
  }

  /** Runs the handler of a unary call, once the client has read enough of its earlier responses. */
  handle(call: ServerCall): void {
    if (this.isFull) {
      this.refuse(call);
      return;
    }
    this.#handlers += 1;
    if (this.connection.sender.queuedBytes < unreadBytes) call.handle();
    else this.#held.push(call);
  }

  /** Counts handlers rather than streams, so that a client cannot exceed the limit by cancelling its calls. */
  get isFull(): boolean {
    return this.#handlers >= this.#maxHandlers;
  }

  refuse(call: ServerCall): void {
    this.connection.reset(call, ErrorCode.REFUSED_STREAM);
    call.onReset();
  }

  handlerStarted(): void {
    this.#handlers += 1;
  }

  handlerEnded(): void {
    this.#handlers -= 1;
  }

  /** Runs the waiting calls if the client has read enough. */
  onProgress(): void {
    if (this.#held.length === 0 || this.connection.sender.queuedBytes >= unreadBytes / 2) return;
    const held = this.#held;
    this.#held = [];
    for (const call of held) call.handle();
  }

  watch(deadline: number, call: ServerCall): DeadlineHandle {
    return this.#deadlines.add(deadline, call);
  }

  unwatch(handle: DeadlineHandle): void {
    this.#deadlines.remove(handle);
  }
}
