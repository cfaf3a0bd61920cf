import { compareBytes, copyBytes, startsWith } from '../bytes.js';
import { KeyOutOfBoundError } from '../decode-error.js';
import type { KeyRange } from '../key-range.js';
import { decodeBytes, encodeBytes } from '../memcomparable.js';
import type { KeyspaceCodec } from './keyspace-codec.js';
import { keyspaceEnd, keyspacePrefix } from './keyspace-prefix.js';
import type { KeyMode } from './keyspace-prefix.js';

const empty = new Uint8Array();

/**
 * Creates the API v2 codec. Every key has its keyspace's prefix, and region boundaries are memcomparable in both modes.
 */
export function createCodecV2(mode: KeyMode, keyspaceId: number): KeyspaceCodec {
  const prefix = keyspacePrefix(mode, keyspaceId);
  const end = keyspaceEnd(prefix);

  const encodeKey = (key: Uint8Array): Uint8Array => {
    const encoded = new Uint8Array(prefix.length + key.length);
    encoded.set(prefix, 0);
    encoded.set(key, prefix.length);
    return encoded;
  };

  const decodeKey = (encoded: Uint8Array) => {
    if (encoded.length === 0) return encoded;
    if (!startsWith(encoded, prefix)) throw new KeyOutOfBoundError();
    return encoded.subarray(prefix.length);
  };

  const encodeEnd = (endKey: Uint8Array) => (endKey.length === 0 ? copyBytes(end) : encodeKey(endKey));

  const encodeRange = ({ startKey, endKey }: KeyRange, reverse = false): KeyRange =>
    reverse
      ? { startKey: encodeEnd(startKey), endKey: encodeKey(endKey) }
      : { startKey: encodeKey(startKey), endKey: encodeEnd(endKey) };

  const withinKeyspace = (key: Uint8Array) => (startsWith(key, prefix) ? key.subarray(prefix.length) : empty);

  const decodeRange = ({ startKey, endKey }: KeyRange): KeyRange => {
    const behind = compareBytes(startKey, end) >= 0;
    const before = endKey.length > 0 && compareBytes(endKey, prefix) <= 0;
    if (behind || before) throw new KeyOutOfBoundError();
    return { startKey: withinKeyspace(startKey), endKey: withinKeyspace(endKey) };
  };

  return {
    apiVersion: 'v2',
    mode,
    keyspaceId,
    get prefix() {
      return copyBytes(prefix);
    },
    encodeKey,
    decodeKey,
    encodeRange,
    decodeRange,
    encodeRegionKey: (key) => encodeBytes(encodeKey(key)),
    decodeRegionKey: (encoded) => decodeKey(decodeBytes(encoded).value),
    encodeRegionRange: (range) => {
      const { startKey, endKey } = encodeRange(range);
      return { startKey: encodeBytes(startKey), endKey: encodeBytes(endKey) };
    },
    decodeRegionRange: ({ startKey, endKey }) =>
      decodeRange({ startKey: decodeBoundary(startKey), endKey: decodeBoundary(endKey) }),
    decodeBucketKeys: (keys) => decodeBuckets(keys.map(decodeBoundary), prefix, end),
  };
}

/** PD leaves the outermost boundaries empty and unencoded. */
function decodeBoundary(encoded: Uint8Array): Uint8Array {
  return encoded.length === 0 ? encoded : decodeBytes(encoded).value;
}

function decodeBuckets(boundaries: readonly Uint8Array[], prefix: Uint8Array, end: Uint8Array): Uint8Array[] {
  const inside: Uint8Array[] = [];
  for (const [i, boundary] of boundaries.entries()) {
    if (i === 0 && compareBytes(boundary, prefix) < 0) {
      inside.push(empty);
    } else if (i === boundaries.length - 1 && (boundary.length === 0 || compareBytes(boundary, end) >= 0)) {
      inside.push(empty);
    } else if (startsWith(boundary, prefix)) {
      const key = boundary.subarray(prefix.length);
      // If the region begins before the keyspace, the keyspace's start has already been added.
      if (key.length > 0 || inside[0]?.length !== 0) inside.push(key);
    }
  }
  return inside;
}
