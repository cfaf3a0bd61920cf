import type { OwnedBytes } from '@tikv-client/codec';
import { leaseMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallOptions, Clock } from '@tikv-client/runtime';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import { OptionWarnings, checkCallOptions, checkInt64, checkLeaseId } from '../arguments/check-options.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';
import { headerOf, withHeader } from '../call/response-header.js';
import type { WithHeader } from '../call/response-header.js';
import { KeepAlive } from './keep-alive.js';
import { KeptLease, leaseNotFound } from './lease.js';
import type { Grant, Lease } from './lease.js';

/** Options of `leases.grant` and `leases.grantExpiring`. */
export interface GrantOptions extends CallOptions {
  /** The lease ID to request. @default chosen by the server */
  readonly id?: bigint | undefined;
}

/**
 * A lease that is not renewed. Its keys are deleted when its TTL expires, whether or not this client is still running.
 */
export interface ExpiringLease {
  /** The lease ID. Pass it as the `lease` option of `put`. */
  readonly id: bigint;
  /** The TTL that the server granted, in seconds. */
  readonly ttlSeconds: number;
}

/** The state of a lease, as returned by `leases.timeToLive`. */
export interface LeaseInfo {
  /** The lease ID. */
  readonly id: bigint;
  /** The remaining TTL in seconds, or -1 if the lease does not exist. */
  readonly remainingSeconds: number;
  /** The TTL that the server granted, in seconds. */
  readonly grantedSeconds: number;
  /** The keys attached to the lease. Empty unless `keys` was set. */
  readonly keys: OwnedBytes[];
}

const maxTtlSeconds = 9_000_000_000;

/** The API for leases, available as `client.leases`. A lease deletes its keys when it expires. */
export class Leases {
  readonly #caller: EtcdCaller;
  readonly #options = new OptionWarnings();
  readonly #clock: Clock;
  readonly #keepAlive: KeepAlive;
  readonly #kept = new Map<bigint, KeptLease>();

  constructor(caller: EtcdCaller, endpoints: Endpoints, clock: Clock) {
    this.#caller = caller;
    this.#clock = clock;
    this.#keepAlive = new KeepAlive({ caller, endpoints, clock });
  }

