// The bbolt file format, in which etcd stores its data. The file consists of B+ trees of pages, each with a header. The
// first two pages are meta pages, which point to the root trees of the last two transactions. The leaves of a root tree
// point to the buckets' trees.

/** The number that follows the header of a meta page, and identifies a bbolt file. */
export const magic = 0xed0cdaed;
export const version = 2;
export const pageHeadBytes = 16;
export const metaBytes = 64;
/** The offset of a meta page's checksum, which covers all bytes before it. */
export const checksumAt = 56;
/** The size of an element's header in a leaf or branch page. */
export const elementBytes = 16;
export const pageKinds = { branch: 1, leaf: 2, meta: 4, freeList: 16 } as const;
/** Flag of an element whose value is a bucket. */
export const isBucket = 1;

/** Computes the 64-bit FNV-1a hash. */
export function fnv1a(bytes: Uint8Array): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const byte of bytes) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash;
}
