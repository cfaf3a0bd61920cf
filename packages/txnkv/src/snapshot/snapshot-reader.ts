import { backoffBudgets, backoffKinds } from '@tikv-client/backoff';
import type { Backoffer } from '@tikv-client/backoff';
import { ServerError } from '@tikv-client/errors';
import { kvrpcpb, commands } from '@tikv-client/kvproto';
import { regroup } from '@tikv-client/region-request';
import type { BatchContext, ContextFields, SendOptions } from '@tikv-client/region-request';
import { jsonReady } from '@tikv-client/runtime';
import type { CallLimits } from '@tikv-client/runtime';
import { copyOf } from '../arguments/bytes.js';
import { batchGetRequest } from '../request/batch-get.js';
import { getRequest } from '../request/get.js';
import { keyErrorOf, keyLockedError } from '../request/key-error.js';
import type { ResolveForReadOptions } from '../lock/resolve-context.js';
import { maxTs } from '../lock/status-query.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { ReadComponents, ReadHold } from './components.js';
import { PassedLocks } from './passed-locks.js';
import { ReplicaRoutes } from './replica-route.js';
import type { ReplicaRoute } from './replica-route.js';
import type { Isolation, SnapshotOptions, ValueEntry } from './snapshot-options.js';
import { ValueCache } from './value-cache.js';
import { WantedValues } from './wanted-values.js';

/** A read found a lock instead of a value. */
export class MetLock {
  readonly lock: kvrpcpb.LockInfo;
  /** The context fields, with the bypassed locks, that the read was sent with. */
  readonly sentWith: ContextFields | undefined;

  constructor(lock: kvrpcpb.LockInfo, sentWith: ContextFields | undefined) {
    this.lock = lock;
    this.sentWith = sentWith;
  }
}

/** A scan request that has met locks. */
export interface BlockedScan {
  readonly keyOnly: boolean;
  readonly limits: CallLimits;
  readonly backoffer: () => Backoffer;
  /** Calls `meetLocks` for this request. */
  readonly meet: (locks: readonly kvrpcpb.LockInfo[]) => Promise<void>;
}

type GetResult = Uint8Array | undefined | MetLock;

const nothing = new Uint8Array(0);
/** Minimum number of transactions whose locks a snapshot remembers. Large batch gets raise it. */
const minKeptLocks = 8192;

/**
 * Reads at one timestamp, and resolves blocking locks. Later requests carry the status of those transactions, so a read
 * does not wait for their locks to be cleaned up.
 */
export class SnapshotReader {
  readonly timestamp: bigint;
  readonly isolation: Isolation;
  readonly keyOnly: boolean;
  readonly routes: ReplicaRoutes;
  /**
   * Keeps MVCC garbage collection from passing a snapshot's timestamp. It is stored here because iterators and reads in
   * flight can outlive the `Snapshot` object.
   */
  hold: ReadHold | undefined;
  readonly #components: ReadComponents;
  readonly #options: SnapshotOptions;
  readonly #cache: ValueCache | undefined;
  readonly #passed: PassedLocks;

  /** `passes` lists transactions whose locks the reader ignores, such as its own. */
  constructor(
    components: ReadComponents,
    timestamp: bigint,
    options: SnapshotOptions = {},
    passes: readonly bigint[] = [],
  ) {
    this.timestamp = timestamp;
    this.isolation = options.isolation ?? 'SI';
    this.keyOnly = options.keyOnly ?? false;
    this.routes = new ReplicaRoutes(options);
    this.#components = components;
    this.#options = options;
    const { snapshotCacheBytes } = components.settings;
    // Reads of the latest value are not repeatable, and `RCCheckTS` reads must fail once the key has changed.
    const isKept = timestamp !== maxTs && this.isolation !== 'RCCheckTS';
    const caches = isKept && options.cache !== false && snapshotCacheBytes > 0;
    this.#cache = caches ? new ValueCache(snapshotCacheBytes) : undefined;
    // The limit must exceed the number of locks that one batch get can encounter.
    const maxLocks = Math.max(minKeptLocks, 2 * components.settings.batchGetKeys);
    this.#passed = new PassedLocks(maxLocks, baseFields(options));
    if (passes.length > 0) this.#passed.learn(passes);
  }

