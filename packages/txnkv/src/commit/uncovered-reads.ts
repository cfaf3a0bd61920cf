import { textOf } from '../arguments/bytes.js';
import type { ReadSet, Reads } from '../state/read-set.js';
import type { MutationPlan } from './mutation-plan.js';
import { leavesLock } from './mutation-plan.js';

/**
 * The reads that a commit must validate, or `undefined` if there are none. A transaction that locks nothing takes effect
 * at its start timestamp. A mutation that leaves a lock covers a point read of its key, because the prewrite checks for
 * commits since the start timestamp, and the lock excludes later ones.
 */
export function uncoveredReads(readSet: ReadSet | undefined, { mutations, primary }: MutationPlan): Reads | undefined {
  if (readSet === undefined || primary < 0) return undefined;
  const reads = readSet.take();
  for (const mutation of mutations) {
    const key = textOf(mutation.key);
    if (leavesLock(mutation)) reads.points.delete(key);
    // An insert that was deleted again has read that the key is absent.
    else if (!reads.points.has(key)) reads.points.set(key, undefined);
  }
  return reads.points.size + reads.ranges.length > 0 ? reads : undefined;
}
