// The typed error tree of the TiKV client.
export { DeadlineExceededError, InterruptedError, RetriesExhaustedError, describeAttempt } from './attempts.js';
export type { DeadlineExceededFields, FailedAttempt, RetriesExhaustedFields, RetryReason } from './attempts.js';
export {
  BodyMissingError,
  ClusterMismatchError,
  PdError,
  RegionError,
  RegionUnavailableError,
  ServerError,
  StoreLimitError,
  ThrottledError,
  TimestampFallbackError,
} from './cluster-errors.js';
export type {
  PdErrorFields,
  PdErrorKind,
  RegionErrorFields,
  RegionErrorKind,
  ReplicaProblem,
  ServerErrorFields,
} from './cluster-errors.js';
export {
  AssertionFailedError,
  CommitTsTooLargeError,
  DeadlockError,
  KeyError,
  KeyExistsError,
  KeyLockedError,
  LatchConflictError,
  ReadConflictError,
  RetryableError,
  TxnAbortedError,
  TxnNotFoundError,
  WriteConflictError,
} from './key-errors.js';
export { withCallerStack, withOuterCallerStack } from './caller-stack.js';
export { checkDeps } from './check-deps.js';
export { OptionWarnings, checkConfigNames, checkNames, checkOptions } from './check-options.js';
export type { KnownNames } from './check-options.js';
export { checkTimestamp } from './check-timestamp.js';
export { DeletionBounds } from './deletion-bounds.js';
export { describeValue } from './describe-value.js';
export { isRecord } from './is-record.js';
export type {
  AssertionFailedFields,
  DeadlockEdge,
  DeadlockFields,
  KeyErrorOptions,
  KeyExistsFields,
  KeyLockedFields,
  ReadConflictFields,
  TxnNotFoundFields,
  WriteConflictFields,
  WriteConflictReason,
} from './key-errors.js';
export { redactKey, redactText } from './redact.js';
export type { RedactMode } from './redact.js';
export { TikvError } from './tikv-error.js';
export type { TikvErrorCode, TikvErrorOptions } from './tikv-error.js';
export {
  CommitTsLagError,
  FutureTimestampError,
  NestedTransactionError,
  TooLargeError,
  TxnAbortedByGcError,
} from './transaction-errors.js';
export type { TooLargeFields } from './transaction-errors.js';
export { ClosedError, ConfigError, InvalidArgumentError, UndeterminedError } from './usage-errors.js';
export type { UndeterminedTransaction } from './usage-errors.js';
export { AbortError } from './deprecated.js';
