import { defineTest } from '../../suite/test.js';
import { makeAccounts, setIsolation } from './accounts.js';

const suite = 'txn';
const tags = ['concurrent'];
const read = 'SELECT balance FROM accounts WHERE id = 1';

export const transactionConcurrency = [
  defineTest({
    id: 'T24',
    suite,
    title: 'a reader sees neither an uncommitted value nor one that was committed after it began',
    tags: [...tags, 'visibility'],
    run: async (t) => {
      const { reader, writer } = await t.sessions('reader', 'writer');
      await makeAccounts(reader, [100]);
      await setIsolation('REPEATABLE READ', reader);
      await reader.query('BEGIN');
      t.expect.value(await reader.query(read), 100, 'the first read');
      await writer.query('BEGIN');
      await writer.query('UPDATE accounts SET balance = 110 WHERE id = 1');
      t.expect.value(await reader.query(read), 100, 'a read before the commit');
      await writer.query('COMMIT');
      t.expect.value(await reader.query(read), 100, 'a read after the commit');
      await reader.query('COMMIT');
      t.expect.value(await reader.query(read), 110, 'a read in a new transaction');
    },
  }),
  defineTest({
    id: 'T25',
    suite,
    title: 'a request for a locked row waits until the commit; other rows are not blocked',
    tags: [...tags, 'lock'],
    run: async (t) => {
      const { A, B, C } = await t.sessions('A', 'B', 'C');
      const lock = `${read} FOR UPDATE`;
      await makeAccounts(A, [1, 2, 3, 4, 5]);
      await A.query('BEGIN');
      t.expect.value(await A.query(lock), 1, 'the lock of A');
      await B.query('BEGIN');
      const waiting = B.start(lock);
      await t.expect.blocked(waiting, 'the lock of B');
      t.expect.affected(await C.query('UPDATE accounts SET balance = 0 WHERE id >= 2'), 4, 'the other rows');
      // Begin a transaction, because FOR UPDATE takes no lock outside one on TiDB.
      await C.query('BEGIN');
      const noWait = C.query(`${lock} NOWAIT`);
      await t.expect.rejects(noWait, t.perProduct({ tidb: 3572, mariadb: 1205 }), 'NOWAIT');
      await C.query('ROLLBACK');
      t.expect.affected(await A.query('UPDATE accounts SET balance = 10 WHERE id = 1'), 1, 'the update of A');
      await A.query('COMMIT');
      t.expect.rows(await waiting.result(), [[10]], 'what B reads once it has the lock');
      t.expect.affected(await B.query('UPDATE accounts SET balance = 20 WHERE id = 1'), 1, 'the update of B');
      await B.query('COMMIT');
      t.expect.value(await A.query('SELECT SUM(balance) FROM accounts'), '20', 'the final sum');
    },
  }),
  defineTest({
    id: 'T26',
    suite,
    title: 'two increments by the server both count; two read-modify-writes lose an update',
    tags: [...tags, 'lost-update'],
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await makeAccounts(A, [100]);
      const increment = 'UPDATE accounts SET balance = balance + 1 WHERE id = 1';
      await A.query('BEGIN');
      await A.query(increment);
      const waiting = B.start(increment);
      await t.expect.blocked(waiting, 'the second increment');
      await A.query('COMMIT');
      t.expect.affected(await waiting.result(), 1, 'the second increment');
      t.expect.value(await A.query(read), 102, 'after two increments');

      const write = 'UPDATE accounts SET balance = 103 WHERE id = 1';
      for (const session of [A, B]) {
        await session.query('BEGIN');
        t.expect.value(await session.query(read), 102, `what ${session.name} reads`);
      }
      await A.query(write);
      await A.query('COMMIT');
      t.expect.affected(await B.query(write), 0, 'the second write of one value');
      await B.query('COMMIT');
      t.expect.value(await A.query(read), 103, 'after two read-modify-writes');

      if (t.server.has('optimistic-transactions')) {
        for (const session of [A, B]) {
          await session.query('BEGIN OPTIMISTIC');
          await session.query('UPDATE accounts SET balance = balance + 1 WHERE id = 1');
        }
        await A.query('COMMIT');
        await t.expect.rejects(B.query('COMMIT'), 9007, 'the commit of an optimistic transaction that came second');
      }
    },
  }),
  defineTest({
    id: 'T27',
    suite,
    title: 'exactly one of several concurrent updates of the same version wins',
    tags: [...tags, 'nondeterministic'],
    run: async (t) => {
      const { A, B, C } = await t.sessions('A', 'B', 'C');
      await A.query('CREATE TABLE documents (id INT PRIMARY KEY, owner VARCHAR(10), version INT NOT NULL)');
      await A.query("INSERT INTO documents VALUES (1, 'nobody', 1)");
      const sessions = [A, B, C];
      const updates = await Promise.all(
        sessions.map((session) =>
          session.query(
            `UPDATE documents SET owner = '${session.name}', version = version + 1 WHERE id = 1 AND version = 1`,
          ),
        ),
      );
      const winners = sessions.filter((_, at) => updates[at]?.affectedRows === 1);
      t.expect.equal(winners.length, 1, 'winners');
      t.expect.rows(
        await A.query('SELECT owner, version FROM documents'),
        [[winners[0]?.name ?? '', 2]],
        'the document',
      );
    },
  }),
  defineTest({
    id: 'T28',
    suite,
    title: 'a value that is rolled back is never visible to other sessions, which can write afterwards',
    tags: [...tags, 'rollback'],
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await makeAccounts(A, [100]);
      await A.query('BEGIN');
      await A.query('UPDATE accounts SET balance = 666 WHERE id = 1');
      t.expect.value(await A.query(read), 666, 'what the writer sees');
      t.expect.value(await B.query(read), 100, 'what others see meanwhile');
      const waiting = B.start('UPDATE accounts SET balance = balance + 1 WHERE id = 1');
      await t.expect.blocked(waiting, 'another writer');
      await A.query('ROLLBACK');
      t.expect.affected(await waiting.result(), 1, 'the other writer');
      t.expect.value(await A.query(read), 101, 'the final balance');
    },
  }),
];
