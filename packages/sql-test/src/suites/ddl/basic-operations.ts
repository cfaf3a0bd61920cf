import { defineTest } from '../../suite/test.js';
import { sendDdl } from './send-ddl.js';
import { columnNames, indexes, listedTables } from './table-facts.js';

const suite = 'ddl';
const tags = ['table'];

export const basicOperations = [
  defineTest({
    id: 'D01',
    suite,
    title: 'a new table is listed, generates its keys and rejects NULL in a NOT NULL column',
    tags,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE users (id INT PRIMARY KEY AUTO_INCREMENT, name VARCHAR(50) NOT NULL)');
      t.expect.equal(await listedTables(A), ['users'], 'tables');
      t.expect.equal(await columnNames(A, 'users'), ['id', 'name'], 'columns');
      await A.query("INSERT INTO users (name) VALUES ('Ann')");
      t.expect.rows(await A.query('SELECT id, name FROM users'), [[1, 'Ann']], 'first row');
      await t.expect.rejects(A.query('INSERT INTO users (name) VALUES (NULL)'), 1048, 'a row without a name');
    },
  }),
  defineTest({
    id: 'D02',
    suite,
    title: 'a dropped table is no longer listed and cannot be read',
    tags,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE old (id INT PRIMARY KEY)');
      await A.query('CREATE TABLE kept (id INT PRIMARY KEY)');
      await A.query('DROP TABLE old');
      t.expect.equal(await listedTables(A), ['kept'], 'tables');
      await t.expect.rejects(A.query('SELECT * FROM old'), 1146, 'a read of the dropped table');
    },
  }),
  defineTest({
    id: 'D03',
    suite,
    title: 'a new secondary index appears once in SHOW INDEX',
    tags: ['index'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE users (id INT PRIMARY KEY, name VARCHAR(50))');
      await A.query('CREATE INDEX by_name ON users (name)');
      const shown = await A.query("SHOW INDEX FROM users WHERE Key_name = 'by_name'");
      t.expect.equal(shown.rows.length, 1, 'rows of SHOW INDEX');
      t.expect.equal(await indexes(A, 'users'), ['PRIMARY*(id)', 'by_name(name)'], 'indexes');
    },
  }),
  defineTest({
    id: 'D04',
    suite,
    title: 'a dropped index is gone from SHOW INDEX',
    tags: ['index'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE users (id INT PRIMARY KEY, name VARCHAR(50), INDEX by_name (name))');
      await A.query('DROP INDEX by_name ON users');
      const shown = await A.query('SHOW INDEX FROM users');
      t.expect.equal(shown.rows.length, 1, 'rows of SHOW INDEX');
      t.expect.equal(await indexes(A, 'users'), ['PRIMARY*(id)'], 'indexes');
      await t.expect.rejects(sendDdl(A, 'DROP INDEX by_name ON users'), 1091, 'dropping it again');
    },
  }),
  defineTest({
    id: 'D05',
    suite,
    title: 'a new schema is listed',
    tags: ['schema'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      const other = `${t.schema}_b`;
      t.afterwards(`DROP DATABASE IF EXISTS ${other}`);
      await A.query(`CREATE DATABASE ${other}`);
      t.expect.rows(await A.query(`SHOW DATABASES LIKE '${other}'`), [[other]], 'schemas with this name');
      await t.expect.rejects(sendDdl(A, `CREATE DATABASE ${other}`), 1007, 'creating it again');
    },
  }),
  defineTest({
    id: 'D06',
    suite,
    title: 'a renamed table keeps its rows, and its old name is free',
    tags,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE before_it (id INT PRIMARY KEY)');
      await A.query('INSERT INTO before_it VALUES (7)');
      await A.query('RENAME TABLE before_it TO after_it');
      t.expect.equal(await listedTables(A), ['after_it'], 'tables');
      t.expect.value(await A.query('SELECT id FROM after_it'), 7, 'its row');
    },
  }),
  defineTest({
    id: 'D07',
    suite,
    title: 'truncating a table removes all rows and resets its auto-increment keys',
    tags,
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE log (id INT PRIMARY KEY AUTO_INCREMENT, line VARCHAR(20))');
      await A.query("INSERT INTO log (line) VALUES ('a'), ('b'), ('c')");
      t.expect.value(await A.query('SELECT COUNT(*) FROM log'), 3, 'rows before');
      await A.query('TRUNCATE TABLE log');
      t.expect.value(await A.query('SELECT COUNT(*) FROM log'), 0, 'rows after');
      await A.query("INSERT INTO log (line) VALUES ('d')");
      t.expect.value(await A.query('SELECT id FROM log'), 1, 'the next key');
    },
  }),
];