  /**
   * The reader for one call. Reads of the latest value get a new one, because earlier lock statuses may be outdated.
   */
  perCall(): SnapshotReader {
    return this.timestamp === maxTs ? new SnapshotReader(this.#components, this.timestamp, this.#options) : this;
  }

  /** See `SnapshotOptions`. */
  get attemptTimeoutMs(): number | undefined {
    return this.#options.attemptTimeoutMs;
  }

  get cache(): ValueCache | undefined {
    return this.#cache;
  }

  /** Fields of the context of the next request. */
  get fields(): ContextFields | undefined {
    return this.#passed.fields;
  }

  /** The value of a key; undefined when absent. */
  get(key: Uint8Array, limits: CallLimits): Promise<Uint8Array | undefined> {
    const known = this.#cache?.lookup(key);
    if (known !== undefined) return this.#checked(known.value, limits);
    return new Promise((resolve, reject) => {
      this.#sendGet(
        key,
        limits,
        undefined,
        (result) => {
          if (result instanceof MetLock) this.#getPastLocks(key, result, limits).then(resolve, reject);
          else this.#finish(key, result, limits, resolve, reject);
        },
        reject,
      );
    });
  }

  /** Values in the order of the keys; undefined for those that are absent. */
  async batchGet(keys: readonly Uint8Array[], limits: CallLimits): Promise<(Uint8Array | undefined)[]> {
    const wanted = new WantedValues(keys);
    this.#cache?.lookupAll(wanted);
    await this.#batchGetWanted({ wanted, commitTs: undefined }, limits);
    return wanted.valuesInOrder();
  }

  /** Like `batchGet`, with commit timestamps. It bypasses the cache, which does not have them. */
  async batchGetWithCommitTs(keys: readonly Uint8Array[], limits: CallLimits): Promise<(ValueEntry | undefined)[]> {
    const commitTs: bigint[] = [];
    const wanted = new WantedValues(keys);
    await this.#batchGetWanted({ wanted, commitTs }, limits);
    return wanted.inOrder((value, index) =>
      value === undefined ? undefined : jsonReady({ value, commitTs: commitTs[index] ?? 0n }),
    );
  }

  /**
   * Resolves the locks that blocked a read. A retry with the updated `fields` then bypasses the transactions that have
   * finished or will commit later. `sentWith` is the value of `fields` that the read was sent with.
   */
  async meetLocks(
    locks: readonly kvrpcpb.LockInfo[],
    sentWith: ContextFields | undefined,
    limits: CallLimits,
    backoffer: () => Backoffer,
    lite: boolean,
  ): Promise<void> {
    const { deadline, signal } = limits;
    const ttlMs = await this.resolve(locks, { deadline, signal, backoffer, lite, waitsForPrimary: false });
    // Retry without a backoff if this read, or a concurrent one, has updated the bypassed locks.
    if (ttlMs === 0 && this.#passed.fields !== sentWith) return;
    const [first] = locks;
    if (first !== undefined) await this.waitFor(first, ttlMs > 0 ? ttlMs : Infinity, backoffer());
  }

  /** Handles the lock of a write in progress, for which a store has rejected a whole scan. */
  passRangeLock(lock: kvrpcpb.LockInfo, { meet }: BlockedScan): Promise<void> {
    return meet([lock]);
  }

  /** Reads the keys that a scan has found locked. */
  async readLocked(
    locks: readonly kvrpcpb.LockInfo[],
    { meet, limits }: BlockedScan,
  ): Promise<(Uint8Array | undefined)[]> {
    await meet(locks);
    return this.batchGet(
      locks.map(({ key }) => key),
      limits,
    );
  }

  /** Learns which locks to bypass, and resolves to the shortest remaining TTL of the others, or 0. */
  protected async resolve(locks: readonly kvrpcpb.LockInfo[], options: ResolveForReadOptions): Promise<number> {
    const found = await this.#components.resolver.resolveForRead(locks, this.timestamp, options);
    this.#passed.learn(found.resolved, found.committed);
    return found.ttlMs;
  }

  /** Pauses before a blocked read is repeated. */
  protected async waitFor(lock: kvrpcpb.LockInfo, maxMs: number, backoffer: Backoffer): Promise<void> {
    const { resolver, settings } = this.#components;
    const reason = keyLockedError(lock, settings.redactKeys);
    await resolver.pause(backoffer.backoffWithMax(backoffKinds.txnLockFast, maxMs, reason));
  }

  /** Throws if the safe point has passed the timestamp. */
  check(limits: CallLimits): Promise<void> | undefined {
    return this.timestamp === maxTs ? undefined : this.#components.safePoint.check(this.timestamp, limits);
  }

  /**
   * Returns a cached value after checking the safe point. The check is needed because a batch get caches its values
   * before its own check, which may then have failed.
   */
  async #checked(value: Uint8Array | undefined, limits: CallLimits): Promise<Uint8Array | undefined> {
    await this.check(limits);
    return value;
  }

