import { Admission } from '@tikv-client/backoff';
import { NestedCommits } from '@tikv-client/backoff/internal';
import type { Change, ChangeFeed, FollowOptions, UndecodableChange, WatchOptions } from '@tikv-client/change-feed';
import type { TupleKey } from '@tikv-client/codec';
import {
  ClosedError,
  DeletionBounds,
  InvalidArgumentError,
  checkOptions,
  checkTimestamp,
  withCallerStack,
  withOuterCallerStack,
} from '@tikv-client/errors';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { resolveCall } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { toKey } from '../arguments/bytes.js';
import { callOptionNames } from '../arguments/call-options.js';
import type { TxnRange } from '../arguments/range.js';
import { toRange } from '../arguments/range.js';
import type { TransactionOutcome } from '../commit/outcome.js';
import { getOutcome } from '../commit/outcome.js';
import type { CollectedGarbage, GcControl, TxnKeyspace } from '../gc/collect-garbage.js';
import { collectGarbage } from '../gc/collect-garbage.js';
import { deleteRange } from '../gc/delete-range.js';
import { describeKey } from '../gc/describe-key.js';
import type { ResolvedLocks } from '../gc/resolve-locks.js';
import { resolveLocks } from '../gc/resolve-locks.js';
import type { HeldLock } from '../gc/scan-locks.js';
import { heldLocks } from '../gc/scan-locks.js';
import { maxTs } from '../lock/status-query.js';
import { until } from '../lock/until.js';
import type { BeginPipelinedOptions } from '../pipelined/pipelined-options.js';
import { beginPipelinedNames, resolvePipelinedOptions } from '../pipelined/pipelined-options.js';
import type { PipelinedTransaction } from '../pipelined/pipelined-transaction.js';
import type { KeyHistory } from '../request/mvcc-get-by-key.js';
import { RetryCause } from '../request/retry-cause.js';
import type { FollowedPrefix } from '../snapshot/follow-range.js';
import { followRange } from '../snapshot/follow-range.js';
import type { OpenSnapshotOptions } from '../snapshot/open-snapshot.js';
import { openSnapshot } from '../snapshot/open-snapshot.js';
import type { Snapshot } from '../snapshot/snapshot.js';
import { watchRange } from '../snapshot/watch-range.js';
import { RangeTurns } from '../serializable/range-turns.js';
import type { RunOptions } from '../transaction/run-transaction.js';
import { runOptionNames, runTransaction } from '../transaction/run-transaction.js';
import { resolveTransactionOptions } from '../transaction/transaction-options.js';
import type { Transaction } from '../transaction/transaction.js';
import type { BeginOptions, TransactionHost } from './begin.js';
import { beginOptionNames, beginPipelined, beginTransaction } from './begin.js';
import type { ClientComponents } from './components.js';
import { createComponents } from './components.js';
import type { LocksOptions } from './locks-options.js';
import { toLocksOptions } from './locks-options.js';
import { NestedOptions } from './nested-options.js';
import { OpenTransactions } from './open-transactions.js';
import type { TxnClientDeps } from './txn-client-deps.js';
import type { ResolvedTxnClientOptions, TxnClientOptions } from './txn-client-options.js';
import { resolveTxnClientOptions } from './txn-client-options.js';

/** The current state of a transactional client, for debugging. */
export interface TxnClientSnapshot {
  readonly backgroundTasks: number;
  readonly heartbeats: number;
  /** Transactions that have begun and are neither committed nor rolled back. */
  readonly openTransactions: number;
  readonly knownTransactions: number;
  readonly resolving: number;
  readonly waitingForLatches: number;
}

/** Default timeout of calls that visit every region, which takes minutes in a large cluster. */
const everyRegionMs = 3_600_000;
/** The calls of `runTransaction` that start at once. */
const maxActiveRuns = 2048;

