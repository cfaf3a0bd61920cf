import { defineTest } from '../../suite/test.js';
import { makeAccounts, setIsolation } from './accounts.js';
import { causeDeadlock } from './deadlock.js';

const suite = 'txn';

export const deadlockDetection = [
  defineTest({
    id: 'T19',
    suite,
    title: 'locks taken in opposite order on two tables abort one transaction, and the other continues',
    tags: ['deadlock'],
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await A.query('CREATE TABLE stock (id INT PRIMARY KEY, amount INT)');
      await A.query('CREATE TABLE orders (id INT PRIMARY KEY, amount INT)');
      await A.query('INSERT INTO stock VALUES (1, 10)');
      await A.query('INSERT INTO orders VALUES (1, 0)');
      const lock = (table: string): string => `SELECT amount FROM ${table} WHERE id = 1 FOR UPDATE`;
      await A.query('BEGIN');
      await B.query('BEGIN');
      t.expect.value(await A.query(lock('stock')), 10, 'the first lock of A');
      t.expect.value(await B.query(lock('orders')), 0, 'the first lock of B');
      const first = { session: A, statement: lock('orders') };
      const second = { session: B, statement: lock('stock') };
      const { survivor } = await causeDeadlock(t, first, second);
      t.expect.affected(await survivor.session.query('UPDATE stock SET amount = 9'), 1, 'the survivor');
      await survivor.session.query('COMMIT');
      t.expect.value(await A.query('SELECT amount FROM stock'), 9, 'what the survivor wrote');
    },
  }),
  defineTest({
    id: 'T20',
    suite,
    title: 'a reader on REPEATABLE READ keeps its snapshot while a writer on READ COMMITTED commits',
    tags: ['isolation', 'visibility'],
    run: async (t) => {
      const { reader, writer } = await t.sessions('reader', 'writer');
      const read = 'SELECT balance FROM accounts WHERE id = 1';
      await makeAccounts(reader, [100]);
      await setIsolation('REPEATABLE READ', reader);
      await setIsolation('READ COMMITTED', writer);
      await reader.query('BEGIN');
      t.expect.value(await reader.query(read), 100, 'the first read');
      await writer.query('BEGIN');
      await writer.query('UPDATE accounts SET balance = 999 WHERE id = 1');
      await writer.query('COMMIT');
      t.expect.value(await reader.query(read), 100, 'a read after the commit of the writer');
      await reader.query('COMMIT');
      t.expect.value(await reader.query(read), 999, 'a read in a new transaction');
    },
  }),
];
