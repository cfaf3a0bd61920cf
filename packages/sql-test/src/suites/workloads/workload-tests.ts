import { defineTest } from '../../suite/test.js';
import type { Test } from '../../suite/test.js';
import { runSqlWorkload } from '../../workloads/run-sql-workload.js';
import { settingForSnapshots } from '../../workloads/snapshot-isolation.js';
import type { SqlWorkload } from '../../workloads/sql-workload.js';
import { sqlWorkloads } from '../../workloads/sql-workloads.js';

/**
 * Creates a test for each SQL workload, limited by time or by the run's scale. Concurrent clients send different
 * statements in each run, so these tests cannot be replayed from a recording.
 */
export function workloadTests(durationMs?: number): readonly Test[] {
  return Object.entries(sqlWorkloads).map(([name, make]) => workloadTest(name, make(), durationMs));
}

function workloadTest(name: string, workload: SqlWorkload, durationMs: number | undefined): Test {
  return defineTest({
    id: `workload-${name}`,
    suite: 'workloads',
    title: workload.title,
    tags: ['nondeterministic'],
    async run(t) {
      const limits = durationMs === undefined ? { operations: t.rows(20_000, 500) } : { durationMs };
      const seed = t.random.below(2 ** 32);
      const { clock, signal, schema: database } = t;
      const { invariants, operations: ended } = await runSqlWorkload(t.server, workload, {
        database,
        ...limits,
        seed,
        clock,
        signal,
        prepare: workload.wantsSnapshots === true ? [settingForSnapshots(t.server)] : [],
      });
      t.note(`${ended.done} operations, ${ended.failed} failed, ${ended.unknown} with unknown outcome`);
      for (const { name, title = name, result, detail, findings } of invariants) {
        t.note(`${title}: ${detail}`);
        t.expect.equal([result, ...findings], ['held'], title);
      }
    },
  });
}
