import type { Backoffer } from '@tikv-client/backoff';
import { backoffKinds } from '@tikv-client/backoff';
import type { Region } from '@tikv-client/region-cache';
import { itemsAtOnce } from '../decide/response-size.js';
import type { Regroup } from '../region-message.js';
import { PlainAbortSignal, addAbortListener, removeAbortListener } from '@tikv-client/runtime';
import { newBackoffer } from '../backoff.js';
import { regroup } from '../region-message.js';
import type { RequesterParts } from '../requester-parts.js';

/** The options that all batches of one job pass to their calls. */
export interface BatchContext {
  readonly region: Region;
  readonly deadline: number;
  readonly signal: AbortSignal | undefined;
  readonly backoffer: () => Backoffer;
  /** `SendOptions.items`. */
  readonly items: number | undefined;
}

/**
 * Many items to send in batches. A batch holds items of one region, up to `maxItems` and `maxBytes`, and a larger item
 * is sent alone. Requests are built lazily, so the extra memory is bounded by `concurrency` batches plus one partly
 * filled batch per region.
 */
export interface ShardJob {
  readonly count: number;
  readonly key: (index: number) => Uint8Array;
  readonly bytes: (index: number) => number;
  /** Items that are left out, for example duplicates. */
  readonly skip?: ((index: number) => boolean) | undefined;
  readonly maxItems: number;
  readonly maxBytes: number;
  /**
   * Whether responses have a value for each item. Batches are then sized by the region's recent value sizes.
   * @default false
   */
  readonly readsValues?: boolean | undefined;
  /** Batches in flight. @default the requester's `batchConcurrency` */
  readonly concurrency?: number | undefined;
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
  /** Sends all batches even if one fails, and then throws the first failure. @default false */
  readonly independent?: boolean | undefined;
  /**
   * Creates the backoffer that all batches share. Each batch that must retry uses a clone, so its delays grow
   * independently.
   * @default the requester's budget
   */
  readonly newBackoffer?: ((signal: AbortSignal | undefined) => Backoffer) | undefined;
  /** Sends one batch. If it resolves to `regroup`, as `sendToRegion` does, the items are located again. */
  readonly send: (indexes: readonly number[], context: BatchContext) => Promise<unknown>;
}

/**
 * Number of partly filled batches whose regions are checked for a key before the cache is. This is faster, because the
 * cache must convert each key to a string.
 */
const nearBatches = 8;

/** Yield to the event loop after this many items, so that their requests are sent and other calls can run. */
const itemsPerTurn = 4096;

interface OpenBatch {
  readonly region: Region;
  indexes: number[];
  bytes: number;
}

/**
 * Runs a job. Unless its batches are independent, the first failure stops it and cancels those in flight. That failure
 * is thrown once all batches have finished.
 */
export async function runShards(job: ShardJob, parts: RequesterParts): Promise<void> {
  job.signal?.throwIfAborted();
  const run = new ShardRun(job, parts);
  const { signal, independent } = job;
  if (signal === undefined || independent === true) return run.run();
  // A listener is several times cheaper than `AbortSignal.any`. Even a small transaction with keys in two regions takes
  // this path.
  addAbortListener(signal, run);
  try {
    await run.run();
  } finally {
    removeAbortListener(signal, run);
  }
}

class ShardRun {
  readonly #job: ShardJob;
  readonly #parts: RequesterParts;
  /**
   * Cancels all batches at the first failure or when the caller aborts. Independent batches use only the caller's
   * signal.
   */
  readonly #abort: PlainAbortSignal | undefined;
  readonly #signal: AbortSignal | undefined;
  readonly #concurrency: number;
  readonly #running = new Set<Promise<void>>();
  #backoffer: Backoffer | undefined;
  #failure: { readonly error: unknown } | undefined;

  constructor(job: ShardJob, parts: RequesterParts) {
    this.#job = job;
    this.#parts = parts;
    this.#abort = job.independent === true ? undefined : new PlainAbortSignal();
    this.#signal = this.#abort ?? job.signal;
    this.#concurrency = job.concurrency ?? parts.options.batchConcurrency;
  }

  /** The caller's signal was aborted. */
  handleEvent(): void {
    this.#abort?.abort(this.#job.signal?.reason);
  }

