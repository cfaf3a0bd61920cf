import type { SqlValue } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import { sendDdl } from './send-ddl.js';
import { columnNames, indexes } from './table-facts.js';

export const alterTable = [
  defineTest({
    id: 'D19',
    suite: 'ddl',
    title: 'ALTER TABLE changes columns, indexes, foreign keys, defaults and the table itself',
    tags: ['table', 'index'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      const alter = async (...clauses: string[]): Promise<void> => {
        for (const clause of clauses) await sendDdl(A, `ALTER TABLE users ${clause}`);
      };
      const fact = async (column: string, name: string): Promise<SqlValue> => {
        const answer = await A.query(
          `SELECT ${column} AS fact FROM information_schema.columns
           WHERE table_schema = DATABASE() AND table_name = 'users' AND column_name = '${name}'`,
        );
        return answer.rows[0]?.fact ?? null;
      };
      await A.query('CREATE TABLE users (id INT PRIMARY KEY AUTO_INCREMENT, name VARCHAR(20))');
      await A.query("INSERT INTO users VALUES (1, 'Ann')");

      await t.step('columns and their positions', async () => {
        await alter(
          'ADD COLUMN email VARCHAR(50)',
          "ADD COLUMN city VARCHAR(20) NOT NULL DEFAULT 'Bonn' AFTER id",
          'ADD COLUMN first_column INT FIRST',
          'ADD COLUMN (height INT, weight INT)',
        );
        const names = ['first_column', 'id', 'city', 'name', 'email', 'height', 'weight'];
        t.expect.equal(await columnNames(A, 'users'), names, 'columns after ADD COLUMN');
        await alter('DROP COLUMN first_column', 'DROP height, DROP weight', 'MODIFY COLUMN email VARCHAR(50) AFTER id');
        t.expect.equal(await columnNames(A, 'users'), ['id', 'email', 'city', 'name'], 'columns after DROP COLUMN');
        t.expect.rows(await A.query('SELECT * FROM users'), [[1, null, 'Bonn', 'Ann']], 'the row');
        await t.expect.rejects(alter('ADD COLUMN city INT'), 1060, 'adding an existing column');
        await t.expect.rejects(alter('DROP COLUMN nowhere'), 1091, 'dropping a missing column');
      });

      await t.step('types and names', async () => {
        await alter('MODIFY COLUMN name VARCHAR(100) NOT NULL');
        t.expect.equal(await fact('character_maximum_length', 'name'), 100, 'length after MODIFY');
        t.expect.equal(await fact('is_nullable', 'name'), 'NO', 'NULL after MODIFY');
        await alter('CHANGE COLUMN name full_name VARCHAR(60) NOT NULL', 'RENAME COLUMN city TO town');
        t.expect.equal(await columnNames(A, 'users'), ['id', 'email', 'town', 'full_name'], 'columns after renaming');
        await alter(
          'ADD COLUMN points INT UNSIGNED NOT NULL DEFAULT 3',
          'MODIFY COLUMN points BIGINT UNSIGNED NOT NULL',
        );
        t.expect.equal(await fact('data_type', 'points'), 'bigint', 'type after MODIFY');
        t.expect.value(await A.query('SELECT points FROM users'), 3, 'an existing default value');
        await t.expect.rejects(A.query('UPDATE users SET points = -1'), [1264, 1690], 'a negative value');
      });

      await t.step('defaults and comments', async () => {
        await alter("ALTER COLUMN town SET DEFAULT 'Rome'", 'ALTER COLUMN points SET DEFAULT 5');
        await A.query("INSERT INTO users (id, full_name) VALUES (2, 'Bob')");
        t.expect.rows(await A.query('SELECT town, points FROM users WHERE id = 2'), [['Rome', 5]], 'defaults');
        await alter('ALTER COLUMN points DROP DEFAULT');
        await t.expect.rejects(
          A.query("INSERT INTO users (id, full_name) VALUES (3, 'Cem')"),
          1364,
          'omitting a column without a default',
        );
        await alter("MODIFY COLUMN email VARCHAR(50) COMMENT 'where to write'", "COMMENT = 'who is who'");
        t.expect.equal(await fact('column_comment', 'email'), 'where to write', "the column's comment");
        const comment = `SELECT table_comment FROM information_schema.tables
          WHERE table_schema = DATABASE() AND table_name = 'users'`;
        t.expect.value(await A.query(comment), 'who is who', "the table's comment");
      });

      await t.step('indexes', async () => {
        await alter(
          'ADD INDEX by_town (town)',
          'ADD UNIQUE INDEX by_email (email)',
          'ADD KEY by_both (town, full_name)',
        );
        const all = ['PRIMARY*(id)', 'by_both(town,full_name)', 'by_email*(email)', 'by_town(town)'];
        t.expect.equal(await indexes(A, 'users'), all, 'indexes after ADD INDEX');
        await A.query("UPDATE users SET email = 'a@b' WHERE id = 1");
        await t.expect.rejects(A.query("UPDATE users SET email = 'a@b' WHERE id = 2"), 1062, 'a duplicate unique key');
        await alter('DROP INDEX by_both', 'DROP KEY by_town');
        t.expect.equal(await indexes(A, 'users'), ['PRIMARY*(id)', 'by_email*(email)'], 'indexes after DROP INDEX');
        await t.expect.rejects(
          alter('ADD UNIQUE INDEX one_town (id), ADD INDEX by_email (id)'),
          1061,
          'a duplicate index name',
        );
      });

      if (t.server.has('foreign-keys')) {
        await t.step('foreign keys', async () => {
          await A.query('CREATE TABLE teams (id INT PRIMARY KEY)');
          await A.query('INSERT INTO teams VALUES (1)');
          await alter('ADD COLUMN team INT', 'ADD CONSTRAINT in_team FOREIGN KEY (team) REFERENCES teams (id)');
          await t.expect.rejects(A.query('UPDATE users SET team = 9'), 1452, 'referencing a missing team');
          t.expect.affected(await A.query('UPDATE users SET team = 1'), 2, 'referencing an existing team');
          await t.expect.rejects(A.query('DELETE FROM teams'), 1451, 'deleting a referenced team');
          await alter('DROP FOREIGN KEY in_team');
          t.expect.affected(await A.query('DELETE FROM teams'), 1, 'deleting the team after dropping the foreign key');
        });
      }

      await t.step('table options and name', async () => {
        await alter('AUTO_INCREMENT = 1000');
        const { insertId } = await A.query("INSERT INTO users (full_name, points) VALUES ('Dan', 1)");
        t.expect.holds(insertId >= 1000n, `the next key, ${insertId}, is 1000 or above`);
        // TiDB does not change the collation of a column with an index.
        await alter('DROP INDEX by_email', 'CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci');
        t.expect.equal(await fact('collation_name', 'full_name'), 'utf8mb4_general_ci', 'collation');
        t.expect.value(
          await A.query("SELECT full_name FROM users WHERE full_name = 'DAN'"),
          'Dan',
          'a search under the new collation',
        );
        await alter('RENAME TO people');
        t.expect.value(await A.query('SELECT COUNT(*) FROM people'), 3, 'rows under the new name');
        await t.expect.rejects(alter('ADD COLUMN late INT'), 1146, 'the old name');
      });
    },
  }),
];
