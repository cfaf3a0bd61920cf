import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { Fifo } from './fifo.js';

type Response = etcdserverpb.WatchResponse;

/** Servers number the watches of a stream from 0, so a first watch with this ID or a later one got it from us. */
const firstId = 10n;

/**
 * Matches the create requests of one watch stream with their responses, which may arrive in any order.
 *
 * Each request proposes a watch ID. If the server adopts the first one, requests are pipelined and matched by ID.
 * etcd's gRPC proxy assigns its own IDs, so it gets one request at a time.
 *
 * A rejection has no ID. It is matched by elimination, once every request in flight has had a response. Requests that
 * were rejected for different reasons are repeated one at a time.
 */
export class CreateRequests<R> {
  readonly #send: (request: R, watchId: bigint) => void;
  readonly #queued = new Fifo<R>();
  readonly #repeats = new Fifo<R>();
  readonly #inFlight = new Map<bigint, R>();
  #rejections: Response[] = [];
  #nextId = firstId;
  #adoptsIds: boolean | undefined;

  constructor(send: (request: R, watchId: bigint) => void) {
    this.#send = send;
  }

  /** The number of requests that have not been matched. */
  get size(): number {
    return this.#queued.length + this.#repeats.length + this.#inFlight.size;
  }

  /** Whether the server has turned out to assign its own IDs. */
  get isSerial(): boolean {
    return this.#adoptsIds === false;
  }

  add(request: R): void {
    this.#queued.push(request);
    this.#sendNext();
  }

  /** Removes and returns the requests that have never been sent. */
  withdraw(): R[] {
    return Array.from({ length: this.#queued.length }, () => this.#queued.shift() as R);
  }

  /** Takes a response with `created` set, and returns the requests that it settles, each with its own response. */
  take(response: Response): [R, Response][] {
    const settled: [R, Response][] = [];
    if (this.#inFlight.size === 0) return settled;
    if (response.canceled) {
      this.#rejections.push(response);
    } else {
      this.#adoptsIds ??= this.#inFlight.has(response.watchId);
      const id = this.#adoptsIds ? response.watchId : this.#nextId - 1n;
      const request = this.#inFlight.get(id);
      if (this.#inFlight.delete(id)) settled.push([request as R, response]);
    }
    const [rejection] = this.#rejections;
    if (rejection !== undefined && this.#rejections.length >= this.#inFlight.size) {
      const areAlike = this.#rejections.every(({ cancelReason }) => cancelReason === rejection.cancelReason);
      for (const request of this.#inFlight.values()) {
        if (areAlike) settled.push([request, rejection]);
        else this.#repeats.push(request);
      }
      this.#inFlight.clear();
      this.#rejections = [];
    }
    this.#sendNext();
    return settled;
  }

  #sendNext(): void {
    const canPipeline = this.#adoptsIds === true && this.#rejections.length === 0 && this.#repeats.length === 0;
    while (canPipeline || this.#inFlight.size === 0) {
      const request = this.#repeats.shift() ?? this.#queued.shift();
      if (request === undefined) return;
      const id = this.#nextId++;
      this.#inFlight.set(id, request);
      this.#send(request, id);
    }
  }
}
