import { createKeyspaceCodec } from '@tikv-client/codec';
import type { KeyMode, KeyRange, KeyspaceCodec } from '@tikv-client/codec';
import type { ApiVersion, HistoryProtection } from '@tikv-client/connection';
import {
  announceSafePoint,
  callEveryStore,
  callOptionNames,
  callStore,
  checkHistory,
  gcSafePoint,
  probeStore,
  protectHistory,
  resolveApiVersion,
  scatterRegions,
  splitRegionsAt,
  unprotectHistory,
  waitForApiVersion,
  waitUntilReported,
} from '@tikv-client/connection/internal';
import type { ApiV1Guard, ModeParts, ModeRequester, StoreAccess } from '@tikv-client/connection/internal';
import {
  ConfigError,
  DeadlineExceededError,
  InvalidArgumentError,
  OptionWarnings,
  PdError,
  ServerError,
  checkOptions,
  checkTimestamp,
  withCallerStack,
} from '@tikv-client/errors';
import { commands, debugCommands } from '@tikv-client/kvproto';
import type { Keyspace, PdClient } from '@tikv-client/pd-client';
import { RpcError } from '@tikv-client/rpc';
import { jsonReady, resolveCall, runWithin } from '@tikv-client/runtime';
import type { CallLimits, CallOptions, Logger } from '@tikv-client/runtime';
import { toKey, toRange } from '@tikv-client/txnkv';
import type { Bytes, TxnClient, TxnRange } from '@tikv-client/txnkv';
import { checkProtection, checkProtectionId } from './check-protection.js';
import { collectClusterGarbage } from './collect-cluster-garbage.js';
import type { ClusterGcResult, CollectGarbageOptions } from './collect-cluster-garbage.js';
import { bottommostLevels, compactStore } from './compaction.js';
import type { BottommostCompaction } from './compaction.js';
import { etcdOf, findTidb } from './find-tidb.js';
import type { TidbPresence } from './find-tidb.js';
import { findTransaction } from './find-transaction.js';
import type { WrittenKey } from './find-transaction.js';
import { checkHoldId, listHolds, removeHold } from './gc-holds.js';
import type { GcHold } from './gc-holds.js';
import { listRegions } from './list-regions.js';
import type { RegionPlace } from './list-regions.js';
import { lockWaitsOf, withSharedHolders } from './lock-waits.js';
import type { LockWait } from './lock-waits.js';
import { waitForSafePoint } from './store-safe-point.js';

/** Options of the administrative calls that take a key range. */
export interface AdminRangeOptions extends CallOptions {
  /** Whether the range is of raw or transactional keys. @default 'txn', or 'raw' if the stores run API v1 with TTL */
  readonly data?: KeyMode | undefined;
}

/** Options of `admin.compact`. */
export interface CompactOptions extends AdminRangeOptions {
  /** Compaction threads per store, 1 to 256. @default 8 */
  readonly threads?: number | undefined;
  /**
   * How to treat the bottommost level, which holds most data. `skip` leaves it alone, and `default` rewrites it if old
   * versions can be dropped. `force` always rewrites it, which frees the most space and costs the most.
   * @default 'default'
   */
  readonly bottommost?: BottommostCompaction | undefined;
}

/** Options of `admin.splitRegions`. */
export interface SplitRegionsOptions extends AdminRangeOptions {
  /**
   * Scatters the new regions over the stores, and waits for that. `'all'` also scatters, with their data, regions that
   * already start at one of the keys, such as those left by a failed call.
   * @default true
   */
  readonly scatter?: boolean | 'all' | undefined;
}

/** The components that `AdminClient` uses. */
export interface AdminParts extends StoreAccess {
  readonly pd: PdClient;
  readonly logger: Logger;
  /** The client's transactions, opened on first use. */
  readonly txn: () => TxnClient;
  /** The components from which further requesters are built. */
  readonly modeParts: () => ModeParts;
  /** The requester for raw or transactional data. */
  readonly modeOf: (data: KeyMode) => ModeRequester;
  readonly apiVersion: ApiVersion;
  readonly keyspaceId: number | undefined;
  readonly keyspace?: Keyspace | undefined;
  /** Set if no store confirmed the API version when the client connected. */
  readonly apiGuard?: ApiV1Guard | undefined;
}

