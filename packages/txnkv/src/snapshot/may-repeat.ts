import { equalBytes } from '@tikv-client/codec';

/** Probe budget per key. Beyond it the check gives up, because the keys may have been crafted to collide. */
const stepsPerKey = 4;

/**
 * Whether two of the keys may be equal. `false` is certain. Duplicates are rare, so it compares hashes instead of
 * converting the keys to strings.
 */
export function mayRepeat(keys: readonly Uint8Array[]): boolean {
  if (keys.length < 2) return false;
  let size = 16;
  while (size < 2 * keys.length) size *= 2;
  // 0 marks a free slot. A used one holds the hash's high bits, and the key's index plus one in the low bits.
  const slots = new Int32Array(size);
  const low = size - 1;
  let steps = stepsPerKey * keys.length;
  for (let index = 0; index < keys.length; index += 1) {
    const key = keys[index] as Uint8Array;
    const hash = hashOf(key);
    let slot = hash & low;
    for (let other = slots[slot] as number; other !== 0; other = slots[slot] as number) {
      // Compare the bytes too, because among 100,000 keys two probably have the same hash.
      if (((other ^ hash) & ~low) === 0 && equalBytes(key, keys[(other & low) - 1] as Uint8Array)) return true;
      if ((steps -= 1) < 0) return true;
      slot = (slot + 1) & low;
    }
    slots[slot] = (hash & ~low) | (index + 1);
  }
  return false;
}

function hashOf(key: Uint8Array): number {
  const { length } = key;
  let hash = length;
  let index = 0;
  for (; index + 3 < length; index += 4) {
    const four =
      (key[index] as number) |
      ((key[index + 1] as number) << 8) |
      ((key[index + 2] as number) << 16) |
      ((key[index + 3] as number) << 24);
    hash = Math.imul(hash ^ four, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  for (; index < length; index += 1) hash = Math.imul(hash ^ (key[index] as number), 0x01000193);
  // murmur3's finalizer, which mixes every bit into the low bits that select the slot.
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
