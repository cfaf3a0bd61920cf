import { bytesAsTheyAre } from '@tikv-client/codec';
import type { ValueCodec } from '@tikv-client/codec';
import { InvalidArgumentError, KeyExistsError } from '@tikv-client/errors';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { EndableIterator, followSignals, resolveCall } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { copyOf, toBytes, toKeys, toOwnKey, toValue } from '../arguments/bytes.js';
import { callOptionNames, checkOptions, refuseOptions } from '../arguments/call-options.js';
import type { TxnRange } from '../arguments/range.js';
import type { CommitResult, Committer } from '../commit/committer.js';
import type { TransactionOutcome } from '../commit/outcome.js';
import type { FlagOp } from '../state/membuffer/key-flags.js';
import { keyFlags } from '../state/membuffer/key-flags.js';
import type { Checkpoint } from '../state/membuffer/mem-buffer.js';
import type { LockFinding, LockTarget } from '../request/pessimistic-lock.js';
import type { LockKeysOptions, LockWaitOptions, LockWish, LockedKey } from '../pessimistic/lock-options.js';
import { lockKeysOptionNames, lockWaitOptionNames, resolveLockWish } from '../pessimistic/lock-options.js';
import type { PessimisticLocks } from '../pessimistic/pessimistic-locks.js';
import { until } from '../lock/until.js';
import type { ReadComponents } from '../snapshot/components.js';
import { ReadView } from '../snapshot/read-view.js';
import { SnapshotReader } from '../snapshot/snapshot-reader.js';
import type { SnapshotIterateOptions, SnapshotScanOptions, TxnPair } from '../snapshot/snapshot-options.js';
import type { CommitOptions } from '../commit/commit-options.js';
import { commitOptionNames, resolveCommitDemands } from '../commit/commit-options.js';
import { LockStatement } from './lock-statement.js';
import { lockOptimistically } from './optimistic-locks.js';
import type { TransactionCore, TransactionMode } from '../state/transaction-core.js';
import type { TransactionState } from '../state/transaction-state.js';
import { TxnPrefix } from './txn-prefix.js';

/** What one transaction is made of. */
export interface TransactionParts {
  readonly components: ReadComponents;
  readonly core: TransactionCore;
  /** Undefined: it is optimistic. */
  readonly locks: PessimisticLocks | undefined;
  readonly committer: Committer;
}

/**
 * One transaction, for one use. Reads see the database at `startTs` under the transaction's own writes; writes stay here until
 * `commit`. Calls on one that does not take them any more are refused with `InvalidArgumentError`; keys, values and
 * transactions over their limits with `TooLargeError`. Use `await using`, or end it with `commit` or `rollback`.
 */
export class Transaction {
  readonly #own: TransactionParts;
  /** Told when the transaction has ended, or is of undetermined outcome. */
  readonly #onEnd: () => void;
  /** Made by the first read, as many transactions only write. */
  #reads: ReadView | undefined;
  /** The lock call under way: one at a time, as they choose the primary and share its timestamp. */
  #locking: Promise<void> | undefined;
  /** Ends lock calls under way; made by the first of them, as most transactions make none. */
  #end: AbortController | undefined;

  constructor(own: TransactionParts, onEnd: () => void) {
    this.#own = own;
    this.#onEnd = onEnd;
  }

  /** The time that reads see. */
  get startTs(): bigint {
    return this.#own.core.startTs;
  }

  /** Set by a commit that had something to commit. */
  get commitTs(): bigint | undefined {
    const { state } = this.#own.core;
    return state.kind === 'committed' ? state.commitTs : undefined;
  }

  get mode(): TransactionMode {
    return this.#own.core.mode;
  }

  get state(): TransactionState {
    return this.#own.core.state.kind;
  }

  /** Whether it was rolled back because the client was closed. */
  get isClosed(): boolean {
    return this.#own.core.isClosed;
  }

  /** The key whose record decides what became of the transaction; undefined while none has been chosen. */
  get primaryKey(): Uint8Array | undefined {
    const { primary } = this.#own.core;
    return primary === undefined ? undefined : copyOf(primary);
  }

  /** Keys written or locked. */
  get count(): number {
    return this.#own.core.buffer.count;
  }

  /** Bytes of the keys and values written. */
  get size(): number {
    return this.#own.core.buffer.size;
  }

