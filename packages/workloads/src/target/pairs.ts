import type { Pair } from './raw-target.js';

/** Pairs keys with their values, omitting keys that have none. */
export function pairsOf(keys: readonly Uint8Array[], values: ReadonlyArray<Uint8Array | undefined>): Pair[] {
  return keys.flatMap((key, at) => {
    const value = values[at];
    return value === undefined ? [] : [{ key, value }];
  });
}
