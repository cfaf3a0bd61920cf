import { EtcdError as ClientEtcdError } from '@tikv-client/etcd-client';
import type { Lease as KeptLease } from '@tikv-client/etcd-client';
import { runWithin } from '@tikv-client/runtime';
import { fromClientError } from './call/cast-error.js';
import type { Connection, ICallable } from './call/connection.js';
import type { CallOptions } from './call/options.js';
import { Emitter } from './emitter.js';
import { EtcdLeaseInvalidError, GRPCUnavailableError } from './errors.js';
import type { EtcdError } from './errors.js';
import { PutBuilder } from './kv/write-builders.js';
import { numericEnum } from './rpc/enums.js';
import type { ILeaseGrantResponse, ILeaseKeepAliveResponse } from './rpc/lease-messages.js';
import { KVClient, LeaseClient } from './services/clients.js';
import { keepAliveContext, keepAliveResponse, renewOnce } from './services/streams.js';

/** The state of a lease. `Revoked` includes released and lost leases. */
export const LeaseState = numericEnum('Pending', 'Alive', 'Revoked');
/** A value of `LeaseState`. */
export type LeaseState = (typeof LeaseState)[keyof typeof LeaseState];

/** Options of `lease`. The deadline applies to the grant. */
export interface ILeaseOptions extends CallOptions {
  /** Whether to renew the lease until it is revoked or released. @default true */
  autoKeepAlive?: boolean | undefined;
}

interface LeaseEvents {
  /** The grant failed, etcd reported that the lease is gone, or no renewal succeeded within the TTL. */
  lost: [error: EtcdError];
  /** The first renewal has succeeded, and the periodic ones have started. */
  keepaliveEstablished: [];
  keepaliveFired: [];
  keepaliveSucceeded: [response: ILeaseKeepAliveResponse];
  /** A renewal failed. The lease is still valid until `lost`. */
  keepaliveFailed: [error: Error];
}

/** The timeout of the first attempt at the first renewal. It doubles for each further attempt. */
const firstRenewalTimeoutMs = 1_000;
const retryMs = 100;

/**
 * A lease, as returned by `lease`. It is granted immediately, and renewed three times per TTL. It emits `lost`,
 * `keepaliveEstablished`, `keepaliveFired`, `keepaliveSucceeded` and `keepaliveFailed`.
 */
export class Lease extends Emitter<LeaseEvents> {
  readonly #connection: Connection;
  readonly #namespace: Buffer;
  readonly #id: Promise<string>;
  #state: LeaseState = LeaseState.Pending;
  #kept: KeptLease | undefined;

  constructor(connection: Connection, namespace: Buffer, ttl: number, options: ILeaseOptions = {}) {
    super();
    if (!(ttl >= 1)) throw new RangeError(`the TTL of a lease must be at least 1 second, got ${ttl}`);
    this.#connection = connection;
    this.#namespace = namespace;
    const { autoKeepAlive, ...callOptions } = options;
    const requestedAt = connection.clock.monotonic();
    const granted = new LeaseClient(connection).leaseGrant({ TTL: ttl }, callOptions);
    this.#id = granted.then(({ ID }) => {
      if (this.#state === LeaseState.Pending) this.#state = LeaseState.Alive;
      return ID;
    });
    this.#id.then(
      async () => (autoKeepAlive === false ? undefined : this.#keepAlive(await granted, ttl, requestedAt)),
      (error: Error) => {
        if (this.revoked()) return;
        this.release();
        // Defer the event, because a listener that requests a new lease could otherwise starve the event loop.
        connection.clock.nextTurn(() => this.#reportLost(error));
      },
    );
  }

  /** The state of the lease. */
  get state(): LeaseState {
    return this.#state;
  }

  /** Returns the lease's ID once it has been granted. Every call returns the same ID. */
  grant(): Promise<string> {
    return this.#id;
  }

  /** Returns whether the lease has been revoked, released or lost. */
  revoked(): boolean {
    return this.#state === LeaseState.Revoked;
  }

