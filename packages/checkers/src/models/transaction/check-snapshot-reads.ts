import type { Value } from '../../history/value.js';
import type { TransactionStep } from '../../history/transaction/entry.js';
import type { Transaction, TransactionHistory } from '../../history/transaction/transaction.js';
import { transactionsOf } from '../../history/transaction/transaction.js';
import type { TransactionTruth } from '../../history/transaction/truth.js';
import { VersionTable } from './version-table.js';

/** The options of `checkSnapshotReads`. */
export interface SnapshotReadsOptions {
  /**
   * Outcomes from a source other than the clients, such as the store, by transaction id. They decide the transactions
   * whose clients did not learn whether they committed.
   */
  readonly truth?: ReadonlyMap<string, TransactionTruth> | undefined;
  /**
   * With `serializable`, the reads of a transaction that writes are checked at its commit, which replays the history in
   * commit order. Other transactions with the same commit timestamp count as earlier.
   * @default 'snapshot isolation'
   */
  readonly level?: 'snapshot isolation' | 'serializable' | undefined;
  /** The values before the first transaction. @default every key is absent */
  readonly initial?: ReadonlyMap<string, Value> | undefined;
  /** The maximum number of findings to return. All are counted. @default 20 */
  readonly maxFindings?: number | undefined;
}

/** The result of `checkSnapshotReads`. */
export interface SnapshotReadsVerdict {
  /** Whether the check passed. */
  readonly ok: boolean;
  /** The number of transactions checked. */
  readonly transactions: number;
  /** The number of reads checked. Reads of transactions without timestamps are skipped. */
  readonly reads: number;
  /**
   * The number of reads that depend on a transaction with an unknown outcome. Any of the possible values is accepted.
   */
  readonly ambiguous: number;
  /** The number of violations, including those left out of `findings`. */
  readonly violations: number;
  /** The violations, each described in one sentence. */
  readonly findings: readonly string[];
}

/**
 * Checks that every read of a committed transaction returned the data committed by its timestamp.
 *
 * - Snapshot reads (`get`, `scan`) are checked at `startTs`.
 * - A `current` (locking) read of a key that the transaction then writes is checked just before `commitTs`.
 * - A read of the transaction's own write must return that write.
 * - A scan must return exactly the keys that exist in the part it covered, once each and in order.
 *
 * A transaction without a commit timestamp is left out of the order. Reads that it may explain are counted as
 * ambiguous.
 */
export function checkSnapshotReads(
  history: TransactionHistory,
  options: SnapshotReadsOptions = {},
): SnapshotReadsVerdict {
  const transactions = transactionsOf(history);
  const { truth, maxFindings = 20 } = options;
  const table = new VersionTable(options.initial ?? new Map());
  for (const transaction of transactions) {
    const known = truth?.get(transaction.id);
    if (transaction.outcome === 'fail' || known?.committed === false) continue;
    const commitTs = known?.commitTs ?? transaction.commitTs;
    for (const [key, value] of lastWrites(transaction.steps)) {
      if (commitTs !== undefined) table.add(key, commitTs, value);
      else table.addOpen(key, value);
    }
  }
  table.settle();
  const checker = new ReadChecker(table, maxFindings, options.level === 'serializable');
  for (const transaction of transactions) {
    if (transaction.outcome === 'ok') checker.reads(transaction, truth?.get(transaction.id)?.commitTs);
  }
  const { compared, ambiguous, violations, findings } = checker;
  return { ok: violations === 0, transactions: transactions.length, reads: compared, ambiguous, violations, findings };
}

type Scan = Extract<TransactionStep, { op: 'scan' }>;

class ReadChecker {
  compared = 0;
  ambiguous = 0;
  violations = 0;
  readonly findings: string[] = [];
  readonly #table: VersionTable;
  readonly #maxFindings: number;
  readonly #isSerializable: boolean;

  constructor(table: VersionTable, maxFindings: number, isSerializable: boolean) {
    this.#isSerializable = isSerializable;
    this.#table = table;
    this.#maxFindings = maxFindings;
  }

  reads(transaction: Transaction, committed: bigint | undefined): void {
    const { startTs, steps } = transaction;
    const commitTs = committed ?? transaction.commitTs;
    const own = new Map<string, Value>();
    const written = lastWrites(steps);
    const isAtCommit = this.#isSerializable && written.size > 0;
    const check = (key: string, value: Value, current = false): void => {
      // A locking read of a key that the transaction does not write cannot be checked, because the history does not
      // record when its lock was released.
      const isBeforeCommit = (current || isAtCommit) && written.has(key);
      const at = isAtCommit || isBeforeCommit ? commitTs : current ? undefined : startTs;
      if (own.has(key)) this.#own(transaction, key, value, own.get(key) ?? null);
      else if (at !== undefined) this.#committed(transaction, key, value, at, isBeforeCommit);
    };
    for (const step of steps) {
      if (step.op === 'put') own.set(step.key, step.value);
      if (step.op === 'scan') this.#scan(transaction, step, check);
      if (step.op === 'get' && step.value !== undefined) check(step.key, step.value, step.current);
    }
  }

  #scan(
    transaction: Transaction,
    { start, end, limit, pairs }: Scan,
    check: (key: string, value: Value) => void,
  ): void {
    if (pairs === undefined) return;
    const isInOrder = pairs.every(([key], at) => at === 0 || key > (pairs[at - 1]?.[0] ?? ''));
    const isWithin = pairs.every(([key]) => key >= start && (end === '' || key < end));
    if (!isInOrder || !isWithin || pairs.length > limit) {
      const range = `${JSON.stringify(start)} to ${end === '' ? 'the end' : JSON.stringify(end)}`;
      const keys = pairs.map(([key]) => JSON.stringify(key)).join(' ');
      this.#report(transaction, `scanned up to ${limit} keys from ${range} and got ${keys}`);
      return;
    }
    const found = new Map(pairs);
    const last = pairs.length === limit ? (pairs.at(-1)?.[0] ?? '') : undefined;
    const missing = [...this.#table.keysBetween(start, end, last)].filter((key) => !found.has(key));
    for (const key of [...missing, ...found.keys()]) check(key, found.get(key) ?? null);
  }

  #own(transaction: Transaction, key: string, found: Value, wanted: Value): void {
    this.compared += 1;
    if (found !== wanted)
      this.#report(
        transaction,
        `read ${show(found)} from ${JSON.stringify(key)}, where it had written ${show(wanted)}`,
      );
  }

  #committed(transaction: Transaction, key: string, found: Value, at: bigint, exclusive: boolean): void {
    this.compared += 1;
    const wanted = this.#table.at(key, at, exclusive);
    if (found === wanted) return;
    if (this.#table.mayBe(key, found)) {
      this.ambiguous += 1;
      return;
    }
    const when = exclusive ? `before its commit at ${at}` : `at ${at}`;
    this.#report(transaction, `read ${show(found)} from ${JSON.stringify(key)}, which held ${show(wanted)} ${when}`);
  }

  #report({ id, process }: Transaction, what: string): void {
    this.violations += 1;
    if (this.findings.length < this.#maxFindings) this.findings.push(`transaction ${id} of ${process} ${what}`);
  }
}

function lastWrites(steps: readonly TransactionStep[]): ReadonlyMap<string, Value> {
  const writes = new Map<string, Value>();
  for (const step of steps) if (step.op === 'put') writes.set(step.key, step.value);
  return writes;
}

function show(value: Value): string {
  return value === null ? 'nothing' : JSON.stringify(value);
}
