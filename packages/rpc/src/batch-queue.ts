import { estimateBytes } from './estimate-bytes.js';
import type { PendingRequest } from './pending-request.js';
import { PriorityLanes } from './priority-lanes.js';

/** Limits of the next frame, which is one BatchCommands message with many requests. */
export interface FrameLimits {
  readonly maxSize: number;
  readonly maxBytes: number;
  /** Remaining capacity under the in-flight limit. Beyond it, only requests of priority 10 or more are sent. */
  readonly capacity: number;
}

/**
 * Requests that are waiting for a frame. They are sent in arrival order if all fit in the next frame, and otherwise by
 * priority. A request that completes while queued is only marked `done` and skipped later, so removal costs nothing.
 */
export class BatchQueue {
  /** Requests that have arrived since the last frame, and are not sorted by priority yet. */
  #fresh: PendingRequest[] = [];
  readonly #lanes = new PriorityLanes();
  /** Number of requests in the priority queues (`#lanes`), including completed requests. */
  #ranked = 0;
  #live = 0;

  /** Number of requests that are still waiting. */
  get size(): number {
    return this.#live;
  }

  push(request: PendingRequest): void {
    // Completed requests must not accumulate while the stream is blocked.
    if (this.#fresh.length + this.#ranked > 2 * this.#live + 1024) this.#compact();
    this.#fresh.push(request);
    this.#live++;
  }

  /** Records that a queued request has completed. */
  forget(): void {
    this.#live--;
  }

  /**
   * Replaces the contents of `batch` with the next frame's requests. Those past their deadline go to `expired` instead.
   */
  take(batch: PendingRequest[], limits: FrameLimits, now: number, expired: PendingRequest[]): void {
    batch.length = 0;
    const fresh = this.#fresh;
    if (this.#ranked === 0 && fitsInto(fresh, limits)) {
      for (const request of fresh) this.#leave(request, batch, now, expired);
      fresh.length = 0;
      return;
    }
    this.#rank();
    let bytes = 0;
    let lane = this.#lanes.next(false);
    while (batch.length < limits.maxSize) {
      const isFull = batch.length >= limits.capacity;
      if (isFull || lane?.first === undefined) lane = this.#lanes.next(isFull);
      const request = lane?.first;
      if (lane === undefined || request === undefined) return;
      if (request.state === 'queued' && request.deadline > now) {
        bytes += estimateBytes(request.command, request.request);
        if (bytes > limits.maxBytes && batch.length > 0) return;
      }
      lane.shift();
      this.#ranked--;
      this.#leave(request, batch, now, expired);
    }
  }

  /** Empties the queue, and returns the requests that were still waiting. */
  drain(): PendingRequest[] {
    this.#compact();
    const all = this.#fresh;
    this.#fresh = [];
    this.#live = 0;
    return all;
  }

  #leave(request: PendingRequest, batch: PendingRequest[], now: number, expired: PendingRequest[]): void {
    if (request.state !== 'queued') return;
    this.#live--;
    if (request.deadline > now) {
      batch.push(request);
      return;
    }
    request.state = 'expired';
    expired.push(request);
  }

  #rank(): void {
    for (const request of this.#fresh) {
      if (request.state !== 'queued') continue;
      this.#lanes.push(request);
      this.#ranked++;
    }
    this.#fresh.length = 0;
  }

  #compact(): void {
    this.#fresh = [...this.#lanes.drain(), ...this.#fresh].filter((request) => request.state === 'queued');
    this.#ranked = 0;
  }
}

function fitsInto(requests: readonly PendingRequest[], { maxSize, maxBytes, capacity }: FrameLimits): boolean {
  if (requests.length > Math.min(maxSize, capacity)) return false;
  let bytes = 0;
  for (const { command, request } of requests) bytes += estimateBytes(command, request);
  return bytes <= maxBytes || requests.length === 1;
}
