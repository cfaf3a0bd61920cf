import type { Transaction, TransactionStep } from '@tikv-client/checkers';
import type { Session } from '@tikv-client/sql-session';
import type { Invariant } from '@tikv-client/workloads';
import { checkAppends, checkGrowth, randomAppends } from '@tikv-client/workloads/internal';
import { guaranteedLevel } from './guaranteed-level.js';
import type { SqlOperation, SqlWorkload } from './sql-workload.js';
import { RecordedTransactions } from './transactions.js';
import type { Random } from '@tikv-client/runtime';

/** The definition of a workload whose history is checked as appends to lists. */
interface ListPlan extends Pick<SqlWorkload, 'name' | 'title' | 'wantsSnapshots' | 'tables'> {
  readonly judge: (history: readonly Transaction[], session: Session) => Promise<readonly Invariant[]>;
  readonly begin: () => (transactions: RecordedTransactions, process: string, random: Random) => SqlOperation;
}

function overLists({ judge, begin, ...plan }: ListPlan): SqlWorkload {
  return {
    ...plan,
    begin(time) {
      const transactions = new RecordedTransactions(time);
      const draw = begin();
      return {
        next: (process, random) => draw(transactions, process, random),
        judge: (session) => judge(transactions.history, session),
      };
    },
  };
}

const ids = Array.from({ length: 8 }, (_, id) => String(id));

/** Creates a workload that appends to lists, each stored as a comma-separated row. */
export function sqlAppend(): SqlWorkload {
  return overLists({
    name: 'append',
    judge: async (history, session) =>
      checkAppends(history, { realTime: true, level: await guaranteedLevel(session) }).invariants,
    title: 'appends and reads of lists satisfy snapshot isolation, or are serializable',
    wantsSnapshots: true,
    tables: [
      'CREATE TABLE lists (id INT PRIMARY KEY, elements TEXT NOT NULL)',
      `INSERT INTO lists VALUES ${ids.map((id) => `(${id}, '')`).join(', ')}`,
    ],
    begin: () => (transactions, process, random) => {
      const { to, reads } = randomAppends(random, ids);
      return transactions.operation(process, async (session, element) => {
        const steps: TransactionStep[] = [];
        const read = async (key: string): Promise<void> => {
          const { rows } = await session.query(`SELECT elements FROM lists WHERE id = ${key}`);
          steps.push({ op: 'list', key, elements: String(rows[0]?.['elements']).split(',').slice(1) });
        };
        for (const key of to) {
          await read(key);
          await session.query(`UPDATE lists SET elements = CONCAT(elements, ',${element}') WHERE id = ${key}`);
          steps.push({ op: 'append', key, element });
        }
        for (const key of reads) await read(key);
        return steps;
      });
    },
  });
}

/**
 * Creates a workload that increments counters and reads them together. No two reads may see them grow in different
 * orders.
 */
export function sqlMonotonic(): SqlWorkload {
  return overLists({
    name: 'monotonic',
    judge: async (history) => [checkGrowth(history)],
    title: 'no two reads see counters grow in different orders',
    tables: [
      'CREATE TABLE counters (id INT PRIMARY KEY, v INT NOT NULL)',
      `INSERT INTO counters VALUES ${ids.map((id) => `(${id}, 0)`).join(', ')}`,
    ],
    begin: () => (transactions, process, random) => {
      if (random.below(2) === 0)
        return transactions.operation(process, async (session) => {
          const { rows } = await session.query('SELECT id, v FROM counters');
          return rows.map(({ id, v }) => ({ op: 'balance', key: String(id), found: Number(v) }));
        });
      const id = random.below(ids.length);
      return transactions.operation(process, async (session) => {
        await session.query(`UPDATE counters SET v = v + 1 WHERE id = ${id}`);
        return [{ op: 'add', key: String(id), amount: 1 }];
      });
    },
  });
}

const group = 4;

/**
 * Creates a workload that writes each row once and reads rows in groups. No two reads may see two writes in opposite
 * orders.
 */
export function sqlLongFork(): SqlWorkload {
  return overLists({
    name: 'long-fork',
    judge: async (history) => [checkGrowth(history)],
    title: 'no two reads see two writes in opposite orders',
    tables: ['CREATE TABLE singles (id INT PRIMARY KEY)'],
    begin() {
      let next = 0;
      return (transactions, process, random) => {
        if (random.below(3) > 0) {
          const first = Math.max(0, next - (next % group) - group * random.below(2));
          return transactions.operation(process, async (session) => {
            const { rows } = await session.query(
              `SELECT id FROM singles WHERE id BETWEEN ${first} AND ${first + group - 1}`,
            );
            const there = new Set(rows.map(({ id }) => Number(id)));
            return Array.from({ length: group }, (_, place) => first + place).map((id) => ({
              op: 'list',
              key: String(id),
              elements: there.has(id) ? [1] : [],
            }));
          });
        }
        const id = next++;
        return transactions.operation(process, async (session) => {
          await session.query(`INSERT INTO singles VALUES (${id})`);
          return [{ op: 'append', key: String(id), element: 1 }];
        });
      };
    },
  });
}
