import type { OwnedBytes } from '@tikv-client/codec';
import { InvalidArgumentError, UndeterminedError, checkOptions, withCallerStack } from '@tikv-client/errors';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { jsonReady, resolveCall } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { copyOf, textOf, toBytes, toKey, toKeys } from '../arguments/bytes.js';
import { callOptionNames } from '../arguments/call-options.js';
import type { CommitConstraints } from '../commit/commit-constraints.js';
import type { CommitOptions } from '../commit/commit-options.js';
import { commitOptionNames, resolveCommitConstraints } from '../commit/commit-options.js';
import type { TransactionOutcome } from '../commit/outcome.js';
import { nameTransaction } from '../commit/outcome.js';
import type { ReadComponents } from '../snapshot/components.js';
import { SnapshotReader } from '../snapshot/snapshot-reader.js';
import { tombstone } from '../state/membuffer/mem-buffer.js';
import type { TransactionState } from '../state/transaction-state.js';
import type { PipelinedWrites } from './pipelined-writes.js';

/**
 * A transaction that may be larger than memory. It flushes its writes to the stores as locks, and they become visible
 * atomically at commit.
 *
 * Await each write, because that backpressure bounds the memory. A write conflict or duplicate key may be detected long
 * after the write. The next call then rejects with that error, and the transaction is rolled back.
 */
export class PipelinedTransaction {
  readonly #components: ReadComponents;
  readonly #writes: PipelinedWrites;
  readonly #reader: SnapshotReader;

  constructor(components: ReadComponents, writes: PipelinedWrites) {
    this.#components = components;
    this.#writes = writes;
    const { startTs } = writes.core;
    this.#reader = new SnapshotReader(components, startTs, { cache: false }, [startTs]);
  }

  /** The start timestamp, at which the transaction reads. */
  get startTs(): bigint {
    return this.#writes.core.startTs;
  }

  /** The commit timestamp. It is `undefined` before the commit, and if there was nothing to commit. */
  get commitTs(): bigint | undefined {
    const { state } = this.#writes.core;
    return state.kind === 'committed' ? state.commitTs : undefined;
  }

  get state(): TransactionState {
    return this.#writes.core.state.kind;
  }

  /** The primary key, whose record decides the outcome. `undefined` before the first flush. */
  get primaryKey(): Uint8Array | undefined {
    const { primary } = this.#writes.core;
    return primary === undefined ? undefined : copyOf(primary);
  }

