import type { Session } from '@tikv-client/sql-session';
import { employee, employeeColumns } from '../../data/people.js';
import { defineTest } from '../../suite/test.js';
import type { TestContext } from '../../suite/test.js';
import { expectFailedImport, importRows } from './import-into.js';
import { writePeople } from './people-file.js';

const suite = 'import';
const tags = ['import-into', 'large'];
const needs = ['import-into'] as const;
const makePeople = 'CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(50), age INT)';

/** Checks the row count, the range of ids and the sum of the ages. */
async function expectPeople(t: TestContext, session: Session, rows: number, ages: number): Promise<void> {
  const totals = await session.query('SELECT COUNT(*), MIN(id), MAX(id), SUM(age) FROM people');
  t.expect.rows(totals, [[rows, 1, rows, String(ages)]], 'count, first and last key, sum of ages');
}

export const largeImports = [
  defineTest({
    id: 'B01',
    suite,
    title: 'ten million small rows',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const rows = t.rows(10_000_000, 200);
      await A.query(makePeople);
      const { path, ages } = await writePeople(t, rows);
      await importRows(t, A, `IMPORT INTO people FROM '${path}'`, rows);
      await expectPeople(t, A, rows, ages);
    },
  }),
  defineTest({
    id: 'B02',
    suite,
    title: 'a million rows of fourteen columns after a header',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const rows = t.rows(1_000_000, 200);
      await A.query(
        `CREATE TABLE employees (id INT PRIMARY KEY, name VARCHAR(50), email VARCHAR(80), phone VARCHAR(20), city VARCHAR(30),
          department VARCHAR(30), job_title VARCHAR(30), salary INT, performance_score DECIMAL(5,2), hire_date DATE,
          is_active TINYINT, notes TEXT, years_experience INT, projects_completed INT)`,
      );
      let pay = 0;
      const { path } = await writePeople(t, rows, {
        header: employeeColumns,
        fields: (person) => {
          const fields = employee(person, t.random);
          pay += Number(fields[employeeColumns.indexOf('salary')]);
          return fields;
        },
      });
      await importRows(t, A, `IMPORT INTO employees FROM '${path}' WITH skip_rows=1`, rows);
      const totals = await A.query('SELECT COUNT(*), SUM(salary) FROM employees');
      t.expect.rows(totals, [[rows, String(pay)]], 'rows and the sum of their pay');
      const years = await A.query('SELECT MIN(hire_date), MAX(hire_date) FROM employees');
      const [first, last] = Object.values(years.rows[0] ?? {}).map(String);
      t.expect.holds(String(first) >= '2020-01-01' && String(last) <= '2024-12-28', 'every date is in 2020 to 2024');
    },
  }),
  defineTest({
    id: 'B03',
    suite,
    title: 'five million rows with fields separated by tabs',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const rows = t.rows(5_000_000, 200);
      await A.query(makePeople);
      const { path, ages } = await writePeople(t, rows, { separator: '\t' });
      await importRows(t, A, `IMPORT INTO people FROM '${path}' WITH fields_terminated_by='\\t'`, rows);
      await expectPeople(t, A, rows, ages);
    },
  }),
  defineTest({
    id: 'B04',
    suite,
    title: 'five million rows in five ranges',
    tags: [...tags, 'partition'],
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const rows = t.rows(5_000_000, 200);
      const fifth = Math.floor(rows / 5);
      const ranges = [1, 2, 3, 4].map((place) => `PARTITION p${place} VALUES LESS THAN (${place * fifth + 1})`);
      await A.query(
        `${makePeople} PARTITION BY RANGE (id) (${ranges.join(', ')}, PARTITION p5 VALUES LESS THAN MAXVALUE)`,
      );
      const { path, ages } = await writePeople(t, rows);
      await importRows(t, A, `IMPORT INTO people FROM '${path}'`, rows);
      await expectPeople(t, A, rows, ages);
      for (const place of [1, 2, 3, 4]) {
        t.expect.value(
          await A.query(`SELECT COUNT(*) FROM people PARTITION (p${place})`),
          fifth,
          `rows of range ${place}`,
        );
      }
    },
  }),
  defineTest({
    id: 'B05',
    suite,
    title: 'a million rows are rejected while the table has two rows, and imported once it is empty',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const rows = t.rows(1_000_000, 200);
      await A.query(makePeople);
      await A.query("INSERT INTO people VALUES (1, 'old', 1), (2, 'old', 2)");
      const { path, ages } = await writePeople(t, rows);
      await t.expect.rejects(A.query(`IMPORT INTO people FROM '${path}'`), 8173, 'importing into a table with rows');
      await expectPeople(t, A, 2, 3);
      await A.query('TRUNCATE TABLE people');
      await importRows(t, A, `IMPORT INTO people FROM '${path}'`, rows);
      await expectPeople(t, A, rows, ages);
    },
  }),
  defineTest({
    id: 'B06',
    suite,
    title: 'twenty million rows, reporting rows per second',
    tags: [...tags, 'time'],
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const rows = t.rows(20_000_000, 200);
      await A.query(makePeople);
      const { path, ages } = await writePeople(t, rows);
      const start = t.clock.monotonic();
      await importRows(t, A, `IMPORT INTO people FROM '${path}'`, rows);
      const seconds = (t.clock.monotonic() - start) / 1000;
      t.note(`${Math.round(rows / seconds)} rows per second`);
      await expectPeople(t, A, rows, ages);
    },
  }),
  defineTest({
    id: 'B07',
    suite,
    title: 'one bad line in a million fails the job; without it, all lines are imported',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const rows = t.rows(1_000_000, 200);
      const bad = 1 + t.random.below(rows);
      await A.query(makePeople);
      const broken = await writePeople(t, rows, {
        fields: ({ id, name, age }) => [id, name, id === bad ? 'old' : age],
      });
      await expectFailedImport(t, A, 'people', `IMPORT INTO people FROM '${broken.path}'`);
      const whole = await writePeople(t, rows);
      await importRows(t, A, `IMPORT INTO people FROM '${whole.path}'`, rows);
      await expectPeople(t, A, rows, whole.ages);
    },
  }),
];