  async run(): Promise<void> {
    try {
      const whenFull = (region: Region, indexes: number[]): Promise<void> | undefined => {
        if (this.#running.size >= this.#concurrency) return this.#launchLater(region, indexes);
        this.#launch(region, indexes);
        return undefined;
      };
      await this.#group(undefined, whenFull, () => this.#newBackoffer());
    } catch (error) {
      this.#fail(error);
    }
    await Promise.all(this.#running);
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /**
   * Groups all items, or those of `part`, by region. Passes each batch to `full` once it is full, and the rest at the
   * end.
   */
  async #group(
    part: readonly number[] | undefined,
    full: (region: Region, indexes: number[]) => Promise<void> | undefined,
    backoffer: () => Backoffer,
  ): Promise<void> {
    const { cache, clock } = this.#parts;
    const { key, bytes, skip, maxItems, maxBytes } = this.#job;
    const count = part?.length ?? this.#job.count;
    let now = clock.monotonic();
    const open = new Map<Region, OpenBatch>();
    const near: OpenBatch[] = [];
    for (let position = 0; position < count; position += 1) {
      if (position > 0 && position % itemsPerTurn === 0) {
        await new Promise<void>((resolve) => clock.nextTurn(resolve));
        now = clock.monotonic();
        if (this.#stopped) return;
      }
      const index = part?.[position] ?? position;
      if (skip?.(index) === true) continue;
      const at = key(index);
      let batch = batchOf(near, at);
      if (batch === undefined) {
        let region = cache.tryLocate(at, now);
        if (region === undefined) {
          region = await this.#locate(at, backoffer);
          now = clock.monotonic();
        }
        if (this.#stopped) return;
        batch = open.get(region);
        if (batch === undefined) {
          batch = { region, indexes: [], bytes: 0 };
          open.set(region, batch);
        }
        near[(open.size - 1) % nearBatches] = batch;
      }
      const size = bytes(index);
      if (batch.indexes.length >= maxItems || (batch.indexes.length > 0 && batch.bytes + size > maxBytes)) {
        const ready = batch.indexes;
        batch.indexes = [];
        batch.bytes = 0;
        const capacity = full(batch.region, ready);
        if (capacity !== undefined) {
          await capacity;
          now = clock.monotonic();
          if (this.#stopped) return;
        }
      }
      batch.indexes.push(index);
      batch.bytes += size;
    }
    for (const [region, batch] of open) {
      if (batch.indexes.length === 0) continue;
      const capacity = full(region, batch.indexes);
      if (capacity !== undefined) await capacity;
    }
  }

  async #locate(key: Uint8Array, backoffer: () => Backoffer): Promise<Region> {
    const { deadline } = this.#job;
    return this.#parts.cache.locateForScan(key, {
      deadline,
      signal: this.#signal,
      retry: async (reason) => backoffer().backoff(backoffKinds.pdRpc, reason),
    });
  }

  async #launchLater(region: Region, indexes: number[]): Promise<void> {
    while (this.#running.size >= this.#concurrency) await Promise.race(this.#running);
    this.#launch(region, indexes);
  }

  #launch(region: Region, indexes: number[]): void {
    if (this.#stopped) return;
    const over = (): void => void this.#running.delete(running);
    const running = this.#runBatch(region, indexes).then(over, (error: unknown) => {
      this.#fail(error);
      over();
    });
    this.#running.add(running);
  }

  get #stopped(): boolean {
    return this.#failure !== undefined && this.#abort !== undefined;
  }

  /** Sends one batch. Regrouped items stay in the same concurrency slot, however often a region splits. */
  async #runBatch(region: Region, indexes: number[]): Promise<void> {
    const { deadline, send, readsValues } = this.#job;
    let backoffer: Backoffer | undefined;
    const own = (): Backoffer => (backoffer ??= this.#newBackoffer().clone());
    const queue: { region: Region; indexes: number[] }[] = [{ region, indexes }];
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      if (this.#stopped) return;
      const { region: its } = next;
      let { indexes: part } = next;
      const items = readsValues === true ? itemsAtOnce(part.length, its.valueBytes) : undefined;
      if (items !== undefined && items < part.length) {
        queue.unshift({ region: its, indexes: part.slice(items) });
        part = part.slice(0, items);
      }
      const context: BatchContext = { region: its, deadline, signal: this.#signal, backoffer: own, items };
      const outcome = (await send(part, context)) as Regroup | undefined;
      if (outcome !== regroup) continue;
      const queueUp = (other: Region, indexes: number[]): undefined => void queue.push({ region: other, indexes });
      // Use this batch's own backoffer. A hundred batches that wait for PD would exhaust a shared budget a hundred
      // times as fast.
      await this.#group(part, queueUp, own);
    }
  }

  #newBackoffer(): Backoffer {
    const { deadline, newBackoffer: own } = this.#job;
    this.#backoffer ??= own?.(this.#signal) ?? newBackoffer(this.#parts, deadline, this.#signal);
    return this.#backoffer;
  }

  #fail(error: unknown): void {
    if (this.#failure !== undefined) return;
    // The abort fails the other batches. The caller gets the first failure, or its own abort reason.
    this.#failure = { error: this.#job.signal?.aborted === true ? this.#job.signal.reason : error };
    this.#abort?.abort(error);
  }
}

/** The batch among `near` whose region contains the key. */
function batchOf(near: readonly OpenBatch[], key: Uint8Array): OpenBatch | undefined {
  for (const batch of near) if (batch.region.valid && batch.region.holds(key)) return batch;
  return undefined;
}