/** The transactional API, available as `client.txn`. It begins transactions, opens snapshots and inspects locks. */
export class TxnClient {
  readonly #options: ResolvedTxnClientOptions;
  readonly #components: ClientComponents;
  readonly #keyspace: TxnKeyspace | undefined;
  readonly #deletionBounds: DeletionBounds;
  readonly #confirmApiVersion: TxnClientDeps['confirmApiVersion'];
  readonly #host: TransactionHost;
  readonly #admission: Admission;
  readonly #turns: RangeTurns;
  readonly #nested = new NestedOptions();
  /** The `runTransaction` calls in progress. */
  #runs = 0;
  #closing: Promise<void> | undefined;

  constructor(options: TxnClientOptions, deps: TxnClientDeps) {
    this.#options = resolveTxnClientOptions(options);
    this.#keyspace = deps.keyspace;
    this.#admission = new Admission(deps.clock, maxActiveRuns);
    this.#turns = new RangeTurns(deps.clock);
    this.#deletionBounds = deps.deletionBounds ?? new DeletionBounds(false, 'TIKV_UNDEFINED_BOUND');
    this.#confirmApiVersion = deps.confirmApiVersion;
    this.#components = createComponents(this.#options, deps);
    this.#host = {
      components: this.#components,
      open: new OpenTransactions(deps.clock, deps.logger, this.#options),
      nestedCommits: new NestedCommits(),
      broadcast: deps.broadcastStatus,
      assertOpen: () => this.#assertOpen(),
    };
  }

  /**
   * The amount of work that a drain waits for, even while it has no request in flight: `runTransaction` calls, open
   * transactions, and calls that are waiting for a lock. It is 0 when the client is idle.
   */
  get inFlight(): number {
    return this.#runs + this.#host.open.count + this.#components.resolver.waiting;
  }

