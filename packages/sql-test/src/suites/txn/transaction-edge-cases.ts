import { defineTest } from '../../suite/test.js';
import { makeAccounts } from './accounts.js';
import { causeDeadlock } from './deadlock.js';

const suite = 'txn';

export const transactionEdgeCases = [
  defineTest({
    id: 'T29',
    suite,
    title: 'a deadlock of two writers does not hold up a reader',
    tags: ['deadlock', 'concurrent'],
    run: async (t) => {
      const { A, B, reader } = await t.sessions('A', 'B', 'reader');
      const all = 'SELECT balance FROM accounts ORDER BY id';
      await makeAccounts(A, [100, 200]);
      const add = (id: number): string => `UPDATE accounts SET balance = balance + 1 WHERE id = ${id}`;
      await A.query('BEGIN');
      await B.query('BEGIN');
      await A.query(add(1));
      await B.query(add(2));
      t.expect.rows(await reader.query(all), [[100], [200]], 'what the reader sees before');
      const { survivor } = await causeDeadlock(t, { session: A, statement: add(2) }, { session: B, statement: add(1) });
      t.expect.rows(await reader.query(all), [[100], [200]], 'what the reader sees before the commit');
      await survivor.session.query('COMMIT');
      t.expect.rows(await reader.query(all), [[101], [201]], 'what the reader sees after it');
    },
  }),
  defineTest({
    id: 'T30',
    suite,
    title: 'START TRANSACTION inside a transaction commits it',
    tags: ['commit'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE notes (id INT PRIMARY KEY)');
      const insert = (id: number): Promise<unknown> => A.query(`INSERT INTO notes VALUES (${id})`);
      await A.query('START TRANSACTION');
      await insert(1);
      await insert(2);
      await A.query('START TRANSACTION');
      await insert(3);
      await A.query('COMMIT');
      await insert(4);
      await A.query('START TRANSACTION');
      await insert(5);
      await A.query('ROLLBACK');
      await insert(6);
      await A.query('ROLLBACK');
      t.expect.rows(await A.query('SELECT id FROM notes ORDER BY id'), [[1], [2], [3], [4], [6]], 'the remaining rows');
    },
  }),
];
