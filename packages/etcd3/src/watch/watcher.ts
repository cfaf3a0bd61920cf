import { DeadlineExceededError, EtcdError as ClientEtcdError } from '@tikv-client/etcd-client';
import type { ResponseHeader, Watch, WatchBatch, WithHeader } from '@tikv-client/etcd-client';
import { castGrpcErrorMessage, fromClientError } from '../call/cast-error.js';
import type { Connection } from '../call/connection.js';
import { Emitter } from '../emitter.js';
import { GRPCUnavailableError } from '../errors.js';
import type { EtcdError } from '../errors.js';
import { toKeyOrRange } from '../kv/keys.js';
import { FilterType } from '../rpc/enums.js';
import { int64 } from '../rpc/fields.js';
import { fromHeader, fromKeyValue } from '../rpc/kv-conversion.js';
import type { IKeyValue } from '../rpc/kv-messages.js';
import type { IEvent, IWatchCreateRequest, IWatchRequest, IWatchResponse } from '../rpc/watch-messages.js';

interface WatcherEvents {
  connecting: [request: IWatchCreateRequest & IWatchRequest];
  connected: [response: IWatchResponse];
  /** An outage has begun. The watch resumes by itself. */
  disconnected: [error: EtcdError];
  /** A batch of events, after their `put` and `delete` events. It is never empty. */
  data: [response: IWatchResponse];
  put: [kv: IKeyValue, previous?: IKeyValue];
  delete: [kv: IKeyValue, previous?: IKeyValue];
  /** The watcher was cancelled, or the client was closed. */
  end: [];
  /** The watch cannot continue without missing events, or etcd rejected it. No event follows. Without a listener, it is a warning. */
  error: [error: EtcdError];
}

export const watchContext = { service: 'Watch', method: 'watch', isStream: true } as const;

/**
 * A watch. It delivers every change once and in order, across reconnections, or else emits `error`. Its other events are
 * `connecting`, `connected`, `disconnected`, `put`, `delete`, `data` and `end`.
 */
export class Watcher extends Emitter<WatcherEvents> {
  /** The request. Its `start_revision` follows the delivered events, and changing it has no effect. */
  readonly request: IWatchCreateRequest;
  readonly #connection: Connection;
  readonly #prefixLength: number;
  readonly #id: string;
  readonly #cancelled = new AbortController();
  #watch: Watch | undefined;
  #isOver = false;

  constructor(connection: Connection, namespace: Buffer, request: IWatchCreateRequest) {
    super();
    this.request = request;
    this.#connection = connection;
    this.#prefixLength = namespace.length;
    this.#id = String(connection.watchCount++);
    this.#run().catch((error: unknown) => this.#finish(error));
  }

  /** An ID that is unique within the client, or `null` while the watcher is not connected. */
  get id(): string | null {
    return this.#watch?.connected === true ? this.#id : null;
  }

  /**
   * Returns the revision from which a new watcher would continue this one, or `null` if it is not known yet. As in
   * `etcd3`, it is a decimal string despite its declared type.
   */
  lastRevision(): number | null {
    return (this.request.start_revision ?? null) as number | null;
  }

  /** Stops the watcher, and resolves after its `end` event. */
  async cancel(): Promise<void> {
    this.#cancelled.abort();
    // Let the caller add a listener for `end`.
    await Promise.resolve();
    this.#finish(undefined);
  }

  async #run(): Promise<void> {
    let watch: Watch | undefined;
    // Watchers connect in the order of their creation, as in `etcd3`.
    while (watch === undefined) watch = await this.#connection.inSeries(() => this.#connect());
    // The caller of `create` adds its listeners after an `await`, and replayed events may have arrived already.
    await new Promise<void>((resolve) => this.#connection.clock.nextTurn(resolve));
    for await (const batch of watch) this.#deliver(batch);
  }

  /** Returns `undefined` if no member has responded in time. */
  async #connect(): Promise<Watch | undefined> {
    const { request } = this;
    const { signal } = this.#cancelled;
    signal.throwIfAborted();
    const client = this.#connection.clientForStream(watchContext);
    this.notify('connecting', request);
    const [filter] = request.filters ?? [];
    try {
      this.#watch = await client.watch(toKeyOrRange(request), {
        from: int64(request.start_revision, 'the start revision'),
        previous: request.prev_kv,
        only: filter === undefined ? undefined : filter === FilterType.Nodelete ? 'put' : 'delete',
        progress: true,
        signal,
        onConnectionChange: (_connected, cause) => this.#onConnectionChange(cause),
      });
    } catch (error) {
      if (!(error instanceof DeadlineExceededError)) throw error;
      this.notify('disconnected', new GRPCUnavailableError(`14 UNAVAILABLE: ${error.message}`, { cause: error }));
      return undefined;
    }
    signal.throwIfAborted();
    this.#onConnected(this.#watch);
    return this.#watch;
  }

  #onConnectionChange(outage: Error | undefined): void {
    if (this.#watch === undefined) return;
    if (outage !== undefined) return this.notify('disconnected', fromClientError(outage, 'Watch'));
    this.notify('connecting', this.request);
    this.#onConnected(this.#watch);
  }

  #onConnected({ position, header }: Watch): void {
    this.request.start_revision = String(position);
    this.notify('connected', { ...this.#response(header, []), created: true });
  }

  #deliver({ events, header, revision }: WithHeader<WatchBatch>): void {
    const converted = events.map(({ type, kv, previous }): IEvent => ({
      type: type === 'put' ? 'Put' : 'Delete',
      kv: fromKeyValue(kv, this.#prefixLength),
      prev_kv: fromKeyValue(previous, this.#prefixLength),
    }));
    const { signal } = this.#cancelled;
    for (const { type, kv, prev_kv } of converted) {
      signal.throwIfAborted();
      this.notify(type === 'Put' ? 'put' : 'delete', kv, prev_kv);
    }
    signal.throwIfAborted();
    this.request.start_revision = String(revision + 1n);
    // The client requests progress every few seconds, and programs take `data` to mean that something has changed.
    if (events.length === 0) return;
    // While a watch catches up, etcd's header is ahead of the events. A program that resumed after it would miss some.
    this.notify('data', this.#response({ ...header, revision }, converted));
  }

  #response(header: ResponseHeader, events: IEvent[]): IWatchResponse {
    const state = { created: false, canceled: false, compact_revision: '0', cancel_reason: '', fragment: false };
    return { events, header: fromHeader(header), watch_id: this.#id, ...state };
  }

  #finish(error: unknown): void {
    if (this.#isOver) return;
    this.#isOver = true;
    if (this.#cancelled.signal.aborted || this.#connection.isClosed) return this.notify('end');
    const failure =
      error instanceof ClientEtcdError
        ? Object.assign(castGrpcErrorMessage(`Watcher canceled: ${error.text}`), { cause: error })
        : fromClientError(error, 'Watch');
    if (this.listenerCount('error') > 0) this.notify('error', failure);
    else this.#connection.warnings.deadWatch(this.request.key, failure);
  }
}
