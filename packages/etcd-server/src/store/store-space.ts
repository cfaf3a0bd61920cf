import { WriteBatch } from '@tikv-client/engine';
import type {
  Awaitable,
  EngineReader,
  IterateOptions,
  MemoryUse,
  OrderedEngine,
  PairVisitor,
  WriteOperation,
} from '@tikv-client/engine';
import type { NextTurn } from './work-in-turns.js';

/** The column families of a store. */
export const storeFamilies = ['key', 'lease', 'auth', 'alarm', 'meta'] as const;
export type StoreFamily = (typeof storeFamilies)[number];

const secondNames: Readonly<Record<StoreFamily, string>> = {
  key: 'key-2',
  lease: 'lease-2',
  auth: 'auth-2',
  alarm: 'alarm-2',
  meta: 'meta-2',
};

const placeFamily = 'place';
const placeKey = Buffer.from('place');

/**
 * The column families that the engine of an `EtcdStore` must have. There are two sets, so that a snapshot can be
 * restored beside the current state and then replace it atomically.
 */
export const engineFamilies: readonly string[] = [...familiesAt(0), ...familiesAt(1), placeFamily];

/** The number of operations written per event-loop iteration, which is about 10 ms of work. */
const operationsPerTurn = 5_000;

/** Read access to a store's column families. */
export interface SpaceReader {
  getMany(keys: readonly Uint8Array[], family: StoreFamily): Awaitable<(Uint8Array | undefined)[]>;
  iterate(options: IterateOptions & { readonly family: StoreFamily }, visit: PairVisitor): Awaitable<void>;
}

export interface SpaceSnapshot extends SpaceReader {
  close(): void;
}

/** A space: one of the two sets of column families in which an engine can hold a store. */
export class StoreSpace implements SpaceReader {
  readonly #engine: OrderedEngine;
  readonly #slot: 0 | 1;
  #writing: Promise<void> | undefined;

  private constructor(engine: OrderedEngine, slot: 0 | 1) {
    this.#engine = engine;
    this.#slot = slot;
  }

  /** Opens the active space. */
  static async open(engine: OrderedEngine): Promise<StoreSpace> {
    const slot = await engine.get(placeKey, placeFamily);
    return new StoreSpace(engine, slot?.[0] === 1 ? 1 : 0);
  }

  /** Whether the engine is on disk, and therefore asynchronous. */
  get isPersistent(): boolean {
    return this.#engine.isPersistent;
  }

  /** The memory that the engine holds for this space. It leaves out a snapshot that is being restored beside it. */
  get memoryUse(): MemoryUse {
    let [heapBytes, externalBytes] = [0, 0];
    for (const family of storeFamilies) {
      const use = this.#engine.memoryUse?.(familyAt(this.#slot, family));
      heapBytes += use?.heapBytes ?? 0;
      externalBytes += use?.externalBytes ?? 0;
    }
    return { heapBytes, externalBytes };
  }

  get other(): StoreSpace {
    return new StoreSpace(this.#engine, this.#slot === 0 ? 1 : 0);
  }

  getMany(keys: readonly Uint8Array[], family: StoreFamily): Awaitable<(Uint8Array | undefined)[]> {
    return this.#engine.getMany(keys, familyAt(this.#slot, family));
  }

  iterate(options: IterateOptions & { readonly family: StoreFamily }, visit: PairVisitor): Awaitable<void> {
    return iterateAt(this.#engine, this.#slot, options, visit);
  }

  snapshot(): SpaceSnapshot {
    const snapshot = this.#engine.snapshot();
    return {
      getMany: (keys, family) => snapshot.getMany(keys, familyAt(this.#slot, family)),
      iterate: (options, visit) => iterateAt(snapshot, this.#slot, options, visit),
      close: () => snapshot.close(),
    };
  }

  /** An empty batch for this space. */
  batch(): SpaceBatch {
    return new SpaceBatch(this.#slot);
  }

  write({ operations }: SpaceBatch, options?: { readonly durable: boolean }): Awaitable<void> {
    return this.#engine.write(operations, options);
  }

  /**
   * Set while the engine holds only part of a batch. It resolves when the batch is complete, and rejects if it fails.
   */
  get writing(): Promise<void> | undefined {
    return this.#writing;
  }

  /**
   * Like `write`, but splits a large batch and yields to the event loop between the parts. Records (the stored
   * revisions of keys) are written first. The last part has everything else, including the `StoreStatus`. After a
   * crash, records that are newer than the stored status's revision therefore belong to an incomplete batch.
   */
  writeInTurns(batch: SpaceBatch, nextTurn: NextTurn): Awaitable<void> {
    const { operations } = batch.operations;
    if (operations.length <= operationsPerTurn) return this.write(batch);
    this.#writing = this.#writeParts(operations, nextTurn).then(() => (this.#writing = undefined));
    return this.#writing;
  }

  async #writeParts(operations: readonly WriteOperation[], nextTurn: NextTurn): Promise<void> {
    const records = familyAt(this.#slot, 'key');
    const last = new WriteBatch();
    let part = new WriteBatch();
    for (const operation of operations) {
      const isRecord = operation.kind === 'put' && operation.family === records;
      (isRecord ? part : last).operations.push(operation);
      if (part.operations.length < operationsPerTurn) continue;
      await this.#engine.write(part);
      await nextTurn();
      part = new WriteBatch();
    }
    last.operations.unshift(...part.operations);
    await this.#engine.write(last);
  }

  /** Deletes the contents of this space, such as an incomplete snapshot or the previous state. */
  async clear(): Promise<void> {
    const batch = new WriteBatch();
    for (const family of familiesAt(this.#slot)) {
      let isEmpty = true;
      await this.#engine.iterate({ family }, () => {
        isEmpty = false;
        return false;
      });
      if (!isEmpty) batch.deleteRange(new Uint8Array(0), new Uint8Array(0), family);
    }
    if (!batch.isEmpty) await this.#engine.write(batch);
  }

  /** Makes this the active space. Resolves when that and all earlier writes are durable. */
  async activate(): Promise<void> {
    const batch = new WriteBatch().put(placeKey, Uint8Array.of(this.#slot), placeFamily);
    await this.#engine.write(batch, { durable: true });
  }
}

/** Changes that are written together. */
export class SpaceBatch {
  readonly operations = new WriteBatch();
  readonly #slot: 0 | 1;

  constructor(slot: 0 | 1) {
    this.#slot = slot;
  }

  put(family: StoreFamily, key: Uint8Array, value: Uint8Array): void {
    this.operations.put(key, value, familyAt(this.#slot, family));
  }

  delete(family: StoreFamily, key: Uint8Array): void {
    this.operations.delete(key, familyAt(this.#slot, family));
  }
}

function iterateAt(
  reader: EngineReader,
  slot: 0 | 1,
  options: IterateOptions & { readonly family: StoreFamily },
  visit: PairVisitor,
): Awaitable<void> {
  return reader.iterate({ ...options, family: familyAt(slot, options.family) }, visit);
}

function familiesAt(slot: 0 | 1): string[] {
  return storeFamilies.map((family) => familyAt(slot, family));
}

function familyAt(slot: 0 | 1, family: StoreFamily): string {
  return slot === 0 ? family : secondNames[family];
}
