// TiKV client for Node: raw key-value, transactions, PD, health and diagnostics.
export { parseConnectionUrl } from './connection-url.js';
export type { ConnectionUrlOptions } from './connection-url.js';
export { resolveTikvClientOptions } from './options.js';
export type { ApiVersion, ResolvedTikvClientOptions, TikvClientOptions } from './options.js';
export { createTikvClient } from './create-tikv-client.js';
export { TikvClient } from './tikv-client.js';
export type { GcHold } from './admin/gc-holds.js';
export type { HistoryProtection } from './admin/history-protection.js';
export type { AdminClient, AdminRangeOptions, CompactOptions, SplitRegionsOptions } from './admin/admin-client.js';
export type { ClusterGcResult, CollectGarbageOptions } from './admin/collect-cluster-garbage.js';
export type { BottommostCompaction } from './admin/compaction.js';
export type { WrittenKey } from './admin/find-transaction.js';
export type { TidbPresence } from './admin/find-tidb.js';
export type { GarbageCollectorOptions } from './gc/collector-options.js';
export type { GarbageCollector, GarbageCollectorState, GarbageCollectorStatus } from './gc/garbage-collector.js';
export type { LockWait } from './admin/lock-waits.js';
export type { RegionPlace } from './regions/list-regions.js';
export type { CloseOptions } from './close-options.js';
export type { TikvClientDeps } from './deps.js';
export type { Meter, Tracer } from '@opentelemetry/api';
export type { MinSafeTsOptions } from './tikv-client.js';
export type { RetryCounts, TikvClientSnapshot } from './client-snapshot.js';
export type { TraceCategory } from './telemetry/spans.js';
export type { CheckResult, HealthOptions, StoreHealth, TikvHealth } from './health/health.js';
export type { StoreDisk } from './health/store-disk.js';
export type { HttpGet } from './server-config/http-get.js';
export {
  AbortError,
  AssertionFailedError,
  BodyMissingError,
  ClosedError,
  ClusterMismatchError,
  CommitTsLagError,
  CommitTsTooLargeError,
  ConfigError,
  DeadlineExceededError,
  DeadlockError,
  FutureTimestampError,
  InvalidArgumentError,
  KeyError,
  KeyExistsError,
  KeyLockedError,
  LatchConflictError,
  NestedTransactionError,
  PdError,
  ReadConflictError,
  RegionError,
  RegionUnavailableError,
  RetriesExhaustedError,
  RetryableError,
  ServerError,
  StoreLimitError,
  ThrottledError,
  TikvError,
  TimestampFallbackError,
  TooLargeError,
  TxnAbortedByGcError,
  TxnAbortedError,
  TxnNotFoundError,
  UndeterminedError,
  WriteConflictError,
} from '@tikv-client/errors';
export type {
  AssertionFailedFields,
  DeadlockEdge,
  DeadlockFields,
  FailedAttempt,
  PdErrorKind,
  RedactMode,
  RegionErrorKind,
  ReplicaProblem,
  RetryReason,
  TikvErrorCode,
  TooLargeFields,
  TxnNotFoundFields,
  WriteConflictFields,
  WriteConflictReason,
} from '@tikv-client/errors';
export { RpcError } from '@tikv-client/rpc';
export type {
  AdvanceTxnSafePointResult,
  BatchScanOptions,
  Keyspace,
  KeyspaceState,
  PdCallOptions,
  PdClient,
  PdClientOptions,
  PdClientSnapshot,
  PdHealth,
  PdKeyRange,
  PdMember,
  RegionCallOptions,
  RegionInfo,
  ResourceGroup,
  ResourceGroupScope,
  ResourceGroups,
  UpdateServiceGcSafePointArgs,
} from '@tikv-client/pd-client';
export type {
  Change,
  ChangeBatch,
  ChangeFeed,
  ChangeFeedSnapshot,
  CopyReason,
  FeedProtection,
  FollowBatch,
  FollowOptions,
  UndecodableChange,
  WatchOptions,
} from '@tikv-client/change-feed';
export type { GroupUse } from '@tikv-client/resource-control';
export type {
  Bytes,
  RawCallOptions,
  RawChecksum,
  RawClient,
  RawClientOptions,
  RawCompareAndSwap,
  RawCompareAndSwapResult,
  RawIterateOptions,
  RawPair,
  RawPrefix,
  RawPutOptions,
  RawPutPair,
  RawRange,
  RawReadOptions,
  RawScanOptions,
} from '@tikv-client/rawkv';
export type {
  BeginOptions,
  BeginPipelinedOptions,
  Checkpoint,
  CollectedGarbage,
  CommitOptions,
  CommitResult,
  FollowedPrefix,
  GcCallOptions,
  GcControl,
  HeldLock,
  Isolation,
  KeyHistory,
  KeyLock,
  KeyVersion,
  KeyVersionKind,
  LifecycleHooks,
  LockedKey,
  LockKeysOptions,
  LocksOptions,
  LockStatement,
  LockWaitOptions,
  OpenSnapshotOptions,
  PipelinedOptions,
  PipelinedTransaction,
  PrefixReader,
  ReplicaChoice,
  RequestSettings,
  ResolvedLocks,
  RunOptions,
  Snapshot,
  SnapshotPrefix,
  SnapshotIterateOptions,
  SnapshotOptions,
  SnapshotScanOptions,
  Transaction,
  TransactionIsolation,
  TransactionMode,
  TransactionOptions,
  TransactionOutcome,
  TransactionState,
  TxnClient,
  TxnClientOptions,
  TxnPair,
  TxnPrefix,
  TxnRange,
  TxnReadOptions,
  TxnReader,
  ValueEntry,
} from '@tikv-client/txnkv';
export type {
  Liveness,
  RegionCacheOptions,
  RegionCacheSnapshot,
  ReplicaRead,
  StoreSnapshot,
} from '@tikv-client/region-cache';
export { RequestStats, meanOf, traceFlags } from '@tikv-client/region-request';
export type {
  CommandStats,
  ContextFields,
  PoolMeasure,
  PoolWork,
  RequestStatsSnapshot,
  RpcCall,
  RpcInterceptor,
  RpcTarget,
  SlowestAttempt,
  StoreWork,
} from '@tikv-client/region-request';
export type { StoreConnectionSnapshot, StorePoolSnapshot, StoreRpcOptions, StoreRpcSnapshot } from '@tikv-client/rpc';
export type { CallOptions, Clock, LogFields, Logger, Random, Timer } from '@tikv-client/runtime';
export type {
  AddressMap,
  ChannelOptions,
  ChannelState,
  ChannelTls,
  MinimalTransport,
  Transport,
} from '@tikv-client/transport';
export { bigint, DecodeError, decodeTuple, encodeTuple, json, text, tuple } from '@tikv-client/codec';
export type { OwnedBytes } from '@tikv-client/codec';
export type {
  EntryRange,
  KeyBounds,
  PrefixEntry,
  TupleCodec,
  TupleElement,
  TupleHead,
  TupleKey,
  TupleLayout,
  TuplePrefix,
  TupleTail,
  TupleType,
  ValueCodec,
} from '@tikv-client/codec';
export type { UndeterminedTransaction } from '@tikv-client/errors';
