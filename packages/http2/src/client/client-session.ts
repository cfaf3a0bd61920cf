import type { Clock } from '@tikv-client/runtime';
import { DeadlineWheel } from '@tikv-client/runtime';
import type { DeadlineHandle } from '@tikv-client/runtime';
import { Connection } from '../connection/connection.js';
import { acceptedEncodings } from '../grpc/encodings.js';
import { keptBytesFor } from '../grpc/message-stream.js';
import type { MessageLink } from '../grpc/message-stream.js';
import { HeaderTemplate } from '../hpack/hpack-encoder.js';
import type { HeaderPair } from '../hpack/hpack-encoder.js';
import { describeGoaway } from './describe-goaway.js';

export interface ClientSessionOptions {
  /** The `:authority` of every request. */
  readonly authority: string;
  readonly isSecure: boolean;
  readonly maxReceiveBytes: number;
  readonly windowBytes: number;
  readonly compression: 'gzip' | undefined;
  readonly firstStreamId?: number | undefined;
}

export interface ClientSessionEvents {
  onOutput(): void;
  /** Called for each SETTINGS frame of the server. */
  onReady(): void;
  /** Called when the connection stops accepting new calls. */
  onGoing(): void;
  /** Called with the debug data of a GOAWAY frame. A server may send several, and give its reason only in the last. */
  onGoaway(text: string): void;
  /** Called when the server violates the protocol. All calls fail right afterwards. */
  onError(reason: string): void;
}

/** The interface of a call that its session uses. */
export interface SessionCall {
  /** Opens the call's stream. */
  open(session: ClientSession): void;
  /** Called if the call's stream was never opened, and cannot be opened on this connection. */
  onRefused(reason: string): void;
  onExpired(): void;
}

/**
 * The maximum number of method paths whose request headers are cached. It exceeds the method count of any service, and
 * bounds memory if paths are generated.
 */
const maxHeads = 4096;
const maxHeaderListBytes = 64 * 1024;
const noMoreCalls = 'the connection accepts no new calls';

/**
 * The client's side of a connection, without a socket. It opens streams within the server's limit, and tracks
 * deadlines.
 */
export class ClientSession implements MessageLink {
  readonly connection: Connection;
  readonly maxReceiveBytes: number;
  readonly prefix: Buffer = Buffer.alloc(5);
  readonly isPacking: boolean;
  readonly #options: ClientSessionOptions;
  readonly #heads = new Map<string, HeaderTemplate>();
  /** The calls that are waiting because of the server's limit of concurrent streams. */
  readonly #waiting = new Set<SessionCall>();
  readonly #deadlines: DeadlineWheel<SessionCall>;
  #isGoing = false;
  #goaway: string | undefined;

  constructor(options: ClientSessionOptions, clock: Clock, events: ClientSessionEvents) {
    this.#options = options;
    this.maxReceiveBytes = options.maxReceiveBytes;
    this.isPacking = options.compression === 'gzip';
    // The socket keeps the process alive during a call. The wheel's timer outlasts the last call.
    this.#deadlines = new DeadlineWheel({ clock, onExpired: (call) => call.onExpired(), resolutionMs: 5, unref: true });
    this.connection = new Connection(
      {
        isServer: false,
        windowBytes: options.windowBytes,
        keptBytes: keptBytesFor(options.maxReceiveBytes),
        maxConcurrentStreams: 0,
        maxHeaderListBytes,
        firstStreamId: options.firstStreamId,
        now: clock.monotonic(),
      },
      {
        onOutput: () => events.onOutput(),
        onSettings: () => {
          events.onReady();
          this.#openWaiting();
        },
        accept: () => {
          throw new Error('a server must not open streams');
        },
        onGoaway: (code, text) => {
          this.#goaway = describeGoaway(code, text) ?? this.#goaway;
          if (text !== '') events.onGoaway(text);
          this.#stopAccepting(() => events.onGoing());
        },
        onError: (error) => {
          this.#isGoing = true;
          events.onError(error.message);
          this.#returnWaiting();
        },
        onStreamOver: () => {
          if (this.#waiting.size > 0) this.#openWaiting();
        },
      },
    );
    this.#onLastId = () => this.#stopAccepting(() => events.onGoing());
  }

  readonly #onLastId: () => void;

  /** Appends the server's GOAWAY reason, if it gave one, to the message of a failure on this connection. */
  explain(failure: string): string {
    return this.#goaway === undefined ? failure : `${failure} (${this.#goaway})`;
  }

  /** Opens the call's stream now, or when the server allows another. */
  start(call: SessionCall): void {
    if (this.connection.hasRoom) this.#open(call);
    else if (this.#isGoing) call.onRefused(this.explain(noMoreCalls));
    else this.#waiting.add(call);
  }

  /** Removes a call that ended before its stream was opened. */
  forget(call: SessionCall): void {
    this.#waiting.delete(call);
  }

  watch(deadline: number, call: SessionCall): DeadlineHandle {
    return this.#deadlines.add(deadline, call);
  }

  unwatch(handle: DeadlineHandle): void {
    this.#deadlines.remove(handle);
  }

  /** Closes the session and fails all calls. */
  close(reason: string): void {
    this.#isGoing = true;
    this.connection.abandon(reason);
    this.#returnWaiting();
    this.#deadlines.close();
  }

  /** Returns the header fields that all calls of a method share. */
  headOf(path: string): HeaderTemplate {
    const known = this.#heads.get(path);
    if (known !== undefined) return known;
    const { authority, isSecure, compression } = this.#options;
    const packing: HeaderPair[] = compression === undefined ? [] : [['grpc-encoding', compression]];
    const head = new HeaderTemplate([
      [':method', 'POST'],
      [':scheme', isSecure ? 'https' : 'http'],
      [':path', path],
      [':authority', authority],
      ['te', 'trailers'],
      ['content-type', 'application/grpc'],
      ['user-agent', 'grpc-node-tikv-client'],
      ['grpc-accept-encoding', acceptedEncodings],
      ...packing,
    ]);
    if (this.#heads.size >= maxHeads) this.#heads.clear();
    this.#heads.set(path, head);
    return head;
  }

  #open(call: SessionCall): void {
    call.open(this);
    // A busy connection can exhaust its stream IDs within hours. That is handled like a GOAWAY.
    if (this.connection.isGoing && !this.#isGoing) this.#onLastId();
  }

  #openWaiting(): void {
    for (const call of this.#waiting) {
      if (!this.connection.hasRoom) return;
      this.#waiting.delete(call);
      this.#open(call);
    }
  }

  #stopAccepting(report: () => void): void {
    if (this.#isGoing) return;
    this.#isGoing = true;
    report();
    this.#returnWaiting();
  }

  #returnWaiting(): void {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const call of waiting) call.onRefused(this.explain(noMoreCalls));
  }
}