  /**
   * Begins a transaction. Rejects with `FutureTimestampError` or `TxnAbortedByGcError` for an unusable `startTs`, and
   * with PD's error if it cannot get a timestamp.
   */
  begin(options?: BeginOptions): Promise<Transaction> {
    try {
      checkOptions(options, beginOptionNames);
      const settings = resolveTransactionOptions(options);
      this.#nested.check(options);
      const startTs = options?.startTs === undefined ? undefined : checkTimestamp('startTs', options.startTs);
      // For snapshots, this value means "the latest version". No commit timestamp could exceed it.
      if (startTs === maxTs) throw new InvalidArgumentError('startTs', 'a timestamp', String(startTs));
      const begun = beginTransaction(this.#host, settings, startTs, this.#limits(options));
      return withCallerStack(begun, options).then(({ txn }) => txn);
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  /**
   * Runs `fn` in a transaction and commits it. It retries after a failure that committed nothing and that a newer
   * snapshot may fix, such as a write conflict. It never retries after an `UndeterminedError`.
   *
   * `fn` may run several times, so its side effects must be repeatable. Its `signal` is aborted when the call is
   * cancelled or times out. It must await its calls: if it returns early and a write follows, the transaction fails with
   * `InvalidArgumentError`. If it keeps conflicting with a transaction nested in it, the error is `NestedTransactionError`.
   *
   * @example
   * ```ts
   * await client.txn.runTransaction(async (txn) => {
   *   const value = await txn.get('source');
   *   if (value !== undefined) txn.put('copy', value);
   * });
   * ```
   */
  async runTransaction<T>(fn: (txn: Transaction, signal: AbortSignal) => Promise<T>, options?: RunOptions): Promise<T> {
    if (typeof fn !== 'function') throw new InvalidArgumentError('fn', 'a function', typeof fn);
    checkOptions(options, runOptionNames);
    const settings = resolveTransactionOptions(options);
    this.#nested.check(options);
    const maxRetries: unknown = options?.maxRetries ?? this.#options.maxRetries;
    if (typeof maxRetries !== 'number' || !Number.isInteger(maxRetries) || maxRetries < 0) {
      throw InvalidArgumentError.of('options.maxRetries', 'an integer of at least 0', maxRetries);
    }
    const limits = this.#limits(options);
    const retryCause = new RetryCause(this.#components.clock, limits.deadline);
    this.#runs += 1;
    try {
      const turn = this.#admission.enter(limits);
      if (turn !== undefined) await withCallerStack(turn, options);
      const run = runTransaction({ ...this.#components, retryCause }, fn, {
        begin: (calls) => beginTransaction(this.#host, settings, undefined, limits, retryCause, calls),
        nestedCommits: this.#host.nestedCommits,
        turns: this.#turns,
        maxRetries,
        limits,
      });
      return await withOuterCallerStack(run);
    } finally {
      this.#runs -= 1;
      this.#admission.leave(limits);
    }
  }

  /**
   * Begins a transaction that may be larger than memory, because it flushes writes to the stores as it runs. It is
   * optimistic and uses two-phase commit. It has no scans, locks or checkpoints. Needs TiKV 8.0 or later.
   */
  async beginPipelined(options?: BeginPipelinedOptions): Promise<PipelinedTransaction> {
    checkOptions(options, beginPipelinedNames);
    const isolation = options?.isolation ?? this.#options.isolation;
    if (isolation !== 'snapshot')
      throw InvalidArgumentError.of('isolation', "'snapshot' in a pipelined transaction", isolation);
    const flushing = resolvePipelinedOptions(options);
    this.#nested.check(options);
    return withCallerStack(beginPipelined(this.#host, options ?? {}, flushing, this.#limits(options)), options);
  }

  /** Opens a read-only snapshot at a timestamp, by default the current one. */
  async snapshot(options?: OpenSnapshotOptions): Promise<Snapshot> {
    this.#assertOpen();
    this.#nested.check(options);
    return withCallerStack(openSnapshot(this.#components, options), options);
  }

  /**
   * Opens a feed of the committed changes to a range: each once, in commit order, with whole transactions. It resolves
   * once every region is registered. Rejects with `TxnAbortedByGcError` if `after` is below the GC safe point.
   *
   * Under API v1, the range must not include keys that begin with `r`, and **no raw write may go to a region of the
   * range**: it would crash the store. Range deletions are not reported. On TiKV 8.4.0 to 8.5.3, which a feed can crash,
   * it rejects with `InvalidArgumentError`.
   *
   * @example
   * ```ts
   * const feed = await client.txn.watch({ prefix: 'jobs/' }, { after: snapshot.timestamp });
   * for await (const { changes, timestamp } of feed) await apply(changes, timestamp);
   * ```
   */
  async watch(range: TxnRange, options?: WatchOptions): Promise<ChangeFeed> {
    this.#assertOpen();
    return withCallerStack(watchRange(this.#components, toRange(range), options), options);
  }

  /**
   * Keeps a copy of a range up to date. It copies the range, applies its changes, and saves the change feed's position.
   * It copies again if garbage collection has removed changes that it needs, or if one commit exceeds the feed's
   * buffer. It waits out outages. The limits of `watch` apply.
   *
   * TiKV does not report `deleteRange` or `admin.unsafeDestroyRange`, so the copy keeps those keys and `onSynced` is
   * still called. After such a deletion, start again without `after`.
   *
   * It runs until it rejects: with `signal.reason`, `ClosedError`, a callback's error, `DecodeError`, or
   * `InvalidArgumentError` for the position of another cluster, keyspace or range.
   *
   * @example
   * ```ts
   * await client.txn.follow({ prefix: 'jobs/', codec: json<Job>() }, { after: await load(), clear, apply, save });
   * ```
   */
  follow<V, K extends string | TupleKey = string>(
    range: FollowedPrefix<V, K>,
    options: FollowOptions<Change<K, V> | UndecodableChange<K, V>> & { readonly decodeErrors: 'deliver' },
  ): Promise<never>;
  follow<V, K extends string | TupleKey = string>(
    range: FollowedPrefix<V, K>,
    options: FollowOptions<Change<K, V>>,
  ): Promise<never>;
  follow(range: TxnRange, options: FollowOptions): Promise<never>;
  async follow(range: unknown, options: FollowOptions<never>): Promise<never> {
    this.#assertOpen();
    return withOuterCallerStack(followRange(this.#components, range, options));
  }

  /**
   * Determines the outcome of any transaction from its primary key and start timestamp. Use it after an
   * `UndeterminedError`, also from another process. It waits while the primary lock is live. Rejects with
   * `FutureTimestampError` for a `startTs` that PD has not issued.
   */
  async getOutcome(
    transaction: { readonly primary: Bytes; readonly startTs: bigint },
    options?: CallOptions,
  ): Promise<TransactionOutcome> {
    checkOptions(options, callOptionNames);
    if (typeof transaction !== 'object' || transaction === null) {
      throw new InvalidArgumentError('transaction', 'an object with primary and startTs', typeof transaction);
    }
    const primary = toKey(transaction.primary, 'transaction.primary', this.#options.maxKeyBytes);
    const startTs = checkTimestamp('transaction.startTs', transaction.startTs);
    const limits = this.#limits(options);
    await this.#components.timestamps.assertIssued(startTs, limits);
    return withCallerStack(getOutcome(this.#components, { primary, startTs }, limits), options);
  }

  /** @deprecated Use `getOutcome`. */
  askOutcome(
    transaction: { readonly primary: Bytes; readonly startTs: bigint },
    options?: CallOptions,
  ): Promise<TransactionOutcome> {
    return this.getOutcome(transaction, options);
  }

  /**
   * Removes the locks in the range of all transactions that began at or before `maxTs`, whatever their TTL, as garbage collection
   * needs. A transaction that has prewritten there is committed or rolled back. One that holds only pessimistic locks loses them, and
   * can still commit if no other transaction writes those keys. TiKV up to 7.5 does not report in-memory pessimistic locks: they stay.
   * @default timeoutMs 3600000
   */
  async resolveLocks(range: TxnRange, maxTs: bigint, options?: CallOptions): Promise<ResolvedLocks> {
    checkOptions(options, callOptionNames);
    this.#assertOpen();
    return withCallerStack(
      resolveLocks(
        this.#components,
        toRange(range),
        checkTimestamp('maxTs', maxTs),
        this.#limits(options, everyRegionMs),
      ),
      options,
    );
  }

  /**
   * Lets the stores collect versions older than `target` that no reader needs. It advances the transaction safe point
   * through `control` (a `PdClient`), resolves the locks below it, and then advances the GC safe point. Resolves to the
   * resulting safe point. Rejects with `FutureTimestampError` for a target that PD has not reached.
   *
   * **Under API v2, use `admin.collectGarbage` to free space.** This call moves only the keyspace's own safe point,
   * which stores do not read. It rejects with `ConfigError` if the keyspace has no safe point of its own. Having one
   * requires `gc_management_type: keyspace_level` and a PD newer than 8.5.
   * @default timeoutMs 3600000
   */
  async collectGarbage(control: GcControl, target: bigint, options?: CallOptions): Promise<CollectedGarbage> {
    checkOptions(options, callOptionNames);
    this.#assertOpen();
    const given: Partial<GcControl> = (control as GcControl | undefined | null) ?? {};
    if (typeof given.advanceTxnSafePoint !== 'function' || typeof given.advanceGcSafePoint !== 'function') {
      throw InvalidArgumentError.of('control', 'a PdClient', control);
    }
    checkTimestamp('target', target);
    const limits = this.#limits(options, everyRegionMs);
    if (this.#confirmApiVersion !== undefined) await this.#confirmApiVersion(limits);
    return withCallerStack(collectGarbage(this.#components, control, target, limits, this.#keyspace), options);
  }

  /**
   * Deletes all versions of all keys in the range, bypassing transactions and snapshots. Use it only for data that is
   * no longer read or written. Resolves to the number of regions.
   *
   * Change feeds do not report the deletion, so a copy that `follow` maintains keeps the keys. Delete a watched range
   * in transactions instead.
   *
   * An omitted bound is open. So is one that is `undefined`, which is deprecated: see the option `strictDeleteBounds`.
   */
  async deleteRange(range: TxnRange, options?: CallOptions): Promise<number> {
    checkOptions(options, callOptionNames);
    this.#assertOpen();
    const bounds = toRange(range);
    this.#deletionBounds.check('txn.deleteRange', range);
    return withCallerStack(deleteRange(this.#components, bounds, this.#limits(options)), options);
  }

  /**
   * Lists the locks in the range, in key order, without removing any. TiKV up to 7.5 omits the pessimistic locks that
   * it keeps in memory, but `history` shows them.
   */
  async locks(range: TxnRange = {}, options: LocksOptions = {}): Promise<HeldLock[]> {
    const { maxTs: given, limit } = toLocksOptions(options, this.#options.maxScanLimit);
    const bounds = toRange(range);
    const limits = this.#limits(options);
    const { timestamps } = this.#components;
    const maxTs = await (given === undefined ? timestamps.fresh(limits) : timestamps.notAhead(given, limits));
    return withCallerStack(heldLocks(this.#components, bounds, { maxTs, limit }, limits), options);
  }

  /** Reads all versions, rollback records and the lock of a key, for debugging. */
  async history(key: Bytes, options?: CallOptions): Promise<KeyHistory> {
    checkOptions(options, callOptionNames);
    return withCallerStack(
      describeKey(this.#components, toKey(key, 'key', this.#options.maxKeyBytes), this.#limits(options)),
      options,
    );
  }

  /**
   * Waits for the background part of the commits and rollbacks that have ended so far. Call it before a platform freezes
   * the process, because readers would otherwise wait for the remaining locks to expire. Unlike `backgroundIdle`, it
   * ignores work that begins later. A timeout or abort ends only the wait.
   */
  async waitForBackground(options?: CallOptions): Promise<void> {
    checkOptions(options, callOptionNames);
    const { background, clock } = this.#components;
    const limits = resolveCall(clock, options, this.#options.timeoutMs, InvalidArgumentError.of);
    await withCallerStack(until(background.settled(), 'background work', clock, limits), options);
  }

  /**
   * Waits until all background commits and clean-ups have finished. There is no default timeout. A timeout or abort
   * ends only the wait.
   */
  async backgroundIdle(options?: CallOptions): Promise<void> {
    checkOptions(options, callOptionNames);
    const { background, clock } = this.#components;
    const limits = resolveCall(clock, options, Infinity, InvalidArgumentError.of);
    await withCallerStack(until(background.idle(), 'background work', clock, limits), options);
  }

  /**
   * Rolls back open transactions, and lets background work continue for `closeGraceMs` before cancelling it. Work that
   * ignores the cancellation is logged and abandoned after `closeAbandonMs`.
   */
  async close(): Promise<void> {
    this.#closing ??= this.#close();
    await this.#closing;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  debugSnapshot(): TxnClientSnapshot {
    const { background, resolver, latches } = this.#components;
    return {
      openTransactions: this.#host.open.count,
      backgroundTasks: background.size,
      heartbeats: background.heartbeats.size,
      ...resolver.debugSnapshot(),
      waitingForLatches: latches?.waiting ?? 0,
    };
  }

  async #close(): Promise<void> {
    const { background, clock } = this.#components;
    this.#admission.close(new ClosedError('client'));
    this.#turns.close();
    background.start('rollback', (signal) => this.#host.open.close(signal));
    const abort = new AbortController();
    const pause = async (ms: number): Promise<void> => clock.sleep(ms, abort.signal).catch(() => undefined);
    const { closeGraceMs, closeAbandonMs } = this.#options;
    await background.close(pause(closeGraceMs), async () => pause(closeAbandonMs));
    abort.abort();
  }

  #assertOpen(): void {
    if (this.#closing !== undefined) throw new ClosedError('client');
  }

  #limits(options: CallOptions | undefined, timeoutMs = this.#options.timeoutMs): CallLimits {
    this.#assertOpen();
    return resolveCall(this.#components.clock, options, timeoutMs, InvalidArgumentError.of);
  }
}

/** Creates a transactional client. The caller remains responsible for closing `deps`. */
export function createTxnClient(options: TxnClientOptions, deps: TxnClientDeps): TxnClient {
  return new TxnClient(options, deps);
}