  /** Cache and lock counters, for debugging. */
  debugSnapshot(): { readonly cachedKeys: number; readonly cacheHits: number; readonly locksPassed: number } {
    return {
      cachedKeys: this.#cache?.size ?? 0,
      cacheHits: this.#cache?.hits ?? 0,
      locksPassed: this.#passed.size,
    };
  }

  #sendGet(
    key: Uint8Array,
    limits: CallLimits,
    backoffer: (() => Backoffer) | undefined,
    resolve: (result: GetResult) => void,
    reject: (error: unknown) => void,
  ): void {
    const { deadline, signal } = limits;
    const sentWith = this.#passed.fields;
    // Only a retry after a lock has a backoffer.
    const { replicaRead, staleRead, matchLabels, busyThresholdMs } = this.routes.ofKeys(1, backoffer !== undefined);
    this.#components.requester.start(
      commands.KvGet,
      getRequest(key, this.timestamp),
      {
        key,
        deadline,
        signal,
        backoffer,
        operation: 'get',
        items: 1,
        replicaRead,
        staleRead,
        matchLabels,
        busyThresholdMs,
        attemptTimeoutMs: this.attemptTimeoutMs,
        context: sentWith,
        gate: undefined,
      },
      (response): GetResult => {
        if (response.error !== undefined) return new MetLock(this.#lockOf(response.error), sentWith);
        if (response.notFound) return undefined;
        return response.value.length === 0 ? this.emptyValue() : copyOf(response.value);
      },
      resolve,
      reject,
    );
  }

  async #getPastLocks(key: Uint8Array, first: MetLock, limits: CallLimits): Promise<Uint8Array | undefined> {
    const backoffer = lazyBackoffer(this.#components, backoffBudgets.snapshotGet, limits);
    for (let met = first; ;) {
      const { lock, sentWith } = met;
      if (this.timestamp === maxTs && lock.lockVersion !== first.lock.lockVersion) {
        // A read of the latest value may ignore transactions that locked the key after the read began.
        this.#passed.learn([lock.lockVersion]);
      } else {
        await this.meetLocks([lock], sentWith, limits, backoffer, true);
      }
      const result = await new Promise<GetResult>((resolve, reject) => {
        this.#sendGet(key, limits, backoffer, resolve, reject);
      });
      if (!(result instanceof MetLock)) {
        await this.check(limits);
        this.#cache?.save(key, result);
        return result;
      }
      met = result;
    }
  }

  #finish(
    key: Uint8Array,
    value: Uint8Array | undefined,
    limits: CallLimits,
    resolve: (value: Uint8Array | undefined) => void,
    reject: (error: unknown) => void,
  ): void {
    const settle = (): void => {
      this.#cache?.save(key, value);
      resolve(value);
    };
    try {
      const checking = this.check(limits);
      if (checking === undefined) settle();
      else checking.then(settle, reject);
    } catch (error) {
      reject(error);
    }
  }

  async #batchGetWanted(batch: BatchGet, limits: CallLimits): Promise<void> {
    const { requester, settings } = this.#components;
    const { keys, done } = batch.wanted;
    await requester.sendShards({
      count: keys.length,
      key: (index) => keys[index] ?? nothing,
      bytes: (index) => keys[index]?.length ?? 0,
      skip: (index) => done[index] === true,
      maxItems: settings.batchGetKeys,
      maxBytes: settings.batchGetBytes,
      readsValues: true,
      deadline: limits.deadline,
      signal: limits.signal,
      send: (indexes, context) => this.#batchGetRegion(batch, indexes, context),
    });
    await this.check(limits);
  }

  /** Reads keys of one region, resolving the locks that it encounters. */
  async #batchGetRegion(batch: BatchGet, indexes: readonly number[], context: BatchContext): Promise<unknown> {
    const { keys, done } = batch.wanted;
    const { region, deadline, signal, backoffer, items } = context;
    const isOpen = (index: number): boolean => done[index] !== true;
    // After a regroup, some keys may be done already.
    let requested = indexes.every(isOpen) ? indexes : indexes.filter(isOpen);
    for (let locked = false; requested.length > 0; locked = true) {
      const sentWith = this.#passed.fields;
      const { replicaRead, staleRead, matchLabels, busyThresholdMs } = this.routes.ofKeys(requested.length, locked);
      const locks = await this.#components.requester.sendToRegion(
        commands.KvBatchGet,
        batchGetRequest(keysAt(keys, requested), this.timestamp, batch.commitTs !== undefined),
        {
          region,
          deadline,
          signal,
          backoffer,
          items,
          operation: 'batchGet',
          replicaRead,
          staleRead,
          matchLabels,
          busyThresholdMs,
          attemptTimeoutMs: this.attemptTimeoutMs,
          context: sentWith,
          gate: undefined,
        } satisfies BatchContext & ReplicaRoute & SendOptions,
        (response) => this.#takeBatch(response, requested, batch),
      );
      if (locks === regroup) return regroup;
      if (locks.length === 0) return undefined;
      requested = requested.filter(isOpen);
      await this.meetLocks(locks, sentWith, context, context.backoffer, false);
    }
    return undefined;
  }

  /** Records the values, marks their keys as done, and returns the locks that block the other keys. */
  #takeBatch(response: kvrpcpb.BatchGetResponse, requested: readonly number[], batch: BatchGet): kvrpcpb.LockInfo[] {
    if (response.error !== undefined) return [this.#lockOf(response.error)];
    const { wanted, commitTs } = batch;
    const indexOf = wanted.finder(requested);
    const locks: kvrpcpb.LockInfo[] = [];
    let locked: Set<number> | undefined;
    for (const pair of response.pairs) {
      const lock = pair.error === undefined ? undefined : this.#lockOf(pair.error);
      const index = indexOf(lock?.key ?? pair.key);
      if (index === undefined) continue;
      if (lock === undefined) {
        // The decoder has copied it for the caller.
        const value = pair.value.length === 0 ? this.emptyValue() : pair.value;
        wanted.values[index] = value;
        wanted.done[index] = true;
        this.#cache?.saveOneOfMany(pair.key, value, wanted.keys.length);
        if (commitTs !== undefined) commitTs[index] = commitTsOf(pair);
      } else {
        locks.push(lock);
        (locked ??= new Set()).add(index);
      }
    }
    for (const index of requested) {
      if (wanted.done[index] === true || locked?.has(index) === true) continue;
      wanted.done[index] = true;
      this.#cache?.saveOneOfMany(wanted.keys[index] ?? nothing, undefined, wanted.keys.length);
    }
    return locks;
  }

  /** The result of reading a stored empty value. */
  protected emptyValue(): Uint8Array | undefined {
    return this.#components.settings.allowEmptyValues ? new Uint8Array(0) : undefined;
  }

  #lockOf(error: kvrpcpb.KeyError): kvrpcpb.LockInfo {
    if (error.locked !== undefined) return error.locked;
    throw keyErrorOf(error, this.#components.settings.redactKeys);
  }
}

/** The state of one batch get. */
interface BatchGet {
  readonly wanted: WantedValues;
  /** The commit timestamps of the values, if requested. */
  readonly commitTs: bigint[] | undefined;
}

function commitTsOf({ commitTs }: kvrpcpb.KvPair): bigint {
  if (commitTs > 0n) return commitTs;
  throw new ServerError({
    message: 'the store does not report commit timestamps: TiKV 8.5.6 or later is needed',
  });
}

/** The context fields for these options, or `undefined` if there are none, which lets requests share a context. */
function baseFields(options: SnapshotOptions): ContextFields | undefined {
  const { isolation = 'SI' } = options;
  const fields: ContextFields = {
    ...(isolation === 'SI' ? {} : { isolationLevel: kvrpcpb.IsolationLevel[isolation] }),
    ...(options.notFillCache === true ? { notFillCache: true } : {}),
    ...(options.taskId === undefined ? {} : { taskId: options.taskId }),
  };
  return Object.keys(fields).length === 0 ? undefined : fields;
}

function keysAt(keys: readonly Uint8Array[], indexes: readonly number[]): Uint8Array[] {
  return indexes.map((index) => keys[index] ?? nothing);
}
