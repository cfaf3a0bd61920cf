import { kvrpcpb } from '@tikv-client/kvproto';
import { textOf } from '../arguments/bytes.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { boundsContain } from '../arguments/key-bounds.js';
import type { RangeRead, Reads } from '../state/read-set.js';

const { Op } = kvrpcpb;

/**
 * Returns the scanned range around `key` if the transaction's own mutations change that scan's result. Such transactions
 * exclude each other. Those that only read a range do not, even if one write has made them all fail.
 */
export function contendedRange(
  { ranges }: Reads,
  mutations: readonly kvrpcpb.Mutation[],
  key: Uint8Array,
): KeyBounds | undefined {
  const scan = ranges.find(({ bounds }) => boundsContain(bounds, key))?.scan;
  if (scan === undefined || !ranges.some((page) => page.scan === scan && changes(mutations, page))) return undefined;
  return scan.range;
}

function changes(mutations: readonly kvrpcpb.Mutation[], { scan, bounds, entries }: RangeRead): boolean {
  const found = new Map(entries);
  return mutations.some(({ op, key }) => {
    if (!boundsContain(bounds, key)) return false;
    const exists = found.has(textOf(key));
    return op === Op.Del ? exists : (op === Op.Put || op === Op.Insert) && !(scan.keyOnly && exists);
  });
}
