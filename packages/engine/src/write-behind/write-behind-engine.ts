import type {
  Awaitable,
  EngineRange,
  EngineSnapshot,
  IterateOptions,
  OrderedEngine,
  PairVisitor,
  WriteOptions,
} from '../engine.js';
import { keyToString } from '../memory/key-string.js';
import { WriteBatch } from '../write-batch.js';
import { LateSnapshot } from './late-snapshot.js';
import { Layer } from './layer.js';
import type { PointOperation } from './layer.js';

/** The options of `WriteBehindEngine`. */
export interface WriteBehindOptions {
  /** The source of timers, such as any clock from `@tikv-client/runtime`. */
  readonly clock: { setTimer(ms: number, fn: () => void): { cancel(): void } };
  /** The longest time that changes accumulate, in milliseconds. @default 100 */
  readonly intervalMs?: number | undefined;
  /** The number of accumulated changes that triggers a write. Reaching 4 MiB also does. @default 1000 */
  readonly operations?: number | undefined;
}

/**
 * A layer (the accumulated changes that go to the underlying engine as one batch) is written once it reaches this many
 * bytes.
 */
const layerBytes = 4 * 1024 * 1024;
/** Backpressure: writes wait for the disk once this many layers are queued. */
const maxLayers = 4;

/** One operation on the underlying engine. Steps run in order, one at a time. */
interface Step {
  /** The step's changes, which reads consult until it has completed. */
  readonly layer: Layer | undefined;
  readonly run: () => Awaitable<void>;
}

/**
 * An engine wrapper that acknowledges writes immediately, and passes them to the underlying engine in batches. Use it
 * if you replay your own write-ahead log after a crash. A write waits for the underlying engine only if it is durable,
 * deletes a range, or finds too many batches queued.
 *
 * The guarantees of `OrderedEngine` hold. Reads see every write, a crash loses only the newest whole batches, and a
 * durable write is on disk when it completes.
 */
export class WriteBehindEngine implements OrderedEngine {
  readonly #engine: OrderedEngine;
  readonly #clock: WriteBehindOptions['clock'];
  readonly #intervalMs: number;
  readonly #operations: number;
  #open = new Layer();
  /** Oldest first. */
  #steps: Step[] = [];
  #writing: Promise<void> | undefined;
  #timer: { cancel(): void } | undefined;
  #failure: { readonly error: unknown } | undefined;
  #closing: Promise<void> | undefined;

  constructor(engine: OrderedEngine, { clock, intervalMs = 100, operations = 1_000 }: WriteBehindOptions) {
    this.#engine = engine;
    this.#clock = clock;
    this.#intervalMs = intervalMs;
    this.#operations = operations;
  }

  get families(): readonly string[] {
    return this.#engine.families;
  }

  get isPersistent(): boolean {
    return this.#engine.isPersistent;
  }

  get(key: Uint8Array, family?: string): Awaitable<Uint8Array | undefined> {
    const found = this.getMany([key], family);
    return found instanceof Promise ? found.then(([value]) => value) : found[0];
  }

