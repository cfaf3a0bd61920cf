import { bytesAsTheyAre } from '@tikv-client/codec';
import type { OwnedBytes, TupleKey, TupleLayout, TuplePrefix, ValueCodec, ViewCodec } from '@tikv-client/codec';
import { withCallerStack } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { toBytes } from '../arguments/bytes.js';
import type { TxnRange } from '../arguments/range.js';
import { withRequestSettings } from '../request/request-settings.js';
import type { ReadComponents } from './components.js';
import { ReadView } from './read-view.js';
import type {
  Isolation,
  SnapshotIterateOptions,
  SnapshotOptions,
  SnapshotScanOptions,
  TxnPair,
  ValueEntry,
} from './snapshot-options.js';
import { SnapshotPrefix } from './snapshot-prefix.js';
import { SnapshotReader } from './snapshot-reader.js';
import { watchAfter } from './watch-range.js';

/**
 * A read-only view of the database at one timestamp. The caller owns the arrays that it returns.
 *
 * Invalid arguments are rejected with `InvalidArgumentError` before anything is sent. Reads reject with
 * `TxnAbortedByGcError` once garbage collection has passed the timestamp. A read that stays blocked by a lock rejects
 * with `RetriesExhaustedError` or `DeadlineExceededError`, which carry that lock. Other failures are those of
 * `RegionRequester.send`.
 *
 * @example
 * ```ts
 * const snapshot = await client.snapshot();
 * for await (const { key, value } of snapshot.scanIterator({ prefix: 'user/' })) {
 *   console.log(key, value);
 * }
 * ```
 */
export class Snapshot {
  readonly #view: ReadView;
  readonly #components: ReadComponents;

  constructor(components: ReadComponents, timestamp: bigint, options: SnapshotOptions = {}) {
    const own = withRequestSettings(components, options);
    this.#components = components;
    this.#view = new ReadView(own, new SnapshotReader(own, timestamp, options));
    this.#view.reader.hold = components.holdRead?.(timestamp);
  }

  get timestamp(): bigint {
    return this.#view.reader.timestamp;
  }

  get isolation(): Isolation {
    return this.#view.reader.isolation;
  }

  /**
   * Returns a typed view of the data under a prefix: `snapshot.prefix('user/', json<User>())`. Without a codec, values are bytes. Keys are
   * text, or tuples with `{ key: tuple('string', 'integer'), value: json<Order>() }`.
   * @example
   * ```ts
   * const user = await snapshot.prefix('user/', json<{ name: string }>()).get('1');
   * ```
   */
  prefix(prefix: Bytes): SnapshotPrefix<OwnedBytes>;
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): SnapshotPrefix<V>;
  prefix<K extends TupleKey, V = OwnedBytes>(
    prefix: Bytes | TuplePrefix,
    layout: TupleLayout<K, V>,
  ): SnapshotPrefix<V, K>;
  // Repeated, because a call takes the first overload that fits, and `Parameters` and `ReturnType` take the last.
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): SnapshotPrefix<V>;
  prefix(prefix: Bytes | TuplePrefix, codec: ViewCodec<unknown> = bytesAsTheyAre): unknown {
    const start = Array.isArray(prefix) ? prefix : toBytes(prefix, 'prefix');
    return new SnapshotPrefix(this, start, codec, async (request, options) =>
      watchAfter(this, this.#components, request, options),
    );
  }

  /**
   * Reads a key. Resolves to `undefined` if it is absent.
   * @example
   * ```ts
   * const snapshot = await client.snapshot();
   * const value = await snapshot.get('greeting');
   * ```
   */
  get(key: Bytes, options?: CallOptions): Promise<OwnedBytes | undefined> {
    return withCallerStack(this.#view.get(key, options), options);
  }

  /**
   * Reads several keys. The values are in the order of `keys`, with `undefined` for absent ones.
   *
   * @example
   * ```ts
   * using snapshot = await client.snapshot();
   * const [alice, bob] = await snapshot.batchGet(['user/alice', 'user/bob']);
   * ```
   */
  batchGet(keys: readonly Bytes[], options?: CallOptions): Promise<(OwnedBytes | undefined)[]> {
    return withCallerStack(this.#view.batchGet(keys, options), options);
  }

  /**
   * Reads a key with its commit timestamp, or `undefined` if it is absent. It bypasses the cache, and waits until the
   * locks of committed transactions are resolved. Rejects with `ServerError` if the store is too old to report the
   * timestamp.
   */
  async getWithCommitTs(key: Bytes, options?: CallOptions): Promise<ValueEntry | undefined> {
    const [entry] = await withCallerStack(this.#view.batchGetWithCommitTs([key], options), options);
    return entry;
  }

  /** Like `getWithCommitTs` for several keys, in the order of `keys`. */
  async batchGetWithCommitTs(keys: readonly Bytes[], options?: CallOptions): Promise<(ValueEntry | undefined)[]> {
    return withCallerStack(this.#view.batchGetWithCommitTs(keys, options), options);
  }

  /**
   * Reads the first `limit` pairs of the range, in ascending key order.
   * @example
   * ```ts
   * const firstUsers = await snapshot.scan({ prefix: 'user/' }, { limit: 10 });
   * ```
   */
  async scan(range: TxnRange, options?: SnapshotScanOptions): Promise<TxnPair[]> {
    return withCallerStack(this.#view.scan(range, options, false), options);
  }

  /** Reads the last `limit` pairs of the range, in descending key order. */
  async reverseScan(range: TxnRange, options?: SnapshotScanOptions): Promise<TxnPair[]> {
    return withCallerStack(this.#view.scan(range, options, true), options);
  }

  /**
   * Iterates over the range in ascending key order, fetching one page ahead. `timeoutMs` applies to each page. Leaving
   * the loop cancels the request in flight.
   */
  scanIterator(range: TxnRange, options?: SnapshotIterateOptions): AsyncIterableIterator<TxnPair> {
    return this.#view.iterate(range, options, false);
  }

  /** Like `scanIterator`, in descending key order. */
  reverseScanIterator(range: TxnRange, options?: SnapshotIterateOptions): AsyncIterableIterator<TxnPair> {
    return this.#view.iterate(range, options, true);
  }

  /**
   * Evicts these keys, or all keys, from the read cache. Later reads query the store again and get the same results.
   */
  cleanCache(keys?: readonly Uint8Array[]): void {
    this.#view.reader.cache?.clear(keys);
  }

  debugSnapshot(): { readonly cachedKeys: number; readonly cacheHits: number; readonly locksPassed: number } {
    return this.#view.reader.debugSnapshot();
  }

  /**
   * Stops this snapshot from holding back a running garbage collector. Without this call, that happens once the snapshot is unreachable and
   * V8 has freed it. Reads keep working until the safe point passes the snapshot's timestamp.
   */
  release(): void {
    this.#view.reader.hold?.release();
  }

  /** Calls `release`. */
  [Symbol.dispose](): void {
    this.release();
  }
}
