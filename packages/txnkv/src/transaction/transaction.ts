import { bytesAsTheyAre } from '@tikv-client/codec';
import type { OwnedBytes, TupleKey, TupleLayout, TuplePrefix, ValueCodec, ViewCodec } from '@tikv-client/codec';
import {
  InvalidArgumentError,
  KeyExistsError,
  UndeterminedError,
  checkOptions,
  withCallerStack,
} from '@tikv-client/errors';
import type { CallLimits, CallOptions, CallbackCalls } from '@tikv-client/runtime';
import { followSignals, resolveCall } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { copyOf, toBytes, toKeys, toOwnKey } from '../arguments/bytes.js';
import { callOptionNames, rejectOptions } from '../arguments/call-options.js';
import type { TxnRange } from '../arguments/range.js';
import type { CommitResult, Committer } from '../commit/committer.js';
import type { TransactionOutcome } from '../commit/outcome.js';
import type { FlagOp } from '../state/membuffer/key-flags.js';
import { keyFlags } from '../state/membuffer/key-flags.js';
import { tombstone } from '../state/membuffer/mem-buffer.js';
import type { Checkpoint } from '../state/membuffer/mem-buffer.js';
import type { LockFinding, LockTarget } from '../request/pessimistic-lock.js';
import type { LockKeysOptions, LockWaitOptions, LockSettings, LockedKey } from '../pessimistic/lock-options.js';
import { lockKeysOptionNames, lockWaitOptionNames, resolveLockSettings } from '../pessimistic/lock-options.js';
import type { PessimisticLocks } from '../pessimistic/pessimistic-locks.js';
import { until } from '../lock/until.js';
import { transactionReader } from '../serializable/contending-reader.js';
import type { ReadComponents } from '../snapshot/components.js';
import { ReadView } from '../snapshot/read-view.js';
import type {
  SnapshotIterateOptions,
  SnapshotScanOptions,
  TxnPair,
  TxnReadOptions,
} from '../snapshot/snapshot-options.js';
import type { CommitOptions } from '../commit/commit-options.js';
import { commitOptionNames, resolveCommitConstraints } from '../commit/commit-options.js';
import type { CommitConstraints } from '../commit/commit-constraints.js';
import { nameTransaction } from '../commit/outcome.js';
import { abandonable } from './abandonable.js';
import { LockStatement } from './lock-statement.js';
import { lockOptimistically } from './optimistic-locks.js';
import type { TransactionCore, TransactionIsolation, TransactionMode } from '../state/transaction-core.js';
import type { TransactionState } from '../state/transaction-state.js';
import { TxnPrefix } from './txn-prefix.js';
import { whileActive } from './while-active.js';

/** The components of one transaction. */
export interface TransactionParts {
  readonly components: ReadComponents;
  readonly core: TransactionCore;
  /** The pessimistic locks, or `undefined` in an optimistic transaction. */
  readonly locks: PessimisticLocks | undefined;
  readonly committer: Committer;
  /** Set if the transaction belongs to `runTransaction`. */
  readonly calls?: CallbackCalls | undefined;
}

/**
 * A transaction. Reads see the database at `startTs` plus the transaction's own writes. Writes
 * are buffered in the client until `commit`. End it with `commit` or `rollback`, or declare it with `await using`.
 *
 * Calls on a finished transaction throw `InvalidArgumentError`. Keys, values and transactions over their limits throw
 * `TooLargeError`.
 *
 * @example
 * ```ts
 * await using txn = await client.begin();
 * if ((await txn.get('owner')) === undefined) txn.put('owner', 'alice');
 * await txn.commit();
 * ```
 */
export class Transaction {
  readonly #own: TransactionParts;
  /** Called when the transaction has ended or its outcome is undetermined. */
  readonly #onEnd: () => void;
  /** Made by the first read, as many transactions only write. */
  #reads: ReadView | undefined;
  /** The lock call in flight. Calls run one at a time, because they choose the primary key and share a timestamp. */
  #locking: Promise<void> | undefined;
  /** Cancels lock calls in flight. It is created lazily, because most transactions make none. */
  #end: AbortController | undefined;

  constructor(own: TransactionParts, onEnd: () => void) {
    this.#own = own;
    this.#onEnd = onEnd;
  }

  /** The start timestamp, at which the transaction reads. */
  get startTs(): bigint {
    return this.#own.core.startTs;
  }

  /** The commit timestamp. It is `undefined` before the commit, and if there was nothing to commit. */
  get commitTs(): bigint | undefined {
    const { state } = this.#own.core;
    return state.kind === 'committed' ? state.commitTs : undefined;
  }

