import { checkBank } from '@tikv-client/checkers';
import type {
  BankFindingKind,
  BankVerdict,
  Transaction,
  TransactionStep,
  TransactionTruth,
  TransferRecord,
} from '@tikv-client/checkers';
import type { Random } from '@tikv-client/runtime';
import type { CheckResult, Invariant } from '../workload/invariant.js';
import { sample } from './sample.js';

export interface BankPlanOptions {
  /** Names of the accounts. */
  readonly accounts: readonly string[];
  /** What each has in the beginning. */
  readonly openingBalance: number;
  readonly largestTransfer: number;
  /** Whether a balance may become negative. Where not, transfers that an account cannot pay for are left out. */
  readonly overdraft: boolean;
}

export interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

/** What is left once everything has ended, read in one snapshot. */
export interface BankBooks {
  readonly balances: ReadonlyMap<string, number>;
  /** What each transfer wrote down, by its transaction's id. */
  readonly records: readonly (readonly [id: string, record: TransferRecord])[];
  readonly truth?: ReadonlyMap<string, TransactionTruth> | undefined;
}

/**
 * Transfers between accounts, for every kind of store: each changes two balances and writes a record of its own. Every snapshot holds all
 * the money, every acknowledged transfer is there exactly once.
 */
export class BankPlan {
  readonly #options: BankPlanOptions;

  constructor(options: BankPlanOptions) {
    this.#options = options;
  }

  draw(random: Random): Transfer {
    const [from = '', to = ''] = sample(random, this.#options.accounts, 2);
    return { from, to, amount: 1 + random.below(this.#options.largestTransfer) };
  }

  judge(history: readonly Transaction[], { balances, records, truth }: BankBooks): CheckResult {
    const { accounts, openingBalance, overdraft } = this.#options;
    const verdict = checkBank(history, {
      opening: new Map(accounts.map((account) => [account, openingBalance])),
      final: { balances, records },
      truth,
      maxFindings: 1000,
    });
    const { snapshots, replayed: reads } = verdict;
    const invariants = invariantsOf(verdict, accounts.length);
    if (!overdraft) invariants.push(checkOverdrafts(history));
    return { invariants, checked: { snapshots, reads } };
  }
}

/** What a transfer does to the balances, with what it found there once it is known. */
export function stepsOf({ from, to, amount }: Transfer, found?: ReadonlyMap<string, number>): TransactionStep[] {
  const add = (key: string, by: number): TransactionStep =>
    found === undefined
      ? { op: 'add', key, amount: by }
      : { op: 'add', key, amount: by, found: found.get(key) ?? Number.NaN };
  return [add(from, -amount), add(to, amount)];
}

export function recordOf({ from, to, amount }: Transfer): TransferRecord {
  return { [from]: -amount, [to]: amount };
}

const shown = 3;

function invariantsOf(verdict: BankVerdict, accounts: number): Invariant[] {
  const { acknowledged, failed, undetermined } = verdict.transfers;
  const invariant = (name: string, detail: string, which: readonly BankFindingKind[]): Invariant => {
    const findings = verdict.findings
      .filter(({ kind }) => which.includes(kind))
      .map(({ kind, text }) => `${kind}: ${text}`);
    const broken = which.some((kind) => (verdict.counts[kind] ?? 0) > 0);
    return { name, result: broken ? 'violated' : 'held', detail, findings: findings.slice(0, shown) };
  };
  return [
    invariant(
      'money is conserved in every snapshot',
      `${verdict.snapshots} snapshots of ${accounts} accounts, ${verdict.replayed} balances compared with those at their timestamps`,
      ['money not conserved', 'read differs from its timestamp'],
    ),
    invariant(
      'every acknowledged transfer is present exactly once, no failed one ever',
      `${acknowledged} acknowledged, ${failed} failed, ${undetermined} undetermined of which ${verdict.undeterminedPresent} took place`,
      [
        'acknowledged transfer missing',
        'failed transfer present',
        'transfer present twice',
        'unknown transfer',
        'record differs',
        'balance differs from transfers',
        'outcome differs from truth',
        'record differs from truth',
      ],
    ),
  ];
}

function checkOverdrafts(history: readonly Transaction[]): Invariant {
  const findings: string[] = [];
  let balances = 0;
  for (const { id, outcome, steps } of history) {
    if (outcome !== 'ok') continue;
    for (const step of steps) {
      if ((step.op !== 'balance' && step.op !== 'add') || step.found === undefined) continue;
      balances += 1;
      if (step.found < 0) findings.push(`${id} found ${step.found} on account ${step.key}`);
    }
  }
  return {
    name: 'no account is overdrawn',
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${balances} balances read`,
    findings: findings.slice(0, shown),
  };
}
