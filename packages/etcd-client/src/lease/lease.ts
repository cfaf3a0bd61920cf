import type { CallOptions, Clock, Timer } from '@tikv-client/runtime';
import { EtcdError } from '../call/etcd-error.js';
import type { KeepAlive } from './keep-alive.js';

/**
 * A lease that this client keeps alive until it is revoked. Keys written with its `id` are deleted when it ends: at once by
 * `revoke`, and within its time to live when the process dies.
 */
export interface Lease extends AsyncDisposable {
  /** To be given as the `lease` of a `put`. */
  readonly id: bigint;
  /** Seconds that the server has granted. */
  readonly ttlSeconds: number;
  /**
   * Aborted, with an `EtcdError` of kind `leaseLost`, as soon as the lease may have ended otherwise than by `revoke`: the server says
   * so, or nobody has renewed it in time. Pass it to the work that rests on the lease.
   */
  readonly lost: AbortSignal;
  /**
   * Ends it and deletes its keys, also when it is `lost` because nobody could renew it: the server may still have it. Does nothing when it
   * has ended. Nobody renews it from here on: when this fails, the lease is `lost` and its keys go within its time to live, or with the
   * next call that succeeds. A failure that nobody awaits is no unhandled rejection: `lost` tells it.
   */
  revoke(options?: CallOptions): Promise<void>;
}

export interface LeaseDeps {
  readonly clock: Clock;
  readonly keepAlive: KeepAlive;
  readonly revoke: (id: bigint, options: CallOptions | undefined) => Promise<void>;
}

interface Grant {
  readonly id: bigint;
  readonly ttlSeconds: number;
  /** When the grant was requested, on the monotonic scale. */
  readonly grantedAt: number;
  readonly clusterId: bigint | undefined;
}

/** Renewals are sent so many times in each time to live. */
const renewalsPerTerm = 3;

export class KeptLease implements Lease {
  readonly id: bigint;
  readonly ttlSeconds: number;
  readonly #deps: LeaseDeps;
  readonly #lost = new AbortController();
  #renewal: Timer | undefined;
  #end: Timer | undefined;
  /** Nobody renews it any more. */
  #over = false;
  #ended = false;

  constructor({ id, ttlSeconds, grantedAt, clusterId }: Grant, deps: LeaseDeps) {
    this.id = id;
    this.ttlSeconds = ttlSeconds;
    this.#deps = deps;
    deps.keepAlive.add(id, (ttl, sentAt, renewedBy) => {
      if (ttl <= 0) this.lose('it has expired or was revoked');
      // A restored backup can have the lease without the keys that were attached later, or with an earlier holder of a lock.
      else if (renewedBy !== clusterId) this.lose('the cluster has been replaced by another one', { mayLive: true });
      else this.#extend(ttl, sentAt);
    });
    this.#extend(ttlSeconds, grantedAt);
    this.#renewLater();
  }

  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  revoke(options?: CallOptions): Promise<void> {
    const ending = this.#revoke(options);
    // Who is on the way out and does not wait (`lease.revoke(); etcd.close()`) must not die of it: `lost` tells the failure too.
    ending.catch(() => undefined);
    return ending;
  }

  async #revoke(options: CallOptions | undefined): Promise<void> {
    if (this.#ended) return;
    this.#finish();
    try {
      await this.#deps.revoke(this.id, options);
      this.#ended = true;
    } catch (error) {
      this.#tellLost('its revocation failed');
      throw error;
    }
  }

  /** Nobody may rely on it any more. With `mayLive` the server may have it still. */
  lose(why: string, { mayLive = false } = {}): void {
    if (this.#over) return;
    this.#finish();
    this.#ended = !mayLive;
    this.#tellLost(why);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // That a lost one is gone is not worth waiting for, and its loss has been told.
    if (this.lost.aborted) void this.revoke().catch(() => undefined);
    else await this.revoke();
  }

  #extend(ttlSeconds: number, sentAt: number): void {
    if (this.#over) return;
    const { clock } = this.#deps;
    this.#end?.cancel();
    const leftMs = sentAt + ttlSeconds * 1000 - clock.monotonic();
    this.#end = clock.setTimer(Math.max(0, leftMs), () =>
      this.lose('no member has renewed it in time', { mayLive: true }),
    );
  }

  #renewLater(): void {
    this.#renewal = this.#deps.clock.setTimer((this.ttlSeconds * 1000) / renewalsPerTerm, () => {
      this.#deps.keepAlive.renew(this.id);
      this.#renewLater();
    });
  }

  #tellLost(why: string): void {
    const message = `lease ${this.id.toString(16)} is lost: ${why}`;
    this.#lost.abort(new EtcdError({ kind: 'leaseLost', message }));
  }

  #finish(): void {
    this.#over = true;
    this.#renewal?.cancel();
    this.#end?.cancel();
    this.#deps.keepAlive.remove(this.id);
  }
}
