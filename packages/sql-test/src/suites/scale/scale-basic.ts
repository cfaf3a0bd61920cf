import { defineTest } from '../../suite/test.js';

export const scaleBasic = [
  defineTest({
    id: 'S01',
    suite: 'scale',
    title: 'many single inserts, a bulk update and a bulk delete add up',
    tags: ['bulk'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      const rows = t.rows(100, 20);
      await A.query('CREATE TABLE items (id INT PRIMARY KEY, name VARCHAR(20), amount INT NOT NULL)');
      for (let id = 1; id <= rows; id++) {
        t.expect.affected(await A.query(`INSERT INTO items VALUES (${id}, 'item ${id}', ${id})`), 1, `insert ${id}`);
      }
      const half = Math.floor(rows / 2);
      t.expect.affected(await A.query(`UPDATE items SET amount = 0 WHERE id <= ${half}`), half, 'the update');
      t.expect.affected(await A.query(`DELETE FROM items WHERE id > ${rows - 10}`), 10, 'the delete');
      // The remaining non-zero amounts are the integers from half + 1 to rows - 10.
      const left = rows - 10;
      const sum = (left * (left + 1) - half * (half + 1)) / 2;
      const totals = await A.query('SELECT COUNT(*), SUM(amount), MIN(id), MAX(id) FROM items');
      t.expect.rows(totals, [[left, String(sum), 1, left]], 'totals');
    },
  }),
];
