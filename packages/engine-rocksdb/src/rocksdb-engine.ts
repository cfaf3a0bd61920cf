import type {
  EngineRange,
  EngineSnapshot,
  IterateOptions,
  OrderedEngine,
  PairVisitor,
  WriteBatch,
  WriteOperation,
  WriteOptions,
} from '@tikv-client/engine';
import { forceBottommostLevel } from './binding.js';
import type { RocksDbDatabase } from './binding.js';
import { throwEngineError } from './engine-error.js';
import type { FamilyKeys } from './family-keys.js';
import { flushBatch } from './flush-batch.js';
import type { LogSync } from './log-sync.js';
import { GroupedReads } from './grouped-reads.js';
import { RowSize } from './read-rows.js';
import { RocksDbSnapshot } from './rocksdb-snapshot.js';

interface PendingWrite {
  readonly operations: readonly WriteOperation[];
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** A disk engine on RocksDB. Create it with `openRocksDbEngine`. */
export class RocksDbEngine implements OrderedEngine {
  readonly isPersistent = true;
  readonly #db: RocksDbDatabase;
  readonly #log: LogSync;
  readonly #families: FamilyKeys;
  readonly #rowSize = new RowSize();
  readonly #reads: GroupedReads;
  #pending: PendingWrite[] = [];
  #writing: Promise<void> | undefined;
  /** After a failed write, the database's state is unknown. Further writes fail until it is reopened. */
  #failure: Error | undefined;
  #closing: Promise<void> | undefined;

  readonly #checkRoom: () => Promise<void>;

  /**
   * Wraps an open database. `checkRoom` must reject if the disk lacks the space to rewrite the tables beside the
   * existing ones.
   */
  constructor(db: RocksDbDatabase, log: LogSync, families: FamilyKeys, checkRoom: () => Promise<void>) {
    this.#db = db;
    this.#log = log;
    this.#families = families;
    this.#checkRoom = checkRoom;
    this.#reads = new GroupedReads(db);
  }

  get families(): readonly string[] {
    return this.#families.names;
  }

  async get(key: Uint8Array, family = 'default'): Promise<Uint8Array | undefined> {
    return (await this.getMany([key], family))[0];
  }

  async getMany(keys: readonly Uint8Array[], family = 'default'): Promise<(Uint8Array | undefined)[]> {
    this.#assertOpen();
    return this.#reads.read(keys.map((key) => this.#families.keyOf(family, key)));
  }

  iterate(options: IterateOptions, visit: PairVisitor): Promise<void> {
    return this.#onOneState((snapshot) => snapshot.iterate(options, visit));
  }

  countKeys(range?: EngineRange, family?: string): Promise<number> {
    return this.#onOneState((snapshot) => snapshot.countKeys(range, family));
  }

  approximateSize(range?: EngineRange, family?: string): Promise<number> {
    return this.#onOneState((snapshot) => snapshot.approximateSize(range, family));
  }

  snapshot(): EngineSnapshot {
    this.#assertOpen();
    return new RocksDbSnapshot(this.#db.snapshot(), this.#families, this.#rowSize);
  }

  /**
   * Applies all operations in order, or none if any is invalid. Writes that arrive during another write are combined
   * into one.
   */
  async write({ operations }: WriteBatch, { durable = false }: WriteOptions = {}): Promise<void> {
    this.#assertOpen();
    if (this.#failure !== undefined) throw this.#failure;
    // Validate all operations first, so that an invalid one cannot leave the batch partly written.
    for (const { family } of operations) this.#families.check(family);
    if (operations.length > 0) {
      await new Promise<void>((resolve, reject) => {
        this.#pending.push({ operations: Array.from(operations), resolve, reject });
        this.#writing ??= this.#writeAll();
      });
    }
    if (durable) await this.flush();
  }

  async flush(): Promise<void> {
    this.#assertOpen();
    await this.#writing;
    await this.#log.sync();
  }

  /**
   * Makes RocksDB rewrite all its tables. This can take long, but does not block the event loop.
   * @throws Error with code `ENOSPC`, before any change, if the disk cannot hold the new tables beside the old ones
   */
  async reclaim(): Promise<void> {
    this.#assertOpen();
    await this.#checkRoom();
    await this.#writing;
    await this.#db.compact({ bottommostLevelCompaction: forceBottommostLevel }).catch(throwEngineError);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    await this.#writing;
    await this.#log.close();
    await this.#db.close();
  }

  async #writeAll(): Promise<void> {
    while (this.#pending.length > 0) {
      const taken = this.#pending;
      this.#pending = [];
      try {
        if (this.#failure !== undefined) throw this.#failure;
        await this.#writeTogether(taken);
        for (const { resolve } of taken) resolve();
      } catch (error) {
        this.#failure ??= error instanceof Error ? error : new Error(String(error));
        for (const { reject } of taken) reject(error);
      }
    }
    this.#writing = undefined;
  }

  async #writeTogether(writes: readonly PendingWrite[]): Promise<void> {
    const capacity = writes.reduce((sum, { operations }) => sum + operations.length, 0);
    const batch = this.#db.write({ capacity, autoDestroy: true });
    for (const { operations } of writes) {
      for (const operation of operations) {
        const { family } = operation;
        switch (operation.kind) {
          case 'put':
            batch.tryPut(this.#families.keyOf(family, operation.key), operation.value);
            break;
          case 'delete':
            batch.tryDelete(this.#families.keyOf(family, operation.key));
            break;
          case 'deleteRange': {
            const range = this.#families.rangeOf(family, operation);
            if (range !== undefined) batch.tryDeleteRange(range.gte, range.lt);
            break;
          }
        }
      }
    }
    await flushBatch(batch);
  }

  async #onOneState<Result>(read: (snapshot: EngineSnapshot) => Result | Promise<Result>): Promise<Result> {
    const snapshot = this.snapshot();
    try {
      return await read(snapshot);
    } finally {
      snapshot.close();
    }
  }

  #assertOpen(): void {
    if (this.#closing !== undefined) throw new Error('the engine is closed');
  }
}
