import { defineTest } from '../../suite/test.js';
import { makeAccounts } from './accounts.js';
import { causeDeadlock } from './deadlock.js';

const suite = 'txn';
const balances = 'SELECT id, balance FROM accounts ORDER BY id';

export const transactionErrors = [
  defineTest({
    id: 'T08',
    suite,
    title: 'each kind of constraint rejects its row, and the transaction continues',
    tags: ['constraint'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query(
        'CREATE TABLE users (id INT PRIMARY KEY, email VARCHAR(20) UNIQUE, name VARCHAR(20) NOT NULL, age INT, CHECK (age >= 0))',
      );
      await A.query('BEGIN');
      await A.query("INSERT INTO users VALUES (1, 'a@b', 'Ann', 30)");
      await t.expect.rejects(
        A.query("INSERT INTO users VALUES (1, 'b@b', 'Bob', 30)"),
        1062,
        'a duplicate primary key',
      );
      await t.expect.rejects(
        A.query("INSERT INTO users VALUES (2, 'a@b', 'Bob', 30)"),
        1062,
        'a duplicate unique value',
      );
      await t.expect.rejects(A.query("INSERT INTO users VALUES (2, 'b@b', NULL, 30)"), 1048, 'a missing name');
      if (t.server.has('check-constraints')) {
        const unborn = A.query("INSERT INTO users VALUES (2, 'b@b', 'Bob', -1)");
        await t.expect.rejects(unborn, t.perProduct({ tidb: 3819, mariadb: 4025 }), 'a negative age');
      }
      t.expect.value(await A.query('SELECT COUNT(*) FROM users'), 1, 'rows after the failed statements');
      await A.query("INSERT INTO users VALUES (2, 'b@b', 'Bob', 30)");
      await A.query('COMMIT');
      t.expect.value(await A.query('SELECT COUNT(*) FROM users'), 2, 'rows that were committed');
    },
  }),
  defineTest({
    id: 'T09',
    suite,
    title: 'the victim of a deadlock retries its transaction, and both changes are committed',
    tags: ['deadlock'],
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await makeAccounts(A, [100, 100]);
      const take = (id: number, amount: number): string =>
        `UPDATE accounts SET balance = balance - ${amount} WHERE id = ${id}`;
      await A.query('BEGIN');
      await B.query('BEGIN');
      await A.query(take(1, 1));
      await B.query(take(2, 10));
      const cycle = [
        { session: A, statement: take(2, 1) },
        { session: B, statement: take(1, 10) },
      ] as const;
      const { victim, survivor } = await causeDeadlock(t, ...cycle);
      await survivor.session.query('COMMIT');
      const amount = victim.session === A ? 1 : 10;
      const survived = victim.session === A ? 10 : 1;
      t.expect.rows(
        await survivor.session.query(balances),
        [
          [1, 100 - survived],
          [2, 100 - survived],
        ],
        'after the survivor',
      );
      await victim.session.query('BEGIN');
      await victim.session.query(take(1, amount));
      await victim.session.query(take(2, amount));
      await victim.session.query('COMMIT');
      t.expect.rows(
        await A.query(balances),
        [
          [1, 89],
          [2, 89],
        ],
        'after both',
      );
    },
  }),
  defineTest({
    id: 'T10',
    suite,
    title: 'a session that waits too long for a lock gets an error, and its transaction stays open',
    tags: ['lock'],
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await makeAccounts(A, [100, 100, 100]);
      await A.query('CREATE TABLE notes (id INT PRIMARY KEY)');
      await B.query('SET innodb_lock_wait_timeout = 1');
      await A.query('BEGIN');
      t.expect.affected(await A.query('UPDATE accounts SET balance = 1'), 3, 'the first session');
      await B.query('BEGIN');
      await B.query('INSERT INTO notes VALUES (1)');
      const waiting = B.start('UPDATE accounts SET balance = 9 WHERE id = 1');
      await t.expect.blocked(waiting, 'the second session');
      await t.expect.rejects(waiting.result(), 1205, 'waiting for a second');
      t.expect.affected(
        await A.query('UPDATE accounts SET balance = 2'),
        3,
        'updating rows that the session has locked',
      );
      await A.query('COMMIT');
      await B.query('COMMIT');
      t.expect.rows(
        await A.query(balances),
        [
          [1, 2],
          [2, 2],
          [3, 2],
        ],
        'balances',
      );
      t.expect.value(await A.query('SELECT id FROM notes'), 1, 'what the second session did before it waited');
    },
  }),
  defineTest({
    id: 'T11',
    suite,
    title: 'a rollback restores the row count and values, and the next transaction commits',
    tags: ['rollback'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await makeAccounts(A, [100]);
      await A.query('BEGIN');
      await A.query('UPDATE accounts SET balance = 1 WHERE id = 1');
      await A.query('INSERT INTO accounts VALUES (2, 2)');
      t.expect.rows(
        await A.query(balances),
        [
          [1, 1],
          [2, 2],
        ],
        'before the rollback',
      );
      await A.query('ROLLBACK');
      t.expect.rows(await A.query(balances), [[1, 100]], 'after the rollback');
      await A.query('BEGIN');
      await A.query('UPDATE accounts SET balance = 50 WHERE id = 1');
      await A.query('COMMIT');
      t.expect.rows(await A.query(balances), [[1, 50]], 'after the next commit');
    },
  }),
  defineTest({
    id: 'T12',
    suite,
    title: 'rejected inserts and updates leave the valid rows and their values unchanged',
    tags: ['constraint'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await makeAccounts(A, [100]);
      await A.query('BEGIN');
      await A.query('INSERT INTO accounts VALUES (2, 200)');
      await t.expect.rejects(A.query('INSERT INTO accounts VALUES (3, NULL)'), 1048, 'an account without a balance');
      await t.expect.rejects(A.query('INSERT INTO accounts VALUES (4, 1), (2, 1)'), 1062, 'a good row and a duplicate');
      await t.expect.rejects(A.query('UPDATE accounts SET id = 2 WHERE id = 1'), 1062, 'an update to a duplicate key');
      await t.expect.rejects(
        A.query('UPDATE accounts SET balance = 99999999999'),
        [1264, 1690],
        'a balance that is too large',
      );
      await A.query('COMMIT');
      t.expect.rows(
        await A.query(balances),
        [
          [1, 100],
          [2, 200],
        ],
        'rows that were committed',
      );
    },
  }),
  defineTest({
    id: 'T13',
    suite,
    title: 'after a duplicate key, a transaction rolls back to its savepoint, continues and commits',
    tags: ['savepoint', 'constraint'],
    needs: ['savepoints'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await makeAccounts(A, [100]);
      await A.query('BEGIN');
      await A.query('INSERT INTO accounts VALUES (2, 200)');
      await A.query('SAVEPOINT good');
      await A.query('INSERT INTO accounts VALUES (3, 300)');
      await t.expect.rejects(A.query('INSERT INTO accounts VALUES (1, 1)'), 1062, 'a duplicate key');
      await A.query('ROLLBACK TO SAVEPOINT good');
      await A.query('INSERT INTO accounts VALUES (4, 400)');
      await A.query('COMMIT');
      t.expect.rows(
        await A.query(balances),
        [
          [1, 100],
          [2, 200],
          [4, 400],
        ],
        'rows that were committed',
      );
    },
  }),
];
