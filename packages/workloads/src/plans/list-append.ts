import { checkListAppend } from '@tikv-client/checkers';
import type { ListAppendOptions, Transaction } from '@tikv-client/checkers';
import type { Random } from '@tikv-client/runtime';
import type { CheckResult } from '../workload/invariant.js';
import { describeAnomalies } from './describe-anomalies.js';
import { sample } from './sample.js';

/** The lists that a transaction appends its id to, and the other lists that it reads. */
export interface Appends {
  readonly to: readonly string[];
  readonly reads: readonly string[];
}

export function randomAppends(random: Random, lists: readonly string[]): Appends {
  const picked = sample(random, lists, 1 + random.below(3));
  const count = 1 + random.below(picked.length);
  return { to: picked.slice(0, count), reads: picked.slice(count) };
}

/**
 * Infers the dependencies between transactions from their reads of append-only lists, and checks them for anomalies.
 */
export function checkAppends(
  history: readonly Transaction[],
  options: Pick<ListAppendOptions, 'realTime' | 'level'> = {},
): CheckResult {
  const { result, anomalies, dependencies, transactions } = checkListAppend(history, options);
  return {
    invariants: [
      {
        ...(options.level === 'serializable'
          ? { name: 'appends and reads of lists are serializable' }
          : {
              name: 'appends and reads of lists are those of snapshot isolation',
              title: 'appends and reads of lists satisfy snapshot isolation',
            }),
        result: anomalies.length > 0 ? 'violated' : result === 'unknown' ? 'unknown' : 'held',
        detail: `${transactions.committed} transactions, ${dependencies} dependencies`,
        findings: describeAnomalies(anomalies, history),
      },
    ],
    checked: { dependencies },
  };
}
