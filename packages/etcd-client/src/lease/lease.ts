import { DeadlineExceededError } from '@tikv-client/errors';
import type { CallOptions, Clock, Timer } from '@tikv-client/runtime';
import { EtcdError } from '../call/etcd-error.js';
import type { EtcdErrorKind } from '../call/etcd-error.js';
import { notify, subscribe } from '../call/notify.js';
import type { ResponseHeader } from '../call/response-header.js';
import type { KeepAlive } from './keep-alive.js';

/**
 * An event in the renewal of a lease.
 *
 * - `sent`: the client has sent a renewal.
 * - `renewed`: a member has renewed the lease for `ttlSeconds`.
 * - `failed`: a renewal was rejected or got no response. The client retries until the lease is lost. The kind
 *   `leaseNotFound` is final, and `lost` aborts next.
 */
export type RenewalEvent =
  | { readonly type: 'sent' }
  | { readonly type: 'renewed'; readonly ttlSeconds: number; readonly header: ResponseHeader }
  | { readonly type: 'failed'; readonly error: EtcdError };

/**
 * A lease that this client renews until it is revoked. Its keys are deleted immediately by `revoke`, or within the TTL
 * if the process dies.
 */
export interface Lease extends AsyncDisposable {
  /** The lease ID. Pass it as the `lease` option of `put`. */
  readonly id: bigint;
  /** The TTL that the server granted, in seconds. */
  readonly ttlSeconds: number;
  /** The header of the response with which the lease was granted or adopted. */
  readonly header: ResponseHeader;
  /**
   * A signal that aborts as soon as the lease may have expired or been revoked elsewhere: the server reports it, or no
   * renewal succeeded in time. Its reason is an `EtcdError` of kind `leaseLost`, whose `cause` is the error of the last
   * renewal, if that failed. Pass it to work that depends on the lease.
   */
  readonly lost: AbortSignal;
  /** Calls `listener` for each event until the renewals stop. Returns a function that removes the listener. */
  onRenewal(listener: (event: RenewalEvent) => void): () => void;
  /**
   * Stops renewing the lease, revokes it and deletes its keys. Does nothing if the lease is known to have ended. Call
   * it also after failed renewals aborted `lost`, because the server may still have the lease.
   *
   * If the call fails, `lost` aborts, and the keys are deleted within the TTL or by the next successful call. A failure
   * that is not awaited is not an unhandled rejection.
   */
  revoke(options?: CallOptions): Promise<void>;
  /**
   * Stops renewing the lease without revoking it, and aborts `lost`. Its keys stay until the TTL expires, unless a
   * client adopts or renews the lease. Afterwards `await using` does not revoke the lease, but an explicit `revoke`
   * does.
   */
  release(): void;
}

export interface LeaseDeps {
  readonly clock: Clock;
  readonly keepAlive: KeepAlive;
  readonly revoke: (id: bigint, options: CallOptions | undefined) => Promise<void>;
  /** Called once, when the renewals stop. */
  readonly onOver: () => void;
}

export interface Grant {
  readonly id: bigint;
  readonly ttlSeconds: number;
  /** When the grant was requested, on the monotonic scale. */
  readonly grantedAt: number;
  readonly header: ResponseHeader;
}

/** The number of renewals per TTL. */
const renewalsPerTtl = 3;

const giveUpMs = 1_000;

export class KeptLease implements Lease {
  readonly id: bigint;
  readonly ttlSeconds: number;
  readonly #deps: LeaseDeps;
  readonly #header: ResponseHeader;
  readonly #listeners = new Set<(event: RenewalEvent) => void>();
  /** The latest error since the last successful renewal. */
  #renewalError: EtcdError | undefined;
  readonly #lost = new AbortController();
  #renewal: Timer | undefined;
  #end: Timer | undefined;
  /** Whether the renewals have stopped. */
  #over = false;
  #ended = false;
  #isReleased = false;

  constructor({ id, ttlSeconds, grantedAt, header }: Grant, deps: LeaseDeps) {
    this.id = id;
    this.ttlSeconds = ttlSeconds;
    this.#deps = deps;
    this.#header = header;
    deps.keepAlive.add(id, {
      onSent: () => this.#emit({ type: 'sent' }),
      onResponse: (...response) => this.#onResponse(...response),
      onFailure: (error) => this.#onFailure(error),
    });
    this.#extend(ttlSeconds, grantedAt);
    this.#renewLater();
  }

