import type { CallLimits } from '@tikv-client/runtime';
import type { LockComponents } from '../lock/components.js';
import type { LockResolver } from '../lock/lock-resolver.js';
import type { SafePoint } from './safe-point.js';
import type { BorrowedTimestamps, StartTsCheck } from './start-ts-check.js';

/** What snapshots read with; transactions too. */
export interface ReadComponents extends LockComponents {
  readonly resolver: LockResolver;
  readonly safePoint: SafePoint;
  readonly borrowed?: BorrowedTimestamps | undefined;
  /** Set for a transaction whose start timestamp the caller chose. */
  readonly startTsCheck?: StartTsCheck | undefined;
  /** Throws where a store would not survive a request for shared locks; undefined: all stores know them. */
  readonly demandSharedLocks?: ((limits: CallLimits) => Promise<void>) | undefined;
}
