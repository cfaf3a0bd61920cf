import { BodyMissingError, StoreLimitError } from '@tikv-client/errors';
import type { TikvError } from '@tikv-client/errors';
import { decodeBatchResponse, encodeBatchRequest } from '@tikv-client/kvproto';
import type { AnyCommand, BatchId } from '@tikv-client/kvproto';
import { addAbortListener, removeAbortListener } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { ChannelOptions, ClientStream, Status } from '@tikv-client/transport';
import { BatchQueue } from './batch-queue.js';
import type { ConnectionDeps, ConnectionPlace } from './connection-parts.js';
import { failureAt, textOf } from './connection-parts.js';
import { OverloadWait } from './overload-wait.js';
import { PendingRequest } from './pending-request.js';
import type { RequestHolder } from './pending-request.js';
import { PendingTable } from './pending-table.js';
import type { RpcError } from './rpc-error.js';
import type { SendDone, SendOptions, StoreConnectionSnapshot } from './store-rpc.js';
import { UnaryCalls, notOpened } from './unary-calls.js';

const batchCommandsPath = '/tikvpb.Tikv/BatchCommands';
/** Replaces a request's message once it has been encoded. */
const encoded: object = {};

/** If this many bytes have arrived since the last complete message, a large one is being received. */
const partialBytes = 16 * 1024;

/**
 * One channel to a store, and its BatchCommands stream. A frame is one message on that stream, and carries many
 * requests.
 *
 * A request is queued, and then moved into a frame and the pending table until its response arrives. If no request is
 * pending, frames are sent in a microtask. Otherwise they are sent once per event-loop iteration, because one iteration
 * often reads many responses whose callers then send again. Frames for an overloaded store are delayed further.
 *
 * When a stream closes, the requests sent on it fail, and queued requests move to a new stream. The next request opens
 * that stream, and the channel reconnects if necessary, with a backoff.
 */
export class StoreConnection implements RequestHolder {
  readonly #deps: ConnectionDeps;
  readonly #place: ConnectionPlace;
  readonly #queue = new BatchQueue();
  readonly #pending = new PendingTable<PendingRequest>();
  readonly #batch: PendingRequest[] = [];
  readonly #expired: PendingRequest[] = [];
  readonly #unary: UnaryCalls;
  readonly #overload: OverloadWait;
  #stream: ClientStream | undefined;
  /** Identifies the current stream. Events of older streams are ignored. */
  #epoch = 0;
  #load = 0n;
  #flushing = false;
  #blocked = false;
  #closed = false;
  /** Bytes received up to the last complete message. */
  #receivedBefore = 0;
  #streamsOpened = 0;
  #framesSent = 0;
  #requestsSent = 0;
  #outdatedResponses = 0;

  constructor(deps: ConnectionDeps, place: ConnectionPlace, channel: ChannelOptions = deps.settings.channel) {
    this.#deps = deps;
    this.#place = place;
    this.#unary = new UnaryCalls(deps, place, channel, !deps.settings.batch);
    this.#overload = new OverloadWait(deps.clock, deps.settings, () => this.#flush());
  }

  /** Number of queued and sent requests. */
  get load(): number {
    return this.#queue.size + this.#pending.size;
  }

  get connected(): boolean {
    return this.#unary.channel?.state === 'ready';
  }

  get unaryInFlight(): number {
    return this.#unary.inFlight;
  }

