import type { ListElement } from '../../history/transaction/entry.js';
import type { Transaction } from '../../history/transaction/transaction.js';
import type { Anomalies } from './anomaly.js';

/** A state of a list that a transaction read, without what it had appended itself. */
export interface ListRead {
  readonly transaction: Transaction;
  readonly key: string;
  readonly elements: readonly ListElement[];
  /** Whether this is a locking read, which sees the data committed when the lock is granted. */
  readonly current: boolean;
  /** Whether the transaction appends to this list. */
  readonly appends: boolean;
  /** The index of the read among the transaction's steps. */
  readonly step: number;
}

/**
 * Returns a committed transaction's reads: for each list, at most one snapshot read and one locking read. Reports reads
 * that contradict the transaction's own appends or earlier reads.
 */
export function readsOf(transaction: Transaction, anomalies: Anomalies): ListRead[] {
  const appended = new Set<string>();
  for (const step of transaction.steps) if (step.op === 'append') appended.add(step.key);
  const reads = new Map<string, ListRead>();
  const own = new Map<string, ListElement[]>();
  for (const [at, step] of transaction.steps.entries()) {
    if (step.op === 'append') {
      const list = own.get(step.key);
      if (list === undefined) own.set(step.key, [step.element]);
      else list.push(step.element);
    }
    if (step.op !== 'list' || step.elements === undefined) continue;
    const { key, elements } = step;
    const mine = own.get(key) ?? [];
    const rest = elements.length - mine.length;
    if (!mine.every((element, place) => elements[rest + place] === element)) {
      const text = `${transaction.id} appended ${show(mine)} to ${name(key)}, then read ${show(elements)}`;
      anomalies.add({ kind: 'internal', key, transactions: [transaction.id], text });
      continue;
    }
    const pessimistic = transaction.mode === 'pessimistic';
    // A pessimistic transaction appends to the state that it locked, so a read after its own append shows that state.
    const current = pessimistic && (step.current === true || mine.length > 0);
    const before = reads.get(`${current} ${key}`);
    const base = mine.length === 0 ? elements : elements.slice(0, rest);
    if (before === undefined) {
      const appends = appended.has(key);
      reads.set(`${current} ${key}`, { transaction, key, elements: base, current, appends, step: at });
    } else if (!isPrefix(before.elements, base) || before.elements.length !== base.length) {
      const text = `${transaction.id} read ${name(key)} as ${show(before.elements)}, then as ${show(elements)}`;
      anomalies.add({ kind: 'internal', key, transactions: [transaction.id], text });
    }
  }
  return [...reads.values()];
}

export function isPrefix(short: readonly ListElement[], long: readonly ListElement[]): boolean {
  if (short.length > long.length) return false;
  for (let at = 0; at < short.length; at++) if (short[at] !== long[at]) return false;
  return true;
}

/** Formats a list for display. A long list is shortened to its last elements. */
export function show(elements: readonly ListElement[]): string {
  const tail = elements.slice(-6).map((element) => JSON.stringify(element));
  return `[${elements.length > tail.length ? '… ' : ''}${tail.join(' ')}]`;
}

export function name(key: string): string {
  return /^[\w/.-]{1,40}$/.test(key) ? key : JSON.stringify(key);
}
