import type { FeedSource } from '@tikv-client/change-feed';
import type { DeletionBounds } from '@tikv-client/errors';
import type { CallLimits, Clock, Logger, Random } from '@tikv-client/runtime';
import type { SplitRegions } from '../commit/split-first.js';
import type { TxnKeyspace } from '../gc/collect-garbage.js';
import type { BroadcastStatus } from '../pipelined/pipelined-writes.js';
import type { ObserveWork } from '../request/observed-work.js';
import type { TxnRequester } from '../request/txn-requester.js';
import type { ReadHold } from '../snapshot/components.js';
import type { SafePointSource } from '../snapshot/safe-point.js';
import type { TimestampOracle } from '../timestamp/timestamp-oracle.js';

/** Dependencies of `createTxnClient`. */
export interface TxnClientDeps {
  /** A requester in mode `'txn'`, in which region boundaries are memcomparable. */
  readonly requester: TxnRequester;
  readonly oracle: TimestampOracle;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Source of the safe point, below which reads are rejected. Without it, the client does not check. */
  readonly safePoint?: SafePointSource | undefined;
  /** Called with the timestamp of each new transaction and snapshot, so that garbage collection can wait for them. */
  readonly holdRead?: ((timestamp: bigint) => ReadHold) | undefined;
  /** Broadcasts the status of a large transaction to all stores. Without it, readers check its primary key. */
  readonly broadcastStatus?: BroadcastStatus | undefined;
  /** Splits regions before a very large commit. Without it, no region is split. */
  readonly splitRegions?: SplitRegions | undefined;
  /**
   * Throws if a request for shared locks would crash a store.
   * @deprecated Use `requester.features`, which the standard requester has.
   */
  readonly demandSharedLocks?: ((limits: CallLimits) => Promise<void>) | undefined;
  /**
   * Throws if a store lacks pipelined transactions.
   * @deprecated Use `requester.features`, which the standard requester has.
   */
  readonly demandPipelining?: ((limits: CallLimits) => Promise<void>) | undefined;
  /**
   * Whether all stores can take fair locks safely.
   * @deprecated Use `requester.features`, which the standard requester has.
   */
  readonly allowsFairLocks?: ((limits: CallLimits) => Promise<boolean>) | undefined;
  /** The keyspace of the requester, under API v2. */
  readonly keyspace?: TxnKeyspace | undefined;
  /** Wraps the calls of transactions and snapshots, and their multi-request work, for metrics and tracing. */
  readonly observe?: ObserveWork | undefined;
  /** Opens change feeds. Without it, `watch` rejects with `ConfigError`. */
  readonly feeds?: FeedSource | undefined;
  /** Checks the ranges of deletions. @default a warning for a bound that is `undefined` */
  readonly deletionBounds?: DeletionBounds | undefined;
  /** Rejects unless the stores run the requester's API version. It is called before a safe point is moved. */
  readonly confirmApiVersion?: ((limits: CallLimits) => Promise<void>) | undefined;
}
