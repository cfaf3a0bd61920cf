import { SqlError, watchImportJobs } from '@tikv-client/sql-session';
import type { ImportJob, Session } from '@tikv-client/sql-session';
import { importJobOf, showImportJob } from '@tikv-client/sql-session/internal';
import { isUrl, splitQuery } from '../../suite/data-location.js';
import { defineTest } from '../../suite/test.js';
import type { TestContext } from '../../suite/test.js';
import { writeRows } from './people-file.js';

const suite = 'import';
const tags = ['import-into'];
const needs = ['import-into'] as const;

/**
 * Waits until the table is readable. Some TiDB versions return error 8258 until they have cleaned up after the import
 * job.
 */
export async function waitUntilOpen(t: TestContext, session: Session, { table }: ImportJob): Promise<void> {
  const [name = ''] = /`[^`]+`$/.exec(table) ?? [];
  for (;;) {
    try {
      await session.query(`SELECT COUNT(*) FROM ${name}`);
      return;
    } catch (error) {
      if (!(error instanceof SqlError && error.errno === 8258)) throw error;
      await t.clock.sleep(100, t.signal);
    }
  }
}

/** Runs an import and expects the job to finish with `rows` imported rows. */
export async function importRows(
  t: TestContext,
  session: Session,
  statement: string,
  rows: number,
): Promise<ImportJob> {
  const job = importJobOf((await session.query(statement)).rows[0] ?? {});
  t.expect.equal([job.status, job.importedRows], ['finished', rows], 'state and rows of the job');
  await waitUntilOpen(t, session, job);
  return job;
}

/** Starts a detached import, and expects it to fail with a message and leave the table empty. */
export async function expectFailedImport(
  t: TestContext,
  session: Session,
  table: string,
  statement: string,
): Promise<void> {
  const { id } = importJobOf(
    (await session.query(`${statement}${/ WITH /.test(statement) ? ',' : ' WITH'} detached`)).rows[0] ?? {},
  );
  for await (const _ of watchImportJobs(session, { jobs: [id], intervalMs: 20, signal: t.signal }, t));
  const job = await showImportJob(session, id);
  t.expect.equal(job.status, 'failed', 'state of the job');
  t.expect.holds(job.message !== '', 'the job reports why it failed');
  await waitUntilOpen(t, session, job);
  t.expect.value(await session.query(`SELECT COUNT(*) FROM ${table}`), 0, 'rows of the table');
}

const all = 'SELECT * FROM people ORDER BY id';

export const importInto = [
  defineTest({
    id: 'I01',
    suite,
    title: 'IMPORT INTO imports every line of a file and returns its job',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20), age INT)');
      const path = await writeRows(t, [
        [1, 'Ann', 30],
        [2, 'Bob', 40],
        [3, 'Cem', 50],
      ]);
      const job = await importRows(t, A, `IMPORT INTO people FROM '${path}'`, 3);
      // TiDB redacts the credentials in a URL's query.
      t.expect.equal(splitQuery(job.source)[0], splitQuery(path)[0], 'source of the job');
      t.expect.rows(
        await A.query(all),
        [
          [1, 'Ann', 30],
          [2, 'Bob', 40],
          [3, 'Cem', 50],
        ],
        'rows',
      );
    },
  }),
  defineTest({
    id: 'I02',
    suite,
    title: '\\N is NULL, empty text stays empty, and an option makes empty fields NULL',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query("CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20) DEFAULT 'nobody', age INT DEFAULT 7)");
      const first = await writeRows(t, [
        [1, '', 30],
        [2, null, null],
      ]);
      await importRows(t, A, `IMPORT INTO people FROM '${first}'`, 2);
      t.expect.rows(
        await A.query(all),
        [
          [1, '', 30],
          [2, null, null],
        ],
        'rows',
      );
      await A.query('TRUNCATE TABLE people');
      const second = await writeRows(t, [[3, '', '']]);
      await importRows(t, A, `IMPORT INTO people FROM '${second}' WITH fields_defined_null_by=''`, 1);
      t.expect.rows(await A.query(all), [[3, null, null]], 'rows with the option');
    },
  }),
  defineTest({
    id: 'I03',
    suite,
    title: 'an import is rejected if the table has rows, and loads the file once it is empty',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20))');
      await A.query("INSERT INTO people VALUES (1, 'old')");
      const path = await writeRows(t, [
        [1, 'new'],
        [2, 'second'],
      ]);
      await t.expect.rejects(A.query(`IMPORT INTO people FROM '${path}'`), 8173, 'importing into a table with rows');
      t.expect.rows(await A.query(all), [[1, 'old']], 'rows after the rejected import');
      await A.query('TRUNCATE TABLE people');
      await importRows(t, A, `IMPORT INTO people FROM '${path}'`, 2);
      t.expect.rows(
        await A.query(all),
        [
          [1, 'new'],
          [2, 'second'],
        ],
        'rows after the import',
      );
    },
  }),
  defineTest({
    id: 'I04',
    suite,
    title: 'a list of columns maps fields to columns, a variable skips a field, and SET computes a column',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20), age INT)');
      const path = await writeRows(t, [
        ['Ann', 'x', 1, 30],
        ['Bob', 'y', 2, 40],
      ]);
      await importRows(t, A, `IMPORT INTO people (name, @left_out, id, @years) SET age = @years + 1 FROM '${path}'`, 2);
      t.expect.rows(
        await A.query(all),
        [
          [1, 'Ann', 31],
          [2, 'Bob', 41],
        ],
        'rows',
      );
    },
  }),
  defineTest({
    id: 'I05',
    suite,
    title: 'non-ASCII text is imported unchanged',
    tags: [...tags, 'charset'],
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const rows = [
        [1, '张伟'],
        [2, 'Zoë Müller'],
        [3, '🚀 to the moon'],
      ];
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20) CHARACTER SET utf8mb4)');
      const path = await writeRows(t, rows);
      await importRows(t, A, `IMPORT INTO people FROM '${path}' WITH character_set='utf8mb4'`, 3);
      t.expect.rows(await A.query(all), rows, 'rows');
    },
  }),
  defineTest({
    id: 'I06',
    suite,
    title: 'rows go to their range partitions; the primary key must include the partitioning column',
    tags: [...tags, 'partition'],
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const ranges =
        'PARTITION BY RANGE (age) (PARTITION young VALUES LESS THAN (40), PARTITION old VALUES LESS THAN MAXVALUE)';
      const withoutAge = A.query(`CREATE TABLE people (id INT PRIMARY KEY, age INT) ${ranges}`);
      await t.expect.rejects(withoutAge, 1503, 'a primary key without the partitioning column');
      await A.query(`CREATE TABLE people (id INT, age INT, PRIMARY KEY (id, age)) ${ranges}`);
      const path = await writeRows(t, [
        [1, 20],
        [2, 50],
        [3, 39],
        [4, 40],
      ]);
      await importRows(t, A, `IMPORT INTO people FROM '${path}'`, 4);
      t.expect.rows(
        await A.query('SELECT id FROM people PARTITION (young) ORDER BY id'),
        [[1], [3]],
        'rows of partition young',
      );
      t.expect.rows(
        await A.query('SELECT id FROM people PARTITION (old) ORDER BY id'),
        [[2], [4]],
        'rows of partition old',
      );
    },
  }),
  defineTest({
    id: 'I07',
    suite,
    title: 'rows that satisfy the constraints are imported; a row without a name fails the job',
    tags: [...tags, 'constraint'],
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20) NOT NULL, age INT, CHECK (age >= 0))');
      const bad = await writeRows(t, [
        [1, 'Ann', 30],
        [2, null, 40],
      ]);
      await expectFailedImport(t, A, 'people', `IMPORT INTO people FROM '${bad}'`);
      const good = await writeRows(t, [
        [1, 'Ann', 30],
        [2, 'Bob', 40],
      ]);
      await importRows(t, A, `IMPORT INTO people FROM '${good}'`, 2);
      t.expect.rows(
        await A.query(all),
        [
          [1, 'Ann', 30],
          [2, 'Bob', 40],
        ],
        'rows',
      );
    },
  }),
  defineTest({
    id: 'I08',
    suite,
    title: 'rows without a key each get a generated key',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY AUTO_INCREMENT, name VARCHAR(20))');
      const path = await writeRows(t, [['Ann'], ['Bob'], ['Cem']]);
      await importRows(t, A, `IMPORT INTO people (name) FROM '${path}'`, 3);
      const { rows } = await A.query(all);
      t.expect.equal(rows.map((row) => String(row.name)).toSorted(), ['Ann', 'Bob', 'Cem'], 'names');
      // The ids need not be consecutive, because each import thread reserves a range.
      t.expect.equal(new Set(rows.map((row) => row.id)).size, 3, 'distinct keys');
    },
  }),
  defineTest({
    id: 'I09',
    suite,
    title: 'a line whose key is not a number fails the job, and no line is kept',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20))');
      const path = await writeRows(t, [
        [1, 'Ann'],
        ['two', 'Bob'],
        [3, 'Cem'],
      ]);
      await expectFailedImport(t, A, 'people', `IMPORT INTO people FROM '${path}'`);
      // A server that imports from a bucket may forbid its own disk, as TiDB Cloud does.
      if (!isUrl(path)) {
        const nowhere = A.query("IMPORT INTO people FROM '/nowhere/at-all.csv'");
        await t.expect.rejects(nowhere, 8158, 'a missing directory');
      }
      const missing = splitQuery(path).join('.csv');
      await t.expect.rejects(A.query(`IMPORT INTO people FROM '${missing}'`), 8160, 'a missing file');
    },
  }),
  defineTest({
    id: 'I10',
    suite,
    title: 'fields separated by tabs are imported as CSV with another separator',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20))');
      const path = await writeRows(
        t,
        [
          [1, 'Ann, the first'],
          [2, 'Bob'],
        ],
        { separator: '\t' },
      );
      await t.expect.rejects(A.query(`IMPORT INTO people FROM '${path}' FORMAT 'tsv'`), 8157, 'a format named tsv');
      await importRows(t, A, `IMPORT INTO people FROM '${path}' WITH fields_terminated_by='\\t'`, 2);
      t.expect.rows(
        await A.query(all),
        [
          [1, 'Ann, the first'],
          [2, 'Bob'],
        ],
        'rows',
      );
    },
  }),
  defineTest({
    id: 'I11',
    suite,
    title: 'the options for quotes, escapes, line ends and a header are honored',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(40))');
      const text = "id;name|1;'Ann; the first'|2;'it!'s Bob'|3;plain|";
      const path = await t.file('options.csv', [Buffer.from(text)]);
      const options = [
        "fields_terminated_by=';'",
        "fields_enclosed_by=''''",
        "fields_escaped_by='!'",
        "lines_terminated_by='|'",
        'skip_rows=1',
        'thread=1',
      ];
      await importRows(t, A, `IMPORT INTO people FROM '${path}' FORMAT 'csv' WITH ${options.join(', ')}`, 3);
      t.expect.rows(
        await A.query(all),
        [
          [1, 'Ann; the first'],
          [2, "it's Bob"],
          [3, 'plain'],
        ],
        'rows',
      );
      const unknown = A.query(`IMPORT INTO people FROM '${path}' WITH ignore_lines=1`);
      await t.expect.rejects(unknown, 8163, 'an option of LOAD DATA');
    },
  }),
];
