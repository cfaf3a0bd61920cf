import type { Transaction, TransactionHistory } from '../../history/transaction/transaction.js';
import { transactionsOf } from '../../history/transaction/transaction.js';
import { Anomalies } from './anomaly.js';
import type { Anomaly, AnomalyKind } from './anomaly.js';
import { findCycles } from './cycles.js';
import { DependencyGraph } from './dependency-graph.js';
import { readsOf } from './list-reads.js';
import { appendsOf, inferOrder, versionsOf } from './version-orders.js';

/** The options of `checkListAppend` and `checkReadWriteRegisters`. */
export interface ListAppendOptions {
  /**
   * The isolation level to check. `snapshot isolation` allows write skew. `serializable` does not, and requires each
   * transaction, including its locking reads, to take effect at one instant.
   * @default 'snapshot isolation'
   */
  readonly level?: 'snapshot isolation' | 'serializable' | undefined;
  /**
   * Whether a transaction must see every transaction that completed before it began. Timestamps in the history imply
   * this anyway. Leave it off for reads at past timestamps.
   * @default false
   */
  readonly realTime?: boolean | undefined;
  /** The maximum number of anomalies of each kind to return. All are counted. @default 5 */
  readonly maxAnomalies?: number | undefined;
  /**
   * The maximum number of steps in the search for cycles. If it is reached without a finding, the result is `unknown`.
   * @default 50000000
   */
  readonly maxVisits?: number | undefined;
}

/** The result of `checkListAppend` and `checkReadWriteRegisters`. */
export interface ListAppendVerdict {
  /** Whether the check passed. */
  readonly ok: boolean;
  /** The result. `unknown` means that the search reached `maxVisits` without a finding. */
  readonly result: 'ok' | 'violation' | 'unknown';
  /** The number of transactions, by outcome. */
  readonly transactions: { readonly committed: number; readonly failed: number; readonly undetermined: number };
  /** The number of lists checked. */
  readonly lists: number;
  /** The number of edges in the dependency graph. */
  readonly dependencies: number;
  /** The number of anomalies of each kind. */
  readonly counts: Readonly<Partial<Record<AnomalyKind, number>>>;
  /** The anomalies, simplest first. */
  readonly anomalies: readonly Anomaly[];
}

/**
 * Checks a history of list appends and reads for snapshot isolation or serializability, in close to linear time.
 *
 * It infers the order of each list from the reads, and the dependencies between transactions from those orders. It then
 * reports the cycles that the level forbids, shortest first. An undetermined transaction counts as committed once one
 * of its appends has been read.
 *
 * @throws TypeError if an element was appended twice
 * @example
 * ```ts
 * const verdict = checkListAppend(recorder.transactions(), { level: 'serializable' });
 * for (const anomaly of verdict.anomalies) console.log(anomaly.text);
 * ```
 */
export function checkListAppend(history: TransactionHistory, options: ListAppendOptions = {}): ListAppendVerdict {
  const serializable = options.level === 'serializable';
  const transactions = transactionsOf(history);
  const anomalies = new Anomalies(options.maxAnomalies ?? 5);
  const lists = appendsOf(transactions);
  for (const transaction of transactions) {
    if (transaction.outcome !== 'ok') continue;
    for (const read of readsOf(transaction, anomalies)) versionsOf(lists, read.key).reads.push(read);
    checkTimestamps(transaction, anomalies);
  }
  const observed = new Set<Transaction>();
  for (const list of lists.values()) {
    inferOrder(list, anomalies);
    for (const { transaction, seen } of list.appends.values()) if (seen) observed.add(transaction);
    for (const read of list.reads) checkFuture(read, list.appends, anomalies);
  }
  const committed = transactions.filter((one) => one.outcome === 'ok' || (one.outcome === 'info' && observed.has(one)));
  const dependencies = new DependencyGraph(committed, lists.values(), {
    realTime: options.realTime ?? false,
    serializable,
  });
  const finished = findCycles(dependencies, anomalies, { maxVisits: options.maxVisits ?? 50_000_000, serializable });
  const count = (outcome: Transaction['outcome']): number =>
    transactions.reduce((sum, one) => sum + Number(one.outcome === outcome), 0);
  const result = anomalies.total > 0 ? 'violation' : finished ? 'ok' : 'unknown';
  return {
    ok: result === 'ok',
    result,
    transactions: { committed: count('ok'), failed: count('fail'), undetermined: count('info') },
    lists: lists.size,
    dependencies: dependencies.graph.edges.length,
    counts: anomalies.counts(),
    anomalies: anomalies.kept.toSorted((a, b) => a.transactions.length - b.transactions.length),
  };
}

function checkTimestamps({ id, startTs, commitTs }: Transaction, anomalies: Anomalies): void {
  if (startTs === undefined || commitTs === undefined || commitTs > startTs) return;
  const text = `${id} began at ${startTs} and committed at ${commitTs}`;
  anomalies.add({ kind: 'timestamp order', transactions: [id], text });
}

/** Checks that a read saw nothing that was committed after its timestamp. */
function checkFuture(
  { transaction, key, elements, current }: ReturnType<typeof readsOf>[number],
  appends: ReturnType<typeof versionsOf>['appends'],
  anomalies: Anomalies,
): void {
  const last = elements.at(-1);
  const writer = last === undefined ? undefined : appends.get(last)?.transaction;
  const at = current ? transaction.commitTs : transaction.startTs;
  if (at === undefined || writer?.commitTs === undefined || writer === transaction || writer.commitTs <= at) return;
  const text = `${transaction.id} read ${JSON.stringify(key)} at ${at} and saw a write that ${writer.id} committed at ${writer.commitTs}`;
  anomalies.add({ kind: 'timestamp order', key, transactions: [transaction.id, writer.id], text });
}