  /** The value of `key`: the transaction's own, or that of the snapshot; undefined when absent. */
  get(key: Bytes, options?: CallOptions): Promise<Uint8Array | undefined> {
    try {
      this.#own.core.demandActive();
      return this.#view.get(key, options);
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  /** Values in the order of `keys`; undefined for those that are absent. */
  async batchGet(keys: readonly Bytes[], options?: CallOptions): Promise<(Uint8Array | undefined)[]> {
    this.#own.core.demandActive();
    return this.#view.batchGet(keys, options);
  }

  /** The first pairs of the range in ascending order of keys, at most `limit`. */
  async scan(range: TxnRange, options?: SnapshotScanOptions): Promise<TxnPair[]> {
    return this.#scan(range, options, false);
  }

  /** The last pairs of the range in descending order of keys, at most `limit`. */
  async reverseScan(range: TxnRange, options?: SnapshotScanOptions): Promise<TxnPair[]> {
    return this.#scan(range, options, true);
  }

  /** The pairs of the range in ascending order of keys, all or at most `limit`, a page ahead; writes in front of the loop are seen. */
  scanIterator(range: TxnRange, options?: SnapshotIterateOptions): AsyncIterableIterator<TxnPair> {
    this.#own.core.demandActive();
    return whileActive(this.#own.core, this.#view.iterate(range, options, false));
  }

  /** As `scanIterator`, in descending order of keys. */
  reverseScanIterator(range: TxnRange, options?: SnapshotIterateOptions): AsyncIterableIterator<TxnPair> {
    this.#own.core.demandActive();
    return whileActive(this.#own.core, this.#view.iterate(range, options, true));
  }

  /**
   * What it sees and writes under a prefix, with keys relative to it and values of one type: `txn.prefix('user/', json<User>())`. Without a codec
   * values are bytes.
   */
  prefix(prefix: Bytes): TxnPrefix<Uint8Array>;
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): TxnPrefix<V>;
  prefix(prefix: Bytes, codec: ValueCodec<unknown> = bytesAsTheyAre): TxnPrefix<unknown> {
    return new TxnPrefix(this, toBytes(prefix, 'prefix'), codec);
  }

  /** Writes a value of at least one byte. Key and value are copied. */
  put(key: Bytes, value: Bytes): void;
  put(key: Bytes, value: Bytes, options?: unknown): void {
    refuseOptions(options);
    const bytes = this.#writable(key);
    this.#own.core.buffer.set(bytes, toValue(value, 'value'), ...this.#noInsert(bytes));
  }

  /**
   * Writes a value to a key that must be absent. If the key exists, `commit` rejects with `KeyExistsError`, or an earlier call
   * that locks the key does. `insert` itself throws that error only if the caller has already seen the key: this transaction
   * wrote it, or found it with `getForUpdate`, `returnValues` or `checkExistence` under a pessimistic lock.
   */
  insert(key: Bytes, value: Bytes): void;
  insert(key: Bytes, value: Bytes, options?: unknown): void {
    refuseOptions(options);
    const bytes = this.#writable(key);
    const { buffer } = this.#own.core;
    const there = buffer.get(bytes);
    const copy = toValue(value, 'value');
    const written = there?.value;
    const known = written === undefined && ((there?.flags ?? 0) & keyFlags.lockedValueExists) !== 0;
    if ((written !== undefined && written.length > 0) || known) {
      throw new KeyExistsError({ key: bytes }, { redact: this.#own.components.settings.redactKeys });
    }
    // A key that this transaction has deleted is absent, whatever the store says.
    if (written === undefined) buffer.set(bytes, copy, 'setPresumeNotExists', 'setNewlyInserted');
    else buffer.set(bytes, copy);
  }

  /** Deletes `key`, whether or not it exists. */
  delete(key: Bytes): void;
  delete(key: Bytes, options?: unknown): void {
    refuseOptions(options);
    const bytes = this.#writable(key);
    this.#own.core.buffer.delete(bytes, ...this.#noInsert(bytes));
  }

  /**
   * States that `key` has a value in the database: a commit that writes or locks it fails with `AssertionFailedError` if not, as
   * far as the transaction's `assertionLevel` demands. For finding bugs, not for control of flow.
   */
  assertExists(key: Bytes): void {
    this.#own.core.buffer.setFlags(this.#ownKey(key), 'setAssertExist');
  }

  /** States that `key` has no value in the database: see `assertExists`. */
  assertNotExists(key: Bytes): void {
    this.#own.core.buffer.setFlags(this.#ownKey(key), 'setAssertNotExist');
  }

  /** This moment, as a point that `revertToCheckpoint` goes back to. */
  checkpoint(): Checkpoint {
    this.#own.core.demandActive();
    return this.#own.core.buffer.checkpoint();
  }

  /**
   * Takes back what was written, inserted and asserted since the checkpoint, as often as one likes. Locks stay. Refuses a
   * checkpoint that was taken back itself, by going to one from before it.
   */
  revertToCheckpoint(checkpoint: Checkpoint): void {
    this.#own.core.demandActive();
    this.#own.core.buffer.revertToCheckpoint(checkpoint);
  }

  /**
   * Locks keys against writes of others. A pessimistic transaction asks the stores, waits for locks of others, and sees the
   * newest values; it rejects with `KeyLockedError`, `DeadlockError` or `KeyExistsError` (keys inserted), and then none of the
   * keys stays locked that was not before. An optimistic one only makes sure at commit that they have not changed. Locks that are
   * `shared` keep others from writing a key, not from sharing it; `InvalidArgumentError` if they are the transaction's first, or
   * of a key that it has written.
   */
  async lockKeys(keys: readonly Bytes[], options?: LockKeysOptions): Promise<LockedKey[]> {
    checkOptions(options, lockKeysOptionNames);
    const targets = this.#keys(keys);
    const findings = await this.#lock(targets, options, {});
    const { locks, core } = this.#own;
    return targets.map(({ key }, index) => {
      const { exists, value } = findings[index] ?? { exists: undefined, value: undefined };
      const locked = locks === undefined ? (core.buffer.flags(key) & keyFlags.locked) !== 0 : locks.holds(key);
      const wanted = options?.returnValues === true && value !== undefined;
      return { key: copyOf(key), locked, exists, value: wanted ? copyOf(value) : undefined };
    });
  }

  /**
   * Begins a statement that may run several times, of a pessimistic transaction. `lockKeys` and the `…ForUpdate` reads belong to it until
   * it is ended or cancelled, which has to happen before the commit.
   */
  beginStatement(): LockStatement {
    const { core, locks } = this.#own;
    core.demandActive();
    if (locks === undefined) throw new InvalidArgumentError('transaction', 'pessimistic', 'an optimistic one');
    if (locks.inStatement) throw new InvalidArgumentError('transaction', 'without an open statement');
    const demandQuiet = (): void => {
      core.demandActive();
      this.#demandUnlocking('its statement goes on');
    };
    demandQuiet();
    return new LockStatement(locks, demandQuiet);
  }

  /** Locks `key` and returns its newest value: the transaction's own if it has written it; undefined when absent. */
  async getForUpdate(key: Bytes, options?: LockWaitOptions): Promise<Uint8Array | undefined> {
    const [value] = await this.batchGetForUpdate([key], options);
    return value;
  }

  /** As `getForUpdate`, values in the order of `keys`. */
  async batchGetForUpdate(keys: readonly Bytes[], options?: LockWaitOptions): Promise<(Uint8Array | undefined)[]> {
    checkOptions(options, lockWaitOptionNames);
    const targets = this.#keys(keys);
    const findings = await this.#lock(targets, options, { returnValues: true });
    return targets.map(({ key }, index) => {
      const written = this.#own.core.buffer.get(key)?.value;
      const value = written ?? findings[index]?.value;
      return value === undefined || value.length === 0 ? undefined : copyOf(value);
    });
  }

  /**
   * Commits. Resolved: committed. Rejected with `UndeterminedError`: ask `outcome()`. Rejected with anything else: not
   * committed, and never will be; what it left behind is cleaned up in the background.
   */
  async commit(options?: CommitOptions): Promise<CommitResult> {
    const { core, locks, committer } = this.#own;
    core.demandActive();
    const limits = this.#limits(options, commitOptionNames);
    const demands = resolveCommitDemands(options);
    this.#demandUnlocking('it commits');
    if (locks?.inStatement === true) throw new InvalidArgumentError('transaction', 'without an open statement');
    try {
      return await committer.commit(demands, limits);
    } finally {
      this.#onEnd();
    }
  }

  /** Drops all writes and gives all locks back; lock calls under way are ended. Nothing happens to one that has ended. */
  async rollback(options?: CallOptions): Promise<void> {
    const { components, core, committer } = this.#own;
    if (core.state.kind === 'rolledBack') return;
    core.demandActive();
    const limits = this.#limits(options);
    core.moveTo({ kind: 'rollingBack' });
    this.#end?.abort(core.refusal);
    try {
      if (this.#locking !== undefined) {
        await until(this.#locking, 'a lock call of the transaction', components.clock, limits);
      }
    } finally {
      try {
        await committer.rollback(limits);
      } finally {
        this.#onEnd();
      }
    }
  }

  /**
   * What became of a transaction that has ended. After an `UndeterminedError` this asks the store that holds the primary,
   * and waits while its lock lives (`timeoutMs` bounds that).
   */
  async outcome(options?: CallOptions): Promise<TransactionOutcome> {
    return this.#own.committer.outcome(this.#limits(options));
  }

  /** Rolls back what has not ended. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#own.core.state.kind === 'active') await this.rollback();
  }

  async #scan(range: TxnRange, options: SnapshotScanOptions | undefined, reverse: boolean): Promise<TxnPair[]> {
    this.#own.core.demandActive();
    const pairs = await this.#view.scan(range, options, reverse);
    // What was written is not to be read any more once the transaction ends.
    this.#own.core.demandActive();
    return pairs;
  }

  /** A copy of a key that may be written now. */
  #writable(key: Bytes): Uint8Array {
    const bytes = this.#ownKey(key);
    this.#own.locks?.demandUnshared('key', bytes);
    return bytes;
  }

  /** A copy of a key that the commit may have to do with. */
  #ownKey(key: Bytes): Uint8Array {
    const { components, core, locks } = this.#own;
    core.demandActive();
    const bytes = toOwnKey(key, 'key', components.settings.maxKeyBytes);
    if (locks?.wasRefused(bytes) === true) {
      throw new InvalidArgumentError('key', 'locked before it is written: an attempt to lock it has failed');
    }
    return bytes;
  }

  /** An insert that has failed is not made up for by later writes. */
  #noInsert(key: Uint8Array): readonly FlagOp[] {
    return this.#own.locks?.foundExisting(key) === true ? ['deletePresumeNotExists', 'deleteNewlyInserted'] : [];
  }

  #keys(keys: readonly Bytes[]): LockTarget[] {
    const { components, core } = this.#own;
    core.demandActive();
    return toKeys(keys, 'keys', components.settings.maxKeyBytes).map((key) => {
      const mustBeAbsent = (core.buffer.flags(key) & keyFlags.presumeNotExists) !== 0;
      return { key: copyOf(key), mustBeAbsent };
    });
  }

  async #lock(
    targets: readonly LockTarget[],
    options: LockKeysOptions | undefined,
    more: Partial<LockWish>,
  ): Promise<LockFinding[]> {
    const { components, core, locks } = this.#own;
    const { clock, settings } = components;
    const limits = resolveCall(clock, options, settings.timeoutMs, InvalidArgumentError.of);
    const wish = { ...resolveLockWish(options, clock.monotonic()), ...more };
    if (targets.length === 0) return [];
    if (locks === undefined) return lockOptimistically({ view: this.#view, core }, targets, wish, limits);
    const { signal } = limits;
    this.#end ??= new AbortController();
    const end = this.#end.signal;
    const either = followSignals(signal, end);
    const before = this.#locking;
    const locking = this.#lockAfter(before, locks, targets, wish, { ...limits, signal: either.signal });
    const over = locking.then(ignore, ignore);
    this.#locking = over;
    try {
      return await locking;
    } finally {
      either.release();
      if (this.#locking === over) this.#locking = undefined;
    }
  }

  async #lockAfter(
    before: Promise<void> | undefined,
    locks: PessimisticLocks,
    targets: readonly LockTarget[],
    wish: LockWish,
    limits: CallLimits,
  ): Promise<LockFinding[]> {
    await until(before, 'an earlier lock call of the transaction', this.#own.components.clock, limits);
    return locks.lock(targets, wish, limits);
  }

  #demandUnlocking(when: string): void {
    if (this.#locking === undefined) return;
    throw new InvalidArgumentError('transaction', `one without calls under way when ${when}`, 'one that takes locks');
  }

  get #view(): ReadView {
    const { components, core } = this.#own;
    return (this.#reads ??= new ReadView(components, new SnapshotReader(components, core.startTs), core.buffer));
  }

  #limits(options: CallOptions | undefined, names = callOptionNames): CallLimits {
    checkOptions(options, names);
    const { clock, settings } = this.#own.components;
    return resolveCall(clock, options, settings.timeoutMs, InvalidArgumentError.of);
  }
}

/** Ends an iteration with an error when the transaction ends: its buffer may be empty by then. */
function whileActive(core: TransactionCore, pairs: AsyncIterableIterator<TxnPair>): AsyncIterableIterator<TxnPair> {
  return new EndableIterator(steps(core, pairs), () => void pairs.return?.().catch(ignore));
}

async function* steps(core: TransactionCore, pairs: AsyncIterable<TxnPair>): AsyncGenerator<TxnPair, void, undefined> {
  for await (const pair of pairs) {
    core.demandActive();
    yield pair;
    core.demandActive();
  }
}

function ignore(): void {
  // The caller of the lock call hears of it.
}
