import type { KeyspaceCodec } from '@tikv-client/codec';
import type { RegionCache } from '@tikv-client/region-cache';
import type { CallLimits, Clock, Logger, Random } from '@tikv-client/runtime';
import type { MinimalChannel } from '@tikv-client/transport';

/** The garbage collection operations that feeds need. */
export interface FeedGc {
  /**
   * Fetches the GC safe point. It must not come from a cache, because feeds assume that all versions after it still
   * exist.
   */
  safePoint(limits: CallLimits): Promise<bigint>;
  /** Keeps the safe point at or below `timestamp`. Rejects with `TxnAbortedByGcError` if that is too late. */
  protect(id: string, timestamp: bigint, ttlSeconds: bigint, limits: CallLimits): Promise<void>;
  /** Removes the hold that `protect` set under this id, if it exists. */
  unprotect(id: string, limits: CallLimits): Promise<void>;
}

/** The requests with which a transactional feed clears locks that keep its resolved timestamp from advancing. */
export interface FeedLocks {
  /**
   * Resolves the locks of finished and expired transactions in a range, and leaves live transactions alone. Resolves to
   * whether the range had any prewritten lock that could hold a feed back.
   */
  resolveAbandoned(
    range: { readonly start: Uint8Array; readonly end: Uint8Array },
    limits: CallLimits,
  ): Promise<boolean>;
  /**
   * Resolves to whether a key that a transaction has prewritten is still locked. If the lock is gone without a commit or
   * rollback record, the store writes a rollback record, which every feed of the region then receives.
   */
  checkPrewrite(key: Uint8Array, startTs: bigint, limits: CallLimits): Promise<boolean>;
  /**
   * Raises `max_ts` on every leader of a range, so that later 1PC and async commits there get a commit timestamp above
   * `timestamp`.
   */
  raiseMaxTs?(
    range: { readonly start: Uint8Array; readonly end: Uint8Array },
    timestamp: bigint,
    limits: CallLimits,
  ): Promise<void>;
}

/** Reads the range of a `follow` call at a timestamp, in key order. `from` replaces the start of the range. */
export type FeedScan = (
  timestamp: bigint,
  from: Uint8Array | undefined,
  signal: AbortSignal,
) => AsyncIterable<{ readonly key: Uint8Array; readonly value: Uint8Array }>;

/** Why a feed subscribes to a region again. */
export type FeedRetryReason =
  | 'notLeader'
  | 'epochNotMatch'
  | 'regionNotFound'
  | 'serverIsBusy'
  | 'congested'
  | 'duplicateRequest'
  | 'lookupFailed'
  | 'streamEnded'
  | 'silence'
  | 'unmatchedCommit';

/** Receives the events that metrics count. */
export interface FeedObserver {
  /** A batch with this many changes was delivered. */
  onBatch(changes: number): void;
  /** The feed will subscribe to a region again. */
  onRetry(reason: FeedRetryReason): void;
  /** A feed closed its streams because its buffer was full. */
  onPause(): void;
}

/** Dependencies of the feeds of one kind of data, raw or transactional. */
export interface FeedDeps {
  readonly clusterId: bigint;
  /** The API version, mode and keyspace of the keys. */
  readonly codec: KeyspaceCodec;
  /** The regions, with boundaries in the user's keys. Closing the cache fails the feeds with `ClosedError`. */
  readonly cache: RegionCache;
  /** Opens a dedicated connection to the advertised address of a store. */
  readonly connect: (address: string) => MinimalChannel;
  /** Fetches a timestamp from PD. */
  readonly getTimestamp: (limits: CallLimits) => Promise<bigint>;
  readonly gc: FeedGc;
  /**
   * Called before a feed starts and before each subscription to a region. It rejects with `InvalidArgumentError` if a
   * feed could crash a store, which ends the feed.
   */
  readonly assertSupported?: ((limits: CallLimits) => Promise<void>) | undefined;
  /** The default limit on the start of a feed and on `unprotect`, in milliseconds. */
  readonly timeoutMs: number;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly observer?: FeedObserver | undefined;
}
