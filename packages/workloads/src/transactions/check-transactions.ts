import type { Transaction, TransactionTruth } from '@tikv-client/checkers';
import { bytesOf } from '../target/text.js';
import type { KeyVersions, KeyWrite, TxnTarget } from '../target/txn-target.js';
import type { CheckResult, Invariant } from '../workload/invariant.js';
import type { TransactionWorkload } from './transaction-workload.js';

/** The number of transactions with each outcome, as their clients saw it. */
export interface Outcomes {
  /** The number that committed. */
  readonly committed: number;
  /** The number that failed or were rolled back. */
  readonly rolledBack: number;
  /** The number whose outcome the client did not learn. */
  readonly undetermined: number;
  /** The number of undetermined transactions that did commit. */
  readonly tookPlace: number;
}

/** The result of {@link checkTransactions}. */
export interface TransactionsVerdict {
  /** The result of each invariant. */
  readonly invariants: readonly Invariant[];
  /** The number of transactions with each outcome. */
  readonly outcomes: Outcomes;
  /** Counts of what was checked, summed over the workloads. */
  readonly checked: Required<CheckResult['checked']>;
}

/** Options of {@link checkTransactions}. */
export interface CheckTransactionsOptions {
  /** Reads a key's stored versions directly, as ground truth for the reported outcomes. */
  readonly truth?: ((key: Uint8Array) => Promise<KeyVersions> | undefined) | undefined;
}

const shown = 3;

/**
 * Checks the history of transactional workloads. Call it after the last transaction has finished and all faults are
 * healed.
 *
 * It checks each workload's invariants. With `truth`, it also checks that every transaction is atomic in the store and
 * has the outcome that its client reported.
 *
 * @example
 * const { invariants } = await checkTransactions([workload], recorder.transactions(), target);
 */
export async function checkTransactions(
  workloads: readonly TransactionWorkload[],
  history: readonly Transaction[],
  target: TxnTarget,
  { truth: readVersions }: CheckTransactionsOptions = {},
): Promise<TransactionsVerdict> {
  // Read the final state before the stored versions. The read resolves leftover locks, which decides their outcomes.
  const final = await target.snapshot();
  const last = { steps: [] as Transaction['steps'][number][] };
  for (const workload of workloads) last.steps.push(...(await workload.observe(final, true)));
  const compared = readVersions === undefined ? undefined : await compareWithStore(workloads, history, readVersions);
  const truth = compared?.truth;
  const resolved = [
    ...history.map((transaction) => withTruth(transaction, truth?.get(transaction.id))),
    finalRead(history.length, last.steps, final.timestamp),
  ];
  const results: CheckResult[] = [];
  for (const workload of workloads) results.push(await workload.judge(resolved, { final, truth }));
  const sum = (of: keyof CheckResult['checked']): number =>
    results.reduce((total, one) => total + (one.checked[of] ?? 0), 0);
  return {
    invariants: [
      ...results.flatMap(({ invariants }) => invariants),
      ...(compared === undefined ? [] : [compared.invariant]),
    ],
    outcomes: outcomesOf(history, truth),
    checked: { snapshots: sum('snapshots'), reads: sum('reads'), dependencies: sum('dependencies') },
  };
}

function outcomesOf(
  history: readonly Transaction[],
  truth: ReadonlyMap<string, TransactionTruth> | undefined,
): Outcomes {
  const count = (fits: (one: Transaction) => boolean): number =>
    history.reduce((sum, one) => sum + Number(fits(one)), 0);
  return {
    committed: count(({ outcome }) => outcome === 'ok'),
    rolledBack: count(({ outcome }) => outcome === 'fail'),
    undetermined: count(({ outcome }) => outcome === 'info'),
    tookPlace: count(({ outcome, id }) => outcome === 'info' && truth?.get(id)?.committed === true),
  };
}

/** Compares the stored versions of every writing transaction with the outcome that its client reported. */
async function compareWithStore(
  workloads: readonly TransactionWorkload[],
  history: readonly Transaction[],
  readVersions: (key: Uint8Array) => Promise<KeyVersions> | undefined,
): Promise<{ readonly truth: ReadonlyMap<string, TransactionTruth>; readonly invariant: Invariant }> {
  const truth = new Map<string, TransactionTruth>();
  const findings: string[] = [];
  const known = new Map<string, readonly KeyWrite[]>();
  const commitsOf = async (key: string): Promise<readonly KeyWrite[]> => {
    let found = known.get(key);
    if (found === undefined) {
      found = ((await readVersions(bytesOf(key)))?.writes ?? []).filter(({ kind }) => kind !== 'rollback');
      known.set(key, found);
    }
    return found;
  };
  for (const transaction of history) {
    const { id, outcome, startTs } = transaction;
    const keys = [...new Set(workloads.flatMap((workload) => workload.writtenKeys(transaction)))];
    if (keys.length === 0) continue;
    if (startTs === undefined) {
      truth.set(id, { committed: false });
      if (outcome === 'ok') findings.push(`${id} committed without having begun`);
      continue;
    }
    const times: (readonly bigint[])[] = [];
    for (const key of keys) {
      const commits = (await commitsOf(key)).filter((commit) => commit.startTs === startTs);
      times.push(commits.map(({ commitTs }) => commitTs));
    }
    const [first] = times.flat();
    truth.set(id, first === undefined ? { committed: false } : { committed: true, commitTs: first });
    const problem = contradiction(transaction, times, first);
    if (problem === undefined) continue;
    const where = keys.map((key, at) => `${JSON.stringify(key)} ${times[at]?.join(' and ') || 'never'}`);
    findings.push(`${id}, started at ${startTs}, ${problem}: committed to ${where.join(', ')}`);
  }
  const invariant: Invariant = {
    name: 'every outcome told agrees with the versions in the store, on all keys alike',
    title: 'every reported outcome matches the versions in the store, on all of its keys',
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${truth.size} outcomes`,
    findings: findings.slice(0, shown),
  };
  return { truth, invariant };
}

function contradiction(
  { outcome, commitTs }: Transaction,
  times: ReadonlyArray<readonly bigint[]>,
  first: bigint | undefined,
): string | undefined {
  const wanted = first === undefined ? 0 : 1;
  if (times.some((own) => own.length !== wanted || own[0] !== first)) return 'is not atomic';
  if (outcome === 'info') return undefined;
  if ((outcome === 'ok') !== (first !== undefined))
    return `was reported as ${outcome === 'ok' ? 'committed' : 'failed'}`;
  if (commitTs === undefined || first === undefined || commitTs === first) return undefined;
  return `was reported as committed at ${commitTs}`;
}

function withTruth(transaction: Transaction, truth: TransactionTruth | undefined): Transaction {
  if (transaction.outcome !== 'info' || truth === undefined) return transaction;
  return truth.committed
    ? { ...transaction, outcome: 'ok', commitTs: truth.commitTs }
    : { ...transaction, outcome: 'fail', commitTs: undefined };
}

/** Represents the final snapshot as one more transaction. A write that it lacks was lost. */
function finalRead(attempt: number, steps: Transaction['steps'], startTs: bigint): Transaction {
  const place = { invoked: Number.MAX_SAFE_INTEGER - 1, completed: Number.MAX_SAFE_INTEGER };
  const shared = { attempt, id: 'final', process: 'final', mode: 'optimistic', outcome: 'ok' } as const;
  return { ...shared, ...place, steps, startTs, commitTs: undefined, invokedTime: 0, completedTime: 0 };
}
