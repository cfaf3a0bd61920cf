import type { KeyRange } from '../key-range.js';
import type { ApiVersion, KeyMode } from './keyspace-prefix.js';

/**
 * Maps user keys to and from wire keys, for one API version, mode and keyspace. A *region key* is the form of region
 * boundaries in PD and in region errors. Decoders throw `DecodeError` for malformed bytes, and `KeyOutOfBoundError` for
 * keys outside the keyspace.
 */
export interface KeyspaceCodec {
  readonly apiVersion: ApiVersion;
  readonly mode: KeyMode;
  /** The keyspace id to send in requests, or `nullKeyspaceId` without a keyspace. */
  readonly keyspaceId: number;
  /** The prefix of every encoded key. Empty under API v1. */
  readonly prefix: Uint8Array;

  encodeKey(key: Uint8Array): Uint8Array;
  /** Removes the prefix. The result is a view of `encoded`, or `encoded` itself if there is no prefix. */
  decodeKey(encoded: Uint8Array): Uint8Array;
  /**
   * Encodes a range. An empty end becomes the end of the keyspace. Set `reverse` if `startKey` is above `endKey`, as in
   * a reverse scan.
   */
  encodeRange(range: KeyRange, reverse?: boolean): KeyRange;
  /** Decodes a range and clips it to the keyspace. A bound outside the keyspace becomes empty. */
  decodeRange(encoded: KeyRange): KeyRange;

  encodeRegionKey(key: Uint8Array): Uint8Array;
  decodeRegionKey(encoded: Uint8Array): Uint8Array;
  encodeRegionRange(range: KeyRange): KeyRange;
  decodeRegionRange(encoded: KeyRange): KeyRange;
  /**
   * Decodes a region's bucket boundaries. Boundaries outside the keyspace are dropped, except that the first and the
   * last become empty (unbounded).
   */
  decodeBucketKeys(keys: readonly Uint8Array[]): Uint8Array[];
}
