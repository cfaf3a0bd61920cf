import { ClosedError, checkDeps } from '@tikv-client/errors';
import { silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import type { CallOptions, Clock, Logger, Random } from '@tikv-client/runtime';
import { Endpoints, createGrpcTransport } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import { Auth } from './admin/auth.js';
import { Maintenance } from './admin/maintenance.js';
import { Members } from './admin/members.js';
import type { Bytes } from './arguments/bytes.js';
import { toBytes } from './arguments/bytes.js';
import type { KeyOrRange } from './arguments/key-range.js';
import { EtcdCaller } from './call/etcd-caller.js';
import { EtcdKeys } from './kv/etcd-keys.js';
import type { ScanOptions } from './kv/etcd-keys.js';
import type { KeyValue } from './kv/key-value.js';
import type { DeleteOptions, DeleteResult, PutOptions, PutResult, RangeOptions, RangeResult } from './kv/operations.js';
import type { Operation, Txn, TxnResult } from './kv/txn.js';
import { Leases } from './lease/leases.js';
import { Claims } from './lock/claims.js';
import type { ClaimOptions, Leadership, Lock } from './lock/lock.js';
import { depNames, resolveEtcdClientOptions } from './call/options.js';
import type { EtcdClientOptions } from './call/options.js';
import { WatchHub } from './watch/watch-hub.js';
import type { Watch } from './watch/watch.js';
import { Watches } from './watch/watches.js';
import type { WatchOptions } from './watch/watches.js';

/** Dependencies of `createEtcdClient`. All are optional. */
export interface EtcdClientDeps {
  /** The transport that opens connections. @default createGrpcTransport() */
  readonly transport?: Transport | undefined;
  /** The clock for deadlines, backoff and lease renewals. @default systemClock */
  readonly clock?: Clock | undefined;
  /** The source of randomness. @default systemRandom */
  readonly random?: Random | undefined;
  /** The logger for failed connections and interrupted watches. @default silentLogger */
  readonly logger?: Logger | undefined;
}

/**
 * Creates a client for etcd or `etcd-raft`. It connects on its first call.
 * @throws `ConfigError` for an invalid option.
 * @example
 * ```ts
 * const etcd = createEtcdClient({ endpoints: '127.0.0.1:2379' });
 * await etcd.put('greeting', 'hello');
 * console.log((await etcd.get('greeting'))?.text); // hello
 * etcd.close();
 * ```
 */
export function createEtcdClient(options: EtcdClientOptions, deps: EtcdClientDeps = {}): EtcdClient {
  checkDeps(deps, depNames);
  return new EtcdClient(options, deps);
}

/**
 * A client for the keys, transactions, watches, leases and locks of one etcd cluster. Create it with
 * `createEtcdClient`.
 *
 * Reads are retried on other members until the deadline. A write that was sent but got no response fails with
 * `UndeterminedError`, and is never sent again.
 */
export class EtcdClient implements AsyncDisposable {
  /** The API for leases. */
  readonly leases: Leases;
  /** The API for cluster membership. */
  readonly members: Members;
  /** The API for member status, alarms, defragmentation and backups. */
  readonly maintenance: Maintenance;
  /** The API for users, roles and permissions. */
  readonly auth: Auth;
  readonly #caller: EtcdCaller;
  readonly #endpoints: Endpoints;
  readonly #keys: EtcdKeys;
  readonly #hub: WatchHub;
  readonly #watches: Watches;
  readonly #claims: Claims;

  /** Creates a client. Prefer `createEtcdClient`, which also validates `deps`. */
  constructor(options: EtcdClientOptions, deps: EtcdClientDeps) {
    const settings = resolveEtcdClientOptions(options);
    const { clock = systemClock, random = systemRandom, logger = silentLogger } = deps;
    const transport = deps.transport ?? createGrpcTransport({ clock, logger });
    const { endpoints: configured, channel } = settings;
    const endpoints = new Endpoints({ transport, clock, configured, channel });
    const caller = new EtcdCaller({ endpoints, clock, random, settings });
    this.#endpoints = endpoints;
    this.#caller = caller;
    this.#keys = new EtcdKeys(caller);
    const { watchBufferBytes: bufferBytes, attemptTimeoutMs: answerMs } = settings;
    this.#hub = new WatchHub({ caller, endpoints, clock, logger, bufferBytes, answerMs });
    this.#watches = new Watches(caller, this.#hub, clock);
    this.leases = new Leases(caller, endpoints, clock);
    this.members = new Members(caller);
    this.maintenance = new Maintenance(caller, endpoints);
    this.auth = new Auth(caller);
    const { leases } = this;
    this.#claims = new Claims({ keys: this.#keys, watches: this.#watches, caller, leases, clock, random });
  }

  /** Reads one key. Returns `undefined` if it does not exist. */
  async get(
    key: Bytes,
    options?: Pick<RangeOptions, 'revision' | 'serializable'> & CallOptions,
  ): Promise<KeyValue | undefined> {
    return (await this.#keys.range(toBytes(key, 'key'), options)).kvs[0];
  }

  /** Reads a range of keys in one request. */
  range(range: KeyOrRange, options?: RangeOptions & CallOptions): Promise<RangeResult> {
    return this.#keys.range(range, options);
  }

  /** Iterates over a range of any size, page by page, at a single revision. */
  scan(range: KeyOrRange, options?: ScanOptions): AsyncIterableIterator<KeyValue> {
    return this.#keys.scan(range, options);
  }

  /** Writes a key. */
  put(key: Bytes, value: Bytes, options?: PutOptions & CallOptions): Promise<PutResult> {
    return this.#keys.put(key, value, options);
  }

  /** Deletes a key or a range. */
  delete(range: KeyOrRange, options?: DeleteOptions & CallOptions): Promise<DeleteResult> {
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
  ): Promise<TxnResult<Success, Failure>> {
    return this.#keys.txn(txn, options);
  }

  /**
   * Discards the versions that were overwritten or deleted before `revision`. With `physical`, it resolves only after
   * they have been removed from storage.
   */
  compact(revision: bigint, options?: CallOptions & { readonly physical?: boolean | undefined }): Promise<void> {
    return this.#keys.compact(revision, options);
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
    return this.#watches.open(range, options);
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
  lock(name: Bytes, options?: ClaimOptions): Promise<Lock> {
    return this.#claims.lock(name, options);
  }

  /**
   * Campaigns in an election, and resolves when this client is the leader. Other clients see `value`. Timeouts and keys
   * work as for `lock`.
   */
  campaign(name: Bytes, value: Bytes, options?: ClaimOptions): Promise<Leadership> {
    return this.#claims.campaign(name, value, options);
  }

  /** Returns the key and proclaimed value of an election's leader, or `undefined` if there is none. */
  leader(name: Bytes, options?: CallOptions): Promise<KeyValue | undefined> {
    return this.#claims.leader(name, options);
  }

  /**
   * Cancels all calls, watches and lease renewals, and closes the connections. Leases expire after their TTL.
   * Idempotent.
   */
  close(): void {
    this.#hub.close(new ClosedError('etcd client'));
    this.leases.close();
    this.#caller.close();
    this.#endpoints.close();
  }

  /** Closes the client, for `await using`. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }
}
