import { deepEqual, equal, match, rejects } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFailingOrder, recordSchedule, runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import { readScheduleFile } from '@tikv-client/sql-schedule/internal';
import { harnessFolder } from './run-harness.js';
import type { SqlCase } from './sql-case.js';

const heard = `
  # Two terminals
  setup: CREATE TABLE t (id INT PRIMARY KEY, v INT)
  setup: INSERT INTO t VALUES (1, 10)
  A: BEGIN
  A: UPDATE t SET v = 11
  B: UPDATE t SET v = 12
  A: COMMIT
  A: SELECT * FROM t
`;

/** B waits for A, C for the row that B has locked, and E for the metadata lock that D has requested. */
const endsBlocked = `
  setup: CREATE TABLE t (id INT PRIMARY KEY, v INT)
  setup: INSERT INTO t VALUES (1, 0), (2, 0)
  A: BEGIN
  A: UPDATE t SET v = 1 WHERE id = 2
  B: UPDATE t SET v = 2
  C: UPDATE t SET v = 3 WHERE id = 1
  D: ALTER TABLE t ADD w INT
  E: INSERT INTO t (id, v) VALUES (3, 3)
  finally: SELECT * FROM t => (1, 0), (2, 0)
`;

const dependsOnCase = `
  /* s1 */ create table t (name varchar(9));
  /* s1 */ insert into t values ('Ann');
  /* s1 */ set @name = 'ann';
  /* s1 */ select count(*) from t where name = @name;
  /* s1 */ create database other;
  /* s1 */ create table other.t (name varchar(9));
  /* s1 */ select count(*) from t join other.t u using (name);
`;

export const scheduleCases: readonly SqlCase[] = [
  {
    id: 'statements that are blocked at the end of a schedule have no effect',
    async run({ server }) {
      const recorded = await recordSchedule(server, endsBlocked);
      equal(recorded.match(/=> waits/g)?.length, 4);
      deepEqual((await runSchedule(server, recorded)).warnings, []);
    },
  },
  {
    id: "a pasted report runs under the server's collation, or another one that its schedule names",
    async run({ server }) {
      const recorded = await recordSchedule(server, readScheduleFile(dependsOnCase).text);
      match(recorded, /^collation: utf8mb4_general_ci\n.*@name => 1\n.*\(name\) => 0\n/s);
      for (const other of ['utf8mb4_unicode_ci', 'latin1_swedish_ci'])
        await runSchedule(server, recorded.replace('utf8mb4_general_ci', other));
      await rejects(runSchedule(server, recorded.replace('utf8mb4_general_ci', 'utf8mb4_bin')), {
        expected: '1',
        actual: '0',
      });
      await rejects(runSchedule(server, recorded.replace('general', 'missing')), /has no collation utf8mb4_missing_ci/);
    },
  },
  {
    id: 'a recorded schedule is a test',
    async run({ server }) {
      const recorded = await recordSchedule(server, heard);
      deepEqual(
        recorded
          .trim()
          .split(/\s*\n\s*/)
          .slice(3),
        [
          'A: BEGIN',
          'A: UPDATE t SET v = 11 => 1 changed',
          'B: UPDATE t SET v = 12 => waits for A (row)',
          'A: COMMIT',
          'B: => 1 changed',
          'A: SELECT * FROM t => (1, 12)',
        ],
      );
      await runSchedule(server, recorded);
      await rejects(runSchedule(server, recorded.replace('(1, 12)', '(1, 11)')), ScheduleError);
    },
  },
  {
    id: 'an interleaving with a lost update is found, shrunk and reproduced',
    async run({ server }) {
      const page = readFileSync(join(harnessFolder, '../../docs/testing/sql-schedules.md'), 'utf8');
      const buyers = /```text\n(# Two buyers\n.*?)```/s.exec(page)?.[1] ?? '';
      const { failure } = await findFailingOrder(server, buyers);
      equal(failure?.inTurn, false);
      const again = runSchedule(server, failure?.text ?? '');
      await rejects(again, { expected: '8', actual: failure?.actual });
      const safe = buyers.replaceAll(/(SELECT amount.*)( => \$)/g, '$1 FOR UPDATE$2');
      deepEqual(await findFailingOrder(server, safe, { orders: 20 }), { orders: 20 });
    },
  },
];
