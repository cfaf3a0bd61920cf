import type { SqlValue } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';

type Rows = readonly (readonly SqlValue[])[];

/** The successive definitions of the view, each with its expected rows. */
const definitions: readonly (readonly [what: string, query: string, rows: Rows])[] = [
  [
    'two columns',
    'SELECT id, name FROM staff',
    [
      [1, 'Ann'],
      [2, 'Bob'],
      [3, 'Cem'],
      [4, 'Dan'],
    ],
  ],
  ['a filter', "SELECT id FROM staff WHERE city = 'Bonn'", [[1], [3]]],
  ['renamed columns', 'SELECT id AS number, name AS person FROM staff WHERE id = 2', [[2, 'Bob']]],
  [
    'a computed column',
    'SELECT id, pay * 12 AS year FROM staff WHERE id < 3',
    [
      [1, 1200],
      [2, 2400],
    ],
  ],
  [
    'a join',
    'SELECT s.id, c.country FROM staff s JOIN cities c ON c.city = s.city',
    [
      [1, 'DE'],
      [2, 'IT'],
      [3, 'DE'],
    ],
  ],
  [
    'an outer join',
    'SELECT s.id, c.country FROM staff s LEFT JOIN cities c ON c.city = s.city',
    [
      [1, 'DE'],
      [2, 'IT'],
      [3, 'DE'],
      [4, null],
    ],
  ],
  ['an aggregate', 'SELECT COUNT(*) AS id, SUM(pay) AS total FROM staff', [[4, '1000']]],
  [
    'groups',
    'SELECT MIN(id) AS id, city, COUNT(*) AS people FROM staff GROUP BY city',
    [
      [1, 'Bonn', 2],
      [2, 'Rome', 1],
      [4, 'Ulm', 1],
    ],
  ],
  ['GROUP BY and HAVING', 'SELECT MIN(id) AS id, city FROM staff GROUP BY city HAVING COUNT(*) > 1', [[1, 'Bonn']]],
  [
    'ORDER BY and LIMIT',
    'SELECT id, pay FROM staff ORDER BY pay DESC LIMIT 2',
    [
      [3, 300],
      [4, 400],
    ],
  ],
  ['a subquery', 'SELECT id FROM staff WHERE pay > (SELECT AVG(pay) FROM staff)', [[3], [4]]],
  ['EXISTS', 'SELECT id FROM staff s WHERE EXISTS (SELECT 1 FROM cities c WHERE c.city = s.city)', [[1], [2], [3]]],
  [
    'CASE',
    "SELECT id, CASE WHEN pay >= 300 THEN 'high' ELSE 'low' END AS band FROM staff WHERE id > 1",
    [
      [2, 'low'],
      [3, 'high'],
      [4, 'high'],
    ],
  ],
  ['DISTINCT', 'SELECT DISTINCT LENGTH(city) AS id FROM staff', [[3], [4]]],
  ['UNION', 'SELECT id FROM staff WHERE id = 1 UNION SELECT id + 10 FROM staff WHERE id = 2', [[1], [12]]],
  [
    'a window function',
    'SELECT id, ROW_NUMBER() OVER (ORDER BY pay DESC) AS place FROM staff',
    [
      [1, 4],
      [2, 3],
      [3, 2],
      [4, 1],
    ],
  ],
  [
    'a common table expression',
    'WITH rich AS (SELECT id FROM staff WHERE pay > 150) SELECT id FROM rich',
    [[2], [3], [4]],
  ],
  ['string functions', "SELECT id, CONCAT(UPPER(name), '!') AS cry FROM staff WHERE id = 3", [[3, 'CEM!']]],
];

export const alterView = [
  defineTest({
    id: 'D21',
    suite: 'ddl',
    title: `a view is redefined in ${definitions.length} ways, and returns the rows of its latest definition`,
    tags: ['view'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE staff (id INT PRIMARY KEY, name VARCHAR(20), city VARCHAR(20), pay INT)');
      await A.query('CREATE TABLE cities (city VARCHAR(20) PRIMARY KEY, country CHAR(2))');
      await A.query(
        "INSERT INTO staff VALUES (1, 'Ann', 'Bonn', 100), (2, 'Bob', 'Rome', 200), (3, 'Cem', 'Bonn', 300), (4, 'Dan', 'Ulm', 400)",
      );
      await A.query("INSERT INTO cities VALUES ('Bonn', 'DE'), ('Rome', 'IT')");
      for (const [what, query, rows] of definitions) {
        await A.query(`CREATE OR REPLACE VIEW report AS ${query}`);
        t.expect.rows(await A.query('SELECT * FROM report ORDER BY 1'), rows, `a view with ${what}`);
      }
      t.expect.rows(await A.query("SHOW FULL TABLES WHERE Table_type = 'VIEW'"), [['report', 'VIEW']], 'views');
    },
  }),
];
