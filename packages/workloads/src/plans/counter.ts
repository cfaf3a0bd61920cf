import type { Operation } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';

/** An amount to add, or a read of the sum. */
export type CounterCall = number | 'read';

/**
 * Checks that every read of the counter is within the possible range. Added amounts are positive. An addition with an
 * unknown outcome may or may not be included in the sum.
 */
export function checkCounter(operations: readonly Operation<CounterCall, number>[]): Invariant {
  const findings: string[] = [];
  let reads = 0;
  for (const { input, output, outcome, invoked, completed } of operations) {
    if (input !== 'read' || outcome !== 'ok') continue;
    reads++;
    let [min, max] = [0, 0];
    for (const one of operations) {
      if (one.input === 'read' || one.outcome === 'fail') continue;
      if (one.outcome === 'ok' && one.completed < invoked) min += one.input;
      if (one.invoked < completed) max += one.input;
    }
    if (output === undefined || output < min || output > max)
      findings.push(`a read returned ${output}, expected ${min} to ${max}`);
  }
  return {
    name: 'every sum is possible',
    title: 'every read of the counter is within the possible range',
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${reads} reads`,
    findings: findings.slice(0, 3),
  };
}
