import { leaseMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { InvalidArgumentError } from '@tikv-client/errors';
import { jsonReady } from '@tikv-client/runtime';
import type { CallOptions, Clock } from '@tikv-client/runtime';
import type { Endpoints } from '@tikv-client/transport';
import { checkCallOptions, checkInt64 } from '../arguments/check-options.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';
import { KeepAlive } from './keep-alive.js';
import { KeptLease } from './lease.js';
import type { Lease } from './lease.js';

export interface GrantOptions extends CallOptions {
  /** Chooses the id; left out: the server does. */
  readonly id?: bigint | undefined;
}

/** A lease that nobody renews. Its keys are deleted when its time to live ends, whether or not this client is still running. */
export interface ExpiringLease {
  /** To be given as the `lease` of a `put`. */
  readonly id: bigint;
  /** Seconds that the server has granted. */
  readonly ttlSeconds: number;
}

export interface LeaseInfo {
  readonly id: bigint;
  /** Seconds that are left; -1 when there is no such lease. */
  readonly remainingSeconds: number;
  readonly grantedSeconds: number;
  /** Keys that die with it; empty unless asked for. */
  readonly keys: Uint8Array[];
}

const maxTtlSeconds = 9_000_000_000;

/** Leases: keys that live as long as somebody cares. */
export class Leases {
  readonly #caller: EtcdCaller;
  readonly #clock: Clock;
  readonly #keepAlive: KeepAlive;
  readonly #kept = new Set<KeptLease>();

  constructor(caller: EtcdCaller, endpoints: Endpoints, clock: Clock) {
    this.#caller = caller;
    this.#clock = clock;
    this.#keepAlive = new KeepAlive({ caller, endpoints, clock });
  }

  /** A new lease, kept alive until it is revoked, lost, or the client is closed. */
  async grant(ttlSeconds: number, options: GrantOptions = {}): Promise<Lease> {
    const { answer, grantedAt } = await this.#grant(ttlSeconds, options);
    // Nothing would stop the renewals of a lease that is created after close.
    this.#caller.closing.throwIfAborted();
    const grant = { id: answer.ID, ttlSeconds: Number(answer.TTL), grantedAt, clusterId: answer.header?.clusterId };
    const lease = new KeptLease(grant, {
      clock: this.#clock,
      keepAlive: this.#keepAlive,
      revoke: async (leaseId, limits) => {
        this.#kept.delete(lease);
        await this.revoke(leaseId, limits);
      },
    });
    this.#kept.add(lease);
    lease.lost.addEventListener('abort', () => this.#kept.delete(lease), { once: true });
    return lease;
  }

  /** A new lease that is not renewed, for keys that should expire after `ttlSeconds`. `revoke(id)` ends it earlier. */
  async grantExpiring(ttlSeconds: number, options: GrantOptions = {}): Promise<ExpiringLease> {
    const { answer } = await this.#grant(ttlSeconds, options);
    return jsonReady({ id: answer.ID, ttlSeconds: Number(answer.TTL) });
  }

  async #grant(
    ttlSeconds: number,
    { id = 0n, ...options }: GrantOptions,
  ): Promise<{ readonly answer: etcdserverpb.LeaseGrantResponse; readonly grantedAt: number }> {
    if (!Number.isInteger(ttlSeconds) || ttlSeconds < 1 || ttlSeconds > maxTtlSeconds) {
      throw InvalidArgumentError.of('ttlSeconds', `an integer from 1 to ${maxTtlSeconds}`, ttlSeconds);
    }
    checkInt64(id, 'id');
    checkCallOptions(options, []);
    let grantedAt = this.#clock.monotonic();
    const onAnswered = (startedAt: number): void => {
      grantedAt = startedAt;
    };
    // A grant that got no answer leaves a lease that expires by itself; with an id of its own it would be refused the second time.
    const manner = { operation: 'lease grant', repeatable: id === 0n, onAnswered };
    const answer = await this.#caller.call(
      leaseMethods.LeaseGrant,
      { TTL: BigInt(ttlSeconds), ID: id },
      options,
      manner,
    );
    return { answer, grantedAt };
  }

  /** Ends any lease and deletes its keys. One that is gone already is no error. */
  async revoke(id: bigint, options?: CallOptions): Promise<void> {
    const manner = { operation: 'lease revoke', repeatable: true };
    try {
      await this.#caller.call(leaseMethods.LeaseRevoke, { ID: checkInt64(id, 'id', 1n) }, options, manner);
    } catch (error) {
      if (!(error instanceof EtcdError) || error.kind !== 'leaseNotFound') throw error;
    }
  }

  async timeToLive(
    id: bigint,
    { keys = false, ...options }: CallOptions & { readonly keys?: boolean } = {},
  ): Promise<LeaseInfo> {
    const fields = { ID: checkInt64(id, 'id', 1n), keys };
    const manner = { operation: 'lease time to live', repeatable: true };
    const answer = await this.#caller.call(leaseMethods.LeaseTimeToLive, fields, options, manner);
    return jsonReady({
      id: answer.ID,
      remainingSeconds: Number(answer.TTL),
      grantedSeconds: Number(answer.grantedTTL),
      keys: answer.keys.map((key) => new Uint8Array(key)),
    });
  }

  /** Ids of all leases. */
  async list(options?: CallOptions): Promise<bigint[]> {
    const manner = { operation: 'lease list', repeatable: true };
    const { leases } = await this.#caller.call(leaseMethods.LeaseLeases, {}, options, manner);
    return leases.map(({ ID }) => ID);
  }

  /** Nothing is renewed any more; the leases end within their time to live. */
  close(): void {
    for (const lease of this.#kept) lease.lose('the client is closed');
    this.#keepAlive.close();
  }
}
