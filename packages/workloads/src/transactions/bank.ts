import type { TransactionStep, TransferRecord } from '@tikv-client/checkers';
import { bytesOf } from '../target/text.js';
import { BankPlan, recordOf, stepsOf } from '../plans/bank.js';
import type { BankPlanOptions } from '../plans/bank.js';
import { readAll, readForWrite, readRange } from './reads.js';
import type { Values } from './reads.js';
import type { TransactionWorkload } from './transaction-workload.js';

/** Options of {@link bank}. */
export interface BankOptions extends Omit<BankPlanOptions, 'overdraft'> {
  /** The keys of the accounts, sorted. */
  readonly accounts: readonly string[];
  /** The key prefix of the transfer records. It must end with `/`. */
  readonly records: string;
}

/**
 * Creates the bank workload: transfers between accounts, whose total must be the same in every snapshot. A balance may
 * become negative.
 *
 * @example
 * const workload = bank({ accounts: ['a', 'b'], openingBalance: 100, largestTransfer: 10, records: 'log/' });
 */
export function bank({ records, ...options }: BankOptions): TransactionWorkload {
  const { accounts, openingBalance } = options;
  const plan = new BankPlan({ ...options, overdraft: true });
  const recordKey = (id: string): string => `${records}${id}`;
  return {
    name: 'bank',
    keys: accounts,
    open(txn) {
      for (const account of accounts) txn.put(bytesOf(account), bytesOf(String(openingBalance)));
    },
    draw(random) {
      const transfer = plan.randomTransfer(random);
      const { from, to, amount } = transfer;
      return {
        plan: { transfer: amount, from, to },
        writes: () => stepsOf(transfer),
        async perform(txn, id, locks) {
          const found = balancesOf([from, to], await readForWrite(txn, [from, to], locks));
          const steps = stepsOf(transfer, found);
          for (const step of steps)
            if (step.op === 'add') txn.put(bytesOf(step.key), bytesOf(String(Number(step.found) + step.amount)));
          txn.put(bytesOf(recordKey(id)), bytesOf(JSON.stringify(recordOf(transfer))));
          return steps;
        },
      };
    },
    async observe(reads, byScan) {
      const balances = balancesOf(accounts, await readAll(reads, accounts, byScan));
      return [...balances].map(([key, found]): TransactionStep => ({ op: 'balance', key, found }));
    },
    writtenKeys({ id, steps }) {
      const changed = steps.flatMap((step) => (step.op === 'add' ? [step.key] : []));
      return changed.length === 0 ? [] : [...changed, recordKey(id)];
    },
    async judge(history, { final, truth }) {
      const left = await readRange(final, records, records.replace(/\/$/, '0'));
      const balances = await readAll(final, accounts, false);
      return plan.check(history, {
        balances: balancesOf([...balances.keys()], balances),
        records: [...left].map(([key, value]) => [key.substring(records.length), parseRecord(value)]),
        truth,
      });
    },
  };
}

/** Parses balances. A missing or invalid one becomes NaN, which the checker reports. */
function balancesOf(accounts: readonly string[], values: Values): ReadonlyMap<string, number> {
  return new Map(
    accounts.map((account) => {
      const value = values.get(account);
      return [account, value === undefined || value === '' ? Number.NaN : Number(value)];
    }),
  );
}

/** Parses a transfer record. Invalid text becomes an empty record. */
function parseRecord(value: string): TransferRecord {
  try {
    const record: unknown = JSON.parse(value);
    return typeof record === 'object' && record !== null ? (record as TransferRecord) : {};
  } catch {
    return {};
  }
}
