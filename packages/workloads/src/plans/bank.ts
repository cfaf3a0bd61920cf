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

/** The parameters of a bank. */
export interface BankPlanOptions {
  /** The names of the accounts. */
  readonly accounts: readonly string[];
  /** The initial balance of each account. */
  readonly openingBalance: number;
  /** The maximum amount of one transfer. */
  readonly largestTransfer: number;
  /** Whether a balance may become negative. If not, transfers that an account cannot cover are skipped. */
  readonly overdraft: boolean;
}

export interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

/** The final state of a bank, read in one snapshot. */
export interface BankBooks {
  readonly balances: ReadonlyMap<string, number>;
  /** The record of each transfer, by transaction id. */
  readonly records: readonly (readonly [id: string, record: TransferRecord])[];
  readonly truth?: ReadonlyMap<string, TransactionTruth> | undefined;
}

/**
 * The store-independent part of the bank workload. Each transfer changes two balances and writes a record of itself.
 * Every snapshot must hold the same total, and every acknowledged transfer must be present exactly once.
 */
export class BankPlan {
  readonly #options: BankPlanOptions;

  constructor(options: BankPlanOptions) {
    this.#options = options;
  }

  randomTransfer(random: Random): Transfer {
    const [from = '', to = ''] = sample(random, this.#options.accounts, 2);
    return { from, to, amount: 1 + random.below(this.#options.largestTransfer) };
  }

  check(history: readonly Transaction[], { balances, records, truth }: BankBooks): CheckResult {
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

/**
 * Returns a transfer's two balance changes as steps for the history. `found` has the balances that the transfer read,
 * if they are known.
 */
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
  const invariant = (
    names: Pick<Invariant, 'name' | 'title'>,
    detail: string,
    which: readonly BankFindingKind[],
  ): Invariant => {
    const findings = verdict.findings
      .filter(({ kind }) => which.includes(kind))
      .map(({ kind, text }) => `${kind}: ${text}`);
    const broken = which.some((kind) => (verdict.counts[kind] ?? 0) > 0);
    return { ...names, result: broken ? 'violated' : 'held', detail, findings: findings.slice(0, shown) };
  };
  return [
    invariant(
      { name: 'money is conserved in every snapshot' },
      `${verdict.snapshots} snapshots of ${accounts} accounts, ${verdict.replayed} balances compared with those at their timestamps`,
      ['money not conserved', 'read differs from its timestamp'],
    ),
    invariant(
      {
        name: 'every acknowledged transfer is present exactly once, no failed one ever',
        title: 'every acknowledged transfer is present exactly once, and no failed one is present',
      },
      `${acknowledged} acknowledged, ${failed} failed, ${undetermined} undetermined of which ${verdict.undeterminedPresent} committed`,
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
