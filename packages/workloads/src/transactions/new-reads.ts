import type { Transaction } from '@tikv-client/checkers';

/** Without the second looks at a moment that has been looked at before: they say nothing of the time at which they were made. */
export function newReads(history: readonly Transaction[]): Transaction[] {
  const seen = new Set<bigint>();
  return history.filter(({ outcome, startTs, commitTs }) => {
    if (outcome !== 'ok' || startTs === undefined || commitTs !== undefined) return true;
    const isNew = !seen.has(startTs);
    seen.add(startTs);
    return isNew;
  });
}
