/** One `getTimestamps` call. */
export interface TsoRequest {
  readonly count: number;
  /** Absolute, on the clock's monotonic scale. */
  readonly deadline: number;
  /** Number of its timestamps that are not in a batch yet. */
  undispatched: number;
  /** The timestamps received so far, in order. */
  readonly values: bigint[];
  /** Set once the call has been resolved or rejected. */
  done: boolean;
}

/** The part of a call that belongs to one batch. */
export interface TsoSlice<Request extends TsoRequest> {
  readonly request: Request;
  readonly count: number;
}

/** The contents of one `Tso{count}` request. */
export interface TsoBatch<Request extends TsoRequest> {
  readonly slices: readonly TsoSlice<Request>[];
  readonly count: number;
  readonly sentAt: number;
}

/** A FIFO queue of calls that need timestamps. A call larger than a batch is spread over several. */
export class TsoQueue<Request extends TsoRequest> {
  #requests: Request[] = [];

  /** Number of calls with undispatched timestamps. A completed call counts until it reaches the front. */
  get size(): number {
    return this.#requests.length;
  }

  push(request: Request): void {
    this.#requests.push(request);
  }

  /** Takes the next batch of at most `maxCount` timestamps, or returns `undefined` if no call is waiting. */
  cut(maxCount: number, now: number): TsoBatch<Request> | undefined {
    const slices: TsoSlice<Request>[] = [];
    let count = 0;
    let taken = 0;
    for (const request of this.#requests) {
      if (count === maxCount) break;
      if (!request.done) {
        const part = Math.min(request.undispatched, maxCount - count);
        slices.push({ request, count: part });
        count += part;
        request.undispatched -= part;
        if (request.undispatched > 0) break;
      }
      taken++;
    }
    if (taken > 0) this.#requests = this.#requests.slice(taken);
    return count === 0 ? undefined : { slices, count, sentAt: now };
  }

  /** Moves the calls of batches that will get no response back to the front of the queue, oldest first. */
  putBack(batches: readonly TsoBatch<Request>[]): void {
    const again = new Set<Request>();
    for (const { slices } of batches) {
      for (const { request, count } of slices) {
        if (request.done) continue;
        request.undispatched += count;
        again.add(request);
      }
    }
    if (again.size === 0) return;
    this.#requests = [...again, ...this.#requests.filter((request) => !again.has(request))];
  }

  /** Removes completed calls. */
  prune(): void {
    this.#requests = this.#requests.filter((request) => !request.done);
  }

  /** Empties the queue. */
  drain(): Request[] {
    const all = this.#requests.filter((request) => !request.done);
    this.#requests = [];
    return all;
  }
}
