import type { ResolvedRawClientOptions } from '../options.js';
import { isKey, keyOf, valueOf } from '../arguments/bytes.js';
import type { Bytes } from '../arguments/bytes.js';
import { checkPair, toList } from '../arguments/pairs.js';
import type { RawPutPair } from '../arguments/raw-types.js';
import { toTtl } from '../arguments/ttl.js';
import { ByteList } from './byte-list.js';
import { earlierDuplicates } from './duplicates.js';

/** Pairs of a batch, checked and copied. */
export interface PackedPairs {
  readonly keys: ByteList;
  readonly values: ByteList;
  /** Each pair's TTL in seconds, or `undefined` if none expires. */
  readonly ttls: readonly bigint[] | undefined;
  /** Whether a later pair has the same key. `undefined` if there are no duplicates. */
  readonly isOverwritten: ((index: number) => boolean) | undefined;
}

type Limits = Pick<ResolvedRawClientOptions, 'maxKeyBytes' | 'maxEntryBytes' | 'ttl'>;

/** Validates and copies the pairs. `commonTtl` applies to those without a TTL. Throws `InvalidArgumentError`. */
export function packPairs(pairs: readonly RawPutPair[], commonTtl: bigint, limits: Limits): PackedPairs {
  const { maxKeyBytes, maxEntryBytes, ttl } = limits;
  const given = toList(pairs, 'pairs');
  const keys = new ByteList(given.length);
  const values = new ByteList(given.length);
  const ttls: bigint[] = [];
  // `entries` also visits holes, which `forEach` would skip.
  for (const [i, one] of given.entries()) {
    checkPair(one, i);
    const pair: Partial<RawPutPair> = one;
    const key = keyOf(pair.key, `pairs[${i}].key`, maxKeyBytes);
    keys.push(key);
    values.push(valueOf(pair.value, `pairs[${i}].value`, key.length, maxEntryBytes));
    ttls.push(pair.ttlSeconds === undefined ? commonTtl : toTtl(pair.ttlSeconds, `pairs[${i}].ttlSeconds`, ttl));
  }
  const earlier = earlierDuplicates(keys.length, (index) => keys.at(index));
  return {
    keys,
    values,
    ttls: ttls.some((its) => its > 0n) ? ttls : undefined,
    isOverwritten: earlier === undefined ? undefined : (index) => earlier[index] === 1,
  };
}

/** Validates and copies the keys. Throws `InvalidArgumentError`. */
export function packKeys(keys: readonly Bytes[], maxKeyBytes: number): ByteList {
  const given = toList(keys, 'keys');
  const copies = new ByteList(given.length);
  for (let i = 0; i < given.length; i += 1) {
    const key = given[i];
    // Build the field name only when it may be needed for an error.
    copies.push(isKey(key, maxKeyBytes) ? key : keyOf(key, `keys[${i}]`, maxKeyBytes));
  }
  return copies;
}
