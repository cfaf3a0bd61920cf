import { leaseMethods } from '@tikv-client/etcd-proto';
import type { Clock, Timer } from '@tikv-client/runtime';
import type { ClientStream, Status } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';
import { headerOf } from '../call/response-header.js';
import type { ResponseHeader } from '../call/response-header.js';

export interface KeepAliveDeps {
  readonly caller: EtcdCaller;
  readonly endpoints: Endpoints;
  readonly clock: Clock;
}

/** The callbacks of one lease. Each of them may remove leases or close the client. */
interface RenewalHandlers {
  onSent(): void;
  /** Receives the new TTL, counted from when the renewal was sent. A TTL of 0 means that the lease is gone. */
  onResponse(ttlSeconds: number, sentAt: number, header: ResponseHeader): void;
  onFailure(error: EtcdError): void;
}

interface OpenStream {
  readonly endpoint: string;
  readonly token: string | undefined;
  readonly call: ClientStream;
  /** When the last response arrived. */
  lastResponseAt: number;
  /** The number of renewals sent. */
  requests: number;
  /** The number of responses received. */
  responses: number;
}

interface Renewed {
  readonly handlers: RenewalHandlers;
  /** The position of the latest renewal among the requests of its stream. */
  index: number;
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

  add(id: bigint, handlers: RenewalHandlers): void {
    this.#leases.set(id, { handlers, index: 0, sentAt: 0, checkedAt: 0, isOverdue: false, pendingOn: undefined });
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
      this.#leave(this.#stream);
      if (this.#leases.get(id) !== lease) return;
    }
    const stream = (this.#stream ??= this.#open());
    lease.pendingOn = stream;
    lease.index = stream.requests;
    stream.requests += 1;
    lease.sentAt = this.#deps.clock.monotonic();
    // An overdue renewal is sent late, so it has had less than a full interval when `renew` is next called. `-Infinity`
    // stops that call from treating the stream as silent.
    lease.checkedAt = lease.isOverdue ? -Infinity : lease.sentAt;
    lease.isOverdue = false;
    stream.call.send(leaseMethods.LeaseKeepAlive.request.encode({ ID: id }));
    lease.handlers.onSent();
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
        stream.responses += 1;
        const response = leaseMethods.LeaseKeepAlive.response.decode(bytes);
        const lease = this.#leases.get(response.ID);
        // A lease that was released and adopted again can get the response to its earlier renewal.
        if (lease === undefined || lease.pendingOn !== stream) return;
        lease.pendingOn = undefined;
        endpoints.noteSuccess(endpoint);
        lease.handlers.onResponse(Number(response.TTL), lease.sentAt, headerOf(response));
        if (lease.isOverdue) this.renew(response.ID);
      },
      onEnd: (status) => {
        if (stream === this.#stream) this.#ended(stream, status);
      },
    });
    const token = caller.tokens.current;
    const stream: OpenStream = { endpoint, token, call, lastResponseAt: -Infinity, requests: 0, responses: 0 };
    return stream;
  }

  #ended(stream: OpenStream, status: Status): void {
    const { caller, clock } = this.#deps;
    this.#stream = undefined;
    const verdict = caller.judge(status, stream.endpoint);
    const pending = this.#pendingOn(stream);
    // The server handles renewals in order, and ends the stream at the first one that the user has no permission for.
    const denied =
      verdict.reason.kind === 'permissionDenied' ? pending.find(({ index }) => index === stream.responses) : undefined;
    if (denied !== undefined) {
      // Retry that lease only at its next interval. Otherwise it would end every stream before the other leases' turn.
      denied.pendingOn = undefined;
      denied.isOverdue = false;
      denied.handlers.onFailure(verdict.reason);
      return this.#renewWaiting();
    }
    this.#retry ??= clock.setTimer(retryMs, () => {
      this.#retry = undefined;
      this.#renewWaiting();
    });
    if (verdict.kind === 'authenticate') {
      // Without a new token the next renewal would fail in the same way, and the leases would expire.
      caller.tokens.renew(stream.token).catch((error: unknown) => {
        if (error instanceof EtcdError) reportFailure(pending, error);
      });
    } else {
      caller.noteFailure(stream.endpoint, verdict);
      reportFailure(pending, verdict.reason);
    }
  }

  #pendingOn(stream: OpenStream): Renewed[] {
    return [...this.#leases.values()].filter(({ pendingOn }) => pendingOn === stream);
  }

  /** Resends the renewals that were pending on a closed stream. */
  #renewWaiting(): void {
    for (const [id, lease] of this.#leases) {
      if (lease.pendingOn !== undefined && lease.pendingOn !== this.#stream) this.renew(id);
    }
  }

  #leave(stream: OpenStream): void {
    const { endpoint } = stream;
    this.#stream = undefined;
    // Keep the connection, which may carry writes. `FailoverChannel` replaces it if a new one works better.
    this.#deps.endpoints.noteUnable(endpoint);
    stream.call.cancel('a lease renewal timed out');
    const error = new EtcdError({ kind: 'unavailable', message: 'a lease renewal timed out', endpoint });
    reportFailure(this.#pendingOn(stream), error);
  }
}

function reportFailure(leases: readonly Renewed[], error: EtcdError): void {
  for (const { handlers } of leases) handlers.onFailure(error);
}
