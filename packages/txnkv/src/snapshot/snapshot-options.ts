import type { OwnedBytes } from '@tikv-client/codec';
import type { SendOptions } from '@tikv-client/region-request';
import type { CallOptions } from '@tikv-client/runtime';
import type { RequestSettings } from '../request/request-settings.js';

/** Which replicas may serve a read. */
export interface ReplicaChoice {
  /** Which replica serves a read: `leader`, `follower`, `mixed`, `learner` or `preferLeader`. @default 'leader' */
  readonly replicaRead?: SendOptions['replicaRead'];
  /**
   * Prefers replicas on stores that have all these labels, such as `{ zone: 'east' }`. It has no effect on leader
   * reads.
   */
  readonly matchLabels?: Readonly<Record<string, string>> | undefined;
  /**
   * A store rejects a read that would queue for longer than this many milliseconds, and another replica serves it. If
   * all are that busy, the leader does. Use it when load is uneven. 1 to 4,294,967,295. It has no effect on stale
   * reads.
   * @default none
   */
  readonly busyThresholdMs?: number | undefined;
}

/** The isolation level of a snapshot. */
export type Isolation = 'SI' | 'RC' | 'RCCheckTS';

/** Options that control how a snapshot reads. */
export interface SnapshotOptions extends RequestSettings, ReplicaChoice {
  /**
   * `SI` is snapshot isolation. `RC` reads the latest committed version below the timestamp and ignores locks.
   * `RCCheckTS` rejects a read with `WriteConflictError` (reason `rcCheckTs`) if the key has changed since the
   * timestamp or is locked for a change. With `maxAgeMs`, that saves a request to PD without missing a commit.
   * `RCCheckTS` reads only from leaders and caches nothing.
   * @default 'SI'
   */
  readonly isolation?: Isolation | undefined;
  /**
   * Chooses the replicas for each get or batch-get request, given its number of keys. Stale reads do not call it. An
   * exception fails the read, and an invalid result fails it with `InvalidArgumentError`.
   * @default the snapshot's own choice
   */
  readonly replicaReadAdjuster?: ((keys: number) => ReplicaChoice | undefined) | undefined;
  /**
   * Lets the nearest replica (see `matchLabels`) serve a read if its safe timestamp has reached the snapshot's
   * timestamp. Otherwise the leader serves the read. Use it with a past timestamp or `stalenessMs`.
   * @default false
   */
  readonly staleRead?: boolean | undefined;
  /**
   * Timeout of one attempt of a read or scan page, in milliseconds, at least 1. Below 30 s, the next replica is tried
   * without a backoff, which bounds the delay that a slow store causes.
   * @default the client's `attemptTimeoutMs`, with backoff between replicas
   */
  readonly attemptTimeoutMs?: number | undefined;
  /** Scans omit the values. @default false */
  readonly keyOnly?: boolean | undefined;
  /** Stores do not add the blocks that they read to their block caches. @default false */
  readonly notFillCache?: boolean | undefined;
  /** Groups requests for the stores' schedulers. @default 0n */
  readonly taskId?: bigint | undefined;
  /** Caches values for repeated reads. @default true */
  readonly cache?: boolean | undefined;
}

/** Options of the reads of a transaction. */
export interface TxnReadOptions extends CallOptions {
  /**
   * `false` exempts this read from the validation of a serializable transaction, so a later change to its result is no
   * conflict. It has no effect under snapshot isolation.
   * @default true
   */
  readonly validate?: boolean | undefined;
}

/** Options of the scan iterators of snapshots and transactions. */
export interface SnapshotIterateOptions extends TxnReadOptions {
  /** Omits the values. @default the snapshot's */
  readonly keyOnly?: boolean | undefined;
  /** Maximum number of pairs, at least 1. @default all */
  readonly limit?: number | undefined;
}

/** Options of `scan` and `reverseScan` in snapshots and transactions. */
export interface SnapshotScanOptions extends SnapshotIterateOptions {
  /** Maximum number of pairs, from 1 to the client's `maxScanLimit`. @default maxScanLimit */
  readonly limit?: number | undefined;
}

/** A key and its value, as scans return them. */
export interface TxnPair {
  readonly key: OwnedBytes;
  /** Empty for key-only scans. */
  readonly value: OwnedBytes;
}

/** A value and its commit timestamp. */
export interface ValueEntry {
  readonly value: OwnedBytes;
  readonly commitTs: bigint;
}
