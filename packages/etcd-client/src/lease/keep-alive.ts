import { leaseMethods } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import type { ClientStream } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import type { EtcdCaller } from '../call/etcd-caller.js';

export interface KeepAliveDeps {
  readonly caller: EtcdCaller;
  readonly endpoints: Endpoints;
  readonly clock: Clock;
}

/** Told the seconds that a lease has again, counted from when the renewal was sent; 0: it is gone. */
type OnRenewed = (ttlSeconds: number, sentAt: number, clusterId: bigint | undefined) => void;

interface OpenStream {
  readonly endpoint: string;
  readonly token: string | undefined;
  readonly call: ClientStream;
  /** When the last answer came. */
  heardAt: number;
}

interface Renewed {
  readonly onRenewed: OnRenewed;
  sentAt: number;
  /** When it was last seen that the stream gives answers, though none to this one yet. */
  checkedAt: number;
  /** It should have been renewed again by now, and waits for the answer to the last time. */
  isOverdue: boolean;
  /** Where the last request went; undefined once it is answered. */
  askedOn: OpenStream | undefined;
}

/** Pause before a renewal whose stream has ended is sent again. */
const retryMs = 100;

/** Renewals of all leases of a client, on one stream to whichever member takes them. */
export class KeepAlive {
  readonly #deps: KeepAliveDeps;
  readonly #leases = new Map<bigint, Renewed>();
  #stream: OpenStream | undefined;

  constructor(deps: KeepAliveDeps) {
    this.#deps = deps;
  }

  add(id: bigint, onRenewed: OnRenewed): void {
    this.#leases.set(id, { onRenewed, sentAt: 0, checkedAt: 0, isOverdue: false, askedOn: undefined });
  }

  /**
   * Asks for another term. When the last request is unanswered and nobody else got an answer since, another member is asked: where others
   * did, this one's is still to come, as there may be ten thousand before it.
   */
  renew(id: bigint): void {
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    // A stream that was left or has ended says nothing of the one that others use by now.
    if (lease.askedOn !== undefined && lease.askedOn === this.#stream) {
      if (this.#stream.heardAt > lease.checkedAt) {
        lease.checkedAt = this.#deps.clock.monotonic();
        lease.isOverdue = true;
        return;
      }
      this.#leave();
    }
    const stream = (this.#stream ??= this.#open());
    lease.askedOn = stream;
    lease.sentAt = this.#deps.clock.monotonic();
    // One that is sent between two terms, as soon as an answer came, is too young to be missed at the next one.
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
        stream.heardAt = this.#deps.clock.monotonic();
        const { ID, TTL, header } = leaseMethods.LeaseKeepAlive.response.decode(bytes);
        const lease = this.#leases.get(ID);
        // A lease that was released and adopted again can get the response to its earlier renewal.
        if (lease === undefined || lease.askedOn !== stream) return;
        lease.askedOn = undefined;
        endpoints.noteSuccess(endpoint);
        lease.onRenewed(Number(TTL), lease.sentAt, header?.clusterId);
        if (lease.isOverdue) this.renew(ID);
      },
      onEnd: (status) => {
        if (stream !== this.#stream) return;
        this.#stream = undefined;
        const verdict = caller.judge(status, endpoint);
        if (verdict.kind !== 'authenticate') caller.noteFailure(endpoint, verdict);
        // Without a new token the next renewal meets the same, and the leases run out.
        else void caller.tokens.renew(stream.token).catch(() => {});
        this.#deps.clock.setTimer(retryMs, () => this.#renewWaiting());
      },
    });
    const stream: OpenStream = { endpoint, token: caller.tokens.current, call, heardAt: -Infinity };
    return stream;
  }

  /** What the end of a stream has left without an answer. */
  #renewWaiting(): void {
    for (const [id, lease] of this.#leases) {
      if (lease.askedOn !== undefined && lease.askedOn !== this.#stream) this.renew(id);
    }
  }

  #leave(): void {
    const stream = this.#stream;
    if (stream === undefined) return;
    this.#stream = undefined;
    this.#deps.endpoints.noteFailure(stream.endpoint);
    stream.call.cancel('a lease renewal timed out');
  }
}
