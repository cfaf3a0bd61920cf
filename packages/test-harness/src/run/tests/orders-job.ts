import type { SqlServer } from '@tikv-client/sql-session';
import { runOrdersTest } from '@tikv-client/sql-test/internal';
import type { OrdersTest, RunOrdersTestOptions } from '@tikv-client/sql-test/internal';
import type { Job } from './job.js';

/** Wraps a search through a schedule's orders as a job. Each round uses the next seed, which the result records. */
export function ordersJob(
  test: OrdersTest,
  server: SqlServer,
  options: Omit<RunOrdersTestOptions, 'signal' | 'seed' | 'onProgress'> & { readonly seed: number },
): Job {
  let progress: string | undefined;
  const onProgress = (text: string): void => void (progress = text);
  return {
    id: test.id,
    exclusive: test.tags.includes('exclusive'),
    progress: () => progress,
    async *run(signal, round) {
      yield await runOrdersTest(test, server, { ...options, seed: options.seed + round, signal, onProgress });
    },
  };
}
