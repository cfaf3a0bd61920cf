import type { SendOptions } from '@tikv-client/region-request';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from './bytes.js';

/** Settings of every raw call. */
export interface RawCallOptions extends CallOptions {
  /** Column family of this call; see `RawClientOptions.columnFamily`. @default the client's */
  readonly columnFamily?: string | undefined;
}

/** Settings of reads. */
export interface RawReadOptions extends RawCallOptions {
  /**
   * Which replica answers: `follower` (the leader as the last resort), `mixed` (any), `learner`, `preferLeader` (the leader unless its
   * store is slow). Others than the leader ask it how far the log is, so they show no less. @default 'leader'
   */
  readonly replicaRead?: SendOptions['replicaRead'];
  /** Replicas on stores with all these labels are preferred, where not only the leader answers. */
  readonly matchLabels?: Readonly<Record<string, string>> | undefined;
}

export interface RawPutOptions extends RawCallOptions {
  /** Seconds after which the key is gone, or up to one second earlier, as stores count whole ones; 0: never. Needs API v1ttl or v2. @default 0 */
  readonly ttlSeconds?: number | bigint | undefined;
}

/** A pair to be written. Its own `ttlSeconds` goes before that of the call. */
export interface RawPutPair {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly ttlSeconds?: number | bigint | undefined;
}

export interface RawPair {
  readonly key: Uint8Array;
  /** Empty for key-only scans. */
  readonly value: Uint8Array;
}

export interface RawIterateOptions extends RawReadOptions {
  /** Leaves the values out. @default false */
  readonly keyOnly?: boolean | undefined;
  /** Most pairs to return, at least 1. @default all */
  readonly limit?: number | undefined;
}

export interface RawScanOptions extends RawIterateOptions {
  /** Most pairs to return, 1 to the client's `maxScanLimit`. @default maxScanLimit */
  readonly limit?: number | undefined;
}

export interface RawCompareAndSwap {
  /** The value that the key must have; undefined: the key must be absent. */
  readonly previous: Bytes | undefined;
  readonly value: Bytes;
}

export interface RawCompareAndSwapResult {
  readonly swapped: boolean;
  /** The value before the call, whether or not it was swapped; undefined: the key was absent. */
  readonly previous: Uint8Array | undefined;
}

/** Sums over all live pairs of a range. */
export interface RawChecksum {
  /** XOR of the CRC-64/XZ of each key followed by its value. */
  readonly crc64Xor: bigint;
  readonly totalKvs: bigint;
  readonly totalBytes: bigint;
}
