import type { kvrpcpb } from '@tikv-client/kvproto';
import type { KeyBounds } from '../arguments/key-bounds.js';

/**
 * Sorts above every transactional key, which has at most 7,279 bytes. An empty end key would not work: a store encodes
 * it, which makes it the lowest key.
 */
const beyondAllKeys = new Uint8Array(8192).fill(0xff);

/** KvDeleteRange: deletes all versions of all keys. With `notifyOnly`, stores prepare for that but delete nothing. */
export function deleteRangeRequest({ start, end }: KeyBounds, notifyOnly: boolean): kvrpcpb.DeleteRangeRequest {
  return { context: undefined, startKey: start, endKey: end.length === 0 ? beyondAllKeys : end, notifyOnly };
}
