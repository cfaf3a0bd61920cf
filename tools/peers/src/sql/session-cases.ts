import { deepEqual, equal } from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { openSessions, SessionPool } from '@tikv-client/sql-session';
import type { SqlCase } from './sql-case.js';

export const sessionCases: readonly SqlCase[] = [
  {
    id: 'a blocked step is a value',
    async run({ server }) {
      await using s = await openSessions(server, ['A', 'B', 'C']);
      await s.A.query('CREATE TABLE purse (id INT PRIMARY KEY, coins INT)');
      await s.A.query('INSERT INTO purse VALUES (1, 5)');
      await s.A.query('BEGIN');
      equal(await s.A.start('UPDATE purse SET coins = 6').blocked(), false);
      const waiting = s.B.start('UPDATE purse SET coins = coins * 2');
      deepEqual((await waiting.waitsFor())?.blockers, [s.A.serverId]);
      const ddl = s.C.start('DROP TABLE purse');
      equal((await ddl.waitsFor())?.kind, 'metadata');
      await s.A.query('COMMIT');
      equal((await waiting.result()).affectedRows, 1);
      await ddl.result();
    },
  },
  {
    id: 'a lost response leaves the outcome undetermined',
    async run({ server }) {
      await using s = await openSessions(server, ['A', 'B']);
      await s.B.query('CREATE TABLE payment (id INT PRIMARY KEY)');
      await s.A.query('BEGIN');
      await s.A.query('INSERT INTO payment VALUES (1)');
      const outcome = await s.A.start('COMMIT', { loseResponse: true }).outcome();
      equal(outcome.ok, false);
      // The row is committed or about to be. A second insert waits for the outcome, and then fails.
      equal((await s.B.start('INSERT INTO payment VALUES (1)').outcome()).ok, false);
      await s.A.reconnect();
      deepEqual((await s.A.query('SELECT id FROM payment')).rows, [{ id: 1 }]);
      await s.B.query('DROP TABLE payment');
    },
  },
  {
    id: 'the examples for test runners pass against the server',
    async run({ server }) {
      const env = { PATH: process.env['PATH'], HOME: process.env['HOME'], SQL_URL: server.address };
      const cwd = fileURLToPath(new URL('../../../../examples', import.meta.url));
      for (const runner of ['vitest', 'jest', 'node']) {
        // The default of five seconds in Vitest and Jest is too short for a busy machine.
        const flags = runner === 'node' ? [] : ['--', '--testTimeout=60000'];
        // A failing test makes the runner exit with an error, and this call reject with the runner's output.
        await promisify(execFile)('npm', ['run', `test:${runner}`, ...flags], { cwd, env });
      }
    },
  },
  {
    id: 'a pool resets sessions before reuse',
    async run({ server }) {
      await using pool = new SessionPool(server, { size: 1 });
      const state = 'SELECT @@autocommit AS autocommit, @@time_zone AS zone, GET_LOCK("l", 0) AS free';
      const first = await pool.acquire();
      const before = (await first.query(state)).rows;
      await first.query("SET autocommit = 0, time_zone = '+05:00'");
      await first.release();
      await using second = await pool.acquire();
      deepEqual((await second.query(state)).rows, before);
      equal(second.serverId, first.serverId);
    },
  },
];
