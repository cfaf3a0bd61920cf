// Placement Driver client: leader discovery, timestamps, regions, stores, safe points.
export { createPdClient } from './create-pd-client.js';
export type { PdClientDeps } from './create-pd-client.js';
export type { Keyspace, KeyspaceState } from './keyspace.js';
export { resolvePdClientOptions } from './options.js';
export type { RegionBreakerOptions } from './region-breaker.js';
export type { PdClientOptions } from './options.js';
export type {
  AdvanceTxnSafePointResult,
  BatchScanOptions,
  GcBarrier,
  GcBarrierScope,
  GcBarriers,
  Keyspaces,
  OperatorStatus,
  PdCallOptions,
  PdClient,
  PdClientSnapshot,
  PdHealth,
  PdKeyRange,
  PdMember,
  RegionCallOptions,
  RegionInfo,
  RegionOperations,
  RegionOperator,
  RequestUnitCosts,
  ResourceGroup,
  ResourceGroupScope,
  ResourceGroups,
  SplitResult,
  TokenClient,
  TokenGrant,
  TokenRequest,
  UpdateServiceGcSafePointArgs,
} from './pd-client.js';
export type { AddressMap } from '@tikv-client/transport';
export {
  ClosedError,
  ClusterMismatchError,
  ConfigError,
  DeadlineExceededError,
  FutureTimestampError,
  PdError,
  TikvError,
  TimestampFallbackError,
} from '@tikv-client/errors';
