import { types } from 'node:util';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import { CallMap, addAbortListener, removeAbortListener } from '@tikv-client/runtime';
import { CallerContext } from './caller-context.js';
import type { Channel, ChannelState, ClientStream, RpcOptions, StreamHandlers, UnaryDone } from './channel.js';
import { StatusCode } from '../protocol/status.js';
import type { Status } from '../protocol/status.js';

/**
 * `attemptSpacingMs` is the minimum time between the starts of two connection attempts. After `hedgeAfterMs` without
 * progress, another attempt starts in parallel.
 */
const attemptSpacingMs = 100;
const hedgeAfterMs = 200;
/** The maximum number of concurrent attempts. It is reached only while the peer is silent and calls keep waiting. */
const maxAttempts = 16;

/** The interval at which a persistent failure is logged again. */
const logAgainMs = 30_000;

const tenYearsMs = 10 * 365 * 86_400_000;

/**
 * Describes a deadline that would never expire, such as a `Date` or a wall-clock time, which other gRPC libraries
 * accept.
 */
function mistakeInDeadline(deadline: unknown, clock: Clock): string | undefined {
  if (typeof deadline !== 'number' || Number.isNaN(deadline))
    return `deadline must be a number, as in performance.now() + 1000, got ${String(deadline)}`;
  if (deadline - clock.monotonic() < tenYearsMs || Math.abs(deadline - clock.now()) > tenYearsMs) return undefined;
  return `deadline must be on the scale of performance.now(), not Date.now(), got ${deadline}`;
}

function requireOptions(options: unknown): void {
  if (typeof options === 'object' && options !== null) return;
  throw InvalidArgumentError.of('options', 'an object with a deadline', options);
}

function requireHandlers(handlers: Partial<StreamHandlers> | undefined): void {
  if (typeof handlers?.onMessage === 'function' && typeof handlers.onEnd === 'function') return;
  throw InvalidArgumentError.of('handlers', 'an object with onMessage and onEnd', handlers);
}

/** A connection attempt and, once it is ready, the connection. */
export interface Dialed {
  /** The monotonic time at which the attempt started. */
  readonly startedAt: number;
  /** Whether the connection accepts new calls. */
  readonly ready: boolean;
  /** Whether calls are in flight on the connection. */
  readonly busy: boolean;
  /** Returns the bytes received so far. */
  bytesReceived(): number;
  /** Returns the bytes sent so far. */
  bytesSent(): number;
  /** Returns the monotonic time at which the attempt last made progress. */
  progressAt(): number;
  /** Probes the connection, and reports `onDoubted`, if its keepalive is overdue. */
  checkIfOverdue?(): void;
  /** Records that a call has started on the connection. */
  callStarted(): void;
  /** Records that a call on the connection has ended. */
  callEnded(): void;
  /**
   * Called when another attempt has won. Returns true if this one must finish its handshake before it is abandoned,
   * because a server logs an interrupted TLS handshake as a rejected client.
   */
  finishHandshake?(): boolean;
  /** Closes the connection immediately, even with calls in flight. No event follows. */
  abandon(): void;
}

/** The events that a connection reports to its channel. */
export interface DialEvents<C> {
  /** Called when the connection accepts calls, initially or again after `onDoubted`. */
  onReady(connection: C): void;
  /** Called when the attempt has failed. */
  onFailed(connection: C, reason: string): void;
  /** Called when a ready connection accepts no more calls. After a GOAWAY, calls in flight may still complete. */
  onLost(connection: C): void;
  /** Called when a ready connection may be dead and is being probed. `onReady` or `onLost` follows soon. */
  onDoubted(connection: C): void;
  /**
   * Called when the peer reports that it did not process a call, which is therefore safe to retry. Not called for a
   * call that has ended.
   */
  onReturned(call: Runnable<C>, options: RpcOptions): void;
}

/** A call that is waiting for a connection or running on one. */
export interface Runnable<C> {
  /** Starts the call on a ready connection. May throw for invalid metadata. */
  run(connection: C): void;
  /** Ends the call with a status. Does nothing if it has already ended. */
  end(status?: Status): void;
}

/** The callback through which a call notifies its channel that it has ended. */
export type OnOver<C> = (call: Runnable<C>) => void;

