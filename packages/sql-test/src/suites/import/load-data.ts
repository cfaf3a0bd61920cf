import type { Session, SqlResult } from '@tikv-client/sql-session';
import { delimitedText } from '../../data/delimited-text.js';
import type { Field } from '../../data/delimited-text.js';
import { defineTest } from '../../suite/test.js';

const suite = 'import';
const tags = ['load-data'];
const needs = ['load-data-local'] as const;

/** Yields the text unchanged, as the content of the file for LOAD DATA. */
async function* file(text: string): AsyncGenerator<Uint8Array, void> {
  yield Buffer.from(text);
}

async function* csv(rows: readonly (readonly Field[])[]): AsyncGenerator<Uint8Array, void> {
  yield* delimitedText(rows);
}

/** Runs LOAD DATA on comma-separated lines. `into` is the table's name, optionally followed by a column list. */
function load(session: Session, into: string, content: AsyncIterable<Uint8Array>, how = ''): Promise<SqlResult> {
  const [table = '', ...columns] = into.split(' ');
  const fields = `FIELDS TERMINATED BY ',' OPTIONALLY ENCLOSED BY '"' LINES TERMINATED BY '\\n'`;
  const statement = `LOAD DATA LOCAL INFILE 'rows.csv' ${how} INTO TABLE ${table} ${fields} ${columns.join(' ')}`;
  return session.query(statement, { infile: content });
}

export const loadData = [
  defineTest({
    id: 'L01',
    suite,
    title: 'LOAD DATA LOCAL loads every line of a file',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20), age INT)');
      const loaded = await load(
        A,
        'people',
        csv([
          [1, 'Ann', 30],
          [2, 'Bob, Jr.', 40],
          [3, 'Cem', 50],
        ]),
      );
      t.expect.affected(loaded, 3, 'the file');
      const rows = await A.query('SELECT * FROM people ORDER BY id');
      t.expect.rows(
        rows,
        [
          [1, 'Ann', 30],
          [2, 'Bob, Jr.', 40],
          [3, 'Cem', 50],
        ],
        'rows',
      );
    },
  }),
  defineTest({
    id: 'L02',
    suite,
    title: 'an empty field becomes empty text or 0, \\N becomes NULL, and neither uses the default',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query("CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20) DEFAULT 'nobody', age INT DEFAULT 7)");
      await load(A, 'people', file('1,,\n2,\\N,\\N\n3\n'));
      const rows = await A.query('SELECT * FROM people ORDER BY id');
      // The servers differ on fields that are missing at the end of a line.
      const missing = t.perProduct({ tidb: [3, null, null], mysql: [3, '', 0], mariadb: [3, '', 0] });
      t.expect.rows(rows, [[1, '', 0], [2, null, null], missing], 'rows');
    },
  }),
  defineTest({
    id: 'L03',
    suite,
    title: 'REPLACE overwrites an existing row with the same key',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20))');
      await A.query("INSERT INTO people VALUES (1, 'old'), (2, 'kept')");
      await load(
        A,
        'people',
        csv([
          [1, 'new'],
          [3, 'third'],
        ]),
        'REPLACE',
      );
      t.expect.rows(
        await A.query('SELECT * FROM people ORDER BY id'),
        [
          [1, 'new'],
          [2, 'kept'],
          [3, 'third'],
        ],
        'rows',
      );
    },
  }),
  defineTest({
    id: 'L04',
    suite,
    title: 'a list of columns maps fields to columns and can skip a field',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20), age INT, city VARCHAR(20))');
      await load(
        A,
        'people (name, @left_out, id, age)',
        csv([
          ['Ann', 'x', 1, 30],
          ['Bob', 'y', 2, 40],
        ]),
      );
      const rows = await A.query('SELECT id, name, age, city FROM people ORDER BY id');
      t.expect.rows(
        rows,
        [
          [1, 'Ann', 30, null],
          [2, 'Bob', 40, null],
        ],
        'rows',
      );
    },
  }),
  defineTest({
    id: 'L05',
    suite,
    title: 'non-ASCII text is loaded unchanged',
    tags: [...tags, 'charset'],
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      const names = ['张伟', 'Zoë Müller', 'Жанна', '🚀 to the moon'];
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20) CHARACTER SET utf8mb4)');
      await load(A, 'people', csv(names.map((name, id) => [id, name])));
      const rows = await A.query('SELECT name, CHAR_LENGTH(name) FROM people ORDER BY id');
      t.expect.rows(
        rows,
        names.map((name) => [name, Array.from(name).length]),
        'names and their lengths',
      );
    },
  }),
  defineTest({
    id: 'L06',
    suite,
    title: 'rows of a file go to their hash partitions',
    tags: [...tags, 'partition'],
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20)) PARTITION BY HASH (id) PARTITIONS 4');
      await load(
        A,
        'people',
        csv([
          [1, 'Ann'],
          [2, 'Bob'],
          [5, 'Eve'],
        ]),
      );
      t.expect.rows(await A.query('SELECT id FROM people PARTITION (p1) ORDER BY id'), [[1], [5]], 'partition 1');
      t.expect.rows(await A.query('SELECT id FROM people PARTITION (p2)'), [[2]], 'partition 2');
      t.expect.value(await A.query('SELECT COUNT(*) FROM people'), 3, 'rows');
    },
  }),
  defineTest({
    id: 'L07',
    suite,
    title: 'rows that reference a parent load, and the parent cannot be deleted',
    tags: [...tags, 'constraint'],
    needs: [...needs, 'foreign-keys'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE teams (id INT PRIMARY KEY)');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, team INT, FOREIGN KEY (team) REFERENCES teams (id))');
      await A.query('INSERT INTO teams VALUES (1), (2)');
      t.expect.affected(
        await load(
          A,
          'people',
          csv([
            [1, 1],
            [2, 2],
            [3, 1],
          ]),
        ),
        3,
        'the file',
      );
      await t.expect.rejects(A.query('DELETE FROM teams WHERE id = 1'), 1451, 'deleting a referenced team');
    },
  }),
  defineTest({
    id: 'L08',
    suite,
    title: 'rows without a key get a generated key',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY AUTO_INCREMENT, name VARCHAR(20))');
      await load(
        A,
        'people',
        csv([
          ['', 'Ann'],
          ['', 'Bob'],
        ]),
      );
      const { rows } = await A.query('SELECT id, name FROM people ORDER BY id');
      t.expect.equal(
        rows.map((row) => row.name),
        ['Ann', 'Bob'],
        'names in the order of their keys',
      );
      t.expect.holds(
        rows.every((row) => Number(row.id) > 0),
        'every key is above 0',
      );
    },
  }),
  defineTest({
    id: 'L09',
    suite,
    title: 'a duplicate key in the file causes a warning, and its line is skipped',
    tags,
    needs,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20))');
      const loaded = await load(
        A,
        'people',
        csv([
          [1, 'Ann'],
          [1, 'again'],
          [2, 'Bob'],
        ]),
      );
      t.expect.affected(loaded, 2, 'the file');
      const warnings = await A.query('SHOW WARNINGS');
      t.expect.equal(
        warnings.rows.map((row) => [row.Level, row.Code]),
        [['Warning', 1062]],
        'warnings',
      );
      t.expect.rows(
        await A.query('SELECT * FROM people ORDER BY id'),
        [
          [1, 'Ann'],
          [2, 'Bob'],
        ],
        'rows',
      );
    },
  }),
];
