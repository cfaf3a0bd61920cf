import type { FeedLocks, FeedSource } from '@tikv-client/change-feed';
import type { RpcInterceptor } from '@tikv-client/region-request';
import type { LockComponents } from '../lock/components.js';
import type { LockResolver } from '../lock/lock-resolver.js';
import type { SafePoint } from './safe-point.js';
import type { BorrowedTimestamps, StartTsCheck } from './start-ts-check.js';

/**
 * Marks a timestamp as in use, so that the client's MVCC garbage collector does not pass it. The hold lasts until it is
 * released or this object becomes unreachable.
 */
export interface ReadHold {
  /** Ends the hold. Further calls have no effect. */
  release(): void;
}

/** The components that snapshots and transactions read with. */
export interface ReadComponents extends LockComponents {
  readonly resolver: LockResolver;
  readonly safePoint: SafePoint;
  /** Wraps the attempts of stale reads. */
  readonly staleReadGuard?: RpcInterceptor | undefined;
  readonly holdRead?: ((timestamp: bigint) => ReadHold) | undefined;
  readonly feeds?: FeedSource | undefined;
  readonly feedLocks?: FeedLocks | undefined;
  readonly borrowed?: BorrowedTimestamps | undefined;
  /** Set for a transaction whose start timestamp the caller chose. */
  readonly startTsCheck?: StartTsCheck | undefined;
}
