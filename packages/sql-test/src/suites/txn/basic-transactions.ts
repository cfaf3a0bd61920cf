import { defineTest } from '../../suite/test.js';

export const basicTransactions = [
  defineTest({
    id: 'T01',
    suite: 'txn',
    title: 'a transaction sees its own rows at once, others see them after the commit',
    tags: ['visibility'],
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      const count = 'SELECT COUNT(*) FROM users';
      await A.query('CREATE TABLE users (id INT PRIMARY KEY, name VARCHAR(20))');
      await A.query('BEGIN');
      await A.query("INSERT INTO users VALUES (1, 'Ann')");
      await A.query("INSERT INTO users VALUES (2, 'Bob')");
      t.expect.value(await A.query(count), 2, 'rows that the transaction sees');
      t.expect.value(await B.query(count), 0, 'rows that others see before the commit');
      await A.query('COMMIT');
      t.expect.value(await B.query(count), 2, 'rows that others see after it');
    },
  }),
];
