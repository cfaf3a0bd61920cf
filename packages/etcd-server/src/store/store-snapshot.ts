import { storeFamilies } from './store-space.js';
import type { SpaceSnapshot, StoreFamily, StoreSpace } from './store-space.js';

/** The first bytes of a snapshot, which identify the format and its version. */
export const snapshotHead: Buffer = Buffer.from('tikv-client etcd store 1\n');
/**
 * The size of a chunk. It is large because an engine on disk reads ahead, and discards the extra data at the end of
 * each chunk.
 */
const chunkBytes = 1024 * 1024;
/** The maximum number of pairs in a chunk. The objects of tiny pairs take much more memory than their bytes. */
const chunkPairs = 2_000;
const pairHeadBytes = 9;

export interface StoredPair {
  readonly family: StoreFamily;
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** Iterates over all pairs by column family and key, one chunk per event-loop iteration. */
export async function* pairsOf(
  snapshot: SpaceSnapshot,
  nextTurn: () => Promise<void>,
): AsyncGenerator<readonly StoredPair[]> {
  for (const family of storeFamilies) {
    let start: Uint8Array | undefined = new Uint8Array(0);
    while (start !== undefined) {
      const pairs: StoredPair[] = [];
      let bytes = 0;
      let next: Uint8Array | undefined;
      await snapshot.iterate({ family, start }, (key, value) => {
        if (bytes >= chunkBytes || pairs.length >= chunkPairs) {
          next = key;
          return false;
        }
        pairs.push({ family, key, value });
        bytes += pairHeadBytes + key.length + value.length;
        return true;
      });
      if (pairs.length > 0) yield pairs;
      start = next;
      if (start !== undefined) await nextTurn();
    }
  }
}

/** Encodes all pairs as a snapshot, one chunk per event-loop iteration. */
export async function* writeSnapshot(
  snapshot: SpaceSnapshot,
  nextTurn: () => Promise<void>,
): AsyncGenerator<Uint8Array> {
  yield snapshotHead;
  for await (const pairs of pairsOf(snapshot, nextTurn)) yield writePairs(pairs);
}

/** Encodes pairs in the snapshot format. */
export function writePairs(pairs: readonly StoredPair[]): Uint8Array {
  let length = 0;
  for (const { key, value } of pairs) length += pairHeadBytes + key.length + value.length;
  const bytes = Buffer.allocUnsafe(length);
  let at = 0;
  for (const { family, key, value } of pairs) {
    bytes[at] = storeFamilies.indexOf(family);
    bytes.writeUInt32LE(key.length, at + 1);
    bytes.writeUInt32LE(value.length, at + 5);
    bytes.set(key, at + pairHeadBytes);
    bytes.set(value, at + pairHeadBytes + key.length);
    at += pairHeadBytes + key.length + value.length;
  }
  return bytes;
}

/**
 * Decodes the output of `writeSnapshot` into batches of pairs. Chunks may be split anywhere, and trailing zero padding
 * is allowed. Throws for another format or a truncated snapshot.
 */
export async function* readSnapshot(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<readonly StoredPair[]> {
  let rest: Buffer = Buffer.alloc(0);
  let begun = false;
  for await (const chunk of chunks) {
    rest = rest.length === 0 ? Buffer.from(chunk) : Buffer.concat([rest, chunk]);
    if (!begun) {
      if (rest.length < snapshotHead.length) continue;
      if (!rest.subarray(0, snapshotHead.length).equals(snapshotHead)) {
        throw new Error('this is not a snapshot of an etcd store in format 1');
      }
      rest = rest.subarray(snapshotHead.length);
      begun = true;
    }
    const pairs: StoredPair[] = [];
    rest = rest.subarray(takePairs(rest, pairs));
    if (pairs.length > 0) yield pairs;
  }
  if (!begun || rest.some((byte) => byte !== 0)) throw new Error('the store snapshot is truncated');
}

/**
 * Replaces the contents of `space` with a snapshot. If the snapshot cannot be read, or if `check` throws after a
 * batch, it leaves `space` empty.
 */
export async function fillFromSnapshot(
  space: StoreSpace,
  chunks: AsyncIterable<Uint8Array>,
  check: () => void,
): Promise<void> {
  await space.clear();
  try {
    for await (const pairs of readSnapshot(chunks)) {
      const batch = space.batch();
      for (const { family, key, value } of pairs) batch.put(family, key, value);
      await space.write(batch);
      check();
    }
  } catch (error) {
    await space.clear();
    throw error;
  }
}

/** Decodes the complete pairs, and returns the number of bytes consumed. */
function takePairs(bytes: Buffer, into: StoredPair[]): number {
  let at = 0;
  while (bytes.length - at >= pairHeadBytes) {
    const family = storeFamilies[bytes[at]!];
    if (family === undefined) throw new Error(`the store snapshot contains an unknown column family ${bytes[at]}`);
    const keyBytes = bytes.readUInt32LE(at + 1);
    // Keys are never empty, so this is padding.
    if (keyBytes === 0) break;
    const keyEnd = at + pairHeadBytes + keyBytes;
    const valueEnd = keyEnd + bytes.readUInt32LE(at + 5);
    if (valueEnd > bytes.length) break;
    // Copies: a small pair must not keep a whole chunk alive.
    into.push({
      family,
      key: Uint8Array.prototype.slice.call(bytes, at + pairHeadBytes, keyEnd),
      value: Uint8Array.prototype.slice.call(bytes, keyEnd, valueEnd),
    });
    at = valueEnd;
  }
  return at;
}