/** The part of a `ReconnectingChannel` that depends on the gRPC implementation: it creates connections and calls. */
export interface Driver<C extends Dialed> {
  /** The reason why no connection attempt can succeed, such as an invalid address, or `undefined`. */
  readonly refusal: string | undefined;
  /** The milliseconds without a call after which a connection is closed. If absent, connections stay open. */
  readonly idleTimeoutMs?: number | undefined;
  /** Starts a connection attempt. No event is reported before it returns. */
  dial(events: DialEvents<C>): C;
  /** Creates a unary call. The call must invoke `onOver` exactly once, right before `done`. */
  unary(path: string, request: Uint8Array, options: RpcOptions, onOver: OnOver<C>, done: UnaryDone): Runnable<C>;
  /** Creates a streaming call. The call must invoke `onOver` exactly once, right before `handlers.onEnd`. */
  stream(path: string, options: RpcOptions, onOver: OnOver<C>, handlers: StreamHandlers): Runnable<C> & ClientStream;
}

interface Waiting {
  readonly options: RpcOptions;
  readonly since: number;
  readonly timer: Timer | undefined;
}

/**
 * A `Channel` that connects on demand through a `Driver`.
 *
 * It connects only while a call is waiting. A failed connection attempt fails only the calls that were waiting when the
 * attempt started. The first call after a fault heals therefore succeeds, even if older attempts are stuck.
 */
export class ReconnectingChannel<C extends Dialed> implements Channel {
  /** The address that the channel was opened with. */
  readonly address: string;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #driver: Driver<C>;
  readonly #waiting = new Map<Runnable<C>, Waiting>();
  readonly #running = new CallMap<Runnable<C>, C>();
  readonly #signals = new CallMap<Runnable<C>, () => void>();
  readonly #attempts = new Set<C>();
  /** The attempts that have lost, and only finish their handshakes. The connect timeout still applies to them. */
  readonly #surplus = new Set<C>();
  /** The connections that accept no new calls but still have calls in flight. */
  readonly #draining = new Set<C>();
  readonly #events: DialEvents<C>;
  readonly #onOver: OnOver<C>;
  #ready: C | undefined;
  #doubted: C | undefined;
  #pumpTimer: Timer | undefined;
  #idleTimer: Timer | undefined;
  #idleSince = 0;
  #lastAttemptAt = -Infinity;
  #lastFailure: string | undefined;
  #failureLoggedAt = -Infinity;
  #closed = false;

