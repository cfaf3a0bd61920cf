import type { TransactionStep } from '@tikv-client/checkers';
import { bytesOf } from '../target/text.js';
import { checkAppends, randomAppends } from '../plans/list-append.js';
import { readAll, readForWrite } from './reads.js';
import type { PlannedTransaction, TransactionWorkload } from './transaction-workload.js';

/** Options of {@link listAppend}. */
export interface ListAppendOptions {
  /** The keys of the lists, sorted. */
  readonly lists: readonly string[];
  /** Runs serializable transactions, and also reports write skew. The default is snapshot isolation. */
  readonly isolation?: 'serializable' | undefined;
}

/**
 * Creates the list-append workload, which detects isolation anomalies. Each list is stored as a comma-separated value.
 */
export function listAppend({ lists, isolation }: ListAppendOptions): TransactionWorkload {
  return {
    name: isolation === undefined ? 'append' : 'serializable-append',
    keys: lists,
    draw(random): PlannedTransaction {
      const { to, reads } = randomAppends(random, lists);
      return {
        plan: { append: to, reads },
        isolation,
        writes: (id) => to.map((key) => ({ op: 'append', key, element: id })),
        async perform(txn, id, locks) {
          const steps: TransactionStep[] = [];
          const found = await readForWrite(txn, to, locks);
          for (const key of to) {
            const elements = elementsOf(found.get(key));
            steps.push({ op: 'list', key, elements, ...(locks ? { current: true } : {}) });
            steps.push({ op: 'append', key, element: id });
            txn.put(bytesOf(key), bytesOf([...elements, id].join(',')));
          }
          if (reads.length === 0) return steps;
          const seen = await readAll(txn, reads, false);
          return [...steps, ...reads.map((key) => listStep(key, seen.get(key)))];
        },
      };
    },
    async observe(reads, byScan) {
      const found = await readAll(reads, lists, byScan);
      return lists.map((key) => listStep(key, found.get(key)));
    },
    writtenKeys: ({ steps }) => steps.flatMap((step) => (step.op === 'append' ? [step.key] : [])),
    judge: (history) => Promise.resolve(checkAppends(history, { level: isolation })),
  };
}

/** Parses the value of a list into its elements. */
export function elementsOf(value: string | undefined): string[] {
  return value === undefined || value === '' ? [] : value.split(',');
}

function listStep(key: string, value: string | undefined): TransactionStep {
  return { op: 'list', key, elements: elementsOf(value) };
}
