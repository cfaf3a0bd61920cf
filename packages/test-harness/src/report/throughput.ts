import type { WorkloadResult } from '../run/result.js';

/**
 * Returns the calls per second for each point of a workload's timeline. An interval that ends after the load has no
 * rate: its clients had stopped making calls, so it would show a drop that the cluster did not have.
 */
export function throughputOf(row: WorkloadResult): (number | null)[] {
  const { timeline, stretchMs, seconds, loadSeconds = seconds } = row;
  const rates = timeline.map(({ atMs, operations }) =>
    atMs + stretchMs <= loadSeconds * 1000 ? (operations * 1000) / stretchMs : null,
  );
  // The load was shorter than one interval.
  if (rates[0] === null) rates[0] = row.operationsPerSecond;
  return rates;
}