/** Destroying a large range is slow (client-go: `unsafeDestroyRangeTimeout`). */
const destroyTimeoutMs = 300_000;
/** Compaction is slower still, because it rewrites the data that it keeps. */
const compactTimeoutMs = 3_600_000;
/** Scattering moves regions one at a time. */
const splitTimeoutMs = 300_000;
const collectTimeoutMs = 3_600_000;
const findTimeoutMs = 300_000;
const queryTimeoutMs = 30_000;
/** How long `unsafeDestroyRange` waits for the client's background commits. */
const idleMs = 5000;
const maxThreads = 256;

/**
 * The administrative API, available as `client.admin`. Some calls, such as `unsafeDestroyRange` and `compact`, go to
 * every store directly, bypass Raft, and are not retried automatically. All calls are safe to repeat.
 */
export class AdminClient {
  readonly #parts: AdminParts;
  readonly #warnings = new OptionWarnings('The TiKV client', 'TIKV_UNKNOWN_OPTION');
  #inFlight = 0;

  constructor(parts: AdminParts) {
    this.#parts = parts;
  }

  /** Number of calls in flight. */
  get inFlight(): number {
    return this.#inFlight;
  }

  /**
   * Requests the API version from the stores, and waits until one reports it. `client.apiVersion` can differ, because it
   * is the option or the fallback `'v1'` if no store responded when the client connected.
   * @default timeoutMs 30000
   */
  async detectApiVersion(options: CallOptions = {}): Promise<ApiVersion> {
    checkOptions(options, callOptionNames);
    return this.#counted(options, async () => waitForApiVersion(this.#parts, this.#limits(options, queryTimeoutMs)));
  }

