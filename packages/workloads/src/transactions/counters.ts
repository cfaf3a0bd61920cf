import type { Operation, Transaction, TransactionStep } from '@tikv-client/checkers';
import { bytesOf, textOf } from '../target/text.js';
import { checkCounter } from '../plans/counter.js';
import type { CounterCall } from '../plans/counter.js';
import { sample } from '../plans/sample.js';
import { checkGrowth } from '../plans/growth.js';
import { newReads } from './new-reads.js';
import { readAll, readForWrite } from './reads.js';
import type { TransactionWorkload } from './transaction-workload.js';

interface CountersOptions {
  readonly name: string;
  readonly keys: readonly string[];
  /** The maximum amount that one transaction adds. */
  readonly maxAmount: number;
  /** Whether half of the transactions read all counters. */
  readonly readers: boolean;
}

/** Creates a workload whose transactions each increment one counter or read all of them. */
function counters(
  { name, keys, maxAmount, readers }: CountersOptions,
  check: (history: readonly Transaction[]) => ReturnType<typeof checkGrowth>,
): TransactionWorkload {
  return {
    name,
    keys,
    draw(random) {
      if (readers && random.below(2) === 0) {
        // Read key by key in random order, which exposes a store without snapshots.
        const order = sample(random, keys, keys.length);
        return {
          plan: { read: order },
          writes: () => [],
          async perform(txn) {
            const found = new Map<string, number>();
            for (const key of order) found.set(key, Number(textOf(await txn.get(bytesOf(key))) ?? 0));
            return keys.map((key) => ({ op: 'balance', key, found: found.get(key) }));
          },
        };
      }
      const key = keys[random.below(keys.length)]!;
      const amount = 1 + random.below(maxAmount);
      return {
        plan: { add: amount, to: key },
        writes: () => [{ op: 'add', key, amount }],
        async perform(txn, _id, locks) {
          const found = Number((await readForWrite(txn, [key], locks)).get(key) ?? 0);
          txn.put(bytesOf(key), bytesOf(String(found + amount)));
          return [{ op: 'add', key, amount, found }];
        },
      };
    },
    async observe(reads, byScan) {
      const found = await readAll(reads, keys, byScan);
      return keys.map((key): TransactionStep => ({ op: 'balance', key, found: Number(found.get(key) ?? 0) }));
    },
    writtenKeys: ({ steps }) => steps.flatMap((step) => (step.op === 'add' ? [step.key] : [])),
    judge: (history) => Promise.resolve({ invariants: [check(history)], checked: {} }),
  };
}

/**
 * Creates a workload on one counter. A read must lie between the sums of the acknowledged and the attempted increments.
 */
export function counter(key: string): TransactionWorkload {
  return counters({ name: 'counter', keys: [key], maxAmount: 5, readers: false }, (history) =>
    checkCounter(
      newReads(history).flatMap(({ steps, ...one }): Operation<CounterCall, number>[] => {
        const common = { process: one.process, outcome: one.outcome, invoked: one.invoked, completed: one.completed };
        return steps.flatMap((step): Operation<CounterCall, number>[] => {
          if (step.op === 'add') return [{ ...common, input: step.amount, output: undefined }];
          return step.op === 'balance' ? [{ ...common, input: 'read', output: step.found }] : [];
        });
      }),
    ),
  );
}

/** Creates a workload on several counters. No two reads may see them grow in different orders. */
export function monotonic(keys: readonly string[]): TransactionWorkload {
  return counters({ name: 'monotonic', keys, maxAmount: 1, readers: true }, checkGrowth);
}
