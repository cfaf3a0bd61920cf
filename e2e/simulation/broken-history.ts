import type { Invariant } from '@tikv-client/workloads';

/** The error for a history that violates an invariant. */
export class BrokenHistory extends Error {
  override readonly name = 'BrokenHistory';
}

/** Throws `BrokenHistory` with the findings unless every invariant held. */
export function assertInvariants(invariants: readonly Invariant[]): void {
  const broken = invariants.filter(({ result }) => result !== 'held');
  if (broken.length === 0) return;
  const lines = broken.flatMap(({ name, result, findings }) => [`${result}: ${name}`, ...findings]);
  throw new BrokenHistory(lines.join('\n'));
}

/** Returns an invariant that has held if there are no findings. */
export function invariantOf(name: string, findings: readonly string[]): Invariant {
  const result = findings.length === 0 ? 'held' : 'violated';
  return { name, result, detail: `${findings.length} findings`, findings: findings.slice(0, 3) };
}
