// Sends a request to the region that owns a key: locates the region, selects a replica, and retries with backoff.
export { regroup } from './region-message.js';
export type { ReadResponse, RegionRequest, RegionResponse, Regroup, RequestFor } from './region-message.js';
export { areInterceptors, interceptorsWanted } from './interceptors/intercepted.js';
export type { RpcInterceptor } from './interceptors/intercepted.js';
export type { RequestCodec } from './codec/request-codec.js';
export type { Admission } from './interceptors/admission.js';
export type { Permit, RpcCall, RpcTarget } from './interceptors/rpc-call.js';
export { metricPrefix } from './interceptors/metrics.js';
export { observeGauges } from './interceptors/observed-gauges.js';
export type { GaugeSources } from './interceptors/observed-gauges.js';
export { RequestStats } from './interceptors/request-stats.js';
export type { CommandStats, RequestStatsSnapshot, SlowestAttempt } from './interceptors/request-stats.js';
export { meanOf } from './interceptors/store-work.js';
export type { PoolMeasure, PoolWork, StoreWork } from './interceptors/store-work.js';
export { traceFlags } from './send-options.js';
export { codecLoader } from './codec/codec-loader.js';
export { createRequestCodec } from './codec/create-request-codec.js';
export { attemptTimeout, longestAttemptMs } from './decide/attempt-timeout.js';
export { resolveRegionRequesterOptions } from './options.js';
export type { RegionRequesterOptions, ResolvedRegionRequesterOptions } from './options.js';
export { RegionRequester, createRegionRequester } from './region-requester.js';
export type { RegionRequesterDeps } from './region-requester.js';
export type { RequestGate } from './send-options.js';
export type { ContextFields, SendOptions } from './send-options.js';
export type { BatchContext, ShardJob } from './shard/shard-job.js';
export type { FeatureName, StoreFeatures } from './versions/store-features.js';
export {
  BodyMissingError,
  ClosedError,
  ConfigError,
  DeadlineExceededError,
  InterruptedError,
  InvalidArgumentError,
  PdError,
  RegionError,
  RegionUnavailableError,
  RetriesExhaustedError,
  ServerError,
  StoreLimitError,
  TikvError,
  UndeterminedError,
} from '@tikv-client/errors';
