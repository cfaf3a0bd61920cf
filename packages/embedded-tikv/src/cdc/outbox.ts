import { cdcMethods } from '@tikv-client/kvproto';
import type { cdcpb } from '@tikv-client/kvproto';
import type { Clock } from '@tikv-client/runtime';

/** The memory that the unsent events of all streams of a store share (`cdc.sink-memory-quota`). */
export interface MemoryQuota {
  readonly maxBytes: number;
  usedBytes: number;
}

interface Queued {
  readonly item: cdcpb.Event | cdcpb.ResolvedTs;
  readonly bytes: number;
}

/** TiKV starts a new message at this size. A single event is never split across messages. */
const maxMessageBytes = 6 * 1024 * 1024;
const maxEventsPerMessage = 64;
/** Approximate sizes without keys and values. */
const eventOverheadBytes = 32;
const rowOverheadBytes = 32;
const regionIdBytes = 8;

/** The approximate size of a row. */
export function rowBytes({ key, value, oldValue }: cdcpb.Event_Row): number {
  return rowOverheadBytes + key.length + value.length + oldValue.length;
}

/** The unsent events and resolved timestamps of one stream, in order. It respects the stream's backpressure. */
export class Outbox {
  readonly #send: (message: Uint8Array) => boolean;
  readonly #quota: MemoryQuota;
  readonly #clock: Clock;
  #queue: Queued[] = [];
  /** Index of the first unsent item in `#queue`. */
  #head = 0;
  #state: 'idle' | 'scheduled' | 'blocked' | 'closed' = 'idle';
  #onEmpty: (() => void)[] = [];

  /** @param send Returns false to request a pause until `drained` is called. */
  constructor(send: (message: Uint8Array) => boolean, quota: MemoryQuota, clock: Clock) {
    this.#send = send;
    this.#quota = quota;
    this.#clock = clock;
  }

  /** Queues an item if it fits in the store's memory quota, and returns whether it was queued. */
  offer(item: Queued['item']): boolean {
    const bytes = bytesOf(item);
    if (this.#quota.usedBytes + bytes > this.#quota.maxBytes) return false;
    this.#add({ item, bytes });
    return true;
  }

  /**
   * Queues an event even if the quota is used up. It is for errors and for the rows of an incremental scan. A scan
   * limits its own memory by waiting for `whenEmpty`.
   */
  force(item: cdcpb.Event): void {
    this.#add({ item, bytes: bytesOf(item) });
  }

  /** Calls `listener` in a later event-loop iteration, once everything queued has been sent or the stream has closed. */
  whenEmpty(listener: () => void): void {
    if (this.#state === 'idle' || this.#state === 'closed') this.#clock.nextTurn(listener);
    else this.#onEmpty.push(listener);
  }

  drained(): void {
    if (this.#state === 'blocked') this.#flush();
  }

  close(): void {
    for (const { bytes } of this.#queue.slice(this.#head)) this.#quota.usedBytes -= bytes;
    this.#state = 'closed';
    this.#emptied();
  }

  #add(queued: Queued): void {
    if (this.#state === 'closed') return;
    this.#queue.push(queued);
    this.#quota.usedBytes += queued.bytes;
    if (this.#state !== 'idle') return;
    this.#state = 'scheduled';
    this.#clock.nextTurn(() => this.#flush());
  }

  #flush(): void {
    while (this.#head < this.#queue.length) {
      const mayContinue = this.#send(cdcMethods.EventFeed.response.encode(this.#takeMessage()));
      if (mayContinue || this.#state === 'closed') continue;
      this.#state = 'blocked';
      this.#queue = this.#queue.slice(this.#head);
      this.#head = 0;
      return;
    }
    if (this.#state !== 'closed') this.#state = 'idle';
    this.#emptied();
  }

  #emptied(): void {
    this.#queue = [];
    this.#head = 0;
    for (const listener of this.#onEmpty.splice(0)) this.#clock.nextTurn(listener);
  }

  /** A message has either events or one resolved timestamp. */
  #takeMessage(): cdcpb.ChangeDataEvent {
    const events: cdcpb.Event[] = [];
    let size = 0;
    for (let next = this.#queue[this.#head]; next !== undefined; next = this.#queue[this.#head]) {
      const { item, bytes } = next;
      const isFull = size + bytes > maxMessageBytes || events.length === maxEventsPerMessage;
      if (events.length > 0 && (isFull || 'regions' in item)) break;
      this.#head += 1;
      this.#quota.usedBytes -= bytes;
      if ('regions' in item) return { events, resolvedTs: item };
      events.push(item);
      size += bytes;
    }
    return { events, resolvedTs: undefined };
  }
}

function bytesOf(item: Queued['item']): number {
  if ('regions' in item) return eventOverheadBytes + regionIdBytes * item.regions.length;
  if (item.event?.$case !== 'entries') return eventOverheadBytes;
  return item.event.entries.entries.reduce((sum, row) => sum + rowBytes(row), eventOverheadBytes);
}
