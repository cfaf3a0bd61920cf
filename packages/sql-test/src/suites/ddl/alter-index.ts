import { defineTest } from '../../suite/test.js';
import { sendDdl } from './send-ddl.js';
import { indexes } from './table-facts.js';

export const alterIndex = [
  defineTest({
    id: 'D18',
    suite: 'ddl',
    title: 'an index is hidden, shown and renamed by ALTER TABLE; there is no ALTER INDEX',
    tags: ['index'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE users (id INT PRIMARY KEY, name VARCHAR(20), city VARCHAR(20))');
      await A.query('CREATE INDEX by_name ON users (name)');
      await A.query('CREATE UNIQUE INDEX by_city ON users (city, id)');
      await A.query("INSERT INTO users VALUES (1, 'Ann', 'Bonn'), (2, 'Bob', 'Rome')");

      const words = t.server.has('invisible-indexes')
        ? { hide: 'INVISIBLE', show: 'VISIBLE', column: 'is_visible', hidden: 'NO', shown: 'YES' }
        : t.server.has('ignored-indexes')
          ? { hide: 'IGNORED', show: 'NOT IGNORED', column: 'ignored', hidden: 'YES', shown: 'NO' }
          : undefined;
      if (words !== undefined) {
        const state = `SELECT ${words.column} FROM information_schema.statistics
          WHERE table_schema = DATABASE() AND table_name = 'users' AND index_name = 'by_name'`;
        await A.query(`ALTER TABLE users ALTER INDEX by_name ${words.hide}`);
        t.expect.value(await A.query(state), words.hidden, 'state of the hidden index');
        const forced = A.query("SELECT id FROM users FORCE INDEX (by_name) WHERE name = 'Bob'");
        await t.expect.rejects(forced, 1176, 'forcing a hidden index');
        await A.query(`ALTER TABLE users ALTER INDEX by_name ${words.show}`);
        t.expect.value(await A.query(state), words.shown, 'state of the index after it is made visible');
      }
      const found = await A.query("SELECT id FROM users FORCE INDEX (by_name) WHERE name = 'Bob'");
      t.expect.rows(found, [[2]], 'rows read through the index');

      await A.query('ALTER TABLE users RENAME INDEX by_name TO by_first_name');
      const names = ['PRIMARY*(id)', 'by_city*(city,id)', 'by_first_name(name)'];
      t.expect.equal(await indexes(A, 'users'), names, 'indexes');
      const absent = sendDdl(A, 'ALTER TABLE users RENAME INDEX by_name TO by_nothing');
      await t.expect.rejects(absent, 1176, 'renaming a missing index');
      await t.expect.rejects(A.query('ALTER INDEX by_city ON users VISIBLE'), 1064, 'ALTER INDEX by itself');
    },
  }),
];
