import type { EventType, FilterType } from './enums.js';
import type { Empty, IKeyValue, Int64, Optional, WithHeader } from './kv-messages.js';

/** A request to create a watch. */
export type IWatchCreateRequest = Optional<{
  key: Buffer;
  range_end: Buffer;
  start_revision: Int64;
  progress_notify: boolean;
  filters: (FilterType | keyof typeof FilterType)[];
  prev_kv: boolean;
  watch_id: Int64;
  fragment: boolean;
}>;

/** A request to cancel a watch. */
export type IWatchCancelRequest = Optional<{ watch_id: Int64 }>;

/** A request for a progress notification. */
export type IWatchProgressRequest = Empty;

/** A request on a watch stream. Set one field. */
export type IWatchRequest = Optional<{
  create_request: IWatchCreateRequest;
  cancel_request: IWatchCancelRequest;
  progress_request: IWatchProgressRequest;
}>;

/** A change of one key. `prev_kv` is `null` unless the watch requested it and the key existed. */
export type IEvent = { type: keyof typeof EventType; kv: IKeyValue; prev_kv: IKeyValue };

/** The confirmation of a watch, or a batch of its events. */
export type IWatchResponse = WithHeader<{
  watch_id: string;
  created: boolean;
  canceled: boolean;
  compact_revision: string;
  cancel_reason: string;
  fragment: boolean;
  events: IEvent[];
}>;
