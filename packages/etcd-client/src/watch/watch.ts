import { headerOf } from '../call/response-header.js';
import type { ResponseHeader, WithHeader } from '../call/response-header.js';
import type { KeyValue } from '../kv/key-value.js';
import { Fifo } from './fifo.js';
import type { WatchBatch } from './watch-position.js';

type Batch = WithHeader<WatchBatch>;

/**
 * An established watch, as an async iterator of batches. Every change is delivered once and in order, across
 * reconnections and member failures. It ends with `return`, `close`, its signal or the client's `close`.
 */
export interface Watch extends AsyncIterableIterator<WithHeader<WatchBatch>>, AsyncDisposable {
  /** Waits for the next batch. */
  next(): Promise<IteratorResult<WithHeader<WatchBatch>, undefined>>;
  /** Ends the watch, as leaving a `for await` loop does. */
  return(): Promise<IteratorResult<WithHeader<WatchBatch>, undefined>>;
  /** The first revision that has not been delivered yet. */
  readonly position: bigint;
  /**
   * The first revision that the consumer has not finished with. It moves past a batch only when the next one is
   * requested, so a new watch with this as `from` repeats the batch that was being handled when the loop threw or was left.
   */
  readonly resumeFrom: bigint;
  /**
   * The ID of the cluster that the revisions belong to, or 0 until a response has named it. Pass it with `from` when
   * you resume.
   */
  readonly clusterId: bigint;
  /** The header of the response with which a member last created the watch. It changes when the watch resumes. */
  readonly header: ResponseHeader;
  /** Whether a member is serving the watch. It is false during an outage, and after the watch has ended. */
  readonly connected: boolean;
  /** Ends the watch. Idempotent. */
  close(): void;
}

type Waiter = {
  readonly resolve: (result: IteratorResult<Batch, undefined>) => void;
  readonly reject: (reason: unknown) => void;
};

export interface WatchQueueEvents {
  /** Called when the consumer has emptied the buffer. */
  onDrained(): void;
  /** Called when the consumer closes the watch. */
  onClosed(): void;
}

/** The buffer between the stream and the consumer of one watch. */
export class WatchQueue implements Watch {
  #batches = new Fifo<Batch>();
  readonly #waiters: Waiter[] = [];
  readonly #events: WatchQueueEvents;
  #bytes = 0;
  #position = 0n;
  #resumeFrom = 0n;
  #clusterId = 0n;
  #header = headerOf({ header: undefined });
  #connected = false;
  #over: { readonly failure?: { readonly reason: unknown } } | undefined;
  /** Called once, when the watch is closed or fails. */
  onOver: (reason: unknown) => void = () => {};

  constructor(events: WatchQueueEvents) {
    this.#events = events;
  }

  get position(): bigint {
    return this.#position;
  }

  get resumeFrom(): bigint {
    return this.#resumeFrom;
  }

  get clusterId(): bigint {
    return this.#clusterId;
  }

  get header(): ResponseHeader {
    return this.#header;
  }

  get connected(): boolean {
    return this.#connected && this.#over === undefined;
  }

  noteConnected(connected: boolean): void {
    this.#connected = connected;
  }

  /** Records that a member has created the watch. Only the first call sets the start position. */
  begin(position: bigint, header: ResponseHeader): void {
    this.#header = header;
    if (this.#position !== 0n) return;
    this.#position = position;
    this.#resumeFrom = position;
  }

  /** Records the cluster ID of a response. Only the first ID that is not 0 is kept. */
  noteCluster(clusterId: bigint): void {
    if (this.#clusterId === 0n) this.#clusterId = clusterId;
  }

  /** The memory of the buffered batches. */
  get bytes(): number {
    return this.#bytes;
  }

  push(batch: Batch): void {
    if (this.#over !== undefined) return;
    const waiter = this.#waiters.shift();
    if (waiter === undefined) {
      this.#batches.push(batch);
      this.#bytes += sizeOf(batch);
    } else {
      this.#position = batch.revision + 1n;
      waiter.resolve({ done: false, value: batch });
    }
  }

  /** Fails the watch. The consumer receives the buffered batches first, and then the error. */
  fail(reason: unknown): void {
    if (this.#over !== undefined) return;
    this.#over = { failure: { reason } };
    this.onOver(reason);
    const [first, ...others] = this.#waiters.splice(0);
    first?.reject(reason);
    if (first !== undefined) this.#over = {};
    for (const { resolve } of others) resolve({ done: true, value: undefined });
  }

  next(): Promise<IteratorResult<Batch, undefined>> {
    this.#resumeFrom = this.#position;
    const batch = this.#batches.shift();
    if (batch !== undefined) {
      this.#bytes -= sizeOf(batch);
      this.#position = batch.revision + 1n;
      if (this.#batches.length === 0) this.#events.onDrained();
      return Promise.resolve({ done: false, value: batch });
    }
    const over = this.#over;
    if (over === undefined) return new Promise((resolve, reject) => this.#waiters.push({ resolve, reject }));
    this.#over = {};
    if (over.failure !== undefined) return Promise.reject(over.failure.reason as Error);
    return Promise.resolve({ done: true, value: undefined });
  }

  close(): void {
    this.#batches = new Fifo();
    this.#bytes = 0;
    const first = this.#over === undefined;
    this.#over = {};
    if (first) {
      this.#events.onClosed();
      this.onOver(undefined);
    }
    for (const { resolve } of this.#waiters.splice(0)) resolve({ done: true, value: undefined });
  }

  return(): Promise<IteratorResult<Batch, undefined>> {
    this.close();
    return Promise.resolve({ done: true, value: undefined });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }
}

/** The object overhead of a batch and its header, on 64-bit V8. */
const batchOverheadBytes = 448;
/** The object overhead of a key-value pair on 64-bit V8: two `Uint8Array`s with a buffer each, and four `bigint`s. */
const pairOverheadBytes = 768;

function sizeOf({ events }: Batch): number {
  const pairBytes = (pair: KeyValue | undefined): number =>
    pair === undefined ? 0 : pairOverheadBytes + pair.key.length + pair.value.length;
  return events.reduce((bytes, { kv, previous }) => bytes + pairBytes(kv) + pairBytes(previous), batchOverheadBytes);
}
