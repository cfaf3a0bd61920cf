import { copyBytes, equalBytes } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * Matches the pairs of a batch get's response to the requested keys. Stores respond in request order and omit absent
 * keys. A response in any other order is matched by key.
 */
export function alignPairs(
  keys: readonly Uint8Array[],
  pairs: readonly kvrpcpb.KvPair[],
  assign: (position: number, pair: kvrpcpb.KvPair) => void,
): void {
  let position = 0;
  for (let i = 0; i < pairs.length; i += 1) {
    const pair = pairs[i] as kvrpcpb.KvPair;
    let at = position;
    while (at < keys.length && !equalBytes(keys[at] as Uint8Array, pair.key)) at += 1;
    if (at === keys.length) {
      assignByKey(keys, pairs.slice(i), assign);
      return;
    }
    assign(at, pair);
    position = at + 1;
  }
}

function assignByKey(
  keys: readonly Uint8Array[],
  pairs: readonly kvrpcpb.KvPair[],
  assign: (position: number, pair: kvrpcpb.KvPair) => void,
): void {
  const byKey = new Map(pairs.map((pair) => [text(pair.key), pair]));
  for (const [position, key] of keys.entries()) {
    const pair = byKey.get(text(key));
    // A key may have been requested twice, and each result needs its own copy.
    if (pair !== undefined) assign(position, { ...pair, value: copyBytes(pair.value) });
  }
}

function text(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.byteLength).toString('latin1');
}
