import type { Transaction } from '@tikv-client/checkers';

/** Drops repeated reads of a timestamp that was already read, because they imply nothing about real-time order. */
export function newReads(history: readonly Transaction[]): Transaction[] {
  const seen = new Set<bigint>();
  return history.filter(({ outcome, startTs, commitTs }) => {
    if (outcome !== 'ok' || startTs === undefined || commitTs !== undefined) return true;
    const isNew = !seen.has(startTs);
    seen.add(startTs);
    return isNew;
  });
}
