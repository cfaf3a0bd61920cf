import { keyspacePrefixLength } from '@tikv-client/codec';
import type { KeyMode } from '@tikv-client/codec';
import { ClosedError, ConfigError, InvalidArgumentError, checkOptions } from '@tikv-client/errors';
import type { Keyspace, PdClient } from '@tikv-client/pd-client';
import type { RawClient } from '@tikv-client/rawkv';
import { observeGauges } from '@tikv-client/region-request';
import { ResourceControl } from '@tikv-client/resource-control';
import type { StoreRpc } from '@tikv-client/rpc';
import { createStoreRpc } from '@tikv-client/rpc';
import type { CallOptions, Clock, Logger, Random } from '@tikv-client/runtime';
import { jsonReady, resolveCall } from '@tikv-client/runtime';
import { SafeTimestamps, createTxnClient } from '@tikv-client/txnkv';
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
import type { TikvClientSnapshot } from './client-snapshot.js';
import { toDrainMs } from './close-options.js';
import type { CloseOptions } from './close-options.js';
import type { TikvClientDeps } from './deps.js';
import { ClientFeeds } from './feed/client-feeds.js';
import { resolveCollectorOptions } from './gc/collector-options.js';
import type { GarbageCollectorOptions } from './gc/collector-options.js';
import type { GarbageCollector } from './gc/garbage-collector.js';
import { OpenReads } from './gc/open-reads.js';
import { startCollector } from './gc/running-collector.js';
import { healthFeedbackQuery } from './health/health-feedback-query.js';
import type { TikvHealth } from './health/health.js';
import { checkHealth } from './health/health.js';
import { groupSource } from './mode/group-source.js';
import type { ModeParts, ModeRequester } from './mode/mode-requester.js';
import { createModeRequester } from './mode/mode-requester.js';
import type { ApiVersion, ResolvedTikvClientOptions } from './options.js';
import { callOptionNames } from './option-names.js';
import { connectionOptions } from './options.js';
import { scatterRegions, splitRegionsAt } from './regions/split-regions.js';
import { safeTsSource } from './safe-ts/safe-ts-source.js';
import { Telemetry } from './telemetry/telemetry.js';
import { broadcastStatus } from './txn/broadcast-status.js';
import { gcSafePoint } from './txn/gc-safe-point.js';

/** Options of `client.minSafeTs`. */
export interface MinSafeTsOptions extends CallOptions {
  /** Only stores with this `zone` label count. @default all stores */
  readonly zone?: string | undefined;
}

/** How often `close` checks whether the client is idle. */
const drainPollMs = 10;

