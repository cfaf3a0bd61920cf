import type { SqlServer } from '@tikv-client/sql-session';
import { runTest } from '@tikv-client/sql-test';
import type { RunTestOptions, Test } from '@tikv-client/sql-test';
import type { Job } from './job.js';

/** Wraps a test as a job. Each round uses the next seed, which the result records. */
export function testJob(
  test: Test,
  openServer: (test: Test) => SqlServer,
  options: Omit<RunTestOptions, 'signal' | 'seed'> & { readonly seed: number },
): Job {
  return {
    id: test.id,
    exclusive: test.tags.includes('exclusive') || test.faults.length > 0 || importsAlone(test, openServer),
    async *run(signal, round) {
      yield await runTest(test, openServer(test), { ...options, seed: options.seed + round, signal });
    },
  };
}

/** Before 8.0, TiDB allows one import job per cluster. */
function importsAlone(test: Test, openServer: (test: Test) => SqlServer): boolean {
  if (!test.needs.includes('import-into')) return false;
  const server = openServer(test);
  return server.has('import-into') && !server.has('concurrent-imports');
}
