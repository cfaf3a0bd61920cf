import { defineTest } from '../../suite/test.js';

const suite = 'txn';
const tags = ['bulk'];

export const transactionPerformance = [
  defineTest({
    id: 'T14',
    suite,
    title: 'many inserts in one transaction are all committed',
    tags,
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      const rows = t.rows(100, 10);
      await A.query('CREATE TABLE items (id INT PRIMARY KEY, name VARCHAR(20))');
      await A.query('BEGIN');
      for (let id = 1; id <= rows; id++) await A.query(`INSERT INTO items VALUES (${id}, 'item ${id}')`);
      t.expect.value(await B.query('SELECT COUNT(*) FROM items'), 0, 'rows that others see before the commit');
      await A.query('COMMIT');
      t.expect.value(await B.query('SELECT COUNT(*) FROM items'), rows, 'rows after the commit');
      t.expect.value(await B.query(`SELECT name FROM items WHERE id = ${rows}`), `item ${rows}`, 'the last one');
    },
  }),
  defineTest({
    id: 'T15',
    suite,
    title: 'one update changes half of the rows and reports the count',
    tags,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const half = t.rows(50, 5);
      await A.query(
        "CREATE TABLE items (id INT PRIMARY KEY, state VARCHAR(10) NOT NULL DEFAULT 'new', amount INT NOT NULL)",
      );
      const values = Array.from({ length: half * 2 }, (_, at) => `(${at + 1}, ${at + 1})`).join(', ');
      await A.query(`INSERT INTO items (id, amount) VALUES ${values}`);
      const update = await A.query(`UPDATE items SET state = 'done', amount = amount * 2 WHERE id <= ${half}`);
      t.expect.affected(update, half, 'the update');
      const states = await A.query('SELECT state, COUNT(*), SUM(amount) FROM items GROUP BY state ORDER BY state');
      const sum = (from: number, to: number): number => ((from + to) * (to - from + 1)) / 2;
      const expected = [
        ['done', half, String(2 * sum(1, half))],
        ['new', half, String(sum(half + 1, half * 2))],
      ];
      t.expect.rows(states, expected, 'rows and sums of each state');
    },
  }),
  defineTest({
    id: 'T16',
    suite,
    title: 'a transaction of many inserts and updates commits atomically',
    tags,
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      const rows = t.rows(200, 20);
      const updates = Math.floor(rows / 4);
      const totals = 'SELECT COUNT(*), SUM(amount) FROM items';
      await A.query('CREATE TABLE items (id INT PRIMARY KEY, amount INT NOT NULL)');
      await A.query('BEGIN');
      for (let id = 1; id <= rows; id++) await A.query(`INSERT INTO items VALUES (${id}, 1)`);
      for (let id = 1; id <= updates; id++) {
        t.expect.affected(await A.query(`UPDATE items SET amount = 3 WHERE id = ${id}`), 1, `update ${id}`);
      }
      t.expect.rows(await B.query(totals), [[0, null]], 'what others see before the commit');
      await A.query('COMMIT');
      t.expect.rows(await B.query(totals), [[rows, String(rows + 2 * updates)]], 'what they see after it');
    },
  }),
  defineTest({
    id: 'T17',
    suite,
    title: 'the server times a series of inserts with its own clock',
    tags: ['time'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE items (id INT PRIMARY KEY)');
      await A.query('CREATE TABLE timings (work VARCHAR(20), micros BIGINT NOT NULL)');
      await A.query('SET @begun = NOW(6)');
      for (let id = 1; id <= 20; id++) await A.query(`INSERT INTO items VALUES (${id})`);
      await A.query("INSERT INTO timings SELECT 'inserts', TIMESTAMPDIFF(MICROSECOND, @begun, NOW(6))");
      t.expect.value(await A.query('SELECT COUNT(*) FROM items'), 20, 'rows');
      const timed = await A.query('SELECT work, micros > 0 AND micros < 60000000 FROM timings');
      t.expect.rows(timed, [['inserts', 1]], 'a duration between zero and one minute');
    },
  }),
  defineTest({
    id: 'T18',
    suite,
    title: 'long values are stored intact up to their limit, and rejected beyond it',
    tags: ['limit'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE texts (id INT PRIMARY KEY, body VARCHAR(1000), large LONGTEXT)');
      await A.query('BEGIN');
      for (let id = 1; id <= 10; id++) {
        await A.query(`INSERT INTO texts (id, body) VALUES (${id}, CONCAT(REPEAT('x', ${id * 100 - 1}), 'y'))`);
      }
      await A.query('COMMIT');
      const lengths = await A.query('SELECT CHAR_LENGTH(body), RIGHT(body, 2) FROM texts ORDER BY id');
      const expected = Array.from({ length: 10 }, (_, at) => [(at + 1) * 100, 'xy']);
      t.expect.rows(lengths, expected, 'lengths and last characters');
      const longer = A.query("INSERT INTO texts (id, body) VALUES (11, REPEAT('x', 1001))");
      await t.expect.rejects(longer, 1406, 'one character too many');
      // TiDB limits a row to 6 MiB. MySQL and MariaDB accept any row that fits in a packet.
      const huge = A.query("INSERT INTO texts (id, large) VALUES (12, REPEAT('x', 7000000))");
      if (t.server.product === 'tidb') await t.expect.rejects(huge, 8025, 'a row of 7 MB');
      else t.expect.affected(await huge, 1, 'a row of 7 MB');
    },
  }),
];