  get mode(): TransactionMode {
    return this.#own.core.mode;
  }

  /** The isolation level, from the transaction's options or the client's. */
  get isolation(): TransactionIsolation {
    return this.#own.core.reads === undefined ? 'snapshot' : 'serializable';
  }

  get state(): TransactionState {
    return this.#own.core.state.kind;
  }

  /** Whether it was rolled back because the client was closed. */
  get isClosed(): boolean {
    return this.#own.core.isClosed;
  }

  /** The primary key, whose record decides the outcome. `undefined` until one has been chosen. */
  get primaryKey(): Uint8Array | undefined {
    const { primary } = this.#own.core;
    return primary === undefined ? undefined : copyOf(primary);
  }

  /** Number of keys written or locked. */
  get count(): number {
    return this.#own.core.buffer.count;
  }

  /** Bytes of the keys written or locked, and of the values written. */
  get size(): number {
    return this.#own.core.buffer.size;
  }

  /**
   * Reads a key, seeing the transaction's own writes. Resolves to `undefined` if it is absent.
   *
   * @example
   * ```ts
   * const value = await txn.get('greeting');
   * if (value !== undefined) console.log(new TextDecoder().decode(value));
   * ```
   */
  get(key: Bytes, options?: TxnReadOptions): Promise<OwnedBytes | undefined> {
    try {
      this.#own.core.assertActive();
      return abandonable(this.isolation, this.#track(this.#view.get(key, options), options));
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  /**
   * Reads several keys. The values are in the order of `keys`, with `undefined` for absent ones.
   * @example
   * ```ts
   * const [alice, bob] = await txn.batchGet(['user/1', 'user/2']);
   * ```
   */
  batchGet(keys: readonly Bytes[], options?: TxnReadOptions): Promise<(OwnedBytes | undefined)[]> {
    if (this.state !== 'active') return Promise.reject(this.#own.core.refusal);
    return abandonable(this.isolation, this.#track(this.#view.batchGet(keys, options), options));
  }

  /**
   * Reads the first `limit` pairs of the range, in ascending key order.
   * @example
   * ```ts
   * const firstUsers = await txn.scan({ prefix: 'user/' }, { limit: 10 });
   * ```
   */
  async scan(range: TxnRange, options?: SnapshotScanOptions): Promise<TxnPair[]> {
    return this.#scan(range, options, false);
  }

  /** Reads the last `limit` pairs of the range, in descending key order. */
  async reverseScan(range: TxnRange, options?: SnapshotScanOptions): Promise<TxnPair[]> {
    return this.#scan(range, options, true);
  }

  /**
   * Iterates over the range in ascending key order, fetching one page ahead. It sees the transaction's writes ahead of
   * its position.
   */
  scanIterator(range: TxnRange, options?: SnapshotIterateOptions): AsyncIterableIterator<TxnPair> {
    this.#own.core.assertActive();
    return whileActive(this.#own.core, this.#view.iterate(range, options, false, this.#own.calls));
  }

  /** Like `scanIterator`, in descending key order. */
  reverseScanIterator(range: TxnRange, options?: SnapshotIterateOptions): AsyncIterableIterator<TxnPair> {
    this.#own.core.assertActive();
    return whileActive(this.#own.core, this.#view.iterate(range, options, true, this.#own.calls));
  }

  /**
   * Returns a typed view of the data under a prefix. Without a codec, values are bytes. Keys are text, or tuples with
   * `{ key: tuple('string', 'integer'), value: json<Order>() }`.
   *
   * @example
   * ```ts
   * const users = txn.prefix('user/', json<{ name: string }>());
   * users.put('1', { name: 'Alice' });
   * const user = await users.get('1');
   * ```
   */
  prefix(prefix: Bytes): TxnPrefix<OwnedBytes>;
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): TxnPrefix<V>;
  prefix<K extends TupleKey, V = OwnedBytes>(prefix: Bytes | TuplePrefix, layout: TupleLayout<K, V>): TxnPrefix<V, K>;
  // Repeated, because a call takes the first overload that fits, and `Parameters` and `ReturnType` take the last.
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): TxnPrefix<V>;
  prefix(prefix: Bytes | TuplePrefix, codec: ViewCodec<unknown> = bytesAsTheyAre): unknown {
    return new TxnPrefix(this, Array.isArray(prefix) ? prefix : toBytes(prefix, 'prefix'), codec);
  }

  /**
   * Writes a value, which may be empty only with `allowEmptyValues`. Key and value are copied.
   *
   * @example
   * ```ts
   * txn.put('greeting', 'hello'); // buffered until the commit
   * await txn.commit();
   * ```
   */
  put(key: Bytes, value: Bytes): void;
  put(key: Bytes, value: Bytes, options?: unknown): void {
    rejectOptions(options);
    const bytes = this.#writable(key);
    this.#own.core.buffer.set(bytes, toBytes(value, 'value'), ...this.#noInsert(bytes));
  }

  /**
   * Writes a value to a key that must be absent. If the key exists, `commit` rejects with `KeyExistsError`, or an earlier call
   * that locks the key does. `insert` itself throws that error only if the caller has already seen the key: this transaction
   * wrote it, or found it with `getForUpdate`, `returnValues` or `checkExistence` under a pessimistic lock.
   */
  insert(key: Bytes, value: Bytes): void;
  insert(key: Bytes, value: Bytes, options?: unknown): void {
    rejectOptions(options);
    const bytes = this.#writable(key);
    const { buffer } = this.#own.core;
    const there = buffer.get(bytes);
    const copy = toBytes(value, 'value');
    const written = there?.value;
    const known = written === undefined && ((there?.flags ?? 0) & keyFlags.lockedValueExists) !== 0;
    if ((written !== undefined && written !== tombstone) || known) {
      throw new KeyExistsError({ key: bytes }, { redact: this.#own.components.settings.redactKeys });
    }
    // A key that this transaction has deleted is absent, whatever the store says.
    if (written === undefined) buffer.set(bytes, copy, 'setPresumeNotExists', 'setNewlyInserted');
    else buffer.set(bytes, copy);
  }

  /**
   * Deletes `key`, whether or not it exists.
   * @example
   * ```ts
   * txn.delete('greeting'); // buffered until the commit
   * ```
   */
  delete(key: Bytes): void;
  delete(key: Bytes, options?: unknown): void {
    rejectOptions(options);
    const bytes = this.#writable(key);
    this.#own.core.buffer.delete(bytes, ...this.#noInsert(bytes));
  }

  /**
   * Asserts that `key` exists in the database. If the transaction writes or locks the key and it does not exist, the
   * commit fails with `AssertionFailedError`, subject to `assertionLevel`. Use it to find bugs, not for control flow.
   */
  assertExists(key: Bytes): void {
    this.#own.core.buffer.setFlags(this.#ownKey(key), 'setAssertExist');
  }

  /** Asserts that `key` does not exist in the database. See `assertExists`. */
  assertNotExists(key: Bytes): void {
    this.#own.core.buffer.setFlags(this.#ownKey(key), 'setAssertNotExist');
  }

  /** Creates a savepoint for `revertToCheckpoint`. */
  checkpoint(): Checkpoint {
    this.#own.core.assertActive();
    return this.#own.core.buffer.checkpoint();
  }

  /**
   * Reverts the writes, inserts and assertions made since the checkpoint. Locks are kept. A checkpoint can be used
   * repeatedly, but becomes invalid after reverting to an earlier one.
   */
  revertToCheckpoint(checkpoint: Checkpoint): void {
    this.#own.core.assertActive();
    this.#own.calls?.noteWrite();
    this.#own.core.buffer.revertToCheckpoint(checkpoint);
  }

  /**
   * Locks keys against other transactions' writes.
   *
   * A pessimistic transaction takes the locks in the stores, waits for other holders, and sees the latest values. It
   * can reject with `KeyLockedError`, `DeadlockError` or, for inserted keys, `KeyExistsError`. The locks that the
   * failed call took are then released. An optimistic transaction only checks at commit that the keys have not changed.
   *
   * `shared` locks allow other shared locks. They are rejected with `InvalidArgumentError` as a transaction's first
   * locks, and on keys that it has written.
   */
  async lockKeys(keys: readonly Bytes[], options?: LockKeysOptions): Promise<LockedKey[]> {
    checkOptions(options, lockKeysOptionNames);
    const targets = this.#keys(keys);
    const findings = await this.#track(this.#lock(targets, options, {}), options);
    const { locks, core } = this.#own;
    return targets.map(({ key }, index) => {
      const { exists, value } = findings[index] ?? { exists: undefined, value: undefined };
      const locked = locks === undefined ? (core.buffer.flags(key) & keyFlags.locked) !== 0 : locks.holds(key);
      const wanted = options?.returnValues === true && value !== undefined;
      return { key: copyOf(key), locked, exists, value: wanted ? copyOf(value) : undefined };
    });
  }

  /**
   * Begins a retryable statement in a pessimistic transaction. `lockKeys` and the `…ForUpdate` reads belong to the
   * statement until it is ended or cancelled, which must happen before the commit.
   */
  beginStatement(): LockStatement {
    const { core, locks } = this.#own;
    core.assertActive();
    if (locks === undefined) throw new InvalidArgumentError('transaction', 'pessimistic', 'an optimistic transaction');
    if (locks.inStatement)
      throw new InvalidArgumentError('transaction', 'free of open statements (call end() or cancel() first)');
    const assertIdle = (): void => {
      core.assertActive();
      this.#assertNotLocking('its statement continues');
    };
    assertIdle();
    return new LockStatement(locks, assertIdle);
  }

  /**
   * Locks `key` and reads its latest value, or the transaction's own write. Resolves to `undefined` if it is absent. An
   * optimistic transaction reads from its snapshot instead, and checks at commit that the key has not changed.
   *
   * @example
   * ```ts
   * await using txn = await client.begin({ mode: 'pessimistic' });
   * if ((await txn.getForUpdate('seat/12A')) === undefined) txn.put('seat/12A', 'alice');
   * await txn.commit();
   * ```
   */
  async getForUpdate(key: Bytes, options?: LockWaitOptions): Promise<OwnedBytes | undefined> {
    const [value] = await this.batchGetForUpdate([key], options);
    return value;
  }

  /** Like `getForUpdate` for several keys, in the order of `keys`. */
  async batchGetForUpdate(keys: readonly Bytes[], options?: LockWaitOptions): Promise<(OwnedBytes | undefined)[]> {
    checkOptions(options, lockWaitOptionNames);
    const targets = this.#keys(keys);
    const findings = await this.#track(this.#lock(targets, options, { returnValues: true }), options);
    const { core, components } = this.#own;
    return targets.map(({ key }, index) => {
      const value = core.buffer.get(key)?.value ?? findings[index]?.value;
      if (value === undefined || value === tombstone) return undefined;
      return value.length > 0 || components.settings.allowEmptyValues ? copyOf(value) : undefined;
    });
  }

  /**
   * Commits the transaction. After an `UndeterminedError`, call `outcome()`. After any other failure of a commit that
   * has begun, the transaction will never commit, and its locks are cleaned up in the background. An invalid option, an
   * open statement or a lock call in flight is rejected before the commit begins, and leaves the transaction active.
   *
   * @example
   * ```ts
   * txn.delete('draft');
   * const { commitTs } = await txn.commit({ timeoutMs: 5000 });
   * ```
   */
  async commit(options?: CommitOptions): Promise<CommitResult> {
    const { core, locks, calls } = this.#own;
    core.assertActive();
    const limits = this.#limits(options, commitOptionNames);
    const constraints = resolveCommitConstraints(options);
    this.#assertNotLocking('it commits');
    if (locks?.inStatement === true)
      throw new InvalidArgumentError('transaction', 'free of open statements (call end() or cancel() first)');
    return calls?.trackCommit(limits, (both) => this.#commit(constraints, both)) ?? this.#commit(constraints, limits);
  }

  async #commit(constraints: CommitConstraints, limits: CallLimits): Promise<CommitResult> {
    try {
      return await withCallerStack(this.#own.committer.commit(constraints, limits), limits);
    } catch (error) {
      const { startTs, primaryKey: primary } = this;
      if (error instanceof UndeterminedError && primary !== undefined) {
        const transaction = { startTs, primary, outcome: this.outcome.bind(this) };
        nameTransaction(error, transaction, this.#own.components.settings.redactKeys);
      }
      throw error;
    } finally {
      this.#onEnd();
    }
  }

  /**
   * Discards all writes, cancels lock requests in flight and releases all locks. It has no effect on a transaction
   * that is rolled back, and rejects with `InvalidArgumentError` in any other state but `active`.
   */
  async rollback(options?: CallOptions): Promise<void> {
    const { components, core, committer } = this.#own;
    if (core.state.kind === 'rolledBack') return;
    core.assertActive();
    const limits = this.#limits(options);
    core.moveTo({ kind: 'rollingBack' });
    this.#end?.abort(core.refusal);
    try {
      if (this.#locking !== undefined) {
        await until(this.#locking, 'a lock call of the transaction', components.clock, limits);
      }
    } finally {
      try {
        await withCallerStack(committer.rollback(limits), options);
      } finally {
        this.#onEnd();
      }
    }
  }

  /**
   * Determines the outcome of a finished transaction. After an `UndeterminedError` it queries the primary key's store,
   * and waits while the primary lock is live, up to `timeoutMs`.
   */
  async outcome(options?: CallOptions): Promise<TransactionOutcome> {
    return withCallerStack(this.#own.committer.outcome(this.#limits(options)), options);
  }

  /** Rolls the transaction back if it is still open. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#own.core.state.kind === 'active') await this.rollback();
  }

  async #scan(range: TxnRange, options: SnapshotScanOptions | undefined, reverse: boolean): Promise<TxnPair[]> {
    this.#own.core.assertActive();
    const pairs = await this.#track(this.#view.scan(range, options, reverse), options);
    // The buffer must not be read after the transaction ends.
    this.#own.core.assertActive();
    return pairs;
  }

  #track<T>(call: Promise<T>, options: CallOptions | undefined): Promise<T> {
    return withCallerStack(this.#own.calls?.track(call) ?? call, options);
  }

  /** A copy of a key that may be written now. */
  #writable(key: Bytes): Uint8Array {
    const bytes = this.#ownKey(key);
    this.#own.locks?.assertUnshared('key', bytes);
    return bytes;
  }

  /** Validates and copies a key that may become part of the commit. */
  #ownKey(key: Bytes): Uint8Array {
    const { components, core, locks } = this.#own;
    core.assertActive();
    this.#own.calls?.noteWrite();
    const bytes = toOwnKey(key, 'key', components.settings.maxKeyBytes);
    if (locks?.lastLockFailed(bytes) === true) {
      throw new InvalidArgumentError('key', 'locked before it is written, because the last attempt to lock it failed');
    }
    return bytes;
  }

  /** The flag operations that stop a later write from counting as an insert, after the insert failed. */
  #noInsert(key: Uint8Array): readonly FlagOp[] {
    return this.#own.locks?.foundExisting(key) === true ? ['deletePresumeNotExists', 'deleteNewlyInserted'] : [];
  }

  #keys(keys: readonly Bytes[]): LockTarget[] {
    const { components, core } = this.#own;
    core.assertActive();
    return toKeys(keys, 'keys', components.settings.maxKeyBytes).map((key) => {
      const mustBeAbsent = (core.buffer.flags(key) & keyFlags.presumeNotExists) !== 0;
      return { key: copyOf(key), mustBeAbsent };
    });
  }

  async #lock(
    targets: readonly LockTarget[],
    options: LockKeysOptions | undefined,
    more: Partial<LockSettings>,
  ): Promise<LockFinding[]> {
    const { components, core, locks } = this.#own;
    const { clock, settings } = components;
    const limits = resolveCall(clock, options, settings.timeoutMs, InvalidArgumentError.of);
    const lockSettings = { ...resolveLockSettings(options, clock.monotonic()), ...more };
    if (targets.length === 0) return [];
    if (locks === undefined) return lockOptimistically({ view: this.#view, core }, targets, lockSettings, limits);
    const { signal } = limits;
    this.#end ??= new AbortController();
    const end = this.#end.signal;
    const either = followSignals(signal, end);
    const before = this.#locking;
    const locking = this.#lockAfter(before, locks, targets, lockSettings, { ...limits, signal: either.signal });
    const over = locking.then(ignore, ignore);
    this.#locking = over;
    try {
      return await locking;
    } finally {
      either.release();
      // A callback that has already returned cannot know whether it got the lock.
      this.#own.calls?.noteWrite();
      if (this.#locking === over) this.#locking = undefined;
    }
  }

  async #lockAfter(
    before: Promise<void> | undefined,
    locks: PessimisticLocks,
    targets: readonly LockTarget[],
    lockSettings: LockSettings,
    limits: CallLimits,
  ): Promise<LockFinding[]> {
    await until(before, 'an earlier lock call of the transaction', this.#own.components.clock, limits);
    return locks.lock(targets, lockSettings, limits);
  }

  #assertNotLocking(when: string): void {
    if (this.#locking === undefined) return;
    throw new InvalidArgumentError(
      'transaction',
      `idle when ${when} (await lockKeys() or getForUpdate() first)`,
      'a lock request in flight',
    );
  }

  get #view(): ReadView {
    const { components, core } = this.#own;
    return (this.#reads ??= new ReadView(components, transactionReader(components, core), core.buffer, core.reads));
  }

  #limits(options: CallOptions | undefined, names = callOptionNames): CallLimits {
    checkOptions(options, names);
    const { clock, settings } = this.#own.components;
    return resolveCall(clock, options, settings.timeoutMs, InvalidArgumentError.of);
  }
}

function ignore(): void {
  // The caller of the lock call receives the error.
}