  /**
   * Immediately frees a range's disk space on every store by deleting its files and remaining keys. It bypasses Raft,
   * transactions and snapshots. **Never use the range again**, because its replicas may differ afterwards. Use
   * `deleteRange` for a range that stays in use. Both `start` and `end` are required. It works on transactional data,
   * and on raw data under API v2 (`{ data: 'raw' }`).
   *
   * Change feeds do not report the deletion, so a copy that `follow` maintains keeps the keys.
   *
   * A write that a replica applies after the call survives there. Followers apply an acknowledged write up to 2 s after
   * their leader, and much later if they lag, so wait minutes after the last write or repeat the call then. This
   * client's background commits are finished first. Those of other clients are not.
   *
   * Rejects with a `ServerError` that names the stores that failed, after the others have succeeded. Call it again
   * until it resolves. Rejects with `ConfigError`, and destroys nothing, if the stores run another API version than the
   * client.
   * @default timeoutMs 300000
   */
  async unsafeDestroyRange(range: TxnRange, options: AdminRangeOptions = {}): Promise<void> {
    checkOptions(options, ['data', ...callOptionNames]);
    const { startKey, endKey } = toKeyRange(range);
    if (startKey.length === 0)
      throw new InvalidArgumentError('range.start', 'set: a range to destroy needs both start and end');
    if (endKey.length === 0)
      throw new InvalidArgumentError('range.end', 'set: a range to destroy needs both start and end');
    const codec = this.#codec(options);
    if (codec.mode === 'raw' && codec.apiVersion !== 'v2') {
      const limit = "'txn', or 'raw' under API v2, because API v1 stores raw keys in another form. Use raw.deleteRange";
      throw new InvalidArgumentError('options.data', limit, 'raw');
    }
    const command = commands.UnsafeDestroyRange;
    const encoded = codec.encodeRange({ startKey, endKey });
    const limits = this.#limits(options, destroyTimeoutMs);
    await this.#counted(options, async () => {
      if (codec.mode === 'txn') await this.#finishOwnCommits({ start: startKey, end: endKey }, limits);
      const { apiVersion, rpc } = this.#parts;
      const versions = await callEveryStore(this.#parts, command.name, limits, async (store) => {
        // Stores do not check this request's API version, and an API v1 range can span all keyspaces of API v2.
        const running = await probeStore(rpc, store, limits);
        if (running !== apiVersion) return running;
        const request = { context: undefined, startKey: encoded.startKey, endKey: encoded.endKey };
        const { error } = await callStore(this.#parts, store, command, request, limits);
        if (error !== '') throw new ServerError({ command: command.name, message: error, address: store.address });
        return running;
      });
      for (const running of versions) resolveApiVersion({ apiVersion }, running);
    });
  }

  /**
   * Collects garbage in the whole cluster, including all keyspaces. Under API v2, `txn.collectGarbage` frees no space,
   * but this call does. It forbids reads below `target`, resolves all locks below it, and then advances the cluster's
   * GC safe point. With PD 8.5 or earlier, readers get no advance notice of the new safe point unless `graceMs` is set.
   * Stores drop the old versions as they compact, and `compact` makes them do it immediately.
   *
   * The safe point stops at GC barriers, at service safe points, and at the safe points of other keyspaces that have
   * their own. The result names what stopped it. **Keyspaces without their own safe point lose their old versions
   * too.** Do not call it on a cluster that TiDB uses: TiDB runs the collection there.
   *
   * Rejects with `FutureTimestampError` for a target that PD has not reached.
   * @default timeoutMs 3600000 plus `graceMs`
   */
  async collectGarbage(target: bigint, options: CollectGarbageOptions = {}): Promise<ClusterGcResult> {
    checkOptions(options, ['allKeyspaces', 'graceMs', ...callOptionNames]);
    const { allKeyspaces = false, graceMs = 0 } = options;
    if (!Number.isSafeInteger(graceMs) || graceMs < 0)
      throw InvalidArgumentError.of('options.graceMs', 'an integer of at least 0', graceMs);
    if (typeof allKeyspaces !== 'boolean')
      throw InvalidArgumentError.of('options.allKeyspaces', 'a boolean', allKeyspaces);
    const { pd, apiVersion, modeParts, clock } = this.#parts;
    if (apiVersion === 'v1ttl')
      throw new ConfigError('apiVersion', "is 'v1ttl', which keeps no old versions to collect");
    const limits = this.#limits(options, graceMs + collectTimeoutMs);
    const afterTxnSafePoint = async (safePoint: bigint): Promise<void> => {
      if (graceMs === 0 || safePoint <= (await pd.getGcSafePoint(limits))) return;
      await announceSafePoint(etcdOf(pd), safePoint, limits);
      const late = (): Error => new DeadlineExceededError({ what: 'the grace period of a garbage collection' });
      await runWithin((signal) => clock.sleep(graceMs, signal), clock, limits, late);
    };
    const call = { allKeyspaces, ...this.#remaining(limits) };
    return this.#counted(options, async () =>
      collectClusterGarbage({ pd, modeParts: modeParts(), afterTxnSafePoint }, target, call),
    );
  }

  /**
   * Keeps garbage collection from passing a timestamp, on any version of PD. The protection lasts until
   * `unprotectHistory` or the end of its TTL. Rejects with `TxnAbortedByGcError` if the safe point has already passed
   * the timestamp, which leaves an earlier protection of this id in place.
   *
   * PD up to 8.5 does not stop a collector that ignores service safe points, such as client-go's. So call
   * `checkHistory` after the read.
   * @default timeoutMs 30000
   */
  async protectHistory(protection: HistoryProtection, options: CallOptions = {}): Promise<void> {
    checkOptions(options, callOptionNames);
    checkProtection(protection);
    this.#warnings.check('admin.protectHistory', protection, ['id', 'timestamp', 'ttlSeconds']);
    const { pd, keyspace } = this.#parts;
    return this.#counted(options, async () => {
      const limits = this.#limits(options, queryTimeoutMs);
      await this.#parts.apiGuard?.confirmIfReachable(limits);
      return protectHistory(pd, keyspace, protection, limits);
    });
  }

  /** Removes a protection that `protectHistory` set, if it exists. @default timeoutMs 30000 */
  async unprotectHistory(id: string, options: CallOptions = {}): Promise<void> {
    checkOptions(options, callOptionNames);
    checkProtectionId(id);
    const { pd, keyspace } = this.#parts;
    return this.#counted(options, async () => {
      const limits = this.#limits(options, queryTimeoutMs);
      await this.#parts.apiGuard?.confirmIfReachable(limits);
      return unprotectHistory(pd, keyspace, id, limits);
    });
  }

  /**
   * Asks PD whether a timestamp is still readable, and rejects with `TxnAbortedByGcError` if it is not. If it resolves after a read at that
   * timestamp, no garbage collection has affected the read. @default timeoutMs 30000
   */
  async checkHistory(timestamp: bigint, options: CallOptions = {}): Promise<void> {
    checkOptions(options, callOptionNames);
    checkTimestamp('timestamp', timestamp);
    const source = gcSafePoint(this.#parts.pd, this.#parts.keyspaceId);
    return this.#counted(options, async () => {
      const limits = this.#limits(options, queryTimeoutMs);
      await this.#parts.apiGuard?.confirmIfReachable(limits);
      return checkHistory(source, timestamp, limits);
    });
  }

  /**
   * Lists the holds on garbage collection (service safe points and GC barriers) of the whole cluster, oldest first.
   * @default timeoutMs 30000
   */
  async holds(options: CallOptions = {}): Promise<GcHold[]> {
    checkOptions(options, callOptionNames);
    return this.#counted(options, async () => listHolds(this.#parts.pd, this.#limits(options, queryTimeoutMs)));
  }

  /**
   * Removes the holds that `holds` lists under this id, whichever program set them, and resolves to them. An owner that is still running
   * sets its hold again at its next renewal, unless the history is gone by then. @default timeoutMs 30000
   */
  async removeHold(id: string, options: CallOptions = {}): Promise<GcHold[]> {
    checkOptions(options, callOptionNames);
    checkHoldId(id);
    return this.#counted(options, async () => removeHold(this.#parts.pd, id, this.#limits(options, queryTimeoutMs)));
  }

  /**
   * Looks in PD for a TiDB whose history `collectGarbage` would remove. Resolves to undefined if there is none. A TiDB in another keyspace
   * that has its own safe point counts only with `allKeyspaces`. @default timeoutMs 30000
   */
  async findTidb(options: CollectGarbageOptions = {}): Promise<TidbPresence | undefined> {
    checkOptions(options, ['allKeyspaces', 'graceMs', ...callOptionNames]);
    const { allKeyspaces = false } = options;
    if (typeof allKeyspaces !== 'boolean')
      throw InvalidArgumentError.of('options.allKeyspaces', 'a boolean', allKeyspaces);
    const { pd, keyspaceId } = this.#parts;
    const limits = this.#limits(options, queryTimeoutMs);
    return this.#counted(options, async () => findTidb(pd, (id) => allKeyspaces || id === keyspaceId, limits));
  }

  /**
   * Compacts a range, by default all of the client's data, on every store, like `tikv-ctl compact-cluster`. This frees
   * the space of deleted and garbage-collected versions, and speeds up scans over them. It uses disk and CPU on all
   * stores for minutes to hours. A store continues compacting if the call times out or is cancelled.
   *
   * Stores poll the GC safe point every 10 s, so each store is first given up to 25 s to learn the current one. A store
   * that is still behind is compacted anyway, and a warning is logged.
   *
   * Rejects with a `ServerError` that names the stores that failed.
   * @default timeoutMs 3600000
   */
  async compact(range: TxnRange = {}, options: CompactOptions = {}): Promise<void> {
    checkOptions(options, ['data', 'threads', 'bottommost', ...callOptionNames]);
    const { threads = 8, bottommost = 'default' } = options;
    if (!Number.isInteger(threads) || threads < 1 || threads > maxThreads) {
      throw InvalidArgumentError.of('options.threads', `an integer from 1 to ${maxThreads}`, threads);
    }
    if (!Object.hasOwn(bottommostLevels, bottommost)) {
      throw InvalidArgumentError.of('options.bottommost', "'skip', 'default' or 'force'", bottommost);
    }
    const plan = { codec: this.#codec(options), range: toKeyRange(range), threads, bottommost };
    const limits = this.#limits(options, compactTimeoutMs);
    const { pd, logger, apiVersion } = this.#parts;
    // Raw data has versions only under API v2.
    const hasVersions = plan.codec.mode === 'txn' || apiVersion === 'v2';
    await this.#counted(options, async () => {
      await this.#parts.apiGuard?.confirm(limits);
      const safePoint = hasVersions
        ? await pd.getGcSafePoint({ deadline: limits.deadline, signal: limits.signal })
        : 0n;
      await callEveryStore(this.#parts, 'Compact', limits, async (store) => {
        if (!(await waitForSafePoint(this.#parts, store, safePoint, limits))) {
          logger.warn('compacting a store that has not polled the GC safe point: old versions may stay', {
            storeId: store.id,
          });
        }
        await compactStore(this.#parts, store, plan, limits);
      });
    });
  }

  /**
   * Splits regions at these keys and scatters the parts over the stores. Use it before a bulk write to a new range,
   * which would otherwise all go to one region. PD merges regions that stay small, by default after an hour.
   *
   * Resolves to the ids of the new regions. A key at which a region already starts creates none. Retry a failed call
   * with `scatter: 'all'`, which also scatters the regions that it created.
   * @default timeoutMs 300000
   */
  async splitRegions(keys: readonly Bytes[], options: SplitRegionsOptions = {}): Promise<bigint[]> {
    checkOptions(options, ['data', 'scatter', ...callOptionNames]);
    if (!Array.isArray(keys)) throw InvalidArgumentError.of('keys', 'an array', keys);
    const splitKeys = keys.map((key: unknown, i) => toKey(key, `keys[${i}]`, Infinity));
    const { scatter = true } = options;
    if (typeof scatter !== 'boolean' && scatter !== 'all') {
      throw InvalidArgumentError.of('options.scatter', "a boolean or 'all'", scatter);
    }
    const { mode } = this.#codec(options);
    const { modeOf, pd, clock } = this.#parts;
    return this.#counted(options, async () => {
      const limits = this.#limits(options, splitTimeoutMs);
      const { made, there } = await splitRegionsAt(modeOf(mode), splitKeys, mode === 'raw', limits);
      await waitUntilReported(pd, clock, made, limits);
      if (scatter !== false) await scatterRegions(pd, clock, scatter === 'all' ? [...made, ...there] : made, limits);
      return jsonReady([...made]);
    });
  }

  /**
   * Lists the regions that overlap a range, by default all of the client's data, in key order with their boundaries and
   * stores. The list comes from PD. It shows a split by `splitRegions` once that call has resolved, and other splits
   * shortly after they happen. The call waits while PD's list has a gap.
   * @default timeoutMs 30000
   */
  async regions(range: TxnRange = {}, options: AdminRangeOptions = {}): Promise<RegionPlace[]> {
    checkOptions(options, ['data', ...callOptionNames]);
    const keys = toKeyRange(range);
    const { mode } = this.#codec(options);
    return this.#counted(options, async () => {
      const limits = this.#limits(options, queryTimeoutMs);
      await this.#parts.apiGuard?.confirmIfReachable(limits);
      return jsonReady(await listRegions(this.#parts.modeOf(mode).loader, this.#parts.clock, keys, limits));
    });
  }

  /**
   * Reads a region's properties from its leader's store, under TiKV's names (`mvcc.num_rows`, `mvcc.num_versions`,
   * `mvcc.num_deletes`, `writecf.num_entries`, …). They show whether a compaction would free space.
   *
   * The numbers are sums over the SST files that overlap the region. They omit writes that are still in memtables, and
   * include the keys of other regions in those files. `compact` flushes a range first.
   *
   * Rejects with `PdError` for an unknown region, with `ServerError` if the store has no data of the region to measure,
   * and with `RpcError` if the store does not respond.
   * @default timeoutMs 30000
   */
  async regionProperties(regionId: bigint, options: CallOptions = {}): Promise<Readonly<Record<string, string>>> {
    checkOptions(options, callOptionNames);
    if (typeof regionId !== 'bigint' || regionId < 1n) {
      throw InvalidArgumentError.of('regionId', 'a bigint of at least 1', regionId);
    }
    return this.#counted(options, async () => {
      const limits = this.#limits(options, queryTimeoutMs);
      const { deadline, signal } = limits;
      const region = await this.#parts.pd.getRegionById(regionId, { deadline, signal });
      const stores = await this.#parts.pd.getAllStores({ deadline, signal });
      const storeId = region?.leader?.storeId ?? region?.meta.peers[0]?.storeId;
      const store = stores.find(({ id }) => id === storeId);
      if (store === undefined)
        throw new PdError({ kind: 'regionNotFound', message: `region ${regionId} does not exist` });
      const command = debugCommands.GetRegionProperties;
      const { props } = await callStore(this.#parts, store, command, { regionId }, limits).catch((error: unknown) => {
        if (!(error instanceof RpcError && error.message.includes('all CFs are empty'))) throw error;
        const message = `region ${regionId} is empty or has no data in SST files yet; admin.compact() flushes its range`;
        throw new ServerError({ command: command.name, message, address: store.address }, { cause: error });
      });
      return Object.fromEntries(props.map(({ name, value }) => [name, value]));
    });
  }

  /**
   * Lists the current pessimistic lock waits on all stores, like TiDB's `DATA_LOCK_WAITS`. Rejects with a `ServerError`
   * that names the stores that did not respond.
   * @default timeoutMs 30000
   */
  async lockWaits(options: CallOptions = {}): Promise<LockWait[]> {
    checkOptions(options, callOptionNames);
    const codec = this.#codec({ data: 'txn' });
    const command = commands.GetLockWaitInfo;
    const limits = this.#limits(options, queryTimeoutMs);
    return this.#counted(options, async () => {
      await this.#parts.apiGuard?.confirmIfReachable(limits);
      const found = await callEveryStore(this.#parts, command.name, limits, async (store) => {
        const { error, entries } = await callStore(this.#parts, store, command, { context: undefined }, limits);
        if (error !== '') throw new ServerError({ command: command.name, message: error, address: store.address });
        return lockWaitsOf(entries, codec);
      });
      return jsonReady(
        await withSharedHolders(found.flat(), (range) => this.#parts.txn().locks(range, this.#remaining(limits))),
      );
    });
  }

  /**
   * Finds a key that the transaction with this `startTs` committed or rolled back, with that key's history. Use it to
   * trace a timestamp from a log or an error. It searches the regions of the range in order, and stores read all their
   * versions, so narrow the range on a large cluster. Resolves to `undefined` if the transaction left nothing, or only
   * locks.
   * @default timeoutMs 300000
   */
  async findTransaction(
    startTs: bigint,
    range: TxnRange = {},
    options: CallOptions = {},
  ): Promise<WrittenKey | undefined> {
    checkOptions(options, callOptionNames);
    checkTimestamp('startTs', startTs);
    const keys = toKeyRange(range);
    return this.#counted(options, async () => {
      const limits = this.#limits(options, findTimeoutMs);
      const found = await findTransaction(this.#parts.modeOf('txn'), startTs, keys, limits);
      if (found?.lock === undefined) return found;
      // The lock that the search returns lacks some fields, such as its TTL. `history` fills them in.
      return jsonReady({ key: found.key, ...(await this.#parts.txn().history(found.key, this.#remaining(limits))) });
    });
  }

  /** Finishes this client's background commits, which would otherwise write keys after they are destroyed. */
  async #finishOwnCommits(range: TxnRange, limits: CallLimits): Promise<void> {
    const { clock, pd } = this.#parts;
    const txn = this.#parts.txn();
    const { deadline, signal } = limits;
    try {
      await txn.backgroundIdle(this.#remaining({ deadline: Math.min(deadline, clock.monotonic() + idleMs), signal }));
    } catch (error) {
      if (!(error instanceof DeadlineExceededError)) throw error;
      // A client under load may never become idle. Resolving the locks finishes its remaining commits in the range.
      await txn.resolveLocks(range, await pd.getTimestamp({ deadline, signal }), this.#remaining(limits));
    }
  }

  /** A call's remaining time, as options for a public method. */
  #remaining({ deadline, signal }: CallLimits): CallOptions {
    return { signal, timeoutMs: Math.max(1, deadline - this.#parts.clock.monotonic()) };
  }

  async #counted<T>(options: CallOptions, work: () => Promise<T>): Promise<T> {
    this.#inFlight += 1;
    try {
      return await withCallerStack(work(), options);
    } finally {
      this.#inFlight -= 1;
    }
  }

  #limits({ signal, timeoutMs }: CallOptions, defaultTimeoutMs: number): CallLimits {
    return resolveCall(this.#parts.clock, { signal, timeoutMs }, defaultTimeoutMs, InvalidArgumentError.of);
  }

  #codec({ data }: AdminRangeOptions): KeyspaceCodec {
    const { apiVersion, keyspaceId } = this.#parts;
    const mode: unknown = data ?? (apiVersion === 'v1ttl' ? 'raw' : 'txn');
    if (mode !== 'raw' && mode !== 'txn') throw InvalidArgumentError.of('options.data', "'txn' or 'raw'", mode);
    return createKeyspaceCodec({ apiVersion, mode, keyspaceId });
  }
}

function toKeyRange(range: TxnRange): KeyRange {
  const { start, end } = toRange(range);
  return { startKey: start, endKey: end };
}
