// Ordered, resumable change feeds on TiKV's CDC service.
export type {
  Change,
  ChangeBatch,
  ChangeDecoder,
  ChangeFeed,
  ChangeFeedSnapshot,
  UndecodableChange,
} from './api/change-feed.js';
export { createFeedSource } from './feed-source.js';
export type { FeedRequest, FeedSource } from './feed-source.js';
export type { FeedDeps, FeedGc, FeedLocks, FeedObserver, FeedRetryReason, FeedScan } from './api/feed-deps.js';
export type { CopyReason, FollowBatch, FollowOptions } from './api/follow-options.js';
export type { FeedProtection, WatchOptions } from './api/watch-options.js';
export {
  ClosedError,
  ClusterMismatchError,
  ConfigError,
  DeadlineExceededError,
  FutureTimestampError,
  InterruptedError,
  InvalidArgumentError,
  PdError,
  RegionError,
  RetriesExhaustedError,
  ServerError,
  TikvError,
  TooLargeError,
  TxnAbortedByGcError,
} from '@tikv-client/errors';