/** TiKV's `storage.max-key-size` minus the keyspace prefix. */
const v2MaxRawKeyBytes = 8 * 1024 - keyspacePrefixLength;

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
  readonly #rpc: StoreRpc;
  readonly #parts: ModeParts;
  readonly #raw: ModeRequester;
  readonly #clock: Clock;
  readonly #safeTs: SafeTimestamps;
  readonly #resourceControl: ResourceControl | undefined;
  readonly #telemetry: Telemetry;
  readonly #feeds: ClientFeeds;
  readonly #regionErrors: Record<string, number> = {};
  readonly #backoffs: Record<string, number> = {};
  readonly #openReads = new OpenReads();
  readonly #collectors = new Set<GarbageCollector>();
  readonly #options: ResolvedTikvClientOptions;
  #txn: { readonly mode: ModeRequester; readonly client: TxnClient } | undefined;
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
    },
  ) {
    const { clock, random, logger, transport, meter, interceptors } = deps;
    const { attemptTimeoutMs, maxBackoffMs, backoffWeight, forwarding, redactKeys, timeoutMs } = options;
    const { requestSource, resourceGroup, zone } = options;
    this.pd = pd;
    this.clusterId = pd.clusterId;
    this.apiVersion = apiVersion;
    this.keyspace = keyspace;
    this.#options = options;
    this.#clock = clock;
    const telemetry = new Telemetry(deps, clock);
    this.#telemetry = telemetry;
    const rpc = createStoreRpc({ ...options.rpc, ...connectionOptions(options) }, { transport, clock, logger });
    this.#rpc = rpc;
    const modeOf = (data: KeyMode): ModeRequester => (data === 'raw' ? this.#raw : this.#openedTxn.mode);
    rejectUnencodedSplitKeys(pd, () => apiVersion === 'v2' || this.#txn !== undefined);
    this.admin = new AdminClient({
      pd,
      rpc,
      clock,
      apiVersion,
      keyspaceId: keyspace?.id,
      keyspace,
      modeOf,
      logger,
      txn: () => this.txn,
      modeParts: () => this.#parts,
    });
    this.#safeTs = new SafeTimestamps(
      safeTsSource({ pd, rpc, http: deps.http, clock }),
      clock,
      options.safeTsIntervalMs,
    );
    const { resourceGroups } = pd;
    this.#resourceControl =
      options.resourceControl === true
        ? new ResourceControl({ groups: groupSource(resourceGroups, keyspace?.id), clock, random, logger })
        : undefined;
    // Resource control is the outermost interceptor, so that the others see the priority and penalty that it adds.
    const layers =
      this.#resourceControl === undefined ? interceptors : [this.#resourceControl, ...(interceptors ?? [])];
    this.#parts = {
      apiVersion,
      keyspaceId: keyspace?.id,
      regionCache: options.regionCache ?? {},
      requester: {
        clusterId: pd.clusterId,
        attemptTimeoutMs,
        maxBackoffMs,
        backoffWeight,
        forwarding,
        requestSource,
        resourceGroup,
        zone,
        redactKeys,
      },
      cacheDeps: {
        loader: telemetry.ofRegions(pd),
        clock,
        random,
        logger,
        probe: async (address, deadline) => rpc.liveness(address, deadline),
        askHealth: healthFeedbackQuery(rpc, clock),
      },
      requesterDeps: {
        rpc,
        clock,
        random,
        logger,
        tracer: telemetry.requestTracer,
        meter,
        interceptors: layers,
        admission: this.#resourceControl,
        onRegionError: (kind) => count(this.#regionErrors, kind),
        onBackoff: (kind) => count(this.#backoffs, kind.name),
      },
    };
    this.#raw = createModeRequester('raw', this.#parts);
    if (meter !== undefined) {
      const caches = () => [this.#raw, ...(this.#txn === undefined ? [] : [this.#txn.mode])].map(({ cache }) => cache);
      observeGauges(meter, { caches, rpc, closing: this.#raw.cache.closing });
    }
    const { closing } = this.#raw.cache;
    const feedDeps = { transport, clock, random, logger, meter, closing };
    this.#feeds = new ClientFeeds({ pd, keyspace, timeoutMs, ...connectionOptions(options), ...feedDeps });
    this.raw = telemetry.rawClient(
      {
        ...options.raw,
        timeoutMs: options.raw?.timeoutMs ?? timeoutMs,
        ttl: options.raw?.ttl ?? apiVersion !== 'v1',
        // The keyspace prefix counts towards TiKV's limit.
        maxKeyBytes: options.raw?.maxKeyBytes ?? (apiVersion === 'v2' ? v2MaxRawKeyBytes : undefined),
      },
      { requester: this.#raw.requester, clock, feeds: this.#feeds.sourceOf('raw', this.#raw.requester) },
    );
  }

  /**
   * The transactional API. Throws `ConfigError` if the stores run API v1 with TTL, which accepts only raw data, and
   * `ClosedError` after `close`.
   */
  get txn(): TxnClient {
    return this.#openedTxn.client;
  }

  get #openedTxn(): { readonly mode: ModeRequester; readonly client: TxnClient } {
    this.#txn ??= this.#openTxn();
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
    const assertOpen = (): void => {
      if (this.#closed !== undefined) throw new ClosedError('client');
    };
    const { clock, logger } = this.#parts.cacheDeps;
    const parts = { pd: this.pd, modeParts: this.#parts, openReads: this.#openReads, running: this.#collectors };
    const deadline = clock.monotonic() + this.#options.timeoutMs;
    return startCollector({ ...parts, clock, logger, assertOpen }, settings, { deadline });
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
    if (this.#closed !== undefined) throw new ClosedError('client');
    return this.#safeTs.min(zone, resolveCall(this.#clock, rest, this.#options.timeoutMs, InvalidArgumentError.of));
  }

  /**
   * Checks the cluster's health by fetching a timestamp and reading from every store that is up, over the client's
   * ordinary connections. A store that is not known to lead a region gets a health probe instead. Failed checks appear
   * in the result. It rejects only with `signal.reason` or for an invalid option.
   * @default timeoutMs 5000
   */
  async health(options: CallOptions = {}): Promise<TikvHealth> {
    checkOptions(options, callOptionNames);
    const limits = resolveCall(this.#clock, options, 5000, InvalidArgumentError.of);
    const { requester, loader } = this.#raw;
    return checkHealth({ pd: this.pd, loader, requester, rpc: this.#rpc, clock: this.#clock }, limits);
  }

  /** The client's current state, for debugging. It contains no keys or secrets. */
  debugSnapshot(): TikvClientSnapshot {
    return jsonReady({
      clusterId: this.clusterId,
      apiVersion: this.apiVersion,
      keyspace: this.keyspace?.name,
      retries: { regionErrors: { ...this.#regionErrors }, backoffs: { ...this.#backoffs } },
      pd: this.pd.debugSnapshot(),
      regions: this.#raw.cache.debugSnapshot(),
      stores: this.#rpc.debugSnapshot(),
      resourceGroups: this.#resourceControl?.snapshot(),
      feeds: this.#feeds.debugSnapshot(),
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
    this.#drainUntil = Math.min(this.#drainUntil, this.#clock.monotonic() + drainMs);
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
      const leftMs = this.#drainUntil - this.#clock.monotonic();
      if (leftMs <= 0) return;
      await this.#clock.sleep(Math.min(drainPollMs, leftMs));
    }
  }

  #isBusy(): boolean {
    const txn = this.#txn;
    const open = txn === undefined ? 0 : txn.mode.requester.inFlight + txn.client.debugSnapshot().openTransactions;
    return this.#raw.requester.inFlight + this.admin.inFlight + open + this.pd.debugSnapshot().callsInFlight > 0;
  }

  async #close(): Promise<void> {
    const collectors = [...this.#collectors].map((collector) => collector.close());
    this.#safeTs.close();
    this.#resourceControl?.close();
    this.#raw.cache.close();
    const txn = this.#txn;
    if (txn !== undefined) {
      await txn.client.close();
      txn.mode.cache.close();
    }
    if (collectors.length > 0) await Promise.all(collectors);
    this.#rpc.close();
    this.pd.close();
  }

  #openTxn(): { readonly mode: ModeRequester; readonly client: TxnClient } {
    if (this.#closed !== undefined) throw new ClosedError('client');
    if (this.apiVersion === 'v1ttl') {
      throw new ConfigError('apiVersion', "is 'v1ttl': under API v1 with TTL, stores accept raw data only");
    }
    const { timeoutMs, redactKeys, backoffWeight, txn } = this.#options;
    const { clock, random, logger } = this.#parts.cacheDeps;
    const redact = txn?.redactKeys ?? redactKeys;
    const requester = { ...this.#parts.requester, redactKeys: redact };
    const { requesterDeps } = this.#parts;
    const interceptors = [...(requesterDeps.interceptors ?? []), ...this.#telemetry.interceptors()];
    const mode = createModeRequester('txn', {
      ...this.#parts,
      requester,
      requesterDeps: { ...requesterDeps, interceptors },
    });
    const client = createTxnClient(
      {
        ...txn,
        timeoutMs: txn?.timeoutMs ?? timeoutMs,
        redactKeys: redact,
        backoffWeight: txn?.backoffWeight ?? backoffWeight,
      },
      {
        requester: mode.requester,
        oracle: this.#telemetry.ofTimestamps(this.pd),
        observe: this.#telemetry.ofTransactions(),
        clock,
        random,
        logger,
        safePoint: gcSafePoint(this.pd, this.keyspace?.id),
        holdRead: (timestamp) => this.#openReads.hold(timestamp),
        keyspace: this.keyspace,
        feeds: this.#feeds.sourceOf('txn', mode.requester),
        broadcastStatus: broadcastStatus(this.pd, this.#rpc, mode.requester.features),
        splitRegions: async (keys, limits) =>
          scatterRegions(this.pd, clock, (await splitRegionsAt(mode, keys, false, limits)).made, limits),
      },
    );
    return { mode, client };
  }
}

function count(counts: Record<string, number>, name: string): void {
  counts[name] = (counts[name] ?? 0) + 1;
}
