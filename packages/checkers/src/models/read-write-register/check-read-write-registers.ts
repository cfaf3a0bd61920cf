import type { TransactionStep } from '../../history/transaction/entry.js';
import type { Transaction, TransactionHistory } from '../../history/transaction/transaction.js';
import { transactionsOf } from '../../history/transaction/transaction.js';
import { checkListAppend } from '../list-append/check-list-append.js';
import type { ListAppendOptions, ListAppendVerdict } from '../list-append/check-list-append.js';
import { RegisterVersions } from './register-versions.js';

/**
 * Checks a history of register reads and writes for snapshot isolation, or for the level in `options`.
 *
 * A write that follows a read of the same register in one transaction reveals the order of their values. A register is
 * therefore treated as a list of which only the last element is visible. The result comes from `checkListAppend`, so
 * its messages call a write an append. The predecessor of a blind write is unknown, which can hide anomalies but never
 * creates one. Scans are not checked.
 *
 * @throws TypeError if a value is written to a register twice, or a register is deleted
 */
export function checkReadWriteRegisters(
  history: TransactionHistory,
  options: ListAppendOptions = {},
): ListAppendVerdict {
  const transactions = transactionsOf(history);
  const versions = new RegisterVersions(transactions);
  return checkListAppend(
    transactions.map((one): Transaction => ({ ...one, steps: asLists(one, versions) })),
    options,
  );
}

function asLists({ steps }: Transaction, versions: RegisterVersions): TransactionStep[] {
  /**
   * The list that represents each register in this transaction, separately for snapshot and locking reads. A repeated
   * read must use the same list.
   */
  const chosen = new Map<string, string>();
  const written = new Map<string, string>();
  return steps.flatMap((step): TransactionStep[] => {
    if (step.op === 'put' && step.value !== null) {
      const { list } = versions.of(step.key, step.value);
      written.set(step.key, list);
      return [{ op: 'append', key: list, element: step.value }];
    }
    if (step.op !== 'get' || step.value === undefined) return [];
    const { list, elements } = versions.of(step.key, step.value);
    const current = step.current === true;
    const place = `${current} ${step.key}`;
    const key = written.get(step.key) ?? chosen.get(place) ?? list;
    chosen.set(place, key);
    return [{ op: 'list', key, elements, ...(current ? { current } : {}) }];
  });
}
