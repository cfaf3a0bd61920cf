import type { BackoffKind } from '@tikv-client/backoff';
import type { RegionErrorKind } from '@tikv-client/errors';
import type { RegionCache } from '@tikv-client/region-cache';
import type { StoreRpc } from '@tikv-client/rpc';
import type { Clock, Random } from '@tikv-client/runtime';
import type { BurstPacer } from './burst-pacer.js';
import type { ResolvedRegionRequesterOptions } from './options.js';
import type { Contexts } from './context.js';
import type { Admission } from './interceptors/admission.js';
import type { RpcInterceptor } from './interceptors/intercepted.js';
import type { InterceptorWaits } from './interceptors/interceptor-wait.js';
import type { RequestCodec } from './codec/request-codec.js';
import type { ClusterFeatures } from './versions/cluster-features.js';

/** The part of a `StoreRpc` that a requester uses. Without `lastError`, errors do not report why a store is unreachable. */
export interface RequesterRpc extends Omit<StoreRpc, 'obstacle'>, Partial<Pick<StoreRpc, 'obstacle'>> {}

/** The components that the calls of one requester share. */
export interface RequesterParts {
  readonly cache: RegionCache;
  readonly rpc: RequesterRpc;
  readonly clock: Clock;
  readonly random: Random;
  readonly options: ResolvedRegionRequesterOptions;
  readonly contexts: Contexts;
  readonly features: ClusterFeatures;
  readonly interceptors: RpcInterceptor | undefined;
  readonly admission?: Admission | undefined;
  readonly pacer: BurstPacer;
  readonly waits: InterceptorWaits;
  readonly codec: RequestCodec | undefined;
  readonly onRequest?: ((command: string) => void) | undefined;
  readonly onRegionError: ((kind: RegionErrorKind, storeId: bigint) => void) | undefined;
  readonly onBackoff: ((kind: BackoffKind, sleptMs: number, reason: Error) => void) | undefined;
  readonly onRetried: ((retries: number) => void) | undefined;
  readonly onStaleRead: ((hit: boolean) => void) | undefined;
  /** Number of calls in progress. */
  readonly running: { calls: number };
}
