import type { KeyMode } from '@tikv-client/workloads';

/**
 * The prefix of every key in a keyspace: a letter for the mode and the keyspace ID in three bytes. It is empty without
 * a keyspace.
 */
export function wirePrefix(mode: KeyMode, keyspaceId: number | undefined): Uint8Array {
  if (keyspaceId === undefined) return new Uint8Array(0);
  const letter = (mode === 'raw' ? 'r' : 'x').charCodeAt(0);
  return Uint8Array.of(letter, (keyspaceId >>> 16) & 0xff, (keyspaceId >>> 8) & 0xff, keyspaceId & 0xff);
}

/**
 * A key as it appears in region boundaries: unchanged for raw keys under API version 1, and otherwise memcomparable.
 */
export function boundaryKey(mode: KeyMode, keyspaceId: number | undefined, key: Uint8Array): Uint8Array {
  if (mode === 'raw' && keyspaceId === undefined) return key;
  return memcomparable(Buffer.concat([wirePrefix(mode, keyspaceId), key]));
}

/**
 * Zero-padded groups of eight bytes, each followed by 255 minus its padding. This preserves order, and no key is a
 * prefix of another.
 */
function memcomparable(key: Uint8Array): Uint8Array {
  const groups = Math.floor(key.length / 8) + 1;
  const encoded = new Uint8Array(groups * 9);
  for (let group = 0; group < groups; group++) {
    const part = key.subarray(group * 8, group * 8 + 8);
    encoded.set(part, group * 9);
    encoded[group * 9 + 8] = 0xff - (8 - part.length);
  }
  return encoded;
}
