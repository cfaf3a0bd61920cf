import type { NestedCommits } from '@tikv-client/backoff/internal';
import type { OwnedBytes, TupleKey, TupleLayout, TuplePrefix, ValueCodec, ViewCodec } from '@tikv-client/codec';
import { InvalidArgumentError, withCallerStack, withOuterCallerStack } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from './arguments/bytes.js';
import { toBytes } from './arguments/bytes.js';
import type { KeyOrRange } from './arguments/key-range.js';
import type { WithHeader } from './call/response-header.js';
import { EtcdKeys } from './kv/etcd-keys.js';
import type { ScanOptions } from './kv/etcd-keys.js';
import { EtcdPrefix } from './kv/etcd-prefix.js';
import type { ReadOptions } from './kv/etcd-prefix.js';
import type { KeyPrefix } from './kv/key-prefix.js';
import type { KeyValue } from './kv/key-value.js';
import type { DeleteOptions, DeleteResult, PutOptions, PutResult, RangeOptions, RangeResult } from './kv/operations.js';
import type { Operation, Txn, TxnResult } from './kv/txn.js';
import { Claims } from './lock/claims.js';
import type { ClaimsDeps } from './lock/claims.js';
import type { ClaimOptions, Leadership, Lock, LockOptions, ObserveLeaderOptions } from './lock/lock.js';
import { openMirror } from './mirror/follower.js';
import type { Mirror, MirrorOptions } from './mirror/mirror.js';
import type { Commit } from './stm/nested-commits.js';
import { runTransaction } from './stm/run-transaction.js';
import type { RunTransactionOptions, SoftwareTransaction } from './stm/software-transaction.js';
import type { WatchHub } from './watch/watch-hub.js';
import type { Watch } from './watch/watch.js';
import { Watches } from './watch/watches.js';
import type { WatchOptions } from './watch/watches.js';

/** The parts of a client that all of its namespaces share. */
type SharedParts = Omit<ClaimsDeps, 'keys' | 'watches'> & {
  readonly hub: WatchHub;
  readonly nestedCommits: NestedCommits<Commit>;
};

/**
 * The keys, transactions, watches, locks and elections under a prefix, as returned by `EtcdClient.namespace`. Keys in arguments and
 * results are relative to the prefix. The client itself is the namespace of all keys.
 */
export class EtcdNamespace {
  readonly #deps: SharedParts & ClaimsDeps;
  readonly #keys: EtcdKeys;
  readonly #watches: Watches;
  readonly #claims: Claims;

  /** Use `EtcdClient.namespace`. */
  constructor(shared: SharedParts, prefix: KeyPrefix) {
    this.#keys = new EtcdKeys(shared.caller, prefix);
    this.#watches = new Watches(shared.caller, shared.hub, shared.clock, prefix);
    this.#deps = { ...shared, keys: this.#keys, watches: this.#watches };
    this.#claims = new Claims(this.#deps);
  }

  /**
   * Returns the namespace of the keys that begin with `prefix`. It shares the client's connections, and needs no
   * closing.
   * @example
   * ```ts
   * const app = etcd.namespace('app/');
   * await app.put('mode', 'live'); // Writes the key app/mode.
   * ```
   */
  namespace(prefix: Bytes): EtcdNamespace {
    return new EtcdNamespace(this.#deps, this.#keys.prefix.nested(toBytes(prefix, 'prefix')));
  }

