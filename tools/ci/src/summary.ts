import type { Counts, Result } from './run-parts.js';

/**
 * Returns a line for each part, then for each waiver and failure, and the totals. With `isStrict`, a skipped part is
 * a failure.
 */
export function summarize(results: readonly Result[], isStrict: boolean): { lines: string[]; totals: Counts } {
  const having = (wanted: Result['state']): Result[] => results.filter(({ state }) => state === wanted);
  const unwaived = isStrict ? having('skipped') : [];
  const total = (count: keyof Counts): number => results.reduce((sum, result) => sum + result[count], 0);
  const lines = [
    ...results.map(
      ({ name, state, seconds, passed, failed, skipped }) =>
        `${name.padEnd(24)}${state.padEnd(8)}${String(seconds).padStart(6)} s   (passed: ${passed}, failed: ${failed}, skipped: ${skipped})`,
    ),
    ...having('waived').map(({ name, reason }) => `WAIVED ${name}: ${reason}`),
    ...unwaived.map(
      ({ name }) => `FAILED ${name}: it was skipped. Supply what it needs, or pass --waive '${name}=REASON'.`,
    ),
    ...having('failed').map(({ name }) => `FAILED ${name}`),
  ];
  return {
    lines,
    totals: { passed: total('passed'), failed: total('failed') + unwaived.length, skipped: total('skipped') },
  };
}
