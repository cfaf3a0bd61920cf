import type { Operation } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';

/** What to add, or a question for the sum. */
export type CounterCall = number | 'read';

/** Additions of unknown outcome may count or not. All of them are positive. */
export function checkCounter(operations: readonly Operation<CounterCall, number>[]): Invariant {
  const findings: string[] = [];
  let reads = 0;
  for (const { input, output, outcome, invoked, completed } of operations) {
    if (input !== 'read' || outcome !== 'ok') continue;
    reads++;
    let [least, most] = [0, 0];
    for (const one of operations) {
      if (one.input === 'read' || one.outcome === 'fail') continue;
      if (one.outcome === 'ok' && one.completed < invoked) least += one.input;
      if (one.invoked < completed) most += one.input;
    }
    if (output === undefined || output < least || output > most)
      findings.push(`a read answered ${output}, right is ${least} to ${most}`);
  }
  return {
    name: 'every sum is possible',
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${reads} reads`,
    findings: findings.slice(0, 3),
  };
}