  /**
   * Grants a lease, and renews it until it is revoked or lost, or the client is closed.
   * @example
   * ```ts
   * const lease = await etcd.leases.grant(10);
   * await etcd.put('services/api/1', '10.0.0.1:8080', { lease: lease.id });
   * ```
   */
  async grant(ttlSeconds: number, options: GrantOptions = {}): Promise<Lease> {
    const { response, grantedAt } = await this.#grant(ttlSeconds, options);
    // The server granted the ID again, so the earlier lease with it has ended.
    this.#kept.get(response.ID)?.lose('it has expired or was revoked');
    return this.#keep({
      id: response.ID,
      ttlSeconds: Number(response.TTL),
      grantedAt,
      header: headerOf(response),
    });
  }

  /**
   * Takes over an existing lease, such as one of an earlier process, and renews it as `grant` does. If this client already renews it,
   * returns the same object. Throws an `EtcdError` of kind `leaseNotFound` if it has expired or was revoked.
   */
  async adopt(id: bigint, options?: CallOptions): Promise<Lease> {
    const renewal = await this.#renew(id, options);
    return this.#kept.get(id) ?? this.#keep(renewal);
  }

  /** Renews any lease once. Throws an `EtcdError` of kind `leaseNotFound` if it has expired or was revoked. */
  async renew(id: bigint, options?: CallOptions): Promise<WithHeader<ExpiringLease>> {
    const { ttlSeconds, header } = await this.#renew(id, options);
    return withHeader({ id, ttlSeconds }, header);
  }

  async #renew(id: bigint, options: CallOptions | undefined): Promise<Grant> {
    checkCallOptions(options, []);
    const fields = { ID: checkLeaseId(id, 'id') };
    let grantedAt = this.#clock.monotonic();
    const onAnswered = (startedAt: number): void => {
      grantedAt = startedAt;
    };
    const manner = { operation: 'lease renewal', repeatable: true, isStream: true, onAnswered };
    const response = await this.#caller.call(leaseMethods.LeaseKeepAlive, fields, options, manner);
    if (response.TTL <= 0n) throw leaseNotFound(id);
    return { id, ttlSeconds: Number(response.TTL), grantedAt, header: headerOf(response) };
  }

  #keep(grant: Grant): Lease {
    // Nothing would stop the renewals of a lease that is created after close.
    this.#caller.closing.throwIfAborted();
    const lease = new KeptLease(grant, {
      clock: this.#clock,
      keepAlive: this.#keepAlive,
      revoke: (id, options) => this.revoke(id, options),
      onOver: () => this.#kept.delete(grant.id),
    });
    this.#kept.set(grant.id, lease);
    return lease;
  }

  /**
   * Grants a lease that is not renewed, for keys that should expire after `ttlSeconds`. `revoke(id)` ends it earlier.
   * @example
   * ```ts
   * const { id } = await etcd.leases.grantExpiring(60);
   * await etcd.put('sessions/42', 'ada', { lease: id });
   * ```
   */
  async grantExpiring(ttlSeconds: number, options: GrantOptions = {}): Promise<WithHeader<ExpiringLease>> {
    const { response } = await this.#grant(ttlSeconds, options);
    return withHeader({ id: response.ID, ttlSeconds: Number(response.TTL) }, headerOf(response));
  }

  async #grant(
    ttlSeconds: number,
    { id = 0n, ...options }: GrantOptions,
  ): Promise<{ readonly response: etcdserverpb.LeaseGrantResponse; readonly grantedAt: number }> {
    if (!Number.isInteger(ttlSeconds) || ttlSeconds < 1 || ttlSeconds > maxTtlSeconds) {
      throw InvalidArgumentError.of('ttlSeconds', `an integer from 1 to ${maxTtlSeconds}`, ttlSeconds);
    }
    checkInt64(id, 'id');
    checkCallOptions(options, []);
    let grantedAt = this.#clock.monotonic();
    const onAnswered = (startedAt: number): void => {
      grantedAt = startedAt;
    };
    // If the server chooses the ID, a retry is safe: a lost response only leaves a lease that expires unused. If the
    // caller chose the ID, a retry would be rejected because that lease already exists.
    const manner = { operation: 'lease grant', repeatable: id === 0n, onAnswered };
    const response = await this.#caller.call(
      leaseMethods.LeaseGrant,
      { TTL: BigInt(ttlSeconds), ID: id },
      options,
      manner,
    );
    return { response, grantedAt };
  }

  /** Revokes any lease and deletes its keys. Succeeds also if the lease no longer exists. */
  async revoke(id: bigint, options?: CallOptions): Promise<void> {
    this.#options.check('leases.revoke', options);
    const manner = { operation: 'lease revoke', repeatable: true };
    try {
      await this.#caller.call(leaseMethods.LeaseRevoke, { ID: checkLeaseId(id, 'id') }, options, manner);
    } catch (error) {
      if (!(error instanceof EtcdError) || error.kind !== 'leaseNotFound') throw error;
    }
  }

  /** Returns the remaining TTL of a lease and, with `keys`, its keys. */
  async timeToLive(
    id: bigint,
    { keys = false, ...options }: CallOptions & { readonly keys?: boolean } = {},
  ): Promise<WithHeader<LeaseInfo>> {
    this.#options.check('leases.timeToLive', options, ['keys']);
    const fields = { ID: checkLeaseId(id, 'id'), keys };
    const manner = { operation: 'lease time to live', repeatable: true };
    const response = await this.#caller.call(leaseMethods.LeaseTimeToLive, fields, options, manner);
    const info = {
      id: response.ID,
      remainingSeconds: Number(response.TTL),
      grantedSeconds: Number(response.grantedTTL),
      keys: response.keys.map((key) => new Uint8Array(key)),
    };
    return withHeader(info, headerOf(response));
  }

  /** Returns the IDs of all leases. */
  async list(options?: CallOptions): Promise<bigint[]> {
    this.#options.check('leases.list', options);
    const manner = { operation: 'lease list', repeatable: true };
    const { leases } = await this.#caller.call(leaseMethods.LeaseLeases, {}, options, manner);
    return leases.map(({ ID }) => ID);
  }

  /** Stops all renewals. The leases expire within their TTL. */
  close(): void {
    for (const lease of this.#kept.values()) lease.lose('the client is closed');
    this.#keepAlive.close();
  }
}
