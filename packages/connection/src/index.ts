// Connects to a TiKV cluster, for rawkv, txnkv and admin.
export type { CloseOptions } from '@tikv-client/backoff/internal';
export { connect } from './connect.js';
export type { RetryCounts } from './connection-parts.js';
export { parseConnectionUrl } from './connection-url.js';
export type { ConnectionUrlOptions } from './connection-url.js';
export type { Connection } from './connection.js';
export type { ConnectionDeps, ConnectionTelemetry, SharedDeps } from './deps.js';
export type { CheckResult, HealthOptions, StoreHealth, TikvHealth } from './health/health.js';
export type { StoreDisk } from './health/store-disk.js';
export type { HistoryProtection } from './history/history-protection.js';
export type { ApiVersion, ConnectionOptions } from './options.js';
export type { HttpGet } from './server-config/http-get.js';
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
