import { NestedCommits, Shutdown } from '@tikv-client/backoff/internal';
import type { CloseOptions } from '@tikv-client/backoff/internal';
import { copyBytes } from '@tikv-client/codec';
import { ClosedError, InvalidArgumentError, checkDeps } from '@tikv-client/errors';
import type { DeepPartial, Method } from '@tikv-client/etcd-proto';
import { silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import type { CallOptions, Clock, Logger, Random } from '@tikv-client/runtime';
import { createHttp2Transport } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import type { Transport } from '@tikv-client/http2';
import { Auth } from './admin/auth.js';
import { syncEndpoints } from './admin/endpoint-sync.js';
import { Maintenance } from './admin/maintenance.js';
import { Members } from './admin/members.js';
import { checkCallOptions } from './arguments/check-options.js';
import { EtcdCaller } from './call/etcd-caller.js';
import { createFailoverEndpoints } from './call/failover-channel.js';
import { EtcdNamespace } from './etcd-namespace.js';
import { EtcdKeys } from './kv/etcd-keys.js';
import { KeyPrefix } from './kv/key-prefix.js';
import { Leases } from './lease/leases.js';
import { depNames, resolveEtcdClientOptions } from './call/options.js';
import type { EtcdClientOptions } from './call/options.js';
import { WatchHub } from './watch/watch-hub.js';

/** Dependencies of `createEtcdClient`. All are optional. */
export interface EtcdClientDeps {
  /** The transport that opens connections. @default createHttp2Transport() */
  readonly transport?: Transport | undefined;
  /** The clock for deadlines, backoff and lease renewals. @default systemClock */
  readonly clock?: Clock | undefined;
  /** The source of randomness. @default systemRandom */
  readonly random?: Random | undefined;
  /** The logger for failed connections and interrupted watches. @default silentLogger */
  readonly logger?: Logger | undefined;
}

/** Options of `EtcdClient.call`. */
export interface RpcOptions extends CallOptions {
  /** Whether the request may be sent again when no response arrives. @default false */
  readonly idempotent?: boolean | undefined;
  /** Whether a member without a leader may respond. @default false */
  readonly leaderless?: boolean | undefined;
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
 * Reads and other idempotent calls, such as revoking a lease, are retried on other members until the deadline. Any
 * other write that was sent but got no response fails with `UndeterminedError`, and is never sent again.
 */
export class EtcdClient extends EtcdNamespace implements AsyncDisposable {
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
  readonly #shutdown: Shutdown;

  /** Creates a client. Prefer `createEtcdClient`, which also validates `deps`. */
  constructor(options: EtcdClientOptions, deps: EtcdClientDeps) {
    const settings = resolveEtcdClientOptions(options);
    const { clock = systemClock, random = systemRandom, logger = silentLogger } = deps;
    const transport = deps.transport ?? createHttp2Transport({ clock, logger });
    const endpoints = createFailoverEndpoints(settings, { transport, clock, random }, () => caller.metadata());
    const caller: EtcdCaller = new EtcdCaller({ endpoints, clock, random, settings });
    const { watchBufferBytes: bufferBytes, attemptTimeoutMs: answerMs, autoSyncIntervalMs } = settings;
    const hub = new WatchHub({ caller, endpoints, clock, logger, bufferBytes, answerMs });
    const leases = new Leases(caller, endpoints, clock);
    super({ caller, hub, leases, clock, random, logger, nestedCommits: new NestedCommits() }, KeyPrefix.none);
    this.#endpoints = endpoints;
    this.#caller = caller;
    this.#keys = new EtcdKeys(caller, KeyPrefix.none);
    const stop = async (): Promise<void> => {
      hub.close(new ClosedError('etcd client'));
      // Calls come before leases, so that a pending `lock` reports the closing and not the loss of its lease.
      caller.close();
      leases.close();
      endpoints.close();
    };
    this.#shutdown = new Shutdown(clock, () => caller.drain(), stop);
    this.leases = leases;
    this.members = new Members(caller);
    this.maintenance = new Maintenance(caller, endpoints);
    this.auth = new Auth(caller);
    if (autoSyncIntervalMs !== Infinity) {
      syncEndpoints({ members: this.members, endpoints, clock, logger, closing: caller.closing }, autoSyncIntervalMs);
    }
  }

  /** The addresses that calls can go to: the configured ones, and those found through `autoSyncIntervalMs`. */
  get endpoints(): string[] {
    return this.#endpoints.addresses;
  }

  /**
   * Discards the versions that were overwritten or deleted before `revision`. With `physical`, it resolves only after
   * they have been removed from storage.
   */
  compact(revision: bigint, options?: CallOptions & { readonly physical?: boolean | undefined }): Promise<void> {
    return this.#keys.compact(revision, options);
  }

  /**
   * Calls a unary RPC from `@tikv-client/etcd-proto` with the client's authentication, failover and errors, and returns
   * the protobuf response. Use it for an RPC or a field that has no method here. The request's fields are not validated.
   */
  async call<Req, Res>(method: Method<Req, Res>, request: DeepPartial<Req>, options?: RpcOptions): Promise<Res> {
    if (method?.kind !== 'unary') throw new InvalidArgumentError('method', 'a unary method of @tikv-client/etcd-proto');
    checkCallOptions(options, ['idempotent', 'leaderless']);
    // Decode a copy, so that the response's byte fields are not views of the connection's frame.
    const response = { ...method.response, decode: (bytes: Uint8Array) => method.response.decode(copyBytes(bytes)) };
    const operation = method.path.slice(method.path.lastIndexOf('/') + 1);
    const manner = { operation, repeatable: options?.idempotent === true, leaderless: options?.leaderless === true };
    return this.#caller.call({ ...method, response }, request, options, manner);
  }

  /**
   * Waits up to `drainMs` for calls in flight and software transactions, and then closes the client. It does not wait
   * for watches or mirrors. Calls that wait for a lock or election leave its queue, and reject with `ClosedError`.
   * @example
   * ```ts
   * await etcd.close({ drainMs: 5_000 });
   * ```
   */
  close(options: CloseOptions): Promise<void>;
  /**
   * Cancels all calls, watches and lease renewals, and closes the connections. Leases expire after their TTL.
   * Idempotent.
   * @example
   * ```ts
   * process.once('SIGTERM', () => etcd.close());
   * ```
   */
  close(): void;
  // Jest and Mocha wait for a callback from a hook that declares a parameter, such as `etcd.close.bind(etcd)`.
  close(...[options]: [CloseOptions?]): Promise<void> | void {
    const closing = this.#shutdown.close(options);
    return options === undefined ? undefined : closing;
  }

  /** Closes the client, for `await using`. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }
}
