import { checkReadWriteRegisters } from '@tikv-client/checkers';
import type { ListAppendOptions, Transaction } from '@tikv-client/checkers';
import type { CheckResult } from '../workload/invariant.js';
import { describeAnomalies } from './describe-anomalies.js';

/**
 * Infers the dependencies between transactions from the values that they read before writing, and checks them for
 * anomalies.
 */
export function checkReadsAndWrites(
  history: readonly Transaction[],
  options: Pick<ListAppendOptions, 'realTime' | 'level'> = {},
): CheckResult {
  const { result, anomalies, dependencies, transactions } = checkReadWriteRegisters(history, options);
  return {
    invariants: [
      {
        ...(options.level === 'serializable'
          ? { name: 'reads and writes of registers are serializable' }
          : {
              name: 'reads and writes of registers are those of snapshot isolation',
              title: 'reads and writes of registers satisfy snapshot isolation',
            }),
        result: anomalies.length > 0 ? 'violated' : result === 'unknown' ? 'unknown' : 'held',
        detail: `${transactions.committed} transactions, ${dependencies} dependencies`,
        findings: describeAnomalies(anomalies, history),
      },
    ],
    checked: { dependencies },
  };
}
