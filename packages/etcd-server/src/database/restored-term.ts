/** Covers the elections between a snapshot and its restore, and all of them for a file that records no term. */
const termMargin = 1_000_000n;

/**
 * Returns the term at which a restored cluster starts. Clients such as Patroni reject a server that has the cluster ID
 * they know, and a lower term than they have seen. The revision bump is added too, so that a second restore of one file
 * with a larger bump also exceeds the terms of the first.
 */
export function restoredTerm(savedTerm: bigint | undefined, revisionBump: number): bigint {
  return (savedTerm ?? 0n) + termMargin + BigInt(revisionBump);
}
