import type { Transaction, TransactionHistory } from '../../history/transaction/transaction.js';
import { transactionsOf } from '../../history/transaction/transaction.js';
import type { TransactionTruth } from '../../history/transaction/truth.js';
import { BankReplay } from './bank-replay.js';
import type { BankFinding, BankFindingKind } from './bank-finding.js';
import { Findings } from './bank-finding.js';
import { amountsOf, balancesRead, describeAmounts, isSameAmounts } from './transfer.js';
import type { TransferRecord } from './transfer.js';

/** The options of `checkBank`. */
export interface BankOptions {
  /** The integer balance of every account before the first transfer. */
  readonly opening: ReadonlyMap<string, number>;
  /**
   * The final balances, and the record that each transfer wrote of itself, by transfer id. Read both in one snapshot
   * after all transactions have completed.
   */
  readonly final: {
    readonly balances: ReadonlyMap<string, number>;
    readonly records: Iterable<readonly [id: string, record: TransferRecord]>;
  };
  /**
   * The outcome of each transfer according to the store. A missing entry means unknown. Without this option, only the
   * records show which undetermined transfers committed.
   */
  readonly truth?: ReadonlyMap<string, TransactionTruth> | undefined;
  /** The maximum number of findings to return. All are counted. @default 20 */
  readonly maxFindings?: number | undefined;
}

/** The result of `checkBank`. */
export interface BankVerdict {
  /** Whether the check passed. */
  readonly ok: boolean;
  /** The number of transfers, by reported outcome. */
  readonly transfers: { readonly acknowledged: number; readonly failed: number; readonly undetermined: number };
  /** The number of undetermined transfers that committed. */
  readonly undeterminedPresent: number;
  /** The number of snapshots checked. */
  readonly snapshots: number;
  /** The number of balance reads that were compared with the balance at their timestamp. */
  readonly replayed: number;
  /** The number of outcomes that were compared with the ground truth. */
  readonly compared: number;
  /** The number of findings of each kind. */
  readonly counts: Readonly<Partial<Record<BankFindingKind, number>>>;
  /** The first findings, up to `maxFindings`. */
  readonly findings: readonly BankFinding[];
}

/**
 * Checks the invariants of a bank workload. Transactions with `add` steps are transfers. Transactions with a `balance`
 * step for every account are snapshots.
 *
 * - Every snapshot and the final state hold the opening total.
 * - An acknowledged transfer is present exactly once, and a failed one is absent. An undetermined one may be either.
 * - The outcomes that clients reported agree with the ground truth.
 * - If all commit timestamps are known, every read returned the balance at its timestamp.
 *
 * @throws TypeError for a malformed history
 */
export function checkBank(history: TransactionHistory, options: BankOptions): BankVerdict {
  const transactions = transactionsOf(history);
  const findings = new Findings(options.maxFindings ?? 20);
  const total = sum(options.opening.values());
  const transfers = new Map<string, Transaction>();
  let snapshots = 0;
  for (const transaction of transactions) {
    if (transaction.steps.some((step) => step.op === 'add')) {
      if (transfers.has(transaction.id)) throw new TypeError(`two transfers are named ${transaction.id}`);
      transfers.set(transaction.id, transaction);
      if (sum(Object.values(amountsOf(transaction))) !== 0)
        throw new TypeError(`the amounts of transfer ${transaction.id} do not sum to zero`);
    } else if (transaction.outcome === 'ok') {
      const read = balancesRead(transaction);
      if (read.size < options.opening.size) continue;
      snapshots += 1;
      checkTotal(`snapshot ${transaction.id} of ${transaction.process}`, read, total, findings, transaction.id);
    }
  }
  const present = presentTransfers(transfers, options, findings);
  checkTotal('the final state', options.final.balances, total, findings);
  checkFinalBalances(transfers, present, options, findings);
  const compared = checkTruth(transfers, present, options, findings);
  const replayed = new BankReplay(options.opening, findings).check(transactions, transfers, present, options.truth);
  const outcomes = { ok: 0, fail: 0, info: 0 };
  let undeterminedPresent = 0;
  for (const [id, { outcome }] of transfers) {
    outcomes[outcome] += 1;
    if (outcome === 'info' && present.has(id)) undeterminedPresent += 1;
  }
  return {
    ok: findings.total === 0,
    transfers: { acknowledged: outcomes.ok, failed: outcomes.fail, undetermined: outcomes.info },
    undeterminedPresent,
    snapshots,
    replayed,
    compared,
    counts: findings.counts(),
    findings: findings.kept,
  };
}

