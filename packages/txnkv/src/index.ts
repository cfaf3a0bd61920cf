// Transactions: snapshots, optimistic and pessimistic writes, lock resolution.
export type { TimestampOracle } from './timestamp/timestamp-oracle.js';
export { toKey } from './arguments/bytes.js';
export type { Bytes } from './arguments/bytes.js';
export { toRange } from './arguments/range.js';
export type { TxnRange } from './arguments/range.js';
export type { FollowedPrefix } from './snapshot/follow-range.js';
export type { ResolvingLock } from './lock/lock-resolver.js';
export type { TxnStatus } from './lock/txn-status.js';
export type { CollectedGarbage, GcCallOptions, GcControl, TxnKeyspace } from './gc/collect-garbage.js';
export type { ResolvedLocks } from './gc/resolve-locks.js';
export type { HeldLock } from './gc/scan-locks.js';
export type { LocksOptions } from './client/locks-options.js';
export type { TxnClientSnapshot } from './client/txn-client.js';
export type { OpenSnapshotOptions } from './snapshot/open-snapshot.js';
export { Snapshot } from './snapshot/snapshot.js';
export type { ReadHold } from './snapshot/components.js';
export type { SnapshotPrefix } from './snapshot/snapshot-prefix.js';
export type { PrefixReader, TxnReader } from './snapshot/txn-reader.js';
export type { TxnPrefix } from './transaction/txn-prefix.js';
export { SafeTimestamps } from './snapshot/safe-timestamps.js';
export type { SafeTimestampSource, SafeTimestampStore } from './snapshot/safe-timestamps.js';
export type {
  Isolation,
  ReplicaChoice,
  SnapshotIterateOptions,
  SnapshotOptions,
  SnapshotScanOptions,
  TxnPair,
  TxnReadOptions,
  ValueEntry,
} from './snapshot/snapshot-options.js';
export type { SafePointSource } from './snapshot/safe-point.js';
export type { CommitResult } from './commit/committer.js';
export type { SplitRegions } from './commit/split-first.js';
export type { TransactionOutcome } from './commit/outcome.js';
export type { Checkpoint } from './state/membuffer/mem-buffer.js';
export { resolveTxnClientOptions } from './client/txn-client-options.js';
export type { ResolvedTxnClientOptions, TxnClientOptions } from './client/txn-client-options.js';
export type { LockKeysOptions, LockWaitOptions, LockedKey } from './pessimistic/lock-options.js';
export { keyHistoryOf } from './request/mvcc-get-by-key.js';
export type { KeyHistory, KeyLock, KeyVersion, KeyVersionKind } from './request/mvcc-get-by-key.js';
export type { RequestSettings } from './request/request-settings.js';
export type { LockStatement } from './transaction/lock-statement.js';
export type { BeginPipelinedOptions, PipelinedOptions } from './pipelined/pipelined-options.js';
export type { PipelinedTransaction } from './pipelined/pipelined-transaction.js';
export type { BroadcastStatus, LargeTransactionStatus } from './pipelined/pipelined-writes.js';
export type { CommitOptions } from './commit/commit-options.js';
export type { RunOptions } from './transaction/run-transaction.js';
export type { TransactionOptions } from './transaction/transaction-options.js';
export type { LifecycleHooks, TransactionIsolation, TransactionMode } from './state/transaction-core.js';
export type { TransactionState } from './state/transaction-state.js';
export type { ObserveWork, ObservedWork } from './request/observed-work.js';
export type { TxnRequester } from './request/txn-requester.js';
export type { Transaction } from './transaction/transaction.js';
export { TxnClient, createTxnClient } from './client/txn-client.js';
export type { BeginOptions } from './client/begin.js';
export type { TxnClientDeps } from './client/txn-client-deps.js';
export { openTxnClient } from './client/open-txn-client.js';
export type { TxnConnection } from './client/open-txn-client.js';
export { bigint, DecodeError, decodeTuple, encodeTuple, json, text, tuple } from '@tikv-client/codec';
export type { EntryRange, OwnedBytes, PrefixEntry, TupleCodec, TupleKey, ValueCodec } from '@tikv-client/codec';
export {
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
  InterruptedError,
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
