import { mvccpb } from '@tikv-client/etcd-proto';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { headerOf, withHeader } from '../call/response-header.js';
import type { WithHeader } from '../call/response-header.js';
import { KeyValue, keyValueOf } from '../kv/key-value.js';

/** A change of one key. */
export interface WatchEvent {
  /** Whether the key was written or deleted. */
  readonly type: 'put' | 'delete';
  /** The key after the change. For a delete, only the key and the revision of the deletion are set. */
  readonly kv: KeyValue;
  /** The key before the change, if `previous` was set, the key existed and that revision has not been compacted. */
  readonly previous: KeyValue | undefined;
}

/** The events of one or more complete revisions. */
export interface WatchBatch {
  /** The revision that the batch is complete up to. A watch from `revision + 1n` resumes exactly after it. */
  readonly revision: bigint;
  /** The events in order. Empty for a progress notification, which means that nothing else changed up to `revision`. */
  readonly events: readonly WatchEvent[];
}

/**
 * A watch's position in the history of its keys. It delivers each revision once, complete and in order, regardless of
 * which stream or member the responses come from.
 */
export class WatchPosition {
  /** The first undelivered revision, or 0 until a member has reported the current revision. */
  #next: bigint;
  #fragments: mvccpb.Event[] = [];

  constructor(from: bigint) {
    this.#next = from;
  }

  get next(): bigint {
    return this.#next;
  }

  /** Discards an incomplete revision, because a new stream starts at `next` and sends it again. */
  restart(): void {
    this.#fragments = [];
  }

  /** Records that a member has created the watch. `revision` is the member's current revision. */
  created(revision: bigint): void {
    if (this.#next === 0n) this.#next = revision + 1n;
  }

  /** Returns the new, complete revisions of a response, or `undefined` if there are none. */
  take(response: etcdserverpb.WatchResponse): WithHeader<WatchBatch> | undefined {
    if (response.events.length === 0 && this.#fragments.length === 0) {
      return response.fragment ? undefined : this.#advance(response.header?.revision ?? 0n, [], response);
    }
    // Nearly every response is complete and new, and needs none of the copies below.
    if (!response.fragment && this.#fragments.length === 0 && revisionOf(response.events[0]) >= this.#next) {
      return this.#advance(revisionOf(response.events.at(-1)), response.events, response);
    }
    const events = [...this.#fragments, ...response.events];
    // Hold back only the last revision, which may continue in the next fragment.
    const whole = response.fragment
      ? events.findIndex((event) => revisionOf(event) === revisionOf(events.at(-1)))
      : events.length;
    this.#fragments = events.slice(whole);
    const fresh = events.slice(0, whole).filter((event) => revisionOf(event) >= this.#next);
    return this.#advance(revisionOf(fresh.at(-1)), fresh, response);
  }

  #advance(
    revision: bigint,
    events: readonly mvccpb.Event[],
    response: etcdserverpb.WatchResponse,
  ): WithHeader<WatchBatch> | undefined {
    // After a switch to a member that lags behind, a response may report a revision that has already been delivered.
    if (revision < this.#next) return undefined;
    this.#next = revision + 1n;
    return withHeader({ revision, events: events.map(eventOf) }, headerOf(response));
  }
}

function revisionOf(event: mvccpb.Event | undefined): bigint {
  return event?.kv?.modRevision ?? 0n;
}

function eventOf({ type, kv, prevKv }: mvccpb.Event): WatchEvent {
  return {
    type: type === mvccpb.Event_EventType.DELETE ? 'delete' : 'put',
    kv: new KeyValue(kv as mvccpb.KeyValue),
    previous: keyValueOf(prevKv),
  };
}