  /** Number of flushes so far. */
  get flushes(): number {
    return Number(this.#writes.generation);
  }

  /** Bytes of keys and values that have not been flushed. */
  get bufferedBytes(): number {
    return this.#writes.buffered;
  }

  /** Number of keys written so far, and their size with values. A key counts once for each flush that contains it. */
  get written(): { readonly keys: number; readonly bytes: number } {
    return this.#writes.written;
  }

  /**
   * Writes a value, which may be empty only with `allowEmptyValues`. Key and value are copied. Resolves when the buffer
   * has capacity again. The write takes effect immediately unless the signal is already aborted. A timeout or a later
   * abort ends only the wait, and the write stays in the transaction.
   */
  put(key: Bytes, value: Bytes, options?: CallOptions): Promise<void> {
    return this.#write(key, options, (bytes, limits) => this.#writes.put(bytes, toBytes(value, 'value'), limits));
  }

  /**
   * Like `put`, for a key that must be absent. `KeyExistsError` is thrown by this call if the key is still buffered,
   * and otherwise by a later call.
   */
  insert(key: Bytes, value: Bytes, options?: CallOptions): Promise<void> {
    return this.#write(key, options, (bytes, limits) => this.#writes.insert(bytes, toBytes(value, 'value'), limits));
  }

  /** Deletes `key`, whether or not it exists. Waits as `put` does. */
  delete(key: Bytes, options?: CallOptions): Promise<void> {
    return this.#write(key, options, (bytes, limits) => this.#writes.delete(bytes, limits));
  }

  /**
   * Reads a key, seeing the transaction's own writes whether or not they are flushed. Resolves to `undefined` if it is
   * absent.
   */
  async get(key: Bytes, options?: CallOptions): Promise<OwnedBytes | undefined> {
    const [value] = await this.batchGet([key], options);
    return value;
  }

  /** Reads several keys. The values are in the order of `keys`, with `undefined` for absent ones. */
  async batchGet(keys: readonly Bytes[], options?: CallOptions): Promise<(OwnedBytes | undefined)[]> {
    this.#writes.assertActive();
    const wanted = toKeys(keys, 'keys', this.#components.settings.maxKeyBytes);
    const limits = this.#limits(options);
    // Read the buffer before any `await`, because it may be flushed meanwhile.
    const own = new Map<string, Uint8Array>();
    const away: Uint8Array[] = [];
    for (const key of wanted) {
      const value = this.#writes.local(key);
      if (value !== undefined) own.set(textOf(key), value);
      else if (this.#writes.flushed.locked.mayHave(key)) away.push(key);
    }
    if (away.length > 0) {
      for (const [name, value] of await this.#writes.flushed.read(away, limits)) own.set(name, value);
    }
    const stored = wanted.filter((key) => !own.has(textOf(key)));
    const values = stored.length === 0 ? [] : await withCallerStack(this.#reader.batchGet(stored, limits), options);
    this.#writes.assertActive();
    return wanted.map((key) => {
      const value = own.get(textOf(key));
      if (value === undefined) return values.shift();
      return value === tombstone ? undefined : copyOf(value);
    });
  }

  /**
   * Flushes the remaining writes and commits in two phases. Remaining locks are committed in the background and do not
   * block other transactions. After an `UndeterminedError`, call `outcome()`. After any other failure of a commit that
   * has begun, the transaction will never commit. An invalid option leaves the transaction active.
   */
  async commit(options?: CommitOptions): Promise<{ readonly commitTs: bigint | undefined }> {
    const limits = this.#limits(options, commitOptionNames);
    const constraints = resolveCommitConstraints(options);
    const commit = async () => ({ commitTs: await this.#commit(constraints, limits), mode: '2pc' });
    const { observe } = this.#components;
    const about = { name: 'commit', startTs: this.startTs, ...this.written } as const;
    const { commitTs } = await withCallerStack(observe === undefined ? commit() : observe(about, commit), options);
    return jsonReady({ commitTs });
  }

  /** Discards all writes. Flushed writes are rolled back in the background. Idempotent. */
  async rollback(options?: CallOptions): Promise<void> {
    checkOptions(options, callOptionNames);
    await Promise.resolve(this.#writes.rollback());
  }

  /** Determines the outcome of a finished transaction. See `Transaction.outcome`. */
  async outcome(options?: CallOptions): Promise<TransactionOutcome> {
    return withCallerStack(this.#writes.outcome(this.#limits(options)), options);
  }

  /** Rolls the transaction back if it is still open. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (this.state === 'active') await this.rollback();
  }

  #write(
    key: Bytes,
    options: CallOptions | undefined,
    work: (key: Uint8Array, limits: CallLimits) => Promise<void>,
  ): Promise<void> {
    try {
      const limits = this.#limits(options);
      this.#writes.assertActive();
      return withCallerStack(work(toKey(key, 'key', this.#components.settings.maxKeyBytes), limits), options);
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  async #commit(constraints: CommitConstraints, limits: CallLimits): Promise<bigint | undefined> {
    try {
      return await this.#writes.commit(constraints, limits);
    } catch (error) {
      const { startTs, primaryKey: primary } = this;
      if (error instanceof UndeterminedError && primary !== undefined) {
        const transaction = { startTs, primary, outcome: this.outcome.bind(this) };
        nameTransaction(error, transaction, this.#components.settings.redactKeys);
      }
      throw error;
    }
  }

  #limits(options: CallOptions | undefined, known = callOptionNames): CallLimits {
    checkOptions(options, known);
    const { clock, settings } = this.#components;
    return resolveCall(clock, options, settings.timeoutMs, InvalidArgumentError.of);
  }
}
