import { deepEqual, equal, match, rejects } from 'node:assert/strict';
import { recordSchedule, runSchedule } from '@tikv-client/sql-schedule';
import type { SqlServer } from '@tikv-client/sql-session';
import type { SqlCase } from './sql-case.js';

const foreignChanges = `
  setup: USE shop
  setup: DROP TABLE IF EXISTS jar
  setup: CREATE TABLE jar (id INT PRIMARY KEY)
  setup: CREATE DATABASE depot
  setup: CREATE TABLE depot.jar LIKE shop.jar
  setup: CREATE PROCEDURE fill() BEGIN INSERT INTO \`shop\`.jar VALUES (1), (2), (3); END
  setup: SET GLOBAL innodb_lock_wait_timeout = 7, GLOBAL long_query_time = 2.5, GLOBAL sql_mode = ''
  setup: SET GLOBAL TRANSACTION ISOLATION LEVEL READ COMMITTED
  A: SELECT DATABASE(), @@innodb_lock_wait_timeout => ('shop', 7)
  A: CALL fill()
  A: UPDATE shop.jar shop SET shop.id = 4 WHERE shop.id = 3 => 1 changed
  A: SET @sql = 'DELETE FROM shop.jar WHERE id = 1'
  A: PREPARE remove FROM @sql
  A: EXECUTE remove => 1 changed
  A: SELECT COUNT(*) FROM information_schema.columns WHERE table_schema = 'shop' => 1
  B: XA START 'left'
  B: INSERT INTO depot.jar VALUES (1)
  B: XA END 'left'
  B: XA PREPARE 'left'
  A: /*!40000 DROP DATABASE shop */`;

const bystander = `
  setup: CREATE TABLE jar (id INT PRIMARY KEY)
  D: SELECT 1
  A: BEGIN
  A: SELECT * FROM jar
  B: ALTER TABLE jar ADD n INT => waits for D
  A: COMMIT
  B: => done`;

async function stateOf(server: SqlServer): Promise<unknown[]> {
  await using connection = await server.connect();
  const state: unknown[] = [];
  for (const query of [
    'SHOW DATABASES',
    'SELECT * FROM shop.jar',
    'XA RECOVER',
    "SHOW GLOBAL VARIABLES WHERE variable_name REGEXP 'isolation|lock_wait_timeout|long_query_time|sql_mode'",
  ])
    state.push((await connection.query(query)).rows);
  return state;
}

export const sandboxCases: readonly SqlCase[] = [
  {
    id: 'a schedule leaves other schemas and global variables as they were',
    async run({ server }) {
      await using connection = await server.connect();
      await connection.query('CREATE DATABASE shop');
      try {
        await connection.query("CREATE TABLE shop.jar AS SELECT 1 AS id, 'mine' AS owner");
        const before = await stateOf(server);
        deepEqual((await runSchedule(server, foreignChanges)).cleanupFailures, []);
        await runSchedule(server, "A: SELECT owner FROM shop.jar => 'mine'");
        deepEqual(await stateOf(server), before);
      } finally {
        await connection.query('DROP DATABASE shop');
      }
    },
  },
  {
    id: 'a recorded result does not depend on the name of the temporary schema',
    async run({ server }) {
      const recorded = await recordSchedule(server, 'setup: CREATE TABLE jar (id INT)\nA: CHECK TABLE jar');
      match(recorded, /=> \('\$schema\.jar', /);
      equal((await runSchedule(server, recorded)).answers, 1);
    },
  },
  {
    id: 'a wait for a metadata lock is attributed to its holder',
    async run({ server }) {
      await rejects(runSchedule(server, bystander), { expected: 'waits for D' });
      deepEqual((await runSchedule(server, bystander.replace('for D', 'for A'))).warnings, []);
    },
  },
];