  getMany(keys: readonly Uint8Array[], family = 'default'): Awaitable<(Uint8Array | undefined)[]> {
    this.#assertOpen();
    const found = keys.map((key) => this.#find(keyToString(key), family));
    const missing = keys.filter((_key, place) => found[place] === undefined);
    if (missing.length === keys.length) return this.#engine.getMany(keys, family);
    if (missing.length === 0) return found.map((operation) => valueOf(operation!));
    return this.#complete(found, missing, family);
  }

  async iterate(options: IterateOptions, visit: PairVisitor): Promise<void> {
    await this.#drain();
    await this.#engine.iterate(options, visit);
  }

  async countKeys(range?: EngineRange, family?: string): Promise<number> {
    await this.#drain();
    return this.#engine.countKeys(range, family);
  }

  async approximateSize(range?: EngineRange, family?: string): Promise<number> {
    await this.#drain();
    return this.#engine.approximateSize(range, family);
  }

  snapshot(): EngineSnapshot {
    this.#assertOpen();
    if (this.#open.size === 0 && this.#steps.length === 0) return this.#engine.snapshot();
    return new LateSnapshot(
      new Promise((resolve, reject) => {
        this.#seal();
        // Queue the taking of the snapshot, so that it includes earlier writes and excludes later ones.
        this.#add({ layer: undefined, run: () => resolve(this.#engine.snapshot()) });
        this.#writing!.catch(reject);
      }),
    );
  }

  write(batch: WriteBatch, { durable = false }: WriteOptions = {}): Awaitable<void> {
    this.#assertOpen();
    if (this.#failure !== undefined) throw this.#failure.error;
    const { operations } = batch;
    const { families } = this.#engine;
    const isSimple = operations.every(({ kind, family }) => kind !== 'deleteRange' && families.includes(family));
    if (isSimple) {
      for (const operation of operations) this.#open.add(operation as PointOperation);
      if (this.#open.size >= this.#operations || this.#open.bytes >= layerBytes) this.#seal();
      else if (this.#open.size > 0) this.#timer ??= this.#clock.setTimer(this.#intervalMs, () => this.#seal());
      if (durable) return this.flush();
      return this.#steps.length >= maxLayers ? this.#drain() : undefined;
    }
    return this.#writeThrough(batch, durable);
  }

  async flush(): Promise<void> {
    await this.#drain();
    await this.#engine.flush();
  }

  async reclaim(): Promise<void> {
    await this.#drain();
    await this.#engine.reclaim();
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#seal();
    try {
      await this.#writing;
    } finally {
      await this.#engine.close();
    }
  }

  /** The newest change to a key that may not have reached the underlying engine. */
  #find(name: string, family: string): PointOperation | undefined {
    let found = this.#open.find(name, family);
    for (let place = this.#steps.length - 1; found === undefined && place >= 0; place -= 1) {
      found = this.#steps[place]!.layer?.find(name, family);
    }
    return found;
  }

  /**
   * Reads the keys that no layer has from a snapshot of the underlying engine, taken now. Without the snapshot, the
   * result could mix the values in `found` with values from a later batch.
   */
  async #complete(
    found: readonly (PointOperation | undefined)[],
    missing: readonly Uint8Array[],
    family: string,
  ): Promise<(Uint8Array | undefined)[]> {
    const snapshot = this.#engine.snapshot();
    try {
      const values = (await snapshot.getMany(missing, family)).values();
      return found.map((operation) => (operation === undefined ? values.next().value : valueOf(operation)));
    } finally {
      snapshot.close();
    }
  }

  /** Passes a batch to the underlying engine, which handles range deletions and rejects unknown families. */
  async #writeThrough(batch: WriteBatch, durable: boolean): Promise<void> {
    this.#seal();
    await new Promise<void>((resolve, reject) => {
      const run = async (): Promise<void> => {
        try {
          await this.#engine.write(batch);
          resolve();
        } catch (error) {
          // A rejected batch writes nothing, so later steps can continue.
          reject(error as Error);
        }
      };
      this.#add({ layer: undefined, run });
      this.#writing!.catch(reject);
    });
    if (durable) await this.flush();
  }

  /** Queues the accumulated changes for writing. */
  #seal(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    const layer = this.#open;
    if (layer.size === 0) return;
    this.#open = new Layer();
    this.#add({ layer, run: () => this.#engine.write(layer.writeTo(new WriteBatch())) });
  }

  #add(step: Step): void {
    this.#steps.push(step);
    if (this.#writing !== undefined) return;
    const writing = this.#writeAll();
    this.#writing = writing;
    // The next write reports the failure.
    writing.catch(() => undefined);
  }

  async #writeAll(): Promise<void> {
    try {
      for (let step = this.#steps[0]; step !== undefined; step = this.#steps[0]) {
        await step.run();
        this.#steps.shift();
      }
      this.#writing = undefined;
    } catch (error) {
      // The unwritten steps stay queued, so reads still see their changes.
      this.#failure = { error };
      throw error;
    }
  }

  /** Resolves when all earlier writes have reached the underlying engine. */
  async #drain(): Promise<void> {
    this.#assertOpen();
    this.#seal();
    await this.#writing;
  }

  #assertOpen(): void {
    if (this.#closing !== undefined) throw new Error('the engine is closed');
  }
}

function valueOf(operation: PointOperation): Uint8Array | undefined {
  return operation.kind === 'put' ? operation.value : undefined;
}
