import { defineTest } from '../../suite/test.js';
import { listedTables } from './table-facts.js';
import { userNames } from './user-names.js';

const suite = 'ddl';

export const specializedObjects = [
  defineTest({
    id: 'D12',
    suite,
    title: 'a view is listed as a view and returns the rows of its query',
    tags: ['view'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE users (id INT PRIMARY KEY, active INT NOT NULL)');
      await A.query('INSERT INTO users VALUES (1, 1), (2, 0), (3, 1)');
      await A.query('CREATE VIEW active_users AS SELECT id FROM users WHERE active = 1');
      const listed = await A.query("SHOW FULL TABLES WHERE Table_type = 'VIEW'");
      t.expect.rows(listed, [['active_users', 'VIEW']], 'views');
      t.expect.rows(await A.query('SELECT id FROM active_users ORDER BY id'), [[1], [3]], 'its rows');
    },
  }),
  defineTest({
    id: 'D13',
    suite,
    title: 'a temporary table is visible only to its session, and SHOW TABLES omits it',
    tags: ['table', 'temporary'],
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await A.query('CREATE TEMPORARY TABLE scratch (id INT PRIMARY KEY)');
      await A.query('INSERT INTO scratch VALUES (1)');
      t.expect.value(await A.query('SELECT COUNT(*) FROM scratch'), 1, 'its rows');
      t.expect.equal(await listedTables(A), [], 'tables');
      await t.expect.rejects(B.query('SELECT COUNT(*) FROM scratch'), 1146, 'another session');
    },
  }),
  defineTest({
    id: 'D14',
    suite,
    title: 'a procedure is listed and can be called; a server without procedures rejects it',
    tags: ['procedure'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE log (line VARCHAR(20))');
      const create = "CREATE PROCEDURE note() INSERT INTO log VALUES ('called')";
      if (!t.server.has('procedures')) {
        await t.expect.rejects(A.query(create), [1064, 1105, 1235, 8108], 'CREATE PROCEDURE');
        return;
      }
      await A.query(create);
      const listed = 'SELECT routine_name FROM information_schema.routines WHERE routine_schema = DATABASE()';
      t.expect.rows(await A.query(listed), [['note']], 'procedures');
      await A.query('CALL note()');
      t.expect.rows(await A.query('SELECT line FROM log'), [['called']], 'the rows that the procedure wrote');
    },
  }),
  defineTest({
    id: 'D15',
    suite,
    title: 'a granted privilege is listed by SHOW GRANTS until it is revoked',
    tags: ['user', 'exclusive'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      const { first } = await userNames(t, A);
      const user = `'${first}'@'%'`;
      const right = `GRANT SELECT ON ${t.schema}.* TO ${first}@%`;
      const grants = async (): Promise<string[]> => {
        const { columns, rows } = await A.query(`SHOW GRANTS FOR ${user}`);
        return rows.map((row) => String(row[columns[0] ?? '']).replaceAll(/['`]/g, ''));
      };
      t.afterwards(`DROP USER IF EXISTS ${user}`);
      await A.query(`CREATE USER ${user} IDENTIFIED BY 'secret'`);
      t.expect.equal((await grants()).includes(right), false, 'listed before');
      await A.query(`GRANT SELECT ON ${t.schema}.* TO ${user}`);
      t.expect.equal((await grants()).includes(right), true, 'listed when granted');
      await A.query(`REVOKE SELECT ON ${t.schema}.* FROM ${user}`);
      t.expect.equal((await grants()).includes(right), false, 'listed when revoked');
    },
  }),
  defineTest({
    id: 'D16',
    suite,
    title: 'information_schema.tables counts the tables of a schema',
    tags: ['schema'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      const count = 'SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE()';
      t.expect.value(await A.query(count), 0, 'tables of an empty schema');
      await A.query('CREATE TABLE one (id INT PRIMARY KEY)');
      await A.query('CREATE TABLE two (id INT PRIMARY KEY)');
      t.expect.value(await A.query(count), 2, 'tables after two were created');
    },
  }),
];
