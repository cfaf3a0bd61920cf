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

/** What `createEtcdClient` works with; all default to the system's. */
export interface EtcdClientDeps {
  readonly transport?: Transport | undefined;
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
  readonly logger?: Logger | undefined;
}

/**
 * A client of etcd or `etcd-raft`. It connects with its first call. Throws `ConfigError` for a bad option.
 */
export function createEtcdClient(options: EtcdClientOptions, deps: EtcdClientDeps = {}): EtcdClient {
  checkDeps(deps, depNames);
  return new EtcdClient(options, deps);
}

/**
 * Keys, transactions, watches, leases and locks of one cluster. Reads are repeated at other members until the call's time is up;
 * a write that was sent and not answered ends in `UndeterminedError` and is never sent again.
 */
export class EtcdClient implements AsyncDisposable {
  readonly leases: Leases;
  readonly members: Members;
  readonly maintenance: Maintenance;
  readonly auth: Auth;
  readonly #caller: EtcdCaller;
  readonly #endpoints: Endpoints;
  readonly #keys: EtcdKeys;
  readonly #hub: WatchHub;
  readonly #watches: Watches;
  readonly #claims: Claims;

  /** Use `createEtcdClient`. */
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

  /** One key; undefined when there is none. */
  async get(
    key: Bytes,
    options?: Pick<RangeOptions, 'revision' | 'serializable'> & CallOptions,
  ): Promise<KeyValue | undefined> {
    return (await this.#keys.range(toBytes(key, 'key'), options)).kvs[0];
  }

  /** Keys in one answer, with the revision it was given at. */
  range(range: KeyOrRange, options?: RangeOptions & CallOptions): Promise<RangeResult> {
    return this.#keys.range(range, options);
  }

  /** All keys of a range, however many, as they were at one revision. */
  scan(range: KeyOrRange, options?: ScanOptions): AsyncIterableIterator<KeyValue> {
    return this.#keys.scan(range, options);
  }

  put(key: Bytes, value: Bytes, options?: PutOptions & CallOptions): Promise<PutResult> {
    return this.#keys.put(key, value, options);
  }

  /** Deletes a key or a range. */
  delete(range: KeyOrRange, options?: DeleteOptions & CallOptions): Promise<DeleteResult> {
    return this.#keys.delete(range, options);
  }

  /** Conditions and what follows from them, in one step. `compare` makes conditions, `operation` steps. */
  txn<const Success extends readonly Operation[] = [], const Failure extends readonly Operation[] = []>(
    txn: Txn<Success, Failure>,
    options?: CallOptions,
  ): Promise<TxnResult<Success, Failure>> {
    return this.#keys.txn(txn, options);
  }

  /** Forgets what was overwritten or deleted before `revision`. `physical`: resolves only when its space is free. */
  compact(revision: bigint, options?: CallOptions & { readonly physical?: boolean | undefined }): Promise<void> {
    return this.#keys.compact(revision, options);
  }

  /**
   * Every change of a key or range, once and in order, over broken connections and members that die. Resolves once a member
   * watches: what is written afterwards arrives. Its iteration ends with `EtcdError` of kind `compacted` when the history that it
   * would need is gone, and of kind `futureRevision` or `clusterChanged` when the cluster was restored from a snapshot.
   */
  watch(range: KeyOrRange, options?: WatchOptions): Promise<Watch> {
    return this.#watches.open(range, options);
  }

  /**
   * Waits until this client alone has the lock; without `timeoutMs` as long as it takes. All keys that begin with `name` and `/` belong
   * to the lock: one without a lease ends the call with `EtcdError` of kind `keyWithoutLease`.
   */
  lock(name: Bytes, options?: ClaimOptions): Promise<Lock> {
    return this.#claims.lock(name, options);
  }

  /** Waits until this client leads; others see `value`. Time and keys are as with `lock`. */
  campaign(name: Bytes, value: Bytes, options?: ClaimOptions): Promise<Leadership> {
    return this.#claims.campaign(name, value, options);
  }

  /** The leader's key, with the value it has proclaimed; undefined while nobody leads. */
  leader(name: Bytes, options?: CallOptions): Promise<KeyValue | undefined> {
    return this.#claims.leader(name, options);
  }

  /** Ends every call, watch and renewal, and closes the connections. Leases run out by themselves. Idempotent. */
  close(): void {
    this.#hub.close(new ClosedError('etcd client'));
    this.leases.close();
    this.#caller.close();
    this.#endpoints.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }
}