  /**
   * Returns a typed view of the keys under a prefix. Its keys are text, or tuples with
   * `{ key: tuple('string', 'integer'), value: json<Order>() }`.
   * @example
   * ```ts
   * const users = etcd.prefix('users/', json<{ name: string }>());
   * await users.put('ada', { name: 'Ada' });
   * console.log((await users.get('ada'))?.name); // Ada
   * ```
   */
  prefix<K extends TupleKey, V = OwnedBytes>(prefix: Bytes | TuplePrefix, layout: TupleLayout<K, V>): EtcdPrefix<V, K>;
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): EtcdPrefix<V>;
  prefix(prefix: Bytes | TuplePrefix, codec: ViewCodec<unknown>): unknown {
    const stored = Array.isArray(prefix) ? prefix : toBytes(prefix, 'prefix');
    return new EtcdPrefix(this.#keys, stored, codec, (fn, options) => this.runTransaction(fn, options));
  }

  /**
   * Reads one key. Returns `undefined` if it does not exist.
   * @example
   * ```ts
   * const kv = await etcd.get('greeting');
   * if (kv !== undefined) console.log(kv.text, kv.modRevision);
   * ```
   */
  get(key: Bytes, options?: ReadOptions): Promise<KeyValue | undefined> {
    return this.#keys.get(key, options);
  }

  /**
   * Reads a range of keys in one request.
   * @example
   * ```ts
   * const { kvs, count } = await etcd.range({ prefix: 'users/' }, { limit: 10 });
   * console.log(`${kvs.length} of ${count} keys`);
   * ```
   */
  range(range: KeyOrRange, options?: RangeOptions & CallOptions): Promise<WithHeader<RangeResult>> {
    return this.#keys.range(range, options);
  }

  /**
   * Iterates over a range of any size, page by page, at a single revision.
   * @example
   * ```ts
   * for await (const kv of etcd.scan({ prefix: 'users/' })) console.log(kv.keyText, kv.text);
   * ```
   */
  scan(range: KeyOrRange, options?: ScanOptions): AsyncIterableIterator<KeyValue> {
    return this.#keys.scan(range, options);
  }

  /**
   * Writes a key.
   * @example
   * ```ts
   * const { revision, previous } = await etcd.put('greeting', 'hello', { previous: true });
   * console.log(revision, previous?.text);
   * ```
   */
  put(key: Bytes, value: Bytes, options?: PutOptions & CallOptions): Promise<WithHeader<PutResult>> {
    return this.#keys.put(key, value, options);
  }

  /**
   * Deletes a key or a range.
   * @example
   * ```ts
   * await etcd.delete('greeting');
   * const { deleted } = await etcd.delete({ prefix: 'sessions/' });
   * ```
   */
  delete(range: KeyOrRange, options?: DeleteOptions & CallOptions): Promise<WithHeader<DeleteResult>> {
    return this.#keys.delete(range, options);
  }

  /**
   * Runs an atomic transaction. Build its conditions with `compare`, and its operations with `operation`.
   * @example
   * ```ts
   * const { succeeded } = await etcd.txn({
   *   compare: [compare.absent('owner')],
   *   success: [operation.put('owner', 'me')],
   * });
   * ```
   */
  txn<const Success extends readonly Operation[] = [], const Failure extends readonly Operation[] = []>(
    txn: Txn<Success, Failure>,
    options?: CallOptions,
  ): Promise<WithHeader<TxnResult<Success, Failure>>> {
    return this.#keys.txn(txn, options);
  }

  /**
   * Runs a software transaction, and resolves to the result of `fn`. `fn` reads keys and buffers writes, which are
   * committed atomically if no key that it read has changed. Otherwise `fn` runs again, so it must have no other effects.
   * Its `signal` aborts when the call times out or is aborted.
   *
   * Rejects with whatever `fn` throws, with an `EtcdError` of kind `conflict` after `maxRetries`, with
   * `NestedTransactionError` if `fn` keeps conflicting with a transaction that it runs itself, or with `UndeterminedError`
   * if the commit got no response.
   * @example
   * ```ts
   * await etcd.runTransaction(async (txn) => {
   *   const visits = Number((await txn.get('visits'))?.text ?? 0);
   *   txn.put('visits', String(visits + 1));
   * });
   * ```
   */
  runTransaction<T>(
    fn: (txn: SoftwareTransaction, signal: AbortSignal) => T | Promise<T>,
    options?: RunTransactionOptions,
  ): Promise<T> {
    return withOuterCallerStack(runTransaction(this.#deps, fn, options));
  }

  /**
   * Watches a key or range. Every change is delivered once and in order, across reconnections and member failures.
   *
   * Resolves once the watch is established, so that no later write is missed. Iteration fails with an `EtcdError` of
   * kind `compacted` if the needed history is gone, and of kind `futureRevision` or `clusterChanged` if the cluster was
   * restored from a snapshot.
   * @example
   * ```ts
   * for await (const { events } of await etcd.watch({ prefix: 'config/' })) {
   *   for (const { type, kv } of events) console.log(type, kv.keyText);
   * }
   * ```
   */
  watch(range: KeyOrRange, options?: WatchOptions): Promise<Watch> {
    return withCallerStack(this.#watches.open(range, options), options);
  }

  /**
   * Opens a live, read-only copy of the keys under a prefix, and resolves once it is loaded. It stays exact across outages, compaction
   * and restores. Throws an `EtcdError` of kind `mirrorTooLarge` if the keys need more than `maxBytes`.
   * @example
   * ```ts
   * const flags = await etcd.mirror('flags/', json<boolean>());
   * console.log(flags.get('dark-mode'));
   * flags.onChange((changes) => console.log(changes));
   * ```
   */
  async mirror<V>(prefix: Bytes, codec: Pick<ValueCodec<V>, 'decode'>, options?: MirrorOptions): Promise<Mirror<V>> {
    if (typeof codec?.decode !== 'function')
      throw InvalidArgumentError.of('codec', 'a codec, such as text() or json()', codec);
    const opening = openMirror(this.#deps, toBytes(prefix, 'prefix'), ({ value }) => codec.decode(value), options);
    return withCallerStack(opening, options);
  }

  /**
   * Acquires a distributed lock. Without `timeoutMs` it waits indefinitely.
   *
   * All keys that begin with `name` and `/` belong to the lock. If one of them has no lease, the call fails with an
   * `EtcdError` of kind `keyWithoutLease`.
   * @example
   * ```ts
   * const lock = await etcd.lock('jobs/nightly');
   * try {
   *   await etcd.txn({ compare: [lock.held], success: [operation.put('report', 'done')] });
   * } finally {
   *   await lock.unlock();
   * }
   * ```
   */
  lock(name: Bytes, options?: LockOptions): Promise<Lock> {
    return withCallerStack(this.#claims.lock(name, options), options);
  }

  /**
   * Acquires a lock if no client holds it or waits for it, and otherwise resolves to `undefined` without waiting. An
   * outage is an error, never `undefined`. Keys work as for `lock`.
   * @example
   * ```ts
   * await using lock = await etcd.tryLock('jobs/nightly');
   * if (lock === undefined) console.log('another process is running the job');
   * ```
   */
  tryLock(name: Bytes, options?: LockOptions): Promise<Lock | undefined> {
    return withCallerStack(this.#claims.tryLock(name, options), options);
  }

  /**
   * Campaigns in an election, and resolves when this client is the leader. Other clients see `value`. Timeouts and keys
   * work as for `lock`.
   * @example
   * ```ts
   * const leadership = await etcd.campaign('scheduler', 'node-1');
   * leadership.lost.addEventListener('abort', () => console.log('no longer the leader'));
   * await leadership.resign();
   * ```
   */
  campaign(name: Bytes, value: Bytes, options?: ClaimOptions): Promise<Leadership> {
    return withCallerStack(this.#claims.campaign(name, value, options), options);
  }

  /**
   * Returns the key and proclaimed value of an election's leader, or `undefined` if there is none.
   * @example
   * ```ts
   * console.log((await etcd.leader('scheduler'))?.text ?? 'no leader');
   * ```
   */
  leader(name: Bytes, options?: CallOptions): Promise<KeyValue | undefined> {
    return this.#claims.leader(name, options);
  }

  /**
   * Yields what `leader` returns, first the current result and then each new one. A slow consumer skips to the latest
   * leader. It continues across outages, which `onConnectionChange` reports, until the loop is left or `signal` aborts.
   * @example
   * ```ts
   * for await (const leader of etcd.observeLeader('scheduler')) console.log(leader?.text ?? 'no leader');
   * ```
   */
  observeLeader(name: Bytes, options?: ObserveLeaderOptions): AsyncIterableIterator<KeyValue | undefined> {
    return this.#claims.observeLeader(name, options);
  }
}
