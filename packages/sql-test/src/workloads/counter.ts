import { OperationRecorder } from '@tikv-client/checkers';
import { checkCounter } from '@tikv-client/workloads/internal';
import type { CounterCall } from '@tikv-client/workloads/internal';
import type { SqlWorkload } from './sql-workload.js';

/** Creates a workload in which clients increment and read one row. */
export function sqlCounter(): SqlWorkload {
  return {
    name: 'counter',
    title: 'a sum is at least the acknowledged increments and at most the attempted ones',
    tables: ['CREATE TABLE counter (id INT PRIMARY KEY, v INT NOT NULL)', 'INSERT INTO counter VALUES (1, 0)'],
    begin() {
      const recorder = new OperationRecorder<CounterCall, number>();
      const read = 'SELECT v FROM counter';
      return {
        next(process, random) {
          const call = random.below(3) === 0 ? 'read' : 1 + random.below(5);
          const recorded = recorder.begin(process, call);
          let answer = 0;
          return {
            transaction: false,
            async perform(session) {
              const { rows } = await session.query(call === 'read' ? read : `UPDATE counter SET v = v + ${call}`);
              answer = Number(rows[0]?.['v'] ?? 0);
            },
            ended(end) {
              if (end === 'done') recorded.ok(answer);
              else if (end === 'failed') recorded.fail();
            },
          };
        },
        async judge(session) {
          const last = recorder.begin('final', 'read');
          last.ok(Number((await session.query(read)).rows[0]?.['v']));
          return [checkCounter(recorder.operations())];
        },
      };
    },
  };
}
