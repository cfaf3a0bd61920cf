import { deepEqual, equal, rejects } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFailingOrder, recordSchedule, runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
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

export const scheduleCases: readonly SqlCase[] = [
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