  send(command: AnyCommand, request: object, options: SendOptions, done: SendDone<unknown>): void {
    if (this.load >= this.#deps.settings.maxPendingPerConnection || this.#deps.wheel.size >= maxWatched) {
      return this.#reject(done, new StoreLimitError(this.#place.address, this.#deps.settings.maxPendingPerConnection));
    }
    const signal = options.signal;
    const pending = new PendingRequest(this, command, request, options, done);
    if (signal !== undefined) {
      if (signal.aborted) return this.#reject(done, this.#error(StatusCode.CANCELLED, 'cancelled', false));
      addAbortListener(signal, pending);
    }
    const until =
      options.silenceMs === undefined
        ? options.deadline
        : Math.min(options.deadline, this.#deps.clock.monotonic() + options.silenceMs);
    if (until !== Infinity) pending.wheelHandle = this.#deps.wheel.add(until, pending);
    this.#queue.push(pending);
    this.#schedule();
  }

  sendUnary(command: AnyCommand, request: object, options: SendOptions, done: SendDone<unknown>): void {
    this.#unary.send(command, request, options, done);
  }

  expire(request: PendingRequest): void {
    request.wheelHandle = undefined;
    const { clock, wheel } = this.#deps;
    const now = clock.monotonic();
    if (now < request.deadline && this.#isMoving(request)) {
      request.wheelHandle = wheel.add(Math.min(request.deadline, now + request.silenceMs / 2), request);
      return;
    }
    const text = now < request.deadline ? 'no response' : deadlineText;
    const message = this.connected ? text : this.#deps.transport.explain(this.#place.address, text);
    this.#leave(request, StatusCode.DEADLINE_EXCEEDED, message);
  }

  abandon(request: PendingRequest): void {
    this.#leave(request, StatusCode.CANCELLED, 'cancelled');
  }

  /**
   * Whether a large message is making progress on the stream, in either direction. Requests behind it are then not
   * treated as stalled.
   */
  #isMoving(request: PendingRequest): boolean {
    const channel = this.#unary.channel;
    if (channel === undefined || this.#stream === undefined) return false;
    const { bytesReceived, bytesSent } = channel;
    const before = request.bytesSeen;
    request.bytesSeen = bytesReceived + bytesSent;
    if (!this.#blocked && bytesReceived - this.#receivedBefore < partialBytes) return false;
    return before < 0 || request.bytesSeen - before >= partialBytes;
  }

  /** Fails all requests with the error that `error` creates. Idempotent. */
  close(error: (sent: boolean) => TikvError): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#epoch++;
    this.#stream = undefined;
    this.#unary.close(error);
    this.#overload.end();
    for (const request of this.#pending.drain()) this.#finish(request, error(true), undefined);
    for (const request of this.#queue.drain()) this.#finish(request, error(false), undefined);
  }

  snapshot(): StoreConnectionSnapshot {
    return {
      state: this.#closed ? 'closed' : (this.#unary.channel?.state ?? 'idle'),
      streaming: this.#stream !== undefined,
      queued: this.#queue.size,
      inFlight: this.#pending.size,
      streamsOpened: this.#streamsOpened,
      framesSent: this.#framesSent,
      requestsSent: this.#requestsSent,
      requestsPerFrame: this.#framesSent === 0 ? 0 : this.#requestsSent / this.#framesSent,
      outdatedAnswers: this.#outdatedResponses,
      overloadWaits: this.#overload.waits,
    };
  }

  #schedule(): void {
    if (this.#flushing || this.#blocked || this.#overload.holds(this.#queue.size)) return;
    this.#flushing = true;
    if (this.#pending.size === 0) queueMicrotask(this.#flush);
    else this.#deps.clock.nextTurn(this.#flush);
  }

  readonly #flush = (): void => {
    this.#flushing = false;
    const { clock, settings } = this.#deps;
    const { maxBatchSize: maxSize, maxBatchBytes: maxBytes } = settings;
    const maxInFlight = settings.maxInFlightPerConnection || Infinity;
    if (this.#pending.size === 0 && this.#stream?.keepaliveOverdue === true) this.#dropStream();
    const now = clock.monotonic();
    while (!this.#blocked && !this.#closed && this.#queue.size > 0) {
      const capacity = maxInFlight - this.#pending.size;
      this.#queue.take(this.#batch, { maxSize, maxBytes, capacity }, now, this.#expired);
      if (this.#batch.length + this.#expired.length === 0) return;
      const frame = this.#encode(this.#batch);
      for (const request of this.#batch) request.request = encoded;
      if (frame !== undefined) this.#sendFrame(frame, this.#batch.length);
      this.#batch.length = 0;
      if (this.#expired.length > 0) this.#failExpired();
    }
  };

  #sendFrame(frame: Uint8Array, requests: number): void {
    if (this.#closed) return;
    let stream: ClientStream;
    try {
      stream = this.#stream ?? this.#deps.context.runInAsyncScope(() => this.#openStream());
    } catch (cause) {
      for (const request of this.#pending.drain()) this.#finish(request, notOpened(this.#place, cause), undefined);
      return;
    }
    this.#framesSent++;
    this.#requestsSent += requests;
    if (!stream.send(frame) && this.#stream === stream) this.#blocked = true;
  }

  /**
   * Assigns ids and encodes the batch, failing any request that cannot be encoded. Returns `undefined` if none is left.
   */
  #encode(batch: PendingRequest[]): Uint8Array | undefined {
    if (batch.length === 0) return undefined;
    for (const request of batch) {
      request.state = 'inFlight';
      this.#pending.add(request);
    }
    try {
      return encodeBatchRequest(batch);
    } catch {
      this.#failUnencodable(batch);
    }
    // The callbacks of the failed requests may have cancelled others in this batch.
    const rest = batch.filter((request) => request.state === 'inFlight');
    batch.splice(0, batch.length, ...rest);
    return batch.length === 0 ? undefined : encodeBatchRequest(batch);
  }

  #failUnencodable(batch: readonly PendingRequest[]): void {
    for (const request of batch) {
      if (request.state !== 'inFlight') continue;
      try {
        // Encode it alone to see whether it is the cause. These bytes are not sent.
        encodeBatchRequest([{ id: request.id, command: request.command, request: request.request }]);
      } catch (cause) {
        this.#pending.take(request.id);
        const text = `${request.command.name} cannot be encoded: ${textOf(cause)}`;
        this.#finish(request, this.#error(StatusCode.INVALID_ARGUMENT, text, false, cause), undefined);
      }
    }
  }

  #failExpired(): void {
    for (const request of this.#expired.splice(0)) {
      this.#finish(request, this.#error(StatusCode.DEADLINE_EXCEEDED, deadlineText, false), undefined);
    }
  }

  #openStream(): ClientStream {
    const epoch = ++this.#epoch;
    this.#streamsOpened++;
    this.#blocked = false;
    const stream = this.#unary.open().stream(
      batchCommandsPath,
      { deadline: Infinity, metadata: this.#place.metadata, checkConnection: true },
      {
        onMessage: (message) => {
          if (epoch === this.#epoch) this.#onMessage(message);
        },
        onEnd: (status) => {
          if (epoch === this.#epoch) this.#onEnd(status);
        },
        onDrain: () => {
          if (epoch !== this.#epoch) return;
          this.#blocked = false;
          if (this.#queue.size > 0) this.#schedule();
        },
      },
    );
    this.#stream = stream;
    return stream;
  }

  /** Cancels an idle stream whose connection may be dead. The channel checks the connection before it opens the next. */
  #dropStream(): void {
    const stream = this.#stream;
    this.#epoch++;
    this.#stream = undefined;
    this.#blocked = false;
    stream?.cancel('the keepalive is overdue');
  }

  #onMessage(message: Uint8Array): void {
    this.#receivedBefore = this.#unary.channel?.bytesReceived ?? 0;
    try {
      const { transportLayerLoad, healthFeedback } = decodeBatchResponse(message, this.#visit);
      if (healthFeedback !== undefined || transportLayerLoad !== this.#load) {
        this.#load = transportLayerLoad;
        this.#overload.recordLoad(transportLayerLoad);
        this.#place.feedback({ transportLayerLoad: Number(transportLayerLoad), health: healthFeedback });
      }
    } catch (cause) {
      const stream = this.#stream;
      this.#onEnd({ code: StatusCode.INTERNAL, message: `malformed BatchCommandsResponse: ${textOf(cause)}` });
      stream?.cancel('malformed response');
    }
    // Responses free capacity for queued requests.
    if (this.#queue.size > 0) this.#schedule();
  }

  readonly #visit = (id: BatchId, tag: number, body: Uint8Array): void => {
    // This client's ids are always numbers.
    const request = typeof id === 'number' ? this.#pending.take(id) : undefined;
    if (request === undefined) {
      this.#outdatedResponses++;
      return;
    }
    const { command, traffic } = request;
    if (traffic !== undefined) traffic.received += body.length;
    if (tag !== command.batch) {
      return this.#finish(request, new BodyMissingError(command.name, this.#place.address), undefined);
    }
    let response: unknown;
    try {
      response = command.response.decode(body);
    } catch (cause) {
      return this.#finish(request, this.#malformed(command, cause), undefined);
    }
    this.#finish(request, undefined, response);
  };

  #onEnd(status: Status): void {
    const code = status.code === StatusCode.OK ? StatusCode.UNAVAILABLE : status.code;
    const message = `the BatchCommands stream ended: ${status.message}`;
    // Reset the state first, because the callbacks below may send again.
    this.#epoch++;
    this.#stream = undefined;
    this.#blocked = false;
    for (const request of this.#pending.drain()) {
      this.#finish(request, this.#error(code, message, status.unsent !== true), undefined);
    }
    if (this.#queue.size > 0) this.#schedule();
  }

  /** Fails a queued or sent request. It ignores one that has completed or is about to. */
  #leave(request: PendingRequest, code: StatusCode, message: string): void {
    const sent = request.state === 'inFlight';
    if (sent) this.#pending.take(request.id);
    else if (request.state === 'queued') this.#queue.forget();
    else return;
    if (sent && this.#queue.size > 0) this.#schedule();
    this.#finish(request, this.#error(code, message, sent), undefined);
  }

  #finish(request: PendingRequest, error: TikvError | undefined, response: unknown): void {
    if (request.wheelHandle !== undefined) {
      this.#deps.wheel.remove(request.wheelHandle);
      request.wheelHandle = undefined;
    }
    removeAbortListener(request.signal, request);
    try {
      request.complete(error, response);
    } catch (thrown) {
      // One caller's exception must not prevent the delivery of other responses.
      this.#deps.logger.error('a callback of a store request threw', { error: thrown });
    }
  }

  #reject(done: SendDone<unknown>, error: TikvError): void {
    queueMicrotask(() => done(error, undefined));
  }

  #malformed(command: AnyCommand, cause: unknown): RpcError {
    return this.#error(StatusCode.INTERNAL, `malformed response to ${command.name}: ${textOf(cause)}`, true, cause);
  }

  #error(status: StatusCode, message: string, sent: boolean, cause?: unknown): RpcError {
    return failureAt(this.#place, status, message, sent, cause);
  }
}

/** Capacity of a client's deadline wheel. */
const maxWatched = 2 ** 20;

const deadlineText = 'the deadline passed';
