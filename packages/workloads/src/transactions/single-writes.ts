import type { Operation, Transaction, TransactionStep } from '@tikv-client/checkers';
import { bytesOf } from '../target/text.js';
import type { TxnReads } from '../target/txn-target.js';
import type { Invariant } from '../workload/invariant.js';
import { sample } from '../plans/sample.js';
import { checkGrowth } from '../plans/growth.js';
import { checkSet } from '../plans/set.js';
import type { SetCall } from '../plans/set.js';
import { newReads } from './new-reads.js';
import { readRange } from './reads.js';
import type { PlannedTransaction, TransactionWorkload } from './transaction-workload.js';

/** Creates a workload that writes each key once and reads all keys together. `prefix` must end with `/`. */
function singleWrites(
  name: string,
  prefix: string,
  check: (history: readonly Transaction[]) => readonly Invariant[],
): TransactionWorkload {
  const end = prefix.replace(/\/$/, '0');
  return {
    name,
    keys: [prefix],
    draw: () => ({
      plan: { add: prefix },
      writes: (id) => [{ op: 'put', key: `${prefix}${id}`, value: id }],
      async perform(txn, id) {
        txn.put(bytesOf(`${prefix}${id}`), bytesOf(id));
        return [{ op: 'put', key: `${prefix}${id}`, value: id }];
      },
    }),
    async observe(reads) {
      const pairs = [...(await readRange(reads, prefix, end))];
      return [{ op: 'scan', start: prefix, end, limit: Number.MAX_SAFE_INTEGER, pairs }];
    },
    writtenKeys: ({ steps }) => steps.flatMap((step) => (step.op === 'put' ? [step.key] : [])),
    judge: (history) => Promise.resolve({ invariants: check(newReads(history)), checked: {} }),
  };
}

/** Creates a workload in which every acknowledged element must be present in all later reads. */
export function growOnlySet(prefix: string): TransactionWorkload {
  return singleWrites('set', prefix, (history) => [
    checkSet(
      history.flatMap(({ process, outcome, invoked, completed, steps }) =>
        steps.flatMap((step): Operation<SetCall<string>, readonly string[]>[] => {
          const common = { process, outcome, invoked, completed };
          if (step.op === 'put') return [{ ...common, input: step.value ?? '', output: undefined }];
          const output = step.op === 'scan' ? step.pairs?.map(([, value]) => value) : undefined;
          return output === undefined ? [] : [{ ...common, input: 'read', output }];
        }),
      ),
    ),
  ]);
}

/** Creates a workload in which a read that sees a write must see the same client's earlier writes. */
export function sequential(prefix: string): TransactionWorkload {
  return singleWrites('sequential', prefix, (history) => [checkSessions(history)]);
}

function checkSessions(history: readonly Transaction[]): Invariant {
  const sessions = new Map<string | number, string[]>();
  for (const { process, outcome, steps } of history)
    for (const step of steps)
      if (outcome === 'ok' && step.op === 'put') {
        const written = sessions.get(process);
        if (written === undefined) sessions.set(process, [step.key]);
        else written.push(step.key);
      }
  const findings: string[] = [];
  let reads = 0;
  for (const { id, steps } of history)
    for (const step of steps) {
      if (step.op !== 'scan' || step.pairs === undefined) continue;
      reads += 1;
      const there = new Set(step.pairs.map(([key]) => key));
      for (const written of sessions.values()) {
        const last = written.findLastIndex((key) => there.has(key));
        const missing = written.findIndex((key) => !there.has(key));
        if (missing >= 0 && missing < last) findings.push(`${id} saw ${written[last]} without ${written[missing]}`);
      }
    }
  return {
    name: 'whoever sees a write sees those before it by the same client',
    title: "a client's writes become visible in order",
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${reads} reads, ${sessions.size} writing clients`,
    findings: findings.slice(0, 3),
  };
}

const group = 4;

/**
 * Creates a workload that writes each key once and reads keys in groups of four. No two reads may see two writes in
 * opposite orders.
 */
export function longFork(prefix: string): TransactionWorkload {
  let next = 0;
  const keyOf = (at: number): string => `${prefix}${String(at).padStart(9, '0')}`;
  const groupOf = (at: number): string[] =>
    Array.from({ length: group }, (_, place) => keyOf(at - (at % group) + place));
  /** Reads the keys one at a time in the given order, which exposes a store without snapshots. */
  const readGroup = async (reads: TxnReads, keys: readonly string[]): Promise<TransactionStep[]> => {
    const there = new Set<string>();
    for (const key of keys) if ((await reads.get(bytesOf(key))) !== undefined) there.add(key);
    return keys.toSorted().map((key) => ({ op: 'list', key, elements: there.has(key) ? [1] : [] }));
  };
  return {
    name: 'long-fork',
    keys: [prefix],
    draw(random): PlannedTransaction {
      if (random.below(3) > 0) {
        const keys = sample(random, groupOf(Math.max(0, next - 1 - random.below(2) * group)), group);
        return { plan: { read: keys }, writes: () => [], perform: (txn) => readGroup(txn, keys) };
      }
      const key = keyOf(next++);
      return {
        plan: { write: key },
        writes: () => [{ op: 'append', key, element: 1 }],
        async perform(txn) {
          txn.put(bytesOf(key), bytesOf('1'));
          return [{ op: 'append', key, element: 1 }];
        },
      };
    },
    observe: (reads) => readGroup(reads, groupOf(Math.max(0, next - 1))),
    writtenKeys: ({ steps }) => steps.flatMap((step) => (step.op === 'append' ? [step.key] : [])),
    judge: (history) => Promise.resolve({ invariants: [checkGrowth(history)], checked: {} }),
  };
}
