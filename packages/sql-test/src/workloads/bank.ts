import type { TransactionStep } from '@tikv-client/checkers';
import { BankPlan, recordOf, stepsOf } from '@tikv-client/workloads/internal';
import type { SqlWorkload } from './sql-workload.js';
import { RecordedTransactions } from './transactions.js';

/** Options of {@link sqlBank}. */
export interface SqlBankOptions {
  /** The number of accounts. Default 8. */
  readonly accounts?: number | undefined;
  /**
   * Whether to read balances FOR UPDATE before writing them. Without it, money is conserved only at an isolation level
   * that prevents lost updates. Default true.
   */
  readonly locks?: boolean | undefined;
}

const openingBalance = 100;
const readAccounts = 'SELECT id, balance FROM accounts';

/** Creates the bank workload: transfers between accounts, with a row for each transfer and no overdrafts. */
export function sqlBank({ accounts = 8, locks = true }: SqlBankOptions = {}): SqlWorkload {
  const ids = Array.from({ length: accounts }, (_, id) => String(id));
  const plan = new BankPlan({ accounts: ids, openingBalance, largestTransfer: openingBalance / 2, overdraft: false });
  return {
    name: 'bank',
    title: 'money is conserved in every snapshot, and every transfer happens at most once',
    tables: [
      'CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL)',
      `INSERT INTO accounts VALUES ${ids.map((id) => `(${id}, ${openingBalance})`).join(', ')}`,
      'CREATE TABLE transfers (id VARCHAR(20) PRIMARY KEY, source INT NOT NULL, target INT NOT NULL, amount INT NOT NULL)',
    ],
    begin(time) {
      const transactions = new RecordedTransactions(time);
      return {
        next(process, random) {
          if (random.below(5) === 0)
            return transactions.operation(process, async (session) => {
              const balances = balancesOf((await session.query(readAccounts)).rows);
              return [...balances].map(([key, found]): TransactionStep => ({ op: 'balance', key, found }));
            });
          const transfer = plan.randomTransfer(random);
          const { from, to, amount } = transfer;
          return transactions.operation(process, async (session, id) => {
            const lock = locks ? ' FOR UPDATE' : '';
            const { rows } = await session.query(`${readAccounts} WHERE id IN (${from}, ${to}) ORDER BY id${lock}`);
            const found = balancesOf(rows);
            if ((found.get(from) ?? 0) < amount) return undefined;
            const steps = stepsOf(transfer, found);
            for (const step of steps)
              if (step.op === 'add')
                await session.query(
                  `UPDATE accounts SET balance = ${Number(step.found) + step.amount} WHERE id = ${step.key}`,
                );
            await session.query(`INSERT INTO transfers VALUES ('${id}', ${from}, ${to}, ${amount})`);
            return steps;
          });
        },
        async judge(session) {
          const balances = balancesOf((await session.query(readAccounts)).rows);
          const { rows } = await session.query('SELECT * FROM transfers');
          const records = rows.map(({ id, source, target, amount }) => {
            const transfer = { from: String(source), to: String(target), amount: Number(amount) };
            return [String(id), recordOf(transfer)] as const;
          });
          return plan.check(transactions.history, { balances, records }).invariants;
        },
      };
    },
  };
}

function balancesOf(rows: readonly Readonly<Record<string, unknown>>[]): ReadonlyMap<string, number> {
  return new Map(rows.map(({ id, balance }) => [String(id), Number(balance)]));
}
