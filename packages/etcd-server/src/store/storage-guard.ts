import { DamagedDataError } from '@tikv-client/engine';
import type { Awaitable, EngineReader, OrderedEngine } from '@tikv-client/engine';
import { PendingIo } from '@tikv-client/replication/internal';

/**
 * Decides what an error of the disk engine means for a store. Proven damage and a failed write end the store, whatever
 * operation met them. Any other error fails only its operation.
 */
export class StorageGuard {
  /** Resolves with the first error that ends the store. */
  readonly failed: Promise<Error>;
  /** The writes and point reads in progress. Scans and `reclaim` are left out, because their time grows with the data. */
  readonly io: PendingIo = new PendingIo();
  #onFailed!: (failure: Error) => void;
  #failure: Error | undefined;

  constructor() {
    this.failed = new Promise((resolve) => (this.#onFailed = resolve));
  }

  /** Ends the store. Returns the error to report. */
  fail(reason: unknown): Error {
    this.#failure ??= failureOf(reason);
    this.#onFailed(this.#failure);
    return this.#failure;
  }

  throwIfFailed(): void {
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** Returns an engine whose errors pass through this guard. */
  wrap(engine: OrderedEngine): OrderedEngine {
    return {
      ...this.#reader(engine),
      families: engine.families,
      isPersistent: engine.isPersistent,
      snapshot: () => {
        const snapshot = engine.snapshot();
        return { ...this.#reader(snapshot), close: () => snapshot.close() };
      },
      write: (batch, options) => attempt(() => this.io.track(engine.write(batch, options)), this.#onWriteError),
      flush: () => attempt(() => this.io.track(engine.flush()), this.#onWriteError),
      // It changes no data, and may only lack disk space.
      reclaim: () => attempt(() => engine.reclaim(), this.#onReadError),
      close: () => engine.close(),
    };
  }

  #reader(reader: EngineReader): EngineReader {
    return {
      get: (key, family) => attempt(() => this.io.track(reader.get(key, family)), this.#onReadError),
      getMany: (keys, family) => attempt(() => this.io.track(reader.getMany(keys, family)), this.#onReadError),
      iterate: (options, visit) => attempt(() => reader.iterate(options, visit), this.#onReadError),
      countKeys: (range, family) => attempt(() => reader.countKeys(range, family), this.#onReadError),
      approximateSize: (range, family) => attempt(() => reader.approximateSize(range, family), this.#onReadError),
    };
  }

  readonly #onReadError = (error: unknown): never => {
    throw DamagedDataError.is(error) ? this.fail(error) : error;
  };

  readonly #onWriteError = (error: unknown): never => {
    throw this.fail(error);
  };
}

function attempt<Result>(operation: () => Awaitable<Result>, onError: (error: unknown) => never): Awaitable<Result> {
  try {
    const result = operation();
    return result instanceof Promise ? result.catch(onError) : result;
  } catch (error) {
    return onError(error);
  }
}

function failureOf(reason: unknown): Error {
  if (!DamagedDataError.is(reason)) return reason instanceof Error ? reason : new Error(String(reason));
  const remedy = 'Replace this member, or restore a backup if it is the only one';
  return new DamagedDataError(`the stored data is damaged: ${reason.message}. ${remedy}`, { cause: reason });
}
