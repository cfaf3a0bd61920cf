import type { MemoryUse, SyncEngineSnapshot, SyncOrderedEngine } from '../engine.js';
import type { WriteBatch } from '../write-batch.js';
import { endToString } from './key-string.js';
import { KeyTable } from './key-table.js';
import { MemoryBatch } from './memory-batch.js';
import { TableReader } from './table-reader.js';

/** The options of `createMemoryEngine`. */
export interface MemoryEngineOptions {
  /** The names of the column families. @default ['default'] */
  readonly families?: readonly string[] | undefined;
  /**
   * Whether to copy values of up to 4 KiB into shared buffers, which saves an object per value. Reads then return views
   * of those buffers. Leave it off if several engines are given the same values.
   * @default false
   */
  readonly packValues?: boolean | undefined;
}

/**
 * An in-memory ordered engine with one sorted table per column family. Snapshots share its keys and values, so taking a
 * snapshot copies only each table's list of chunks.
 */
export class MemoryEngine extends TableReader implements SyncOrderedEngine {
  readonly isPersistent: boolean = false;
  readonly #tables: Map<string, KeyTable>;
  readonly #packValues: boolean | undefined;

  constructor(options: MemoryEngineOptions = {}, from?: MemoryEngine) {
    const tables = new Map<string, KeyTable>();
    for (const family of options.families ?? ['default'])
      tables.set(family, new KeyTable(from?.table(family), options.packValues));
    super(tables, 'engine');
    this.#tables = tables;
    this.#packValues = options.packValues;
  }

  get families(): readonly string[] {
    return [...this.#tables.keys()];
  }

  /** Returns an independent engine with the same contents. It is as cheap as a snapshot. */
  clone(): MemoryEngine {
    return new MemoryEngine({ families: this.families, packValues: this.#packValues }, this);
  }

  snapshot(): SyncEngineSnapshot {
    const frozen = new Map<string, KeyTable>();
    for (const family of this.#tables.keys()) frozen.set(family, new KeyTable(this.table(family)));
    return new TableReader(frozen, 'snapshot');
  }

  /**
   * Applies all operations in order, or none if any is invalid. There is no disk, so `durable` and `flush` have no
   * effect.
   */
  write(batch: WriteBatch | MemoryBatch): void {
    const { operations, sortKeys } = batch instanceof MemoryBatch ? batch : new MemoryBatch(batch);
    // Look up all families before the first change, so that an unknown one cannot leave the batch partly applied.
    for (const operation of operations) this.table(operation.family);
    for (const [i, operation] of operations.entries()) {
      const table = this.table(operation.family);
      switch (operation.kind) {
        case 'put':
          table.set(sortKeys[i]!, operation.value);
          break;
        case 'delete':
          table.delete(sortKeys[i]!);
          break;
        case 'deleteRange':
          table.deleteRange(sortKeys[i]!, endToString(operation.end));
          break;
      }
    }
    if (this.#packValues !== true) return;
    // A table would otherwise hold up to a thousand deleted values, of any size, until more is written.
    for (const { kind, family } of operations) if (kind === 'delete') this.table(family).release();
  }

  /** Returns the memory of a column family's keys and values, without those that only snapshots still hold. */
  memoryUse(family = 'default'): MemoryUse {
    return this.table(family).memoryUse;
  }

  flush(): void {
    this.assertOpen();
  }

  /** Does nothing, because the garbage collector frees deleted values. */
  reclaim(): void {
    this.assertOpen();
  }
}

/**
 * Creates an empty in-memory engine.
 *
 * @example
 * ```ts
 * const engine = createMemoryEngine();
 * engine.write(new WriteBatch().put(Buffer.from('a'), Buffer.from('1')));
 * const value = engine.get(Buffer.from('a'));
 * ```
 */
export function createMemoryEngine(options: MemoryEngineOptions = {}): MemoryEngine {
  return new MemoryEngine(options);
}
