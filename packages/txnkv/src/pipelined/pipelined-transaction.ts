import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { jsonReady, resolveCall } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { copyOf, textOf, toKey, toKeys, toValue } from '../arguments/bytes.js';
import { callOptionNames, checkOptions } from '../arguments/call-options.js';
import type { CommitOptions } from '../commit/commit-options.js';
import { commitOptionNames, resolveCommitDemands } from '../commit/commit-options.js';
import type { TransactionOutcome } from '../commit/outcome.js';
import type { ReadComponents } from '../snapshot/components.js';
import { SnapshotReader } from '../snapshot/snapshot-reader.js';
import type { TransactionState } from '../state/transaction-state.js';
import { readFlushed } from './own-writes.js';
import type { PipelinedWrites } from './pipelined-writes.js';

/**
 * One transaction that may be larger than memory: what it writes goes to the stores while it goes on, as locks that nobody else sees
 * through, and becomes visible as a whole with the commit. Await each write: that is what bounds the memory. A conflict, or a key that
 * was to be absent and is not, may show long after the write: the next call then rejects with it, and the transaction is rolled back.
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

  /** The time that reads see. */
  get startTs(): bigint {
    return this.#writes.core.startTs;
  }

  /** Set by a commit that had something to commit. */
  get commitTs(): bigint | undefined {
    const { state } = this.#writes.core;
    return state.kind === 'committed' ? state.commitTs : undefined;
  }

  get state(): TransactionState {
    return this.#writes.core.state.kind;
  }

  /** The key whose record decides what became of the transaction; undefined before the first flush. */
  get primaryKey(): Uint8Array | undefined {
    const { primary } = this.#writes.core;
    return primary === undefined ? undefined : copyOf(primary);
  }

  /** How often writes have been flushed. */
  get flushes(): number {
    return Number(this.#writes.generation);
  }

  /** Bytes of keys and values that no store has yet. */
  get bufferedBytes(): number {
    return this.#writes.buffered;
  }

  /** Keys and their bytes, values included, that were written so far; a key counts once for each flush that it is in. */
  get written(): { readonly keys: number; readonly bytes: number } {
    return this.#writes.written;
  }

  /**
   * Writes a value of at least one byte. Key and value are copied. Resolves once there is room for more. The write is made at once, unless
   * the signal is aborted already: a deadline or a later abort ends only the wait, and the transaction goes on with the write in it.
   */
  put(key: Bytes, value: Bytes, options?: CallOptions): Promise<void> {
    return this.#write(key, options, (bytes, limits) => this.#writes.put(bytes, toValue(value, 'value'), limits));
  }

  /** As `put`, for a key that must be absent: `KeyExistsError`, from here if the key was written lately, or from a later call. */
  insert(key: Bytes, value: Bytes, options?: CallOptions): Promise<void> {
    return this.#write(key, options, (bytes, limits) => this.#writes.insert(bytes, toValue(value, 'value'), limits));
  }

  /** Deletes `key`, whether or not it exists. Waits as `put` does. */
  delete(key: Bytes, options?: CallOptions): Promise<void> {
    return this.#write(key, options, (bytes, limits) => this.#writes.delete(bytes, limits));
  }

  /** The value of `key`: the transaction's own, flushed or not, or that of the snapshot; undefined when absent. */
  async get(key: Bytes, options?: CallOptions): Promise<Uint8Array | undefined> {
    const [value] = await this.batchGet([key], options);
    return value;
  }

  /** Values in the order of `keys`; undefined for those that are absent. */
  async batchGet(keys: readonly Bytes[], options?: CallOptions): Promise<(Uint8Array | undefined)[]> {
    this.#writes.demandActive();
    const wanted = toKeys(keys, 'keys', this.#components.settings.maxKeyBytes);
    const limits = this.#limits(options);
    // Before anything is waited for: what is here now may be flushed by then.
    const own = new Map<string, Uint8Array>();
    const away: Uint8Array[] = [];
    for (const key of wanted) {
      const value = this.#writes.local(key);
      if (value !== undefined) own.set(textOf(key), value);
      else if (this.#writes.mayBeFlushed(key)) away.push(key);
    }
    if (away.length > 0) {
      for (const [name, value] of await readFlushed(this.#components, this.startTs, away, limits)) own.set(name, value);
    }
    const stored = wanted.filter((key) => !own.has(textOf(key)));
    const values = stored.length === 0 ? [] : await this.#reader.batchGet(stored, limits);
    this.#writes.demandActive();
    return wanted.map((key) => {
      const value = own.get(textOf(key));
      if (value === undefined) return values.shift();
      return value.length === 0 ? undefined : copyOf(value);
    });
  }

  /**
   * Flushes the rest and commits, in two phases. Resolved: committed; what is left of its locks goes in the background, and nobody is
   * held up by them. Rejected with `UndeterminedError`: ask `outcome()`. Rejected with anything else: not committed, and never will be.
   */
  async commit(options?: CommitOptions): Promise<{ readonly commitTs: bigint | undefined }> {
    const limits = this.#limits(options, commitOptionNames);
    const demands = resolveCommitDemands(options);
    const commit = async () => ({ commitTs: await this.#writes.commit(demands, limits), mode: '2pc' });
    const { observe } = this.#components;
    const about = { name: 'commit', startTs: this.startTs, ...this.written } as const;
    const { commitTs } = await (observe === undefined ? commit() : observe(about, commit));
    return jsonReady({ commitTs });
  }

  /** Drops all writes; those that were flushed are taken back in the background. Nothing happens to one that was rolled back. */
  async rollback(options?: CallOptions): Promise<void> {
    checkOptions(options, callOptionNames);
    await Promise.resolve(this.#writes.rollback());
  }

  /** What became of a transaction that has ended: see `Transaction.outcome`. */
  async outcome(options?: CallOptions): Promise<TransactionOutcome> {
    return this.#writes.outcome(this.#limits(options));
  }

  /** Rolls back what has not ended. */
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
      this.#writes.demandActive();
      return work(toKey(key, 'key', this.#components.settings.maxKeyBytes), limits);
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  #limits(options: CallOptions | undefined, known = callOptionNames): CallLimits {
    checkOptions(options, known);
    const { clock, settings } = this.#components;
    return resolveCall(clock, options, settings.timeoutMs, InvalidArgumentError.of);
  }
}
