import type { OwnedBytes } from '@tikv-client/codec';
import type { SendOptions } from '@tikv-client/region-request';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from './bytes.js';

/** Options of every raw call. */
export interface RawCallOptions extends CallOptions {
  /** Column family of this call; see `RawClientOptions.columnFamily`. @default the client's */
  readonly columnFamily?: string | undefined;
}

/** Options of raw reads. */
export interface RawReadOptions extends RawCallOptions {
  /**
   * Which replica serves the read: `leader`, `follower` (with the leader as the last resort), `mixed` (any), `learner`,
   * or `preferLeader` (the leader unless its store is slow). Other replicas first get a read index from the leader, so
   * their results are equally fresh.
   * @default 'leader'
   */
  readonly replicaRead?: SendOptions['replicaRead'];
  /** Prefers replicas on stores that have all these labels. It has no effect on leader reads. */
  readonly matchLabels?: Readonly<Record<string, string>> | undefined;
}

/** Options of raw writes. */
export interface RawPutOptions extends RawCallOptions {
  /**
   * Seconds until the key expires, or 0 for never. Stores count whole seconds, so it can expire up to one second early.
   * Needs API v1ttl or v2.
   * @default 0
   */
  readonly ttlSeconds?: number | bigint | undefined;
}

/** A pair to write. Its `ttlSeconds` overrides that of the call. */
export interface RawPutPair {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly ttlSeconds?: number | bigint | undefined;
}

/** A key and its value, as scans return them. */
export interface RawPair {
  readonly key: OwnedBytes;
  /** Empty for key-only scans. */
  readonly value: OwnedBytes;
}

/** Options of the raw scan iterators. */
export interface RawIterateOptions extends RawReadOptions {
  /** Omits the values. @default false */
  readonly keyOnly?: boolean | undefined;
  /** Maximum number of pairs, at least 1. @default all */
  readonly limit?: number | undefined;
}

/** Options of `scan`, `reverseScan` and `batchScan`. */
export interface RawScanOptions extends RawIterateOptions {
  /** Maximum number of pairs, from 1 to the client's `maxScanLimit`. @default maxScanLimit */
  readonly limit?: number | undefined;
}

/** The expected and the new value of a compare-and-swap. */
export interface RawCompareAndSwap {
  /** The value that the key must have, or `undefined` if the key must be absent. */
  readonly previous: Bytes | undefined;
  readonly value: Bytes;
}

/** Result of a compare-and-swap. */
export interface RawCompareAndSwapResult {
  readonly swapped: boolean;
  /** The value before the call, whether or not it was swapped. `undefined` if the key was absent. */
  readonly previous: OwnedBytes | undefined;
}

/** Checksum and totals of the live pairs in a range. */
export interface RawChecksum {
  /** XOR of the CRC-64/XZ of each key followed by its value. */
  readonly crc64Xor: bigint;
  readonly totalKvs: bigint;
  readonly totalBytes: bigint;
}
