import type { ChangeFeed, FeedSource, WatchOptions } from '@tikv-client/change-feed';
import { bytesAsTheyAre, copyBytes } from '@tikv-client/codec';
import type { OwnedBytes, TupleKey, TupleLayout, TuplePrefix, ValueCodec, ViewCodec } from '@tikv-client/codec';
import {
  ConfigError,
  DeletionBounds,
  InvalidArgumentError,
  checkNames,
  checkOptions,
  withCallerStack,
} from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import type { RegionRequester } from '@tikv-client/region-request';
import type { CallLimits, CallOptions, Clock } from '@tikv-client/runtime';
import { jsonReady, resolveCall } from '@tikv-client/runtime';
import type { Bytes } from './arguments/bytes.js';
import { toBytes, toKey, toValue } from './arguments/bytes.js';
import type { OptionNames } from './arguments/call-options.js';
import {
  callOptionNames,
  putOptionNames,
  rangeOptionNames,
  readOptionNames,
  scanOptionNames,
} from './arguments/call-options.js';
import type { RawWrite } from './arguments/column-family.js';
import { toColumnFamily } from './arguments/column-family.js';
import type { RawRange } from './arguments/range.js';
import { toRange } from './arguments/range.js';
import { toRoute } from './arguments/route.js';
import { toTtl } from './arguments/ttl.js';
import { RawBatches } from './batch/batches.js';
import { packKeys, packPairs } from './batch/pack-pairs.js';
import type { RawClientOptions, ResolvedRawClientOptions } from './options.js';
import { resolveRawClientOptions } from './options.js';
import type { ScanPlan } from './range/scan-plan.js';
import { toIterationLimit, toScanLimit, toScanPlan } from './range/scan-plan.js';
import { scanEach } from './range/scan-each.js';
import { iterate, scanAll } from './range/scanner.js';
import { sweep } from './range/sweep.js';
import { RawPrefix } from './raw-prefix.js';
import { throwIfFailed } from './raw-error.js';
import { TtlReader } from './ttl-reader.js';
import { readCounter, toStep, writeCounter } from './update/counter.js';
import { MergedUpdates } from './update/merged-updates.js';
import type {
  RawCallOptions,
  RawChecksum,
  RawCompareAndSwap,
  RawCompareAndSwapResult,
  RawIterateOptions,
  RawPair,
  RawPutOptions,
  RawPutPair,
  RawReadOptions,
  RawScanOptions,
} from './arguments/raw-types.js';

/** Dependencies of `createRawClient`. */
export interface RawClientDeps {
  readonly requester: RegionRequester;
  readonly clock: Clock;
  /** Opens change feeds. Without it, `watch` rejects with `ConfigError`. */
  readonly feeds?: FeedSource | undefined;
  /** Checks the ranges of deletions. @default a warning for a bound that is `undefined` */
  readonly deletionBounds?: DeletionBounds | undefined;
}

const nothing = new Uint8Array(0);

/**
 * The raw key-value API, available as `client.raw`.
 *
 * Each request is atomic within its region. A batch or range call that needs several requests is not atomic as a whole.
 *
 * Invalid arguments are rejected with `InvalidArgumentError` before anything is sent. An error message from a store
 * becomes a `ServerError`. Other failures are those of `RegionRequester.send`.
 *
 * @example
 * ```ts
 * await client.raw.put('greeting', 'hello');
 * const value = await client.raw.get('greeting');
 * const pairs = await client.raw.scan({ prefix: 'greet' }, { limit: 10 });
 * ```
 */
export class RawClient {
  readonly #requester: RegionRequester;
  readonly #clock: Clock;
  readonly #options: ResolvedRawClientOptions;
  readonly #batches: RawBatches;
  readonly #updates: MergedUpdates;
  readonly #ttls: TtlReader;
  readonly #deletionBounds: DeletionBounds;
  readonly #watch: FeedSource['watch'];

