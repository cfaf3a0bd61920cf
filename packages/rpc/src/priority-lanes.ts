import { kvrpcpb } from '@tikv-client/kvproto';
import type { PendingRequest } from './pending-request.js';

/** The priorities of resource groups: 1 to 16. */
const highest = 16;
/** Requests of at least this priority are exempt from the in-flight limit (as in client-go). */
const urgent = 10;

const { High, Low } = kvrpcpb.CommandPri;

/** A request's priority as stores rank it: its resource group's priority, or else the command's. */
function priorityOf(context: Partial<kvrpcpb.Context> | undefined): number {
  const ofGroup = Number(context?.resourceControlContext?.overridePriority ?? 0n);
  if (ofGroup > 0) return Math.min(ofGroup, highest);
  if (context?.priority === High) return highest;
  return context?.priority === Low ? 1 : highest / 2;
}

/** A FIFO queue. */
class Lane {
  #items: PendingRequest[] = [];
  #head = 0;

  get first(): PendingRequest | undefined {
    return this.#items[this.#head];
  }

  push(request: PendingRequest): void {
    this.#items.push(request);
  }

  shift(): void {
    this.#head += 1;
    if (this.#head < this.#items.length && this.#head <= 4096) return;
    this.#items = this.#items.slice(this.#head);
    this.#head = 0;
  }

  drain(): PendingRequest[] {
    const rest = this.#items.slice(this.#head);
    this.#items = [];
    this.#head = 0;
    return rest;
  }
}

/** One FIFO queue (a lane) for each priority. */
export class PriorityLanes {
  /** The highest first. */
  readonly #lanes: readonly Lane[] = Array.from({ length: highest }, () => new Lane());
  /** The last request's context and lane, cached because most requests share a context. */
  #context: Partial<kvrpcpb.Context> | undefined;
  #lane = this.#lanes[highest - priorityOf(undefined)];

  push(request: PendingRequest): void {
    const { context } = request.request as { readonly context?: Partial<kvrpcpb.Context> | undefined };
    if (context !== this.#context) {
      this.#context = context;
      this.#lane = this.#lanes[highest - priorityOf(context)];
    }
    this.#lane?.push(request);
  }

  /** The lane with the next request to send, or `undefined` if there is none. `onlyUrgent` skips the lower lanes. */
  next(onlyUrgent: boolean): Pick<Lane, 'first' | 'shift'> | undefined {
    const end = onlyUrgent ? highest - urgent + 1 : highest;
    for (let at = 0; at < end; at += 1) {
      const lane = this.#lanes[at];
      if (lane?.first !== undefined) return lane;
    }
    return undefined;
  }

  /** Empties all lanes. */
  drain(): PendingRequest[] {
    return this.#lanes.flatMap((lane) => lane.drain());
  }
}
