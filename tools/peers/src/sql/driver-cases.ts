import { deepEqual, equal, ok, rejects } from 'node:assert/strict';
import { freePorts } from '@tikv-client/simulator';
import { openSqlServer, SqlError } from '@tikv-client/sql-session';
import { eventually } from '../runner/eventually.js';
import type { SqlCase } from './sql-case.js';

/** Checks the guarantees of `SqlServer` on a real server. */
export const driverCases: readonly SqlCase[] = [
  {
    id: 'values are exact',
    async run({ server }) {
      await using connection = await server.connect();
      const { rows, columns } = await connection.query(
        `SELECT 9007199254740993 AS big, -5 AS small, 1.10 AS price, DATE '2026-03-01' AS day, x'00ff' AS bytes, NULL AS nothing,
          JSON_OBJECT('a', 1) AS json, ? AS text, 7 AS small`,
        { parameters: ["it's"] },
      );
      deepEqual(columns, ['big', 'small', 'price', 'day', 'bytes', 'nothing', 'json', 'text', 'small:9']);
      deepEqual(rows[0], {
        big: 9007199254740993n,
        small: -5,
        price: '1.10',
        day: '2026-03-01',
        bytes: new Uint8Array([0, 255]),
        nothing: null,
        json: '{"a": 1}',
        text: "it's",
        'small:9': 7,
      });
    },
  },
  {
    id: 'changes are counted as the server counts them',
    async run({ server }) {
      await using connection = await server.connect();
      await connection.query(
        'CREATE TEMPORARY TABLE t (id BIGINT AUTO_INCREMENT PRIMARY KEY, v INT) AUTO_INCREMENT=9007199254740995',
      );
      const inserted = await connection.query('INSERT INTO t (v) VALUES (?), (?)', { parameters: [1, 2n] });
      equal(inserted.insertId, 9007199254740995n);
      const updated = await connection.query('UPDATE t SET v = 1');
      deepEqual([updated.affectedRows, updated.changedRows], [1, 1]);
    },
  },
  {
    id: 'LOAD DATA LOCAL reads from the caller',
    async run({ server }) {
      await using connection = await server.connect();
      await connection.query('CREATE TEMPORARY TABLE t (id INT PRIMARY KEY, v TEXT)');
      async function* file(): AsyncGenerator<Uint8Array> {
        yield new TextEncoder().encode('1,on');
        yield new TextEncoder().encode('e\n2,two\n');
      }
      const load = "LOAD DATA LOCAL INFILE 'any' INTO TABLE t FIELDS TERMINATED BY ','";
      equal((await connection.query(load, { infile: file() })).affectedRows, 2);
      await rejects(connection.query(load), /infile/);
      deepEqual((await connection.query('SELECT v FROM t ORDER BY id')).rows, [{ v: 'one' }, { v: 'two' }]);
    },
  },
  {
    id: 'a password that the server has not cached works on loopback without TLS',
    async run({ server }) {
      await using connection = await server.connect();
      await connection.query("CREATE USER fresh@127.0.0.1 IDENTIFIED BY 'first-login'");
      await connection.query('GRANT ALL ON *.* TO fresh@127.0.0.1');
      await using other = await openSqlServer(server.address.replace('root@', 'fresh:first-login@'));
      equal(other.version, server.version);
    },
  },
  {
    id: 'errors have number, state and class',
    async run({ server }) {
      await using connection = await server.connect();
      await rejects(connection.query('SELECT * FROM nowhere'), { errno: 1146, sqlState: '42S02', class: 'statement' });
      const [closed] = await freePorts(1);
      await rejects(openSqlServer(`mysql://root@127.0.0.1:${closed}/test`), { errno: 2003, class: 'connection' });
      const stranger = server.address.replace('root@', 'stranger@');
      await rejects(openSqlServer(stranger), { errno: 1045, class: 'statement' });
      await rejects(server.connect({ database: 'nowhere' }), { errno: 1049 });
      await server.kill(connection.serverId, 'connection');
      await rejects(connection.query('SELECT 1'), { class: 'connection' });
      await rejects(connection.query('SELECT 1'), { errno: 2006, class: 'connection' });
    },
  },
  {
    id: 'lock views show the waiting session, and a timeout cancels its statement on the server',
    async run({ server }) {
      await using holder = await server.connect();
      await using waiter = await server.connect();
      await holder.query('CREATE TABLE waited (id INT PRIMARY KEY)');
      await holder.query('INSERT INTO waited VALUES (1)');
      await holder.query('BEGIN');
      await holder.query('DELETE FROM waited');
      const error = await waiter.query('DELETE FROM waited', { timeoutMs: 200 }).catch((error: unknown) => error);
      ok(error instanceof SqlError && error.errno === 1317, String(error));
      deepEqual((await waiter.query('SELECT 1 AS still')).rows, [{ still: 1 }]);

      const deleted = waiter.query('DELETE FROM waited').then(({ affectedRows }) => affectedRows, String);
      // A poll can overtake the statement, and InnoDB caches its lock views.
      await eventually('the wait is reported', async () => {
        const wait = (await server.lockWaits())?.find((one) => one.waiter === waiter.serverId);
        const { blockers, kind, table, key } = wait ?? {};
        deepEqual(
          { blockers, kind, table, key },
          { blockers: [holder.serverId], kind: 'row', table: 'test.waited', key: '1' },
        );
        return true;
      });
      await holder.query('ROLLBACK');
      equal(await deleted, 1);
      await holder.query('DROP TABLE waited');
    },
  },
  {
    id: 'an aborted statement ends on the server, with the reason given',
    async run({ server }) {
      await using connection = await server.connect();
      const reason = new Error('enough');
      const controller = new AbortController();
      const sleeping = connection.query('SELECT SLEEP(60)', { signal: controller.signal });
      controller.abort(reason);
      await rejects(sleeping, (error) => error === reason);
      deepEqual((await connection.query('SELECT 1 AS still')).rows, [{ still: 1 }]);
    },
  },
];
