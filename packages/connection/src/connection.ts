import { Shutdown } from '@tikv-client/backoff/internal';
import type { CloseOptions } from '@tikv-client/backoff/internal';
import { ConfigError, InvalidArgumentError, checkOptions } from '@tikv-client/errors';
import type { Keyspace, PdClient } from '@tikv-client/pd-client';
import { observeGauges } from '@tikv-client/region-request';
import { resolveCall } from '@tikv-client/runtime';
import { attachRaw, attachTxn } from './attach.js';
import type { RawComponents, RawSettings, TxnComponents, TxnSettings } from './attach.js';
import { createConnectionParts } from './connection-parts.js';
import type { Closable, ConnectionParts, DiscoveredCluster, Drainable } from './connection-parts.js';
import type { ConnectionDeps } from './deps.js';
import { checkHealth } from './health/health.js';
import type { HealthOptions, TikvHealth } from './health/health.js';
import { callOptionNames } from './options.js';
import type { ApiVersion, ResolvedConnectionOptions } from './options.js';
import { rejectUnencodedSplitKeys } from './regions/split-keys.js';

/** The parts include the TLS key, so they are not a property that logging a connection would print. */
const partsByConnection = new WeakMap<Connection, ConnectionParts>();

/**
 * A connection to one TiKV cluster, on which `rawkv`, `txnkv` and `admin` open their clients. Create it with `connect`.
 * Close it when done, or declare it with `await using`.
 */
export class Connection {
  readonly clusterId: bigint;
  readonly apiVersion: ApiVersion;
  /** The keyspace under API v2, and otherwise `undefined`. */
  readonly keyspace: Keyspace | undefined;
  readonly pd: PdClient;
  readonly #parts: ConnectionParts;
  readonly #shutdown: Shutdown;

  /** Use `connect`. */
  constructor(cluster: DiscoveredCluster, options: ResolvedConnectionOptions, deps: ConnectionDeps) {
    const { pd, apiVersion, keyspace } = cluster;
    this.pd = pd;
    this.clusterId = pd.clusterId;
    this.apiVersion = apiVersion;
    this.keyspace = keyspace;
    this.#parts = createConnectionParts(cluster, options, deps);
    partsByConnection.set(this, this.#parts);
    const { rpc, rawMode, txnModes, telemetry, clock } = this.#parts;
    this.#shutdown = new Shutdown(clock, this.#isBusy.bind(this), this.#close.bind(this));
    rejectUnencodedSplitKeys(pd, () => apiVersion === 'v2' || txnModes.size > 0);
    if (telemetry?.meter !== undefined) {
      const caches = () => [rawMode, ...txnModes.values()].map(({ cache }) => cache);
      observeGauges(telemetry.meter, { caches, rpc, closing: rawMode.cache.closing });
    }
  }

  /** Supplies a raw client with its defaults and components. Applications call `openRawClient` instead. */
  attachRaw<Options extends RawSettings, Client>(
    options: Options,
    create: (options: Options, deps: RawComponents) => Client,
  ): Client {
    return attachRaw(this.#parts, options, create);
  }

  /** Supplies a transactional client with its defaults and components. Applications call `openTxnClient` instead. */
  attachTxn<Options extends TxnSettings, Client extends Drainable & Closable>(
    options: Options,
    create: (options: Options, deps: TxnComponents) => Client,
  ): Client {
    return attachTxn(this.#parts, options, create);
  }

  /**
   * Checks the cluster's health by fetching a timestamp and reading from every store that is up. Failed checks appear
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

  /**
   * Closes the clients and garbage collectors of this connection, and then its sockets. Calls in flight fail with
   * `ClosedError`. Open transactions are rolled back, and their background work gets `closeGraceMs` to finish.
   * Idempotent. A second call with a smaller `drainMs` shortens the wait.
   */
  close(options: CloseOptions = {}): Promise<void> {
    return this.#shutdown.close(options);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #isBusy(): boolean {
    const { rawMode, txnModes, admins } = this.#parts;
    const requesters = [rawMode, ...txnModes.values()].map(({ requester }) => requester);
    const users = [...requesters, ...txnModes.keys(), ...admins];
    return users.some(({ inFlight }) => inFlight > 0) || this.pd.debugSnapshot().callsInFlight > 0;
  }

  async #close(): Promise<void> {
    const { collectors, resourceControl, rawMode, txnModes, rpc } = this.#parts;
    const closing = [...collectors].map((collector) => collector.close());
    resourceControl?.close();
    rawMode.cache.close();
    for (const [client, { cache }] of txnModes) closing.push(client.close().then(() => cache.close()));
    // A connection that has only raw clients closes synchronously.
    if (closing.length > 0) await Promise.all(closing);
    rpc.close();
    this.pd.close();
  }
}

/** @throws ConfigError unless this copy of the package created `connection` */
export function partsOf(connection: Connection): ConnectionParts {
  const parts = partsByConnection.get(connection);
  if (parts !== undefined) return parts;
  throw new ConfigError(
    'connection',
    'must be the result of await connect(), from the copy of @tikv-client/connection that this package uses',
  );
}
