import { cdcpb } from '@tikv-client/kvproto';
import type { Outbox } from './outbox.js';
import type { RowFilter } from './row-filter.js';

/** One consumer's subscription to one region. */
export class Registration {
  readonly request: cdcpb.ChangeDataRequest;
  readonly filter: RowFilter;
  readonly outbox: Outbox;
  /** Whether the `INITIALIZED` row has been queued. Resolved timestamps begin after it. */
  isInitialized = false;
  /**
   * The resolved timestamp of this subscription, which only rises. The value sent can be lower: see `resolvedGroups`.
   */
  resolvedTs = 0n;
  #isEnded = false;
  readonly #onEnd: (() => void)[] = [];

  constructor(request: cdcpb.ChangeDataRequest, filter: RowFilter, outbox: Outbox) {
    this.request = request;
    this.filter = filter;
    this.outbox = outbox;
  }

  get isRaw(): boolean {
    return this.request.kvApi === cdcpb.ChangeDataRequest_KvAPI.RawKV;
  }

  get isEnded(): boolean {
    return this.#isEnded;
  }

  rowsEvent(entries: cdcpb.Event_Row[], index = 0): cdcpb.Event {
    return { ...eventFor(this.request, { $case: 'entries', entries: { entries } }), index: BigInt(index) };
  }

  onEnd(listener: () => void): void {
    this.#onEnd.push(listener);
  }

  /** Ends the registration, and reports `error` as its last event. Does nothing the second time. */
  end(error?: cdcpb.Error): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    if (error !== undefined) this.outbox.force(eventFor(this.request, { $case: 'error', error }));
    for (const listener of this.#onEnd) listener();
  }
}

/** An event that responds to a request. */
export function eventFor({ regionId, requestId }: cdcpb.ChangeDataRequest, event: cdcpb.Event['event']): cdcpb.Event {
  return { regionId, requestId, index: 0n, event };
}
