import type { Session } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import type { TestContext } from '../../suite/test.js';
import { setIsolation } from './accounts.js';

const suite = 'txn';
const tags = ['savepoint'];
const needs = ['savepoints'] as const;

async function openTable(t: TestContext, columns = 'id INT PRIMARY KEY, name VARCHAR(20)'): Promise<Session> {
  const { A } = await t.sessions('A');
  await A.query(`CREATE TABLE notes (${columns})`);
  return A;
}

const ids = 'SELECT id FROM notes ORDER BY id';

export const savepoints = [
  defineTest({
    id: 'T02',
    suite,
    title: 'rolling back to a savepoint undoes only the rows written after it',
    tags,
    needs,
    run: async (t) => {
      const A = await openTable(t);
      await A.query('BEGIN');
      await A.query("INSERT INTO notes VALUES (1, 'a'), (2, 'b')");
      await A.query('SAVEPOINT here');
      await A.query("INSERT INTO notes VALUES (3, 'c')");
      t.expect.rows(await A.query(ids), [[1], [2], [3]], 'rows before');
      await A.query('ROLLBACK TO SAVEPOINT here');
      t.expect.rows(await A.query(ids), [[1], [2]], 'rows after');
      await A.query("INSERT INTO notes VALUES (4, 'd')");
      await A.query('COMMIT');
      t.expect.rows(await A.query(ids), [[1], [2], [4]], 'rows that were committed');
    },
  }),
  defineTest({
    id: 'T03',
    suite,
    title: 'savepoints nest: back to the second of three, then to the first',
    tags,
    needs,
    run: async (t) => {
      const A = await openTable(t);
      await A.query('BEGIN');
      for (const level of [1, 2, 3]) {
        await A.query(`INSERT INTO notes VALUES (${level}, 'level')`);
        await A.query(`SAVEPOINT level_${level}`);
      }
      t.expect.rows(await A.query(ids), [[1], [2], [3]], 'rows of three levels');
      await A.query('ROLLBACK TO SAVEPOINT level_2');
      t.expect.rows(await A.query(ids), [[1], [2]], 'rows of two levels');
      await t.expect.rejects(
        A.query('ROLLBACK TO SAVEPOINT level_3'),
        1305,
        'a savepoint later than the one rolled back to',
      );
      await A.query('ROLLBACK TO SAVEPOINT level_1');
      t.expect.rows(await A.query(ids), [[1]], 'rows of one level');
      await A.query("INSERT INTO notes VALUES (9, 'last')");
      await A.query('COMMIT');
      t.expect.rows(await A.query(ids), [[1], [9]], 'rows that were committed');
    },
  }),
  defineTest({
    id: 'T04',
    suite,
    title: 'a released savepoint is unknown, an earlier one still works',
    tags,
    needs,
    run: async (t) => {
      const A = await openTable(t);
      await A.query('BEGIN');
      await A.query("INSERT INTO notes VALUES (1, 'a')");
      await A.query('SAVEPOINT outer_one');
      await A.query("INSERT INTO notes VALUES (2, 'b')");
      await A.query('SAVEPOINT inner_one');
      await A.query('RELEASE SAVEPOINT inner_one');
      t.expect.rows(await A.query(ids), [[1], [2]], 'rows after RELEASE');
      await t.expect.rejects(A.query('ROLLBACK TO SAVEPOINT inner_one'), 1305, 'rolling back to a released savepoint');
      await A.query('ROLLBACK TO SAVEPOINT outer_one');
      t.expect.rows(await A.query(ids), [[1]], 'rows after rolling back to the outer one');
      await A.query("INSERT INTO notes VALUES (3, 'c')");
      await A.query('COMMIT');
      t.expect.rows(await A.query(ids), [[1], [3]], 'rows that were committed');
    },
  }),
  defineTest({
    id: 'T05',
    suite,
    title: 'a rejected statement leaves the savepoint and rows unchanged',
    tags,
    needs,
    run: async (t) => {
      const A = await openTable(t, 'id INT PRIMARY KEY, amount INT, CHECK (amount >= 0)');
      await A.query('BEGIN');
      await A.query('INSERT INTO notes VALUES (1, 10)');
      await A.query('SAVEPOINT here');
      await A.query('INSERT INTO notes VALUES (2, 20)');
      if (t.server.has('check-constraints')) {
        const negative = A.query('INSERT INTO notes VALUES (3, -1)');
        await t.expect.rejects(negative, t.perProduct({ tidb: 3819, mariadb: 4025 }), 'a negative amount');
      }
      await t.expect.rejects(A.query('INSERT INTO notes VALUES (1, 30)'), 1062, 'a duplicate key');
      t.expect.rows(await A.query(ids), [[1], [2]], 'rows after the failed statements');
      await A.query('ROLLBACK TO SAVEPOINT here');
      await A.query('COMMIT');
      t.expect.rows(await A.query(ids), [[1]], 'rows that were committed');
    },
  }),
  defineTest({
    id: 'T06',
    suite,
    title: 'savepoints work alike on every isolation level that the server has',
    tags: [...tags, 'isolation'],
    needs,
    run: async (t) => {
      const A = await openTable(t);
      const levels = ['READ COMMITTED', 'REPEATABLE READ', 'SERIALIZABLE'] as const;
      for (const level of levels) {
        if (level === 'SERIALIZABLE' && !t.server.has('serializable')) {
          await t.expect.rejects(setIsolation(level, A), 8048, level);
          continue;
        }
        await setIsolation(level, A);
        await A.query('BEGIN');
        await A.query("INSERT INTO notes VALUES (1, 'a'), (2, 'b')");
        await A.query('SAVEPOINT here');
        await A.query("INSERT INTO notes VALUES (3, 'c')");
        await A.query('ROLLBACK TO SAVEPOINT here');
        await A.query('COMMIT');
        t.expect.rows(await A.query(ids), [[1], [2]], `rows on ${level}`);
        await A.query('DELETE FROM notes');
      }
    },
  }),
  defineTest({
    id: 'T07',
    suite,
    title: 'ten savepoints: back to the fifth, then to the first',
    tags,
    needs,
    run: async (t) => {
      const A = await openTable(t);
      const count = 'SELECT COUNT(*) FROM notes';
      await A.query('BEGIN');
      for (let id = 1; id <= 10; id++) {
        await A.query(`INSERT INTO notes VALUES (${id}, 'row')`);
        await A.query(`SAVEPOINT after_${id}`);
      }
      await A.query('ROLLBACK TO SAVEPOINT after_5');
      t.expect.value(await A.query(count), 5, 'rows after rolling back to the fifth');
      await A.query('ROLLBACK TO SAVEPOINT after_1');
      t.expect.value(await A.query(count), 1, 'rows after rolling back to the first');
      await A.query("INSERT INTO notes VALUES (11, 'last')");
      await A.query('COMMIT');
      t.expect.value(await A.query(count), 2, 'rows that were committed');
    },
  }),
];
