import type { Invariant } from '@tikv-client/workloads';

/** What a history proves to be wrong. */
export class BrokenHistory extends Error {
  override readonly name = 'BrokenHistory';
}

/** Throws `BrokenHistory` with what was found unless every promise was kept. */
export function demandKept(invariants: readonly Invariant[]): void {
  const broken = invariants.filter(({ result }) => result !== 'held');
  if (broken.length === 0) return;
  const lines = broken.flatMap(({ name, result, findings }) => [`${result}: ${name}`, ...findings]);
  throw new BrokenHistory(lines.join('\n'));
}