function checkTotal(
  where: string,
  balances: ReadonlyMap<string, number>,
  total: number,
  findings: Findings,
  id?: string,
): void {
  const held = sum(balances.values());
  if (held !== total) findings.add('money not conserved', id, `${where} holds ${held}, not ${total}`);
}

/** Returns the IDs of the transfers that have a record, and checks each record against its transfer. */
function presentTransfers(
  transfers: ReadonlyMap<string, Transaction>,
  { final }: BankOptions,
  findings: Findings,
): ReadonlySet<string> {
  const present = new Set<string>();
  for (const [id, record] of final.records) {
    const transfer = transfers.get(id);
    if (transfer === undefined) {
      findings.add('unknown transfer', id, `transfer ${id} has a record, but is not in the history`);
      continue;
    }
    if (present.has(id)) findings.add('transfer present twice', id, `transfer ${id} has two records`);
    present.add(id);
    const amounts = amountsOf(transfer);
    if (!isSameAmounts(amounts, record)) {
      const wanted = `${describeAmounts(record)} instead of ${describeAmounts(amounts)}`;
      findings.add('record differs', id, `the record of transfer ${id} has ${wanted}`);
    }
    if (transfer.outcome === 'fail')
      findings.add('failed transfer present', id, `transfer ${id} was reported as failed, but has a record`);
  }
  for (const [id, { outcome }] of transfers) {
    if (outcome === 'ok' && !present.has(id))
      findings.add('acknowledged transfer missing', id, `transfer ${id} was acknowledged, but has no record`);
  }
  return present;
}

/**
 * Checks that each final balance is the opening balance plus every present transfer. This finds duplicated and partial
 * transfers.
 */
function checkFinalBalances(
  transfers: ReadonlyMap<string, Transaction>,
  present: ReadonlySet<string>,
  { opening, final }: BankOptions,
  findings: Findings,
): void {
  const expected = new Map(opening);
  for (const id of present) {
    const transfer = transfers.get(id);
    if (transfer === undefined) continue;
    for (const [key, amount] of Object.entries(amountsOf(transfer)))
      expected.set(key, (expected.get(key) ?? 0) + amount);
  }
  for (const key of new Set([...expected.keys(), ...final.balances.keys()])) {
    const [held, wanted] = [final.balances.get(key), expected.get(key)];
    if (held !== wanted) {
      const text = `the final balance of account ${key} is ${held ?? 'missing'}, but the recorded transfers imply ${wanted ?? 'no account'}`;
      findings.add('balance differs from transfers', key, text);
    }
  }
}

function checkTruth(
  transfers: ReadonlyMap<string, Transaction>,
  present: ReadonlySet<string>,
  { truth }: BankOptions,
  findings: Findings,
): number {
  let compared = 0;
  for (const [id, { outcome, commitTs }] of transfers) {
    const known = truth?.get(id);
    if (known === undefined) continue;
    compared += 1;
    const reported = outcome === 'ok' ? 'committed' : 'failed';
    const was = known.committed ? `committed at ${known.commitTs ?? 'an unknown time'}` : 'rolled back';
    if (outcome !== 'info' && (outcome === 'ok') !== known.committed) {
      findings.add('outcome differs from truth', id, `transfer ${id} was reported as ${reported}, but was ${was}`);
    } else if (commitTs !== undefined && known.commitTs !== undefined && commitTs !== known.commitTs) {
      findings.add(
        'outcome differs from truth',
        id,
        `transfer ${id} was reported as committed at ${commitTs}, but was ${was}`,
      );
    }
    if (known.committed !== present.has(id)) {
      const text = `transfer ${id} was ${was}, but ${present.has(id) ? 'has a' : 'has no'} record in the final snapshot`;
      findings.add('record differs from truth', id, text);
    }
  }
  return compared;
}

function sum(numbers: Iterable<number>): number {
  let total = 0;
  for (const number of numbers) {
    if (!Number.isSafeInteger(number)) throw new TypeError(`${number} is not an integer`);
    total += number;
  }
  return total;
}