  constructor(address: string, clock: Clock, logger: Logger, driver: Driver<C>) {
    this.address = address;
    this.#clock = clock;
    this.#logger = logger;
    this.#driver = driver;
    this.#onOver = (call) => this.#forget(call);
    this.#events = {
      onReady: (connection) => this.#onReady(connection),
      onFailed: (connection, reason) => this.#onFailed(connection, reason),
      onLost: (connection) => this.#onLost(connection),
      onDoubted: (connection) => this.#onDoubted(connection),
      onReturned: (call, options) => this.#onReturned(call, options),
    };
  }

  /** The current connectivity state. */
  get state(): ChannelState {
    if (this.#closed) return 'closed';
    if (this.#ready !== undefined) return 'ready';
    if (this.#attempts.size > 0 || this.#doubted !== undefined) return 'connecting';
    return this.#lastFailure === undefined ? 'idle' : 'transientFailure';
  }

  /** The bytes received on the current connection, including control frames, or 0 without a connection. */
  get bytesReceived(): number {
    return (this.#ready ?? this.#doubted)?.bytesReceived() ?? 0;
  }

  /** The bytes of the current connection that the operating system has accepted for sending. */
  get bytesSent(): number {
    return (this.#ready ?? this.#doubted)?.bytesSent() ?? 0;
  }

  /** Starts a unary call. Returns a function that cancels it, in which case `done` receives CANCELLED. */
  unary(path: string, request: Uint8Array, options: RpcOptions, done: UnaryDone): () => void {
    if (!types.isUint8Array(request)) throw InvalidArgumentError.of('request', 'a Uint8Array', request);
    requireOptions(options);
    if (typeof done !== 'function') throw InvalidArgumentError.of('done', 'a function', done);
    const context = new CallerContext();
    const call = this.#driver.unary(path, request, context.bindOptions(options), this.#onOver, context.bindDone(done));
    this.#begin(call, options);
    return () => this.#cancel(call, 'cancelled by the caller');
  }

  /** Starts a client-streaming, server-streaming or bidirectional call. */
  stream(path: string, options: RpcOptions, handlers: StreamHandlers): ClientStream {
    requireOptions(options);
    requireHandlers(handlers);
    const context = new CallerContext();
    const call = this.#driver.stream(path, context.bindOptions(options), this.#onOver, context.bindHandlers(handlers));
    this.#begin(call, options);
    return call;
  }

  /** Fails all calls with UNAVAILABLE and closes the connection. Idempotent. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#pumpTimer?.cancel();
    this.#idleTimer?.cancel();
    const status: Status = { code: StatusCode.UNAVAILABLE, message: 'the channel was closed' };
    for (const call of Array.from(this.#waiting.keys()))
      call.end({ ...status, message: status.message + this.#lastAttempt, unsent: true });
    for (const call of Array.from(this.#running.keys())) call.end(status);
    for (const connection of [...this.#attempts, ...this.#surplus, ...this.#draining]) connection.abandon();
    this.#ready?.abandon();
    this.#doubted?.abandon();
    this.#attempts.clear();
    this.#surplus.clear();
    this.#draining.clear();
    this.#ready = undefined;
    this.#doubted = undefined;
  }

  #begin(call: Runnable<C>, options: RpcOptions): void {
    const refusal = this.#refusal(options);
    if (refusal !== undefined) {
      queueMicrotask(() => call.end(refusal));
      return;
    }
    if (options.signal !== undefined) this.#listen(call, options.signal);
    this.#start(call, options);
  }

  /** Runs the call now, or once there is a connection. */
  #start(call: Runnable<C>, options: RpcOptions): void {
    if (options.checkConnection === true) this.#ready?.checkIfOverdue?.();
    if (this.#ready?.ready === true) {
      this.#run(call, this.#ready);
      return;
    }
    const now = this.#clock.monotonic();
    const timer =
      options.deadline === Infinity
        ? undefined
        : this.#clock.setTimer(options.deadline - now, () => call.end(this.#tooLate()));
    this.#waiting.set(call, { options, since: now, timer });
    this.#pump();
  }

  #refusal(options: RpcOptions): Status | undefined {
    if (this.#closed) return { code: StatusCode.UNAVAILABLE, message: 'the channel is closed', unsent: true };
    const mistake = mistakeInDeadline(options.deadline, this.#clock);
    if (mistake !== undefined) return { code: StatusCode.INVALID_ARGUMENT, message: mistake, unsent: true };
    const { refusal } = this.#driver;
    if (refusal !== undefined) return { code: StatusCode.UNAVAILABLE, message: refusal, unsent: true };
    if (options.signal?.aborted === true) {
      return { code: StatusCode.CANCELLED, message: 'aborted before the call started', unsent: true };
    }
    if (options.deadline <= this.#clock.monotonic()) {
      if (this.#ready?.ready !== true) return this.#tooLate();
      return {
        code: StatusCode.DEADLINE_EXCEEDED,
        message: 'the deadline passed before the call started',
        unsent: true,
      };
    }
    return undefined;
  }

  get #lastAttempt(): string {
    return this.#lastFailure === undefined ? '' : `; last attempt: ${this.#lastFailure}`;
  }

  #tooLate(): Status {
    const message = `no connection to ${this.address} before the deadline${this.#lastAttempt}`;
    return { code: StatusCode.DEADLINE_EXCEEDED, message, unsent: true };
  }

  #listen(call: Runnable<C>, signal: AbortSignal): void {
    const onAbort = () => this.#cancel(call, 'aborted by the caller');
    addAbortListener(signal, onAbort);
    this.#signals.set(call, () => removeAbortListener(signal, onAbort));
  }

  #cancel(call: Runnable<C>, message: string): void {
    queueMicrotask(() => {
      const status: Status = { code: StatusCode.CANCELLED, message };
      call.end(this.#waiting.has(call) ? { ...status, unsent: true } : status);
    });
  }

  #run(call: Runnable<C>, connection: C): void {
    this.#running.set(call, connection);
    connection.callStarted();
    try {
      call.run(connection);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      queueMicrotask(() => call.end({ code: StatusCode.INVALID_ARGUMENT, message, unsent: true }));
    }
  }

  #forget(call: Runnable<C>): void {
    const stopListening = this.#signals.get(call);
    if (stopListening !== undefined) {
      stopListening();
      this.#signals.delete(call);
    }
    const connection = this.#running.get(call);
    if (connection !== undefined) {
      this.#leave(call, connection);
      if (this.#running.size === 0) this.#startIdleTimeout();
      return;
    }
    this.#waiting.get(call)?.timer?.cancel();
    this.#waiting.delete(call);
  }

  #leave(call: Runnable<C>, connection: C): void {
    this.#running.delete(call);
    connection.callEnded();
    if (!connection.busy && this.#draining.delete(connection)) connection.abandon();
  }

  /**
   * Starts the idle timeout after the last call. One timer is shared and re-armed when it fires, so that sequential
   * calls do not each set a timer.
   */
  #startIdleTimeout(): void {
    const { idleTimeoutMs } = this.#driver;
    if (idleTimeoutMs === undefined || this.#closed) return;
    this.#idleSince = this.#clock.monotonic();
    this.#idleTimer ??= this.#watchIdleness(idleTimeoutMs, idleTimeoutMs);
  }

  #watchIdleness(idleTimeoutMs: number, dueMs: number): Timer {
    const timer = this.#clock.setTimer(dueMs, () => {
      this.#idleTimer = undefined;
      if (this.#running.size > 0 || this.#ready === undefined) return;
      const leftMs = this.#idleSince + idleTimeoutMs - this.#clock.monotonic();
      if (leftMs > 0) {
        this.#idleTimer = this.#watchIdleness(idleTimeoutMs, leftMs);
        return;
      }
      this.#ready.abandon();
      this.#ready = undefined;
    });
    timer.unref();
    return timer;
  }

  /** Starts an attempt when one is due, or sets the timer for when the next one will be. */
  #pump(): void {
    this.#pumpTimer?.cancel();
    this.#pumpTimer = undefined;
    if (this.#closed || this.#ready !== undefined || this.#waiting.size === 0) return;
    const now = this.#clock.monotonic();
    const dueAt = this.#nextAttemptAt(now);
    if (dueAt <= now) {
      this.#lastAttemptAt = now;
      this.#attempts.add(this.#driver.dial(this.#events));
    }
    const nextAt = dueAt <= now ? this.#nextAttemptAt(now) : dueAt;
    this.#pumpTimer = this.#clock.setTimer(nextAt - now, () => this.#pump());
  }

  #nextAttemptAt(now: number): number {
    let at = this.#lastAttemptAt + attemptSpacingMs;
    for (const attempt of this.#attempts) at = Math.max(at, attempt.progressAt() + hedgeAfterMs);
    if (this.#doubted !== undefined) at = Math.max(at, this.#doubted.progressAt() + hedgeAfterMs);
    return this.#attempts.size < maxAttempts ? at : Math.max(at, now + hedgeAfterMs);
  }

  #onReady(connection: C): void {
    if (this.#surplus.delete(connection)) return connection.abandon();
    if (connection === this.#doubted) this.#doubted = undefined;
    else if (!this.#attempts.delete(connection)) return;
    for (const attempt of this.#attempts) {
      if (this.#surplus.size < maxAttempts && attempt.finishHandshake?.() === true) this.#surplus.add(attempt);
      else attempt.abandon();
    }
    this.#attempts.clear();
    this.#retire(this.#doubted);
    this.#doubted = undefined;
    this.#ready = connection;
    if (this.#lastFailure !== undefined) this.#logger.info('reconnected', { address: this.address });
    this.#lastFailure = undefined;
    this.#pumpTimer?.cancel();
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const [call, { timer }] of waiting) {
      timer?.cancel();
      this.#run(call, connection);
    }
    if (this.#running.size === 0) this.#startIdleTimeout();
  }

  #onFailed(connection: C, reason: string): void {
    this.#surplus.delete(connection);
    if (!this.#attempts.delete(connection)) return;
    this.#logFailure(reason);
    this.#lastFailure = reason;
    const status: Status = { code: StatusCode.UNAVAILABLE, message: reason, unsent: true };
    for (const [call, { since }] of Array.from(this.#waiting)) {
      if (since <= connection.startedAt) call.end(status);
    }
    this.#pump();
  }

  /**
   * Logs a new failure reason immediately, and a repeated one only periodically, because there are ten attempts per
   * second.
   */
  #logFailure(reason: string): void {
    const now = this.#clock.monotonic();
    const known = reason === this.#lastFailure && now - this.#failureLoggedAt < logAgainMs;
    if (known) return;
    this.#failureLoggedAt = now;
    this.#logger.warn('cannot connect', { address: this.address, reason });
  }

  #onReturned(call: Runnable<C>, options: RpcOptions): void {
    const connection = this.#running.get(call);
    if (connection === undefined) return;
    this.#leave(call, connection);
    this.#start(call, options);
  }

  #onDoubted(connection: C): void {
    if (this.#ready !== connection) return;
    this.#ready = undefined;
    this.#doubted = connection;
  }

  #onLost(connection: C): void {
    if (this.#ready === connection) this.#ready = undefined;
    else if (this.#doubted === connection) this.#doubted = undefined;
    else return;
    if (connection.busy) this.#draining.add(connection);
    this.#pump();
  }

  /** Drains or closes a connection that has been replaced. */
  #retire(connection: C | undefined): void {
    if (connection?.busy === true) this.#draining.add(connection);
    else connection?.abandon();
  }
}
