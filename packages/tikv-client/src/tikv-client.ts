import { openAdminClient, startGarbageCollector } from '@tikv-client/admin';
import type { AdminClient, GarbageCollector, GarbageCollectorOptions } from '@tikv-client/admin';
import type { ApiVersion, CloseOptions, HealthOptions, TikvHealth } from '@tikv-client/connection';
import { Connection, assertOpen, callOptionNames, partsOf } from '@tikv-client/connection/internal';
import { InvalidArgumentError, checkOptions } from '@tikv-client/errors';
import type { Keyspace, PdClient } from '@tikv-client/pd-client';
import type { RawClient } from '@tikv-client/rawkv';
import { jsonReady, resolveCall } from '@tikv-client/runtime';
import type { CallOptions, Clock, Logger, Random } from '@tikv-client/runtime';
import { createTelemetry } from '@tikv-client/telemetry';
import type { Telemetry } from '@tikv-client/telemetry';
import type { MinimalTransport } from '@tikv-client/transport';
import { SafeTimestamps } from '@tikv-client/txnkv';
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
import type { TikvClientSnapshot } from './client-snapshot.js';
import type { TikvClientDeps } from './deps.js';
import type { ResolvedTikvClientOptions } from './options.js';
import { safeTsSource } from './safe-ts/safe-ts-source.js';

/** Options of `client.minSafeTs`. */
export interface MinSafeTsOptions extends CallOptions {
  /** Only stores with this `zone` label count. @default all stores */
  readonly zone?: string | undefined;
}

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
  readonly #connection: Connection;
  readonly #options: ResolvedTikvClientOptions;
  readonly #telemetry: Telemetry;
  readonly #safeTs: SafeTimestamps;
  #txn: TxnClient | undefined;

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
    this.#options = options;
    const { clock, http, interceptors, meter, tracer, traceCategories } = deps;
    this.#telemetry = createTelemetry({ meter, tracer, traceCategories }, clock);
    const cluster = { pd, apiVersion, keyspace, environment: deps };
    this.#connection = new Connection(cluster, options, { interceptors, telemetry: this.#telemetry });
    const { rpc, rawMode } = partsOf(this.#connection);
    this.#safeTs = new SafeTimestamps(safeTsSource({ pd, rpc, http, clock }), clock, options.safeTsIntervalMs);
    rawMode.cache.closing.addEventListener('abort', () => this.#safeTs.close());
    this.admin = openAdminClient(this.#connection, () => this.#openTxn());
    this.raw = this.#telemetry.openRawClient(this.#connection, options.raw);
  }

  /**
   * The transactional API. Throws `ConfigError` if the stores run API v1 with TTL, which accepts only raw data, and
   * `ClosedError` after `close`.
   */
  get txn(): TxnClient {
    return this.#openTxn();
  }

  #openTxn(): TxnClient {
    this.#txn ??= this.#telemetry.openTxnClient(this.#connection, this.#options.txn);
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
    return startGarbageCollector(this.#connection, options);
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
    const parts = partsOf(this.#connection);
    assertOpen(parts);
    return this.#safeTs.min(zone, resolveCall(parts.clock, rest, this.#options.timeoutMs, InvalidArgumentError.of));
  }

  /**
   * Checks the cluster's health by fetching a timestamp and reading from every store that is up, over the client's
   * ordinary connections. A store that is not known to lead a region gets a health probe instead. Failed checks appear
   * in the result. It rejects only with `signal.reason` or for an invalid option.
   * @default timeoutMs 5000
   */
  async health(options: HealthOptions = {}): Promise<TikvHealth> {
    return this.#connection.health(options);
  }

  /** The client's current state, for debugging. It contains no keys or secrets. */
  debugSnapshot(): TikvClientSnapshot {
    const { retries, rawMode, rpc, resourceControl, feeds, txnModes } = partsOf(this.#connection);
    const txn = this.#txn;
    const txnMode = txn && txnModes.get(txn);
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
      txn: txn && txnMode && { ...txn.debugSnapshot(), regions: txnMode.cache.debugSnapshot() },
    });
  }

  /**
   * Closes every connection and timer, and fails calls in flight with `ClosedError`. Open transactions are rolled back,
   * and their background work gets `txn.closeGraceMs` to finish. If the client has used no transactions, runs no
   * garbage collector and is given no `drainMs`, everything is closed synchronously. Idempotent. A second call with a
   * smaller `drainMs` shortens the wait.
   * @example
   * ```ts
   * await client.close({ drainMs: 5_000 });
   * ```
   */
  close(options: CloseOptions = {}): Promise<void> {
    return this.#connection.close(options);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