  get header(): ResponseHeader {
    return this.#header;
  }

  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  onRenewal(listener: (event: RenewalEvent) => void): () => void {
    return subscribe(this.#listeners, listener);
  }

  revoke(options?: CallOptions): Promise<void> {
    const ending = this.#revoke(options);
    // A caller that does not await this at shutdown (`lease.revoke(); etcd.close()`) must not get an unhandled
    // rejection. `lost` reports the failure too.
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
      this.#reportLost('its revocation failed');
      throw error;
    }
  }

  release(): void {
    this.#isReleased = true;
    this.lose('it was released', { mayLive: true });
  }

  /** Stops the renewals and aborts `lost`. `mayLive` means that the lease may still exist on the server. */
  lose(why: string, { mayLive = false } = {}): void {
    if (this.#over) return;
    this.#finish();
    this.#ended = !mayLive;
    this.#reportLost(why);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isReleased) return;
    // The loss of a lease has already been reported, so a failure to revoke it is not an error.
    await (this.lost.aborted ? giveUp(this) : this.revoke());
  }

  #onResponse(ttlSeconds: number, sentAt: number, header: ResponseHeader): void {
    this.#renewalError = undefined;
    if (ttlSeconds <= 0) {
      this.#onFailure(leaseNotFound(this.id));
      this.lose('it has expired or was revoked');
    } else if (header.clusterId !== this.#header.clusterId) {
      // Another cluster may have been restored from a backup. It can have this lease but lack the keys that were
      // attached later, or show an earlier holder of a lock, so the lease counts as lost.
      this.lose('the endpoints now lead to a different cluster', { mayLive: true });
    } else {
      this.#extend(ttlSeconds, sentAt);
      this.#emit({ type: 'renewed', ttlSeconds, header });
    }
  }

  #onFailure(error: EtcdError): void {
    this.#renewalError = error;
    this.#emit({ type: 'failed', error });
  }

  #emit(event: RenewalEvent): void {
    for (const listener of Array.from(this.#listeners)) if (!this.#over) notify(listener, event);
  }

  #extend(ttlSeconds: number, sentAt: number): void {
    if (this.#over) return;
    const { clock } = this.#deps;
    this.#end?.cancel();
    const leftMs = sentAt + ttlSeconds * 1000 - clock.monotonic();
    this.#end = clock.setTimer(Math.max(0, leftMs), () => this.lose(whyExpired(this.#renewalError), { mayLive: true }));
  }

  #renewLater(): void {
    this.#renewal = this.#deps.clock.setTimer((this.ttlSeconds * 1000) / renewalsPerTtl, () => {
      // Set the timer first, so that it is cancelled if a listener stops the renewals.
      this.#renewLater();
      this.#deps.keepAlive.renew(this.id);
    });
  }

  #reportLost(why: string): void {
    const message = `lease ${this.id.toString(16)} is lost: ${why}`;
    const cause = this.#renewalError;
    this.#lost.abort(new EtcdError({ kind: 'leaseLost', message }, cause === undefined ? undefined : { cause }));
  }

  #finish(): void {
    // Run only once: a new `KeptLease` may have adopted the same lease ID since, and its renewals must continue.
    if (this.#over) return;
    this.#over = true;
    this.#renewal?.cancel();
    this.#end?.cancel();
    this.#deps.keepAlive.remove(this.id);
    this.#deps.onOver();
  }
}

/**
 * Revokes a lease that its holder no longer wants. Await it before returning to the program, which may then close its
 * client. It resolves within `giveUpMs`, and continues in the background. It never rejects: at worst, the lease expires.
 */
export async function giveUp(lease: Lease): Promise<void> {
  try {
    // With a short timeout, the call also goes to the next member in time if one hangs.
    await lease.revoke({ timeoutMs: giveUpMs });
  } catch (error) {
    if (error instanceof DeadlineExceededError) lease.revoke().catch(() => {});
  }
}

export function leaseNotFound(id: bigint): EtcdError {
  return new EtcdError({ kind: 'leaseNotFound', message: `lease ${id.toString(16)} has expired or was revoked` });
}

const accessErrors: readonly EtcdErrorKind[] = ['permissionDenied', 'unauthenticated', 'authenticationFailed'];

function whyExpired(renewalError: EtcdError | undefined): string {
  return renewalError !== undefined && accessErrors.includes(renewalError.kind)
    ? `the server rejected its renewal: ${renewalError.text}`
    : 'no member renewed it before its TTL expired';
}
