import type { AttemptOutcome } from '../attempt.js';
import type { TransactionEntry, TransactionStep } from './entry.js';

/** A transaction with its invocation and completion joined. The checkers work on this form. */
export interface Transaction {
  /** The `attempt` number that links its invocation and completion entries. */
  readonly attempt: number;
  /** The id from its input, or `T` followed by the attempt number. */
  readonly id: string;
  /** The client that sent the request. It is used only for display. */
  readonly process: string | number;
  /** The locking mode. */
  readonly mode: 'optimistic' | 'pessimistic';
  /**
   * The steps with the results of reads if it committed. Otherwise they are the planned steps, or the steps that were
   * passed to the recorder's `fail` or `info`.
   */
  readonly steps: readonly TransactionStep[];
  /** Whether it succeeded, failed or has an unknown outcome. */
  readonly outcome: AttemptOutcome;
  /** The start timestamp, if it is known. */
  readonly startTs: bigint | undefined;
  /** The commit timestamp, if it is known. */
  readonly commitTs: bigint | undefined;
  /** The `index` of the invocation. */
  readonly invoked: number;
  /** The `index` of the completion, or `Infinity` if the outcome is unknown. */
  readonly completed: number;
  /** The time of the invocation in milliseconds. */
  readonly invokedTime: number;
  /** The time of the completion in milliseconds. */
  readonly completedTime: number;
}

/** A history of transactions, either as entries or already joined. */
export type TransactionHistory = Iterable<TransactionEntry | Transaction>;

/** Joins entries into transactions, in invocation order. Throws `TypeError` for a malformed history. */
export function transactionsOf(history: TransactionHistory): Transaction[] {
  const transactions: Transaction[] = [];
  const begun = new Map<number, TransactionEntry>();
  const ended = new Map<number, TransactionEntry>();
  for (const item of history) {
    if (!('kind' in item)) transactions.push(item);
    else put(item.kind === 'invoke' ? begun : ended, item);
  }
  for (const [attempt, invocation] of begun) {
    const end = ended.get(attempt);
    ended.delete(attempt);
    if (end !== undefined && end.index <= invocation.index) {
      throw new TypeError(`attempt ${attempt} completes before its invocation`);
    }
    transactions.push(join(invocation, end));
  }
  for (const attempt of ended.keys()) throw new TypeError(`attempt ${attempt} completes without an invocation`);
  return transactions.sort((a, b) => a.invoked - b.invoked);
}

/** Converts transactions to entries in history order. It is the inverse of `transactionsOf`. */
export function transactionEntriesOf(transactions: Iterable<Transaction>): TransactionEntry[] {
  const entries: TransactionEntry[] = [];
  for (const transaction of transactions) {
    const { attempt, id, process, mode, steps, outcome, startTs, commitTs } = transaction;
    const start = startTs === undefined ? {} : { startTs: String(startTs) };
    const input = { id, steps: steps.map(withoutReads), ...(mode === 'pessimistic' ? { mode } : {}), ...start };
    const shared = { process, attempt, op: 'transaction' as const, input };
    entries.push({ index: transaction.invoked, time: transaction.invokedTime, kind: 'invoke', ...shared });
    if (transaction.completed === Infinity) continue;
    const end = { index: transaction.completed, time: transaction.completedTime, kind: outcome, ...shared };
    const commit = commitTs === undefined ? {} : { commitTs: String(commitTs) };
    entries.push(outcome === 'ok' ? { ...end, output: { steps, ...start, ...commit } } : end);
  }
  return entries.sort((a, b) => a.index - b.index);
}

function put(ends: Map<number, TransactionEntry>, entry: TransactionEntry): void {
  if (ends.has(entry.attempt)) {
    throw new TypeError(`attempt ${entry.attempt} ${entry.kind === 'invoke' ? 'is invoked' : 'completes'} twice`);
  }
  ends.set(entry.attempt, entry);
}

function join(invocation: TransactionEntry, end: TransactionEntry | undefined): Transaction {
  const { input, attempt, process } = invocation;
  const open = end === undefined || end.kind === 'info';
  const output = end?.kind === 'ok' ? end.output : undefined;
  return {
    attempt,
    id: input.id ?? `T${attempt}`,
    process,
    mode: input.mode ?? 'optimistic',
    steps: output?.steps ?? input.steps,
    outcome: open ? 'info' : end.kind === 'fail' ? 'fail' : 'ok',
    startTs: timestampOf(output?.startTs ?? input.startTs),
    commitTs: timestampOf(output?.commitTs),
    invoked: invocation.index,
    completed: open ? Infinity : end.index,
    invokedTime: invocation.time,
    completedTime: open ? Infinity : end.time,
  };
}

function timestampOf(text: string | undefined): bigint | undefined {
  if (text === undefined) return undefined;
  if (!/^\d{1,20}$/.test(text)) throw new TypeError(`${JSON.stringify(text)} is not a decimal timestamp`);
  return BigInt(text);
}

function withoutReads(step: TransactionStep): TransactionStep {
  switch (step.op) {
    case 'get':
      return { op: 'get', key: step.key, ...(step.current === true ? { current: true } : {}) };
    case 'list':
      return { op: 'list', key: step.key, ...(step.current === true ? { current: true } : {}) };
    case 'scan':
      return { op: 'scan', start: step.start, end: step.end, limit: step.limit };
    case 'add':
      return { op: 'add', key: step.key, amount: step.amount };
    case 'balance':
      return { op: 'balance', key: step.key };
    case 'put':
    case 'append':
      return step;
  }
}
