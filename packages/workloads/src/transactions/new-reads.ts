import type { Transaction } from '@tikv-client/checkers';

/**
 * Keeps only the first read-only transaction at each timestamp. A later one reads an old snapshot on purpose, so it
 * need not see the writes that completed before it began.
 */
export function newReads(history: readonly Transaction[]): Transaction[] {
  const seen = new Set<bigint>();
  return history.filter(({ outcome, startTs, commitTs }) => {
    if (outcome !== 'ok' || startTs === undefined || commitTs !== undefined) return true;
    const isNew = !seen.has(startTs);
    seen.add(startTs);
    return isNew;
  });
}
