import { ClosedError, ConfigError, InvalidArgumentError, checkOptions } from '@tikv-client/errors';
import type { Keyspace, PdClient } from '@tikv-client/pd-client';
import type { RawClient } from '@tikv-client/rawkv';
import { observeGauges } from '@tikv-client/region-request';
import type { CallOptions, Clock, Logger, Random } from '@tikv-client/runtime';
import { jsonReady, resolveCall } from '@tikv-client/runtime';
import type {
  BeginOptions,
  BeginPipelinedOptions,
  OpenSnapshotOptions,
  PipelinedTransaction,
  RunOptions,
  Snapshot,
  Transaction,
  TxnClient,
} from '@tikv-client/txnkv';
import type { MinimalTransport } from '@tikv-client/transport';
import { AdminClient } from './admin/admin-client.js';
import { rejectUnencodedSplitKeys } from './admin/split-keys.js';
import type { ClientParts, OpenedTxn } from './client-parts.js';
import { createClientParts, openRaw, openTxn } from './client-parts.js';
import type { TikvClientSnapshot } from './client-snapshot.js';
import { toDrainMs } from './close-options.js';
import type { CloseOptions } from './close-options.js';
import type { TikvClientDeps } from './deps.js';
import { resolveCollectorOptions } from './gc/collector-options.js';
import type { GarbageCollectorOptions } from './gc/collector-options.js';
import type { GarbageCollector } from './gc/garbage-collector.js';
import { startCollector } from './gc/running-collector.js';
import type { HealthOptions, TikvHealth } from './health/health.js';
import { checkHealth } from './health/health.js';
import type { ApiVersion, ResolvedTikvClientOptions } from './options.js';
import { callOptionNames } from './options.js';

/** Options of `client.minSafeTs`. */
export interface MinSafeTsOptions extends CallOptions {
  /** Only stores with this `zone` label count. @default all stores */
  readonly zone?: string | undefined;
}

/** How often `close` checks whether the client is idle. */
const drainPollMs = 10;

/**
 * A client of one TiKV cluster. Create it with `createTikvClient`. Close it when done, or declare it with `await
 * using`.
 */
export class TikvClient {
  readonly clusterId: bigint;
  readonly apiVersion: ApiVersion;
  /** The client's keyspace under API v2, and otherwise `undefined`. */
  readonly keyspace: Keyspace | undefined;
  readonly raw: RawClient;
  readonly pd: PdClient;
  /** The administrative API: splitting regions, freeing space and inspecting lock waits. */
  readonly admin: AdminClient;
  readonly #parts: ClientParts;
  readonly #collectors = new Set<GarbageCollector>();
  #txn: OpenedTxn | undefined;
  #closing: Promise<void> | undefined;
  /** Set once new calls are rejected. */
  #closed: Promise<void> | undefined;
  #drainUntil = Infinity;

