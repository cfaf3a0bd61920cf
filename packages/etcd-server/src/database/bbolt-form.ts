/*
 * The form of a file of bbolt, in which etcd keeps its data: pages, each with a head, that make up trees. The first two name the tree of the
 * newest transactions, whose leaves name the trees of the buckets.
 */

export const magic = 0xed0cdaed;
export const version = 2;
export const pageHeadBytes = 16;
export const metaBytes = 64;
/** Where the checksum of a meta page stands, behind all that it covers. */
export const checksumAt = 56;
/** What each pair and each child of a page has at its beginning. */
export const elementBytes = 16;
export const pageKinds = { branch: 1, leaf: 2, meta: 4, freeList: 16 } as const;
/** Flag of an element whose value is a bucket. */
export const isBucket = 1;

/** The 64 bits of FNV-1a. */
export function fnv1a(bytes: Uint8Array): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const byte of bytes) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash;
}
