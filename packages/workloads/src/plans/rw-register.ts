import { checkReadWriteRegisters } from '@tikv-client/checkers';
import type { ListAppendOptions, Transaction } from '@tikv-client/checkers';
import type { CheckResult } from '../workload/invariant.js';
import { describeAnomalies } from './describe-anomalies.js';

/** What was read of registers before they were written tells in which order transactions took place, and whether there is one. */
export function checkReadsAndWrites(
  history: readonly Transaction[],
  options: Pick<ListAppendOptions, 'realTime' | 'level'> = {},
): CheckResult {
  const { result, anomalies, dependencies, transactions } = checkReadWriteRegisters(history, options);
  return {
    invariants: [
      {
        name: `reads and writes of registers are ${options.level === 'serializable' ? 'serializable' : 'those of snapshot isolation'}`,
        result: anomalies.length > 0 ? 'violated' : result === 'unknown' ? 'unknown' : 'held',
        detail: `${transactions.committed} transactions, ${dependencies} dependencies`,
        findings: describeAnomalies(anomalies, history),
      },
    ],
    checked: { dependencies },
  };
}