  /** Use `createTikvClient`. */
  constructor(
    pd: PdClient,
    apiVersion: ApiVersion,
    keyspace: Keyspace | undefined,
    options: ResolvedTikvClientOptions,
    deps: TikvClientDeps & {
      readonly clock: Clock;
      readonly random: Random;
      readonly logger: Logger;
      readonly transport: MinimalTransport;
      readonly isUnconfirmedV1?: boolean;
    },
  ) {
    this.pd = pd;
    this.clusterId = pd.clusterId;
    this.apiVersion = apiVersion;
    this.keyspace = keyspace;
    this.#parts = createClientParts(pd, apiVersion, keyspace, options, deps);
    const { clock, logger, meter } = deps;
    const { rpc, rawMode, modeParts } = this.#parts;
    rejectUnencodedSplitKeys(pd, () => apiVersion === 'v2' || this.#txn !== undefined);
    this.admin = new AdminClient({
      pd,
      rpc,
      clock,
      apiVersion,
      keyspaceId: keyspace?.id,
      keyspace,
      modeOf: (data) => (data === 'raw' ? rawMode : this.#openedTxn.mode),
      logger,
      txn: () => this.txn,
      modeParts: () => modeParts,
      apiGuard: this.#parts.apiGuard,
    });
    if (meter !== undefined) {
      const caches = () => [rawMode, ...(this.#txn === undefined ? [] : [this.#txn.mode])].map(({ cache }) => cache);
      observeGauges(meter, { caches, rpc, closing: rawMode.cache.closing });
    }
    this.raw = openRaw(this.#parts);
  }

  /**
   * The transactional API. Throws `ConfigError` if the stores run API v1 with TTL, which accepts only raw data, and
   * `ClosedError` after `close`.
   */
  get txn(): TxnClient {
    return this.#openedTxn.client;
  }

  get #openedTxn(): OpenedTxn {
    if (this.#txn === undefined) {
      this.#assertOpen();
      this.#txn = openTxn(this.#parts);
    }
    return this.#txn;
  }

  /**
   * Begins a transaction. End it with `commit` or `rollback`, or declare it with `await using`, which rolls it back
   * unless it was committed. See `TxnClient.begin`.
   *
   * @example
   * ```ts
   * await using txn = await client.begin();
   * txn.put('greeting', 'hello');
   * await txn.commit();
   * ```
   */
  begin(options?: BeginOptions): Promise<Transaction> {
    try {
      return this.txn.begin(options);
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  /**
   * Runs `fn` in a transaction and commits it, retrying where that is safe. See `TxnClient.runTransaction`.
   *
   * @example
   * ```ts
   * await client.runTransaction(async (txn) => {
   *   const value = await txn.get('source');
   *   if (value !== undefined) txn.put('copy', value);
   * });
   * ```
   */
  async runTransaction<T>(fn: (txn: Transaction, signal: AbortSignal) => Promise<T>, options?: RunOptions): Promise<T> {
    return this.txn.runTransaction(fn, options);
  }

  /** Begins a transaction that may be larger than memory: see `TxnClient.beginPipelined`. */
  async beginPipelined(options?: BeginPipelinedOptions): Promise<PipelinedTransaction> {
    return this.txn.beginPipelined(options);
  }

  /**
   * Opens a read-only snapshot of the transactional data. See `TxnClient.snapshot`.
   *
   * @example
   * ```ts
   * using snapshot = await client.snapshot();
   * const users = await snapshot.scan({ prefix: 'user/' }, { limit: 100 });
   * ```
   */
  async snapshot(options?: OpenSnapshotOptions): Promise<Snapshot> {
    return this.txn.snapshot(options);
  }

  /**
   * Starts collecting old versions in the background, for a cluster without TiDB. Call it in every process. The
   * collectors take turns. They do not move the safe point past a GC barrier, a service safe point, or an open
   * transaction or snapshot (up to `maxReadAgeMs` old) of a client that runs a collector. If TiDB uses the cluster,
   * they leave garbage collection to it.
   *
   * It resolves once this client's reads are protected, and rejects if PD does not respond within the client's `timeoutMs`. The collector
   * stops with its own `close` or the client's.
   *
   * @example
   * ```ts
   * await client.startGarbageCollector({ retentionMs: 3_600_000, onError: console.error });
   * ```
   *
   * @throws ConfigError under API v1 with TTL, which keeps no old versions
   */
  async startGarbageCollector(options: GarbageCollectorOptions = {}): Promise<GarbageCollector> {
    const settings = resolveCollectorOptions(options);
    if (this.apiVersion === 'v1ttl')
      throw new ConfigError('apiVersion', "is 'v1ttl', which keeps no old versions to collect");
    const { pd, modeParts, openReads, clock, logger } = this.#parts;
    const parts = { pd, modeParts, openReads, clock, logger, running: this.#collectors };
    const deadline = clock.monotonic() + this.#parts.options.timeoutMs;
    return startCollector({ ...parts, assertOpen: () => this.#assertOpen() }, settings, { deadline });
  }

  /**
   * Gets a timestamp up to which every store, or every store of the zone, has all data. Any of them can serve a stale
   * read at it. It is 0n until all have reported, and never decreases. After the first call it is refreshed every
   * `safeTsIntervalMs`.
   */
  async minSafeTs(options: MinSafeTsOptions = {}): Promise<bigint> {
    checkOptions(options, ['zone', ...callOptionNames]);
    const { zone, ...rest } = options;
    if (zone !== undefined && (typeof zone !== 'string' || zone === '')) {
      throw new InvalidArgumentError('zone', 'a name', typeof zone);
    }
    this.#assertOpen();
    const { safeTs, clock } = this.#parts;
    return safeTs.min(zone, resolveCall(clock, rest, this.#parts.options.timeoutMs, InvalidArgumentError.of));
  }

  /**
   * Checks the cluster's health by fetching a timestamp and reading from every store that is up, over the client's
   * ordinary connections. A store that is not known to lead a region gets a health probe instead. Failed checks appear
   * in the result. It rejects only with `signal.reason` or for an invalid option.
   * @default timeoutMs 5000
   */
  async health(options: HealthOptions = {}): Promise<TikvHealth> {
    checkOptions(options, [...callOptionNames, 'disks']);
    if (typeof (options.disks ?? false) !== 'boolean')
      throw InvalidArgumentError.of('disks', 'a boolean', options.disks);
    const { pd, rpc, http, clock, rawMode } = this.#parts;
    const disks = options.disks === true ? { pd, http, clock, tls: this.#parts.options.tls !== undefined } : undefined;
    const limits = resolveCall(clock, options, 5000, InvalidArgumentError.of);
    return checkHealth({ pd, loader: rawMode.loader, requester: rawMode.requester, rpc, clock, disks }, limits);
  }

  /** The client's current state, for debugging. It contains no keys or secrets. */
  debugSnapshot(): TikvClientSnapshot {
    const { retries, rawMode, rpc, resourceControl, feeds } = this.#parts;
    return jsonReady({
      clusterId: this.clusterId,
      apiVersion: this.apiVersion,
      keyspace: this.keyspace?.name,
      retries: { regionErrors: { ...retries.regionErrors }, backoffs: { ...retries.backoffs } },
      pd: this.pd.debugSnapshot(),
      regions: rawMode.cache.debugSnapshot(),
      stores: rpc.debugSnapshot(),
      resourceGroups: resourceControl?.snapshot(),
      feeds: feeds.debugSnapshot(),
      txn:
        this.#txn === undefined
          ? undefined
          : { ...this.#txn.client.debugSnapshot(), regions: this.#txn.mode.cache.debugSnapshot() },
    });
  }

  /**
   * Closes every connection and timer, and fails calls in flight with `ClosedError`. Open transactions are rolled back,
   * and their background work gets `txn.closeGraceMs` to finish. If the client has used no transactions, runs no
   * garbage collector and is given no `drainMs`, everything is closed synchronously. Idempotent. A second call with a
   * smaller `drainMs` shortens the wait.
   */
  close(options: CloseOptions = {}): Promise<void> {
    let drainMs: number;
    try {
      drainMs = toDrainMs(options);
    } catch (error) {
      return Promise.reject(error as Error);
    }
    this.#drainUntil = Math.min(this.#drainUntil, this.#parts.clock.monotonic() + drainMs);
    if (drainMs === 0) this.#closed ??= this.#close();
    this.#closing ??= this.#closed ?? this.#drain().then(() => (this.#closed ??= this.#close()));
    return this.#closing;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /**
   * Waits until nothing is in flight. It polls on a timer, so that the gap between a caller's consecutive calls is not
   * mistaken for idleness.
   */
  async #drain(): Promise<void> {
    while (this.#closed === undefined && this.#isBusy()) {
      const leftMs = this.#drainUntil - this.#parts.clock.monotonic();
      if (leftMs <= 0) return;
      await this.#parts.clock.sleep(Math.min(drainPollMs, leftMs));
    }
  }

  #isBusy(): boolean {
    const txn = this.#txn;
    const open = txn === undefined ? 0 : txn.mode.requester.inFlight + txn.client.inFlight;
    const { rawMode } = this.#parts;
    return rawMode.requester.inFlight + this.admin.inFlight + open + this.pd.debugSnapshot().callsInFlight > 0;
  }

  async #close(): Promise<void> {
    const { safeTs, resourceControl, rawMode, rpc } = this.#parts;
    const collectors = [...this.#collectors].map((collector) => collector.close());
    safeTs.close();
    resourceControl?.close();
    rawMode.cache.close();
    const txn = this.#txn;
    if (txn !== undefined) {
      await txn.client.close();
      txn.mode.cache.close();
    }
    if (collectors.length > 0) await Promise.all(collectors);
    rpc.close();
    this.pd.close();
  }

  #assertOpen(): void {
    if (this.#closed !== undefined) throw new ClosedError('client');
  }
}
