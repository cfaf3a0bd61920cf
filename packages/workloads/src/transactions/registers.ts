import { checkSnapshotReads } from '@tikv-client/checkers';
import type { TransactionStep } from '@tikv-client/checkers';
import type { Random } from '@tikv-client/runtime';
import { bytesOf, textOf } from '../target/text.js';
import { sample } from '../plans/sample.js';
import { readAll, readForWrite } from './reads.js';
import type { PlannedTransaction, TransactionWorkload } from './transaction-workload.js';

/** Options of {@link registers}. */
export interface RegistersOptions {
  /** The keys of the registers, sorted. The range that they span must contain no other key. */
  readonly registers: readonly string[];
}

interface RegisterWrite {
  readonly op: 'put' | 'insert' | 'delete';
  readonly key: string;
}

/**
 * Creates a workload that scans, writes and deletes registers. Every read and scan must match the state at its
 * timestamp.
 */
export function registers({ registers: keys }: RegistersOptions): TransactionWorkload {
  const range = { start: keys[0] ?? '', end: `${keys.at(-1) ?? ''}\0` };
  return {
    name: 'registers',
    keys,
    draw: (random) => randomWrites(random, keys, range),
    async observe(reads, byScan) {
      const found = await readAll(reads, keys, byScan);
      return keys.map((key): TransactionStep => ({ op: 'get', key, value: found.get(key) ?? null }));
    },
    writtenKeys: ({ steps }) => steps.flatMap((step) => (step.op === 'put' ? [step.key] : [])),
    async judge(history, { truth }) {
      const { ok, reads, transactions, findings } = checkSnapshotReads(history, { truth, maxFindings: 3 });
      return {
        invariants: [
          {
            name: 'every read and scan of registers is the one of its timestamp',
            title: 'every read and scan of registers matches the state at its timestamp',
            result: ok ? 'held' : 'violated',
            detail: `${reads} reads of ${transactions} transactions`,
            findings,
          },
        ],
        checked: { reads },
      };
    },
  };
}

function randomWrites(
  random: Random,
  keys: readonly string[],
  range: { readonly start: string; readonly end: string },
): PlannedTransaction {
  const limit = 1 + random.below(keys.length);
  const writes = sample(random, keys, 1 + random.below(3)).map((key): RegisterWrite => {
    const op = (['put', 'put', 'insert', 'delete'] as const)[random.below(4)] ?? 'put';
    return { op, key };
  });
  const valueOf = (op: RegisterWrite['op'], id: string): string | null => (op === 'delete' ? null : id);
  return {
    plan: { scan: limit, writes },
    writes: (id) => writes.map(({ op, key }) => ({ op: 'put', key, value: valueOf(op, id) })),
    async perform(txn, id, locks) {
      const found = await txn.scan(bytesOf(range.start), bytesOf(range.end), limit);
      const pairs = found.map(({ key, value }): [string, string] => [textOf(key), textOf(value)]);
      const steps: TransactionStep[] = [{ op: 'scan', ...range, limit, pairs }];
      if (locks) {
        const locked = writes.flatMap(({ op, key }) => (op === 'insert' ? [] : [key]));
        const values = await readForWrite(txn, locked, true);
        for (const key of locked) steps.push({ op: 'get', key, value: values.get(key) ?? null, current: true });
      }
      for (const { op, key } of writes) {
        if (op === 'delete') txn.delete(bytesOf(key));
        else txn[op](bytesOf(key), bytesOf(id));
        steps.push({ op: 'put', key, value: valueOf(op, id) });
      }
      return steps;
    },
  };
}
