import { SqlError } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import { sendDdl } from './send-ddl.js';
import { columnNames, listedTables } from './table-facts.js';

const suite = 'ddl';
const tags = ['concurrent'];

/** Returns the error number, or 0 for a success. */
async function errnoOf(answer: Promise<unknown>): Promise<number> {
  try {
    await answer;
    return 0;
  } catch (error) {
    if (error instanceof SqlError) return error.errno;
    throw error;
  }
}

export const concurrentOperations = [
  defineTest({
    id: 'D08',
    suite,
    title: 'a table that is created and dropped concurrently exists afterwards only if the drop came first',
    tags: [...tags, 'nondeterministic'],
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      for (let round = 1; round <= 5; round++) {
        const [created, dropped] = await Promise.all([
          errnoOf(A.query('CREATE TABLE contested (id INT PRIMARY KEY)')),
          errnoOf(sendDdl(B, 'DROP TABLE contested')),
        ]);
        t.expect.equal(created, 0, `round ${round}: error of CREATE`);
        // 1051: there was nothing to drop yet.
        t.expect.equal([0, 1051].includes(dropped), true, `round ${round}: DROP worked or found nothing`);
        t.expect.equal(await listedTables(A), dropped === 0 ? [] : ['contested'], `round ${round}: tables`);
        await A.query('DROP TABLE IF EXISTS contested');
      }
    },
  }),
  defineTest({
    id: 'D09',
    suite,
    title: 'ADD COLUMN waits for a transaction that has inserted a row, and the row survives',
    tags,
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await A.query('CREATE TABLE users (id INT PRIMARY KEY, name VARCHAR(20))');
      await A.query('BEGIN');
      await A.query("INSERT INTO users VALUES (1, 'Ann')");
      const alter = B.start('ALTER TABLE users ADD COLUMN age INT NOT NULL DEFAULT 7');
      await t.expect.blocked(alter, 'ALTER TABLE beside an open transaction');
      await A.query('COMMIT');
      await alter.result();
      t.expect.rows(await A.query('SELECT id, name, age FROM users'), [[1, 'Ann', 7]], 'the row');
    },
  }),
  defineTest({
    id: 'D10',
    suite,
    title: 'rows that are inserted while a column is added are all kept, and all have the column',
    tags,
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await A.query('CREATE TABLE users (id INT PRIMARY KEY, name VARCHAR(20))');
      const inserts = Array.from({ length: 20 }, (_, id) =>
        A.query(`INSERT INTO users (id, name) VALUES (${id}, 'u${id}')`),
      );
      await Promise.all([...inserts, B.query('ALTER TABLE users ADD COLUMN age INT NOT NULL DEFAULT 7')]);
      t.expect.rows(
        await A.query('SELECT COUNT(*), SUM(age) FROM users'),
        [[20, '140']],
        'rows and the sum of the new column',
      );
    },
  }),
  defineTest({
    id: 'D11',
    suite,
    title: 'two columns that are added concurrently both exist afterwards',
    tags: [...tags, 'nondeterministic'],
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await A.query('CREATE TABLE users (id INT PRIMARY KEY, name VARCHAR(20))');
      await Promise.all([
        A.query('ALTER TABLE users ADD COLUMN age INT'),
        B.query('ALTER TABLE users ADD COLUMN city VARCHAR(20)'),
      ]);
      const names = await columnNames(A, 'users');
      t.expect.equal(names.map(String).toSorted(), ['age', 'city', 'id', 'name'], 'columns');
    },
  }),
];
