import { leaseMethods } from '@tikv-client/etcd-proto';
import type { Clock, Timer } from '@tikv-client/runtime';
import type { ClientStream } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import type { EtcdCaller } from '../call/etcd-caller.js';

export interface KeepAliveDeps {
  readonly caller: EtcdCaller;
  readonly endpoints: Endpoints;
  readonly clock: Clock;
}

/**
 * Receives a lease's new TTL in seconds, counted from when the renewal was sent. A TTL of 0 means that the lease is
 * gone.
 */
type OnRenewed = (ttlSeconds: number, sentAt: number, clusterId: bigint | undefined) => void;

interface OpenStream {
  readonly endpoint: string;
  readonly token: string | undefined;
  readonly call: ClientStream;
  /** When the last response arrived. */
  lastResponseAt: number;
}

interface Renewed {
  readonly onRenewed: OnRenewed;
  sentAt: number;
  /** While a renewal is pending, the stream counts as alive if it has responded for any lease since this time. */
  checkedAt: number;
  /** Whether the next renewal is due but the previous one is still pending. */
  isOverdue: boolean;
  /** The stream of the pending renewal, or `undefined` if none is pending. */
  pendingOn: OpenStream | undefined;
}

/** The delay before a renewal is resent after its stream has closed. */
const retryMs = 100;

/** Renews all leases of a client over one stream to any available member. */
export class KeepAlive {
  readonly #deps: KeepAliveDeps;
  readonly #leases = new Map<bigint, Renewed>();
  #stream: OpenStream | undefined;
  #retry: Timer | undefined;

  constructor(deps: KeepAliveDeps) {
    this.#deps = deps;
  }

  add(id: bigint, onRenewed: OnRenewed): void {
    this.#leases.set(id, { onRenewed, sentAt: 0, checkedAt: 0, isOverdue: false, pendingOn: undefined });
  }

  /**
   * Sends a renewal of the lease. If its previous renewal is still pending and the stream has been silent since,
   * switches to another member. If the stream has responded to other leases, keeps waiting, because thousands of
   * renewals may be queued ahead.
   */
  renew(id: bigint): void {
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    // A renewal that is pending on an old stream is no reason to leave the current stream.
    if (lease.pendingOn !== undefined && lease.pendingOn === this.#stream) {
      if (this.#stream.lastResponseAt > lease.checkedAt) {
        lease.checkedAt = this.#deps.clock.monotonic();
        lease.isOverdue = true;
        return;
      }
      this.#leave();
    }
    const stream = (this.#stream ??= this.#open());
    lease.pendingOn = stream;
    lease.sentAt = this.#deps.clock.monotonic();
    // An overdue renewal is sent late, so it has had less than a full interval when `renew` is next called. `-Infinity`
    // stops that call from treating the stream as silent.
    lease.checkedAt = lease.isOverdue ? -Infinity : lease.sentAt;
    lease.isOverdue = false;
    stream.call.send(leaseMethods.LeaseKeepAlive.request.encode({ ID: id }));
  }

  remove(id: bigint): void {
    this.#leases.delete(id);
    if (this.#leases.size > 0) return;
    const stream = this.#stream;
    this.#stream = undefined;
    stream?.call.cancel('no leases are left to renew');
  }

  close(): void {
    this.#leases.clear();
    this.#retry?.cancel();
    const stream = this.#stream;
    this.#stream = undefined;
    stream?.call.cancel('the client is closed');
  }

  #open(): OpenStream {
    const { caller, endpoints } = this.#deps;
    const [endpoint] = endpoints.inOrder() as [string];
    const options = { deadline: Infinity, metadata: caller.metadata() };
    const call = endpoints.channel(endpoint).stream(leaseMethods.LeaseKeepAlive.path, options, {
      onMessage: (bytes) => {
        if (stream !== this.#stream) return;
        stream.lastResponseAt = this.#deps.clock.monotonic();
        const { ID, TTL, header } = leaseMethods.LeaseKeepAlive.response.decode(bytes);
        const lease = this.#leases.get(ID);
        // A lease that was released and adopted again can get the response to its earlier renewal.
        if (lease === undefined || lease.pendingOn !== stream) return;
        lease.pendingOn = undefined;
        endpoints.noteSuccess(endpoint);
        lease.onRenewed(Number(TTL), lease.sentAt, header?.clusterId);
        if (lease.isOverdue) this.renew(ID);
      },
      onEnd: (status) => {
        if (stream !== this.#stream) return;
        this.#stream = undefined;
        const verdict = caller.judge(status, endpoint);
        if (verdict.kind !== 'authenticate') caller.noteFailure(endpoint, verdict);
        // Without a new token the next renewal would fail in the same way, and the leases would expire.
        else void caller.tokens.renew(stream.token).catch(() => {});
        this.#retry ??= this.#deps.clock.setTimer(retryMs, () => this.#renewWaiting());
      },
    });
    const stream: OpenStream = { endpoint, token: caller.tokens.current, call, lastResponseAt: -Infinity };
    return stream;
  }

  /** Resends the renewals that were pending on a closed stream. */
  #renewWaiting(): void {
    this.#retry = undefined;
    for (const [id, lease] of this.#leases) {
      if (lease.pendingOn !== undefined && lease.pendingOn !== this.#stream) this.renew(id);
    }
  }

  #leave(): void {
    const stream = this.#stream;
    if (stream === undefined) return;
    this.#stream = undefined;
    // Keep the connection, which may carry writes. `FailoverChannel` replaces it if a new one works better.
    this.#deps.endpoints.noteUnable(stream.endpoint);
    stream.call.cancel('a lease renewal timed out');
  }
}
