import type { TransactionStep } from '@tikv-client/checkers';
import { checkReadsAndWrites, randomAppends } from '@tikv-client/workloads/internal';
import { guaranteedLevel } from './guaranteed-level.js';
import type { SqlWorkload } from './sql-workload.js';
import { RecordedTransactions } from './transactions.js';

const ids = Array.from({ length: 16 }, (_, id) => String(id));

/** Creates a workload whose transactions read rows and overwrite some with unique values. */
export function sqlReadWriteRegister(): SqlWorkload {
  return {
    name: 'rw-register',
    title: 'reads and writes of rows satisfy snapshot isolation, or are serializable',
    wantsSnapshots: true,
    tables: [
      'CREATE TABLE registers (id INT PRIMARY KEY, v VARCHAR(20))',
      `INSERT INTO registers VALUES ${ids.map((id) => `(${id}, NULL)`).join(', ')}`,
    ],
    begin(time) {
      const transactions = new RecordedTransactions(time);
      return {
        next(process, random) {
          const { to, reads } = randomAppends(random, ids);
          return transactions.operation(process, async (session, value) => {
            const steps: TransactionStep[] = [];
            for (const key of [...to, ...reads]) {
              const found = (await session.query(`SELECT v FROM registers WHERE id = ${key}`)).rows[0]?.['v'];
              steps.push({ op: 'get', key, value: typeof found === 'string' ? found : null });
              if (!to.includes(key)) continue;
              await session.query(`UPDATE registers SET v = '${value}' WHERE id = ${key}`);
              steps.push({ op: 'put', key, value });
            }
            return steps;
          });
        },
        judge: async (session) => {
          const level = await guaranteedLevel(session);
          return checkReadsAndWrites(transactions.history, { realTime: true, level }).invariants;
        },
      };
    },
  };
}