  constructor(options: RawClientOptions, deps: RawClientDeps) {
    this.#options = resolveRawClientOptions(options);
    this.#requester = deps.requester;
    this.#clock = deps.clock;
    this.#batches = new RawBatches(deps.requester, this.#options);
    this.#updates = new MergedUpdates(deps.clock);
    this.#ttls = new TtlReader(deps.requester);
    this.#deletionBounds = deps.deletionBounds ?? new DeletionBounds(false, 'TIKV_UNDEFINED_BOUND');
    this.#watch = async (request, watchOptions) => {
      if (deps.feeds === undefined)
        throw new ConfigError('feeds', 'is needed for watch; use createTikvClient or openRawClient');
      return withCallerStack(deps.feeds.watch(request, watchOptions), watchOptions);
    };
  }

  /**
   * Reads a key. Resolves to `undefined` if it is absent or expired, and to an empty array for an empty value.
   *
   * @example
   * ```ts
   * const value = await client.raw.get('greeting', { timeoutMs: 1000 });
   * if (value !== undefined) console.log(new TextDecoder().decode(value));
   * ```
   */
  get(key: Bytes, options?: RawReadOptions): Promise<OwnedBytes | undefined> {
    return startCall(options, (resolve, reject) => {
      const bytes = toKey(key, 'key', this.#options.maxKeyBytes);
      const { deadline, signal } = this.#limits(options, readOptionNames);
      const { replicaRead, matchLabels } = toRoute(options);
      this.#requester.start(
        commands.RawGet,
        { context: undefined, key: bytes, cf: this.#family(options) },
        { key: bytes, deadline, signal, operation: 'raw get', items: 1, replicaRead, matchLabels },
        readValue,
        resolve,
        reject,
      );
    });
  }

  /**
   * Reads several keys. The values are in the order of `keys`, with `undefined` for absent ones.
   *
   * @example
   * ```ts
   * const [alice, bob] = await client.raw.batchGet(['user/alice', 'user/bob']);
   * ```
   */
  async batchGet(keys: readonly Bytes[], options?: RawReadOptions): Promise<(OwnedBytes | undefined)[]> {
    const wanted = packKeys(keys, this.#options.maxKeyBytes);
    const route = toRoute(options);
    const call = this.#batches.get(wanted, this.#family(options), route, this.#limits(options, readOptionNames));
    return withCallerStack(call, options);
  }

  /**
   * Writes a value, replacing any earlier one.
   *
   * @example
   * ```ts
   * await client.raw.put('greeting', 'hello');
   * await client.raw.put('session/1', 'alice', { ttlSeconds: 60 }); // needs API v1ttl or v2
   * ```
   */
  put(key: Bytes, value: Bytes, options?: RawPutOptions): Promise<void> {
    return startCall(options, (resolve, reject) => {
      const { maxKeyBytes, maxEntryBytes, ttl, atomic } = this.#options;
      const bytes = toKey(key, 'key', maxKeyBytes);
      const request: kvrpcpb.RawPutRequest = {
        context: undefined,
        key: bytes,
        value: toValue(value, 'value', bytes.length, maxEntryBytes),
        cf: this.#family(options, 'put'),
        ttl: toTtl(options?.ttlSeconds, 'ttlSeconds', ttl),
        forCas: atomic,
      };
      const { deadline, signal } = this.#limits(options, putOptionNames);
      const send = { key: bytes, deadline, signal, operation: 'raw put' };
      this.#requester.start(commands.RawPut, request, send, readPut, resolve, reject);
    });
  }

  /**
   * Writes several pairs. If a key occurs twice, the last pair wins. Only the pairs of one request are written
   * atomically, so a failed call may have written some pairs.
   *
   * @example
   * ```ts
   * await client.raw.batchPut([
   *   { key: 'user/alice', value: 'admin' },
   *   { key: 'user/bob', value: 'guest' },
   * ]);
   * ```
   */
  async batchPut(pairs: readonly RawPutPair[], options?: RawPutOptions): Promise<void> {
    const ttl = toTtl(options?.ttlSeconds, 'ttlSeconds', this.#options.ttl);
    const cf = this.#family(options, 'put');
    const packed = packPairs(pairs, ttl, this.#options);
    await withCallerStack(this.#batches.put(packed, cf, this.#limits(options, putOptionNames)), options);
  }

  /**
   * Deletes `key`, whether or not it exists.
   *
   * @example
   * ```ts
   * await client.raw.delete('greeting');
   * ```
   */
  delete(key: Bytes, options?: RawCallOptions): Promise<void> {
    return startCall(options, (resolve, reject) => {
      const bytes = toKey(key, 'key', this.#options.maxKeyBytes);
      const cf = this.#family(options, 'delete');
      const request = { context: undefined, key: bytes, cf, forCas: this.#options.atomic };
      const { deadline, signal } = this.#limits(options, callOptionNames);
      const send = { key: bytes, deadline, signal, operation: 'raw delete' };
      this.#requester.start(commands.RawDelete, request, send, readDelete, resolve, reject);
    });
  }

  /** Deletes several keys. Only the keys of one request are deleted atomically. */
  async batchDelete(keys: readonly Bytes[], options?: RawCallOptions): Promise<void> {
    const doomed = packKeys(keys, this.#options.maxKeyBytes);
    const call = this.#batches.delete(doomed, this.#family(options, 'delete'), this.#limits(options, callOptionNames));
    await withCallerStack(call, options);
  }

  /**
   * Deletes all keys of the range, region by region in ascending order, and stops at the first failure. Change feeds do
   * not report the deletion. If the range is watched, scan it and use `batchDelete`.
   *
   * An omitted bound is open. So is one that is `undefined`, which is deprecated: see the option `strictDeleteBounds`.
   */
  async deleteRange(range: RawRange, options?: RawCallOptions): Promise<void> {
    const cf = this.#family(options);
    const bounds = toRange(range);
    this.#deletionBounds.check('raw.deleteRange', range);
    const call = sweep(this.#requester, bounds, this.#limits(options, callOptionNames), {
      command: commands.RawDeleteRange,
      operation: 'raw deleteRange',
      request: ({ start, end }) => ({ context: undefined, startKey: start, endKey: end, cf }),
      read: (response) => throwIfFailed('RawDeleteRange', response),
    });
    await withCallerStack(call, options);
  }

  /**
   * Reads the first `limit` pairs of the range, in ascending key order.
   *
   * @example
   * ```ts
   * const pairs = await client.raw.scan({ start: 'user/a', end: 'user/n' }, { limit: 100 });
   * ```
   */
  async scan(range: RawRange, options?: RawScanOptions): Promise<RawPair[]> {
    const call = scanAll(
      this.#requester,
      this.#plan(range, options, false),
      toScanLimit(options, this.#options.maxScanLimit),
      this.#limits(options, scanOptionNames),
    );
    return withCallerStack(call, options);
  }

  /** Reads the last `limit` pairs of the range, in descending key order. */
  async reverseScan(range: RawRange, options?: RawScanOptions): Promise<RawPair[]> {
    const call = scanAll(
      this.#requester,
      this.#plan(range, options, true),
      toScanLimit(options, this.#options.maxScanLimit),
      this.#limits(options, scanOptionNames),
    );
    return withCallerStack(call, options);
  }

  /**
   * Reads the first `limit` pairs of each range. The results are in the order of the ranges. Up to
   * `raw.batchConcurrency` ranges are read concurrently.
   */
  async batchScan(ranges: readonly RawRange[], options?: RawScanOptions): Promise<RawPair[][]> {
    if (!Array.isArray(ranges)) throw InvalidArgumentError.of('ranges', 'an array', ranges);
    const plans = Array.from(ranges as readonly RawRange[], (range, index) =>
      this.#plan(range, options, false, `ranges[${index}]`),
    );
    const { maxScanLimit, batchConcurrency: concurrency } = this.#options;
    const limit = toScanLimit(options, maxScanLimit);
    const call = scanEach(this.#requester, plans, { limit, concurrency }, this.#limits(options, scanOptionNames));
    return withCallerStack(call, options);
  }

  /**
   * Iterates over the range in ascending key order, fetching one page ahead. Regions are read in sequence, so the
   * result is not a snapshot. `timeoutMs` applies to each page. Leaving the loop cancels the request in flight.
   *
   * @example
   * ```ts
   * for await (const { key, value } of client.raw.scanIterator({ prefix: 'user/' })) {
   *   console.log(key, value);
   * }
   * ```
   */
  scanIterator(range: RawRange, options?: RawIterateOptions): AsyncIterableIterator<RawPair> {
    return this.#iterate(this.#plan(range, options, false), options);
  }

  /** Like `scanIterator`, in descending key order. */
  reverseScanIterator(range: RawRange, options?: RawIterateOptions): AsyncIterableIterator<RawPair> {
    return this.#iterate(this.#plan(range, options, true), options);
  }

  /**
   * Reads the seconds until `key` expires. Resolves to 0n if it never expires, and to `undefined` if it is absent.
   * Needs API v1ttl or v2. The first call also sends an empty `RawBatchPut` to confirm that, and rejects with
   * `ConfigError` if the stores have TTL disabled.
   */
  async getKeyTtl(key: Bytes, options?: RawCallOptions): Promise<bigint | undefined> {
    const bytes = toKey(key, 'key', this.#options.maxKeyBytes);
    if (!this.#options.ttl) throw new InvalidArgumentError('getKeyTtl', 'used with API v1ttl or v2');
    const limits = this.#limits(options, callOptionNames);
    return withCallerStack(this.#ttls.read(bytes, this.#family(options), limits), options);
  }

  /**
   * Atomically sets `key` to `swap.value` if its value is `swap.previous`. Needs `atomic: true`. An attempt that may
   * have been applied is not repeated, and the call rejects with `UndeterminedError`.
   *
   * @example
   * ```ts
   * // Succeeds only if the key is absent.
   * const { swapped } = await client.raw.compareAndSwap('owner', { previous: undefined, value: 'alice' });
   * ```
   */
  compareAndSwap(key: Bytes, swap: RawCompareAndSwap, options?: RawPutOptions): Promise<RawCompareAndSwapResult> {
    return startCall(options, (resolve, reject) => {
      const { maxKeyBytes, maxEntryBytes, ttl } = this.#options;
      this.#assertAtomic('compareAndSwap');
      const bytes = toKey(key, 'key', maxKeyBytes);
      checkNames(swap, swapNames, 'swap');
      // Require the field, because omitting it by mistake would mean "must be absent".
      if (!('previous' in swap))
        throw new InvalidArgumentError('swap.previous', 'set, to undefined if the key must be absent');
      const request: kvrpcpb.RawCASRequest = {
        context: undefined,
        key: bytes,
        value: toValue(swap.value, 'swap.value', bytes.length, maxEntryBytes),
        previousNotExist: swap.previous === undefined,
        previousValue: swap.previous === undefined ? nothing : toBytes(swap.previous, 'swap.previous'),
        cf: this.#family(options, 'put'),
        ttl: toTtl(options?.ttlSeconds, 'ttlSeconds', ttl),
        delete: false,
      };
      const { deadline, signal } = this.#limits(options, putOptionNames);
      this.#requester.start(
        commands.RawCompareAndSwap,
        request,
        { key: bytes, deadline, signal, repeatable: false, operation: 'raw compareAndSwap' },
        (response) => {
          throwIfFailed('RawCompareAndSwap', response);
          const previous = response.previousNotExist ? undefined : copyBytes(response.previousValue);
          return { swapped: response.succeed, previous };
        },
        resolve,
        reject,
      );
    });
  }

  /**
   * Atomically replaces the value of `key` with `change(value)`, and resolves to the resulting value. Needs `atomic:
   * true`.
   *
   * `change` receives `undefined` for an absent key, and returns `undefined` to leave the key unchanged. It must be
   * synchronous, and may be called several times. Concurrent calls of one client for the same key are merged, so a hot
   * key needs only a few requests at a time.
   *
   * Rejects with whatever `change` throws, or with `UndeterminedError` if the outcome of the write is unknown.
   */
  async update(
    key: Bytes,
    change: (value: Uint8Array | undefined) => Bytes | undefined,
    options?: RawPutOptions,
  ): Promise<OwnedBytes | undefined> {
    const { maxKeyBytes, maxEntryBytes, ttl } = this.#options;
    this.#assertAtomic('update');
    if (typeof change !== 'function') throw InvalidArgumentError.of('change', 'a function', change);
    const bytes = toKey(key, 'key', maxKeyBytes);
    const limits = this.#limits(options, putOptionNames);
    const ttlSeconds = toTtl(options?.ttlSeconds, 'ttlSeconds', ttl);
    const columnFamily = this.#family(options, 'put');
    const within = ({ deadline }: CallLimits): RawCallOptions => {
      return { timeoutMs: Math.max(1, deadline - this.#clock.monotonic()), columnFamily };
    };
    const call = this.#updates.update(
      {
        // Only updates with the same TTL and column family are merged.
        name: `${ttlSeconds}/${columnFamily}/${Buffer.from(bytes).toString('latin1')}`,
        read: async (its) => this.get(bytes, within(its)),
        swap: async (previous, value, its) =>
          this.compareAndSwap(bytes, { previous, value }, { ...within(its), ttlSeconds }),
      },
      (value) => {
        const changed: unknown = change(value);
        if (changed === undefined) return undefined;
        if (changed instanceof Promise) throw new InvalidArgumentError('change', 'a synchronous function');
        return toValue(changed, 'the changed value', bytes.length, maxEntryBytes);
      },
      limits,
    );
    return withCallerStack(call, options);
  }

  /**
   * Atomically adds `by` to the decimal integer in `key`, and resolves to the sum. An absent key counts as 0. It works
   * like `update`, and needs `atomic: true`. After an `UndeterminedError`, the increment was applied once or not at
   * all.
   *
   * @example
   * ```ts
   * const visits = await client.raw.increment('visits'); // 1n the first time
   * ```
   */
  async increment(key: Bytes, by: number | bigint = 1n, options?: RawPutOptions): Promise<bigint> {
    this.#assertAtomic('increment');
    const step = toStep(by);
    return readCounter(await this.update(key, (value) => writeCounter(readCounter(value) + step), options));
  }

  /**
   * Returns a typed view of the data under a prefix: `raw.prefix('user/', json<User>())`. Without a codec, values are bytes. Keys are
   * text, or tuples with `{ key: tuple('string', 'integer'), value: json<Order>() }`.
   * @example
   * ```ts
   * const users = client.raw.prefix('user/', json<{ name: string }>());
   * await users.put('1', { name: 'Alice' });
   * ```
   */
  prefix(prefix: Bytes): RawPrefix<OwnedBytes>;
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): RawPrefix<V>;
  prefix<K extends TupleKey, V = OwnedBytes>(prefix: Bytes | TuplePrefix, layout: TupleLayout<K, V>): RawPrefix<V, K>;
  // Repeated, because a call takes the first overload that fits, and `Parameters` and `ReturnType` take the last.
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): RawPrefix<V>;
  prefix(prefix: Bytes | TuplePrefix, codec: ViewCodec<unknown> = bytesAsTheyAre): unknown {
    return new RawPrefix(this, Array.isArray(prefix) ? prefix : toBytes(prefix, 'prefix'), codec, this.#watch);
  }

  /**
   * Opens a feed of the changes to a range, in timestamp order. It needs API v2. Without `after`, it resolves after 3 to
   * 4 seconds, once every later write will get a timestamp after the feed's start.
   *
   * The guarantee is weaker than for transactions. Whenever the feed catches up (at its start, and after a split, a
   * leader change or a pause), the store sends only the newest change of each key. Expiry and `deleteRange` send nothing.
   */
  async watch(range: RawRange, options?: WatchOptions): Promise<ChangeFeed> {
    return this.#watch(toRange(range), options);
  }

  /** Computes the checksum of the range in the default column family. Regions are read in sequence. */
  async checksum(range: RawRange, options?: CallOptions): Promise<RawChecksum> {
    const bounds = toRange(range);
    const sum = { crc64Xor: 0n, totalKvs: 0n, totalBytes: 0n };
    const call = sweep(this.#requester, bounds, this.#limits(options, rangeOptionNames), {
      command: commands.RawChecksum,
      operation: 'raw checksum',
      request: ({ start, end }) => ({
        context: undefined,
        algorithm: 0 as const,
        ranges: [{ startKey: start, endKey: end }],
      }),
      read: (response) => {
        throwIfFailed('RawChecksum', response);
        sum.crc64Xor ^= response.checksum;
        sum.totalKvs += response.totalKvs;
        sum.totalBytes += response.totalBytes;
      },
    });
    await withCallerStack(call, options);
    return jsonReady(sum);
  }

  #assertAtomic(call: string): void {
    if (this.#options.atomic) return;
    throw new InvalidArgumentError(
      call,
      'used on a client with the option raw: { atomic: true }, or { atomic: true } in openRawClient',
    );
  }

  #limits(options: CallOptions | undefined, names: OptionNames): CallLimits {
    checkOptions(options, names);
    return resolveCall(this.#clock, options, this.#options.timeoutMs, InvalidArgumentError.of);
  }

  #family(options: RawCallOptions | undefined, write?: RawWrite): string {
    return toColumnFamily(options?.columnFamily ?? this.#options.columnFamily, write);
  }

  #plan(range: RawRange, options: RawIterateOptions | undefined, reverse: boolean, field?: string): ScanPlan {
    return toScanPlan(range, options, {
      field,
      reverse,
      maxKeyBytes: this.#options.maxKeyBytes,
      family: this.#family(options),
    });
  }

  #iterate(plan: ScanPlan, options: RawIterateOptions | undefined): AsyncIterableIterator<RawPair> {
    // Validate the options now, not in the first iteration.
    this.#limits(options, scanOptionNames);
    const limits = (): CallLimits => this.#limits(options, scanOptionNames);
    const maxPairs = toIterationLimit(options);
    return iterate(this.#requester, plan, { pagePairs: this.#options.scanPagePairs, maxPairs }, limits);
  }
}

/**
 * Creates a raw client on top of a requester. The caller remains responsible for closing the requester's connections.
 */
export function createRawClient(options: RawClientOptions, deps: RawClientDeps): RawClient {
  return new RawClient(options, deps);
}

function startCall<T>(
  options: CallOptions | undefined,
  start: (resolve: (value: T) => void, reject: (reason: unknown) => void) => void,
): Promise<T> {
  return withCallerStack(new Promise(start), options);
}

const swapNames: ReadonlySet<string> = new Set(['previous', 'value'] satisfies (keyof RawCompareAndSwap)[]);

function readValue(response: kvrpcpb.RawGetResponse): Uint8Array | undefined {
  throwIfFailed('RawGet', response);
  return response.notFound ? undefined : copyBytes(response.value);
}

function readPut(response: kvrpcpb.RawPutResponse): void {
  throwIfFailed('RawPut', response);
}

function readDelete(response: kvrpcpb.RawDeleteResponse): void {
  throwIfFailed('RawDelete', response);
}
