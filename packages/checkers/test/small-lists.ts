import type { Transaction, TransactionStep } from '../src/index.js';
import { numbers } from './atomic-register.js';

const keys = ['x', 'y'] as const;
type Key = (typeof keys)[number];

/**
 * Generates a few transactions on two lists. Each read sees its list at a random point of the history, which may
 * violate snapshot isolation. Appends apply in transaction order. The last transaction reads both final lists.
 */
function drawn(seed: number): Transaction[] {
  const random = numbers(seed);
  const below = (bound: number): number => Math.floor(random() * bound);
  // Every second history has two transactions that write one list each, and two that read.
  const isQuiet = seed % 2 === 0;
  const count = isQuiet ? 4 : 2 + below(3);
  const writers = Array.from({ length: count }, (_, at) =>
    isQuiet ? (at < 2 ? [keys[below(2)] ?? 'x'] : []) : keys.filter(() => below(2) === 0),
  );
  const stateAt = (key: Key, before: number): number[] =>
    writers.flatMap((written, at) => (at < before && written.includes(key) ? [at] : []));
  const transactions = writers.map((written, at): Transaction => {
    const steps: TransactionStep[] = [];
    for (const key of keys) {
      const base = stateAt(key, below(count + 1));
      const own = written.includes(key);
      const reads = isQuiet ? written.length === 0 : below(3) > 0;
      const first = below(2) === 0;
      if (reads && first) steps.push({ op: 'list', key, elements: base });
      if (own) steps.push({ op: 'append', key, element: at });
      if (reads && !first) steps.push({ op: 'list', key, elements: own ? [...base, at] : base });
    }
    return transaction(at, steps);
  });
  const all = keys.map((key): TransactionStep => ({ op: 'list', key, elements: stateAt(key, count) }));
  return [...transactions, transaction(count, all)];
}

function transaction(at: number, steps: readonly TransactionStep[]): Transaction {
  const times = { invoked: 2 * at, completed: 2 * at + 1, invokedTime: at, completedTime: at, startTs: undefined };
  return {
    attempt: at,
    id: `T${at}`,
    process: at,
    mode: 'optimistic',
    outcome: 'ok',
    steps,
    commitTs: undefined,
    ...times,
  };
}

interface Running {
  readonly transaction: Transaction;
  readonly lengths: ReadonlyMap<string, number>;
}

/**
 * Checks snapshot isolation by its definition. It searches for an order of starts and commits in which each transaction
 * reads the data committed before its start plus its own appends, and no concurrent transaction appends to the same
 * lists.
 */
function isSnapshotIsolated(
  waiting: readonly Transaction[],
  running: readonly Running[],
  lists: ReadonlyMap<string, readonly unknown[]>,
): boolean {
  if (waiting.length === 0 && running.length === 0) return true;
  const ends = running.some((one) => {
    const after = committed(one, lists);
    const others = running.filter((other) => other !== one);
    return after !== undefined && isSnapshotIsolated(waiting, others, after);
  });
  if (ends) return true;
  const lengths = new Map([...lists].map(([key, elements]) => [key, elements.length]));
  return waiting.some((one) => {
    if (!readsFit(one, lists)) return false;
    const others = waiting.filter((other) => other !== one);
    return isSnapshotIsolated(others, [...running, { transaction: one, lengths }], lists);
  });
}

function readsFit({ steps }: Transaction, lists: ReadonlyMap<string, readonly unknown[]>): boolean {
  const own = new Map<string, unknown[]>();
  return steps.every((step) => {
    if (step.op === 'append') own.set(step.key, [...(own.get(step.key) ?? []), step.element]);
    if (step.op !== 'list') return true;
    return step.elements?.join() === [...(lists.get(step.key) ?? []), ...(own.get(step.key) ?? [])].join();
  });
}

function committed(
  { transaction: { steps }, lengths }: Running,
  lists: ReadonlyMap<string, readonly unknown[]>,
): ReadonlyMap<string, readonly unknown[]> | undefined {
  const after = new Map(lists);
  for (const step of steps) {
    if (step.op !== 'append') continue;
    if ((lists.get(step.key)?.length ?? 0) !== (lengths.get(step.key) ?? 0)) return undefined;
    after.set(step.key, [...(after.get(step.key) ?? []), step.element]);
  }
  return after;
}

/** Whether there is a serial order in which each transaction reads the result of the earlier ones. */
function isSerializable(waiting: readonly Transaction[], lists: ReadonlyMap<string, readonly unknown[]>): boolean {
  if (waiting.length === 0) return true;
  return waiting.some((one) => {
    const lengths = new Map([...lists].map(([key, elements]) => [key, elements.length]));
    const after = readsFit(one, lists) ? committed({ transaction: one, lengths }, lists) : undefined;
    const others = waiting.filter((other) => other !== one);
    return after !== undefined && isSerializable(others, after);
  });
}

/** The histories are checked once, when this module loads. */
export const smallLists = Array.from({ length: 1500 }, (_, seed) => {
  const transactions = drawn(seed);
  return {
    transactions,
    isRight: isSnapshotIsolated(transactions, [], new Map()),
    isSerializable: isSerializable(transactions, new Map()),
  };
});