  /** Starts a write of a key that is deleted with the lease. */
  put(key: string | Buffer): PutBuilder {
    const exec: ICallable['exec'] = (...call) =>
      this.#connection.exec<never>(...call).catch((error: unknown) => {
        if (error instanceof EtcdLeaseInvalidError) this.#reportLost(error);
        throw error;
      });
    return new PutBuilder(new KVClient({ exec }), this.#namespace, key).lease(this.#id);
  }

  /** Renews the lease once. Rejects with `EtcdLeaseInvalidError` if it is gone. */
  async keepaliveOnce(options?: CallOptions): Promise<ILeaseKeepAliveResponse> {
    const response = await renewOnce(this.#connection, { ID: await this.#id }, options);
    if (response.TTL !== '0') return response;
    const error = new EtcdLeaseInvalidError(response.ID);
    this.#reportLost(error);
    throw error;
  }

  /** Stops the renewals, so that the lease expires after its TTL. */
  release(): void {
    this.#state = LeaseState.Revoked;
    this.#kept?.release();
  }

  /** Revokes the lease and deletes its keys. It succeeds also if the lease is already gone. */
  async revoke(options?: CallOptions): Promise<void> {
    this.release();
    const ID = await this.#id.catch(() => undefined);
    if (ID === undefined) return;
    try {
      await new LeaseClient(this.#connection).leaseRevoke({ ID }, options);
    } catch (error) {
      if (!(error instanceof EtcdLeaseInvalidError)) throw error;
    }
  }

  /** Hands the lease to the client's renewer. That renews it immediately, which `etcd3` does too. */
  async #keepAlive({ ID, TTL }: ILeaseGrantResponse, requestedTtl: number, requestedAt: number): Promise<void> {
    const connection = this.#connection;
    const { clock } = connection;
    // A mock's response may have no TTL.
    const leftMs = (): number => requestedAt + Number(TTL ?? requestedTtl) * 1000 - clock.monotonic();
    for (let timeoutMs = firstRenewalTimeoutMs; !this.revoked(); timeoutMs = Math.min(timeoutMs * 2, leftMs())) {
      this.notify('keepaliveFired');
      try {
        const { leases } = connection.clientForStream(keepAliveContext);
        const adopt = (signal: AbortSignal) => leases.adopt(BigInt(ID), { signal, timeoutMs: Infinity });
        return this.#follow(await runWithin(adopt, clock, { deadline: clock.monotonic() + timeoutMs }, unanswered));
      } catch (error) {
        if (this.revoked() || connection.isClosed) return this.release();
        const failure = renewalError(ID, error);
        this.notify('keepaliveFailed', failure);
        if (failure instanceof EtcdLeaseInvalidError) return this.#lose(failure);
        if (!(leftMs() > retryMs)) return this.#lose(expired(ID, error));
        await clock.sleep(retryMs);
      }
    }
  }

  #follow(kept: KeptLease): void {
    if (this.revoked()) return kept.release();
    this.#kept = kept;
    const { id, lost } = kept;
    kept.onRenewal((event) => {
      if (event.type === 'sent') this.notify('keepaliveFired');
      else if (event.type === 'renewed')
        this.notify('keepaliveSucceeded', keepAliveResponse(id, event.ttlSeconds, event.header));
      else this.notify('keepaliveFailed', renewalError(String(id), event.error));
    });
    const onLost = (): void => this.#lose(expired(String(id), lost.reason));
    if (lost.aborted) return onLost();
    lost.addEventListener('abort', onLost);
    this.notify('keepaliveEstablished');
    this.notify('keepaliveSucceeded', keepAliveResponse(id, kept.ttlSeconds, kept.header));
  }

  #lose(error: Error): void {
    if (!this.revoked()) this.#reportLost(error);
  }

  /** A call that finds the lease gone reports that every time, also after `revoke`. Moleculer's recovery depends on it. */
  #reportLost(error: Error): void {
    this.release();
    // Listeners usually request a new lease, which a closed client would lose again, forever.
    if (!this.#connection.isClosed) this.notify('lost', error);
  }
}

function unanswered(): Error {
  return new GRPCUnavailableError('14 UNAVAILABLE: no member has responded to the renewal of the lease');
}

function renewalError(id: string, error: unknown): Error {
  const isGone = error instanceof ClientEtcdError && error.kind === 'leaseNotFound';
  return isGone ? new EtcdLeaseInvalidError(id, { cause: error }) : fromClientError(error, 'Lease');
}

function expired(id: string, cause: unknown): Error {
  const error = new EtcdLeaseInvalidError(id, { cause });
  // Programs match the words "our lease has expired" in `etcd3`'s message.
  error.message += `: no renewal succeeded, so our lease has expired (${(cause as Error).message})`;
  return error;
}
