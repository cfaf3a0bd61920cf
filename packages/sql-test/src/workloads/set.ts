import { OperationRecorder } from '@tikv-client/checkers';
import { checkSet } from '@tikv-client/workloads/internal';
import type { SetCall } from '@tikv-client/workloads/internal';
import type { SqlWorkload } from './sql-workload.js';

/**
 * Creates a workload that inserts rows and reads them all. An acknowledged row must persist, even if the server is
 * killed.
 */
export function sqlSet(): SqlWorkload {
  return {
    name: 'set',
    title: 'an acknowledged row is present in every later read',
    tables: ['CREATE TABLE numbers (id INT PRIMARY KEY)'],
    begin() {
      const recorder = new OperationRecorder<SetCall, readonly number[]>();
      const all = 'SELECT id FROM numbers';
      let next = 0;
      return {
        next(process, random) {
          const call = random.below(20) === 0 ? 'read' : next++;
          const recorded = recorder.begin(process, call);
          let answer: readonly number[] = [];
          return {
            transaction: false,
            async perform(session) {
              const { rows } = await session.query(call === 'read' ? all : `INSERT INTO numbers VALUES (${call})`);
              answer = rows.map(({ id }) => Number(id));
            },
            ended(end) {
              if (end === 'done') recorded.ok(answer);
              else if (end === 'failed') recorded.fail();
            },
          };
        },
        async judge(session) {
          const last = recorder.begin('final', 'read');
          last.ok((await session.query(all)).rows.map(({ id }) => Number(id)));
          return [checkSet(recorder.operations())];
        },
      };
    },
  };
}
