// Administration and garbage collection of a TiKV cluster.
export type { AdminClient, AdminRangeOptions, CompactOptions, SplitRegionsOptions } from './admin/admin-client.js';
export type { ClusterGcResult, CollectGarbageOptions } from './admin/collect-cluster-garbage.js';
export type { BottommostCompaction } from './admin/compaction.js';
export type { TidbPresence } from './admin/find-tidb.js';
export type { WrittenKey } from './admin/find-transaction.js';
export type { GcHold } from './admin/gc-holds.js';
export type { RegionPlace } from './admin/list-regions.js';
export type { LockWait } from './admin/lock-waits.js';
export type { GarbageCollectorOptions } from './gc/collector-options.js';
export type { GarbageCollector, GarbageCollectorState, GarbageCollectorStatus } from './gc/garbage-collector.js';
export { openAdminClient } from './open-admin-client.js';
export { startGarbageCollector } from './start-garbage-collector.js';
export {
  BodyMissingError,
  ClosedError,
  ClusterMismatchError,
  ConfigError,
  DeadlineExceededError,
  FutureTimestampError,
  InterruptedError,
  InvalidArgumentError,
  PdError,
  RegionError,
  RegionUnavailableError,
  RetriesExhaustedError,
  ServerError,
  StoreLimitError,
  ThrottledError,
  TikvError,
  TimestampFallbackError,
  TxnAbortedByGcError,
  UndeterminedError,
} from '@tikv-client/errors';
