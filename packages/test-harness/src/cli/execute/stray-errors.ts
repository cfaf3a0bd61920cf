import { AsyncLocalStorage } from 'node:async_hooks';
import { systemClock } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';
import { ExpectationError } from '@tikv-client/sql-test';
import type { TestResult } from '@tikv-client/sql-test';
import type { Job } from '../../run/tests/job.js';

interface Strays {
  readonly job: string;
  readonly errors: unknown[];
  isOver: boolean;
}

const current = new AsyncLocalStorage<Strays>();

/**
 * Wraps a job so that it fails if a promise that it does not await rejects. Node would otherwise exit, losing the other
 * tests' results and leaving their schemas on the server. Needs `watchStrayErrors`.
 */
export function blameStrayErrors(job: Job): Job {
  return {
    ...job,
    async *run(...how) {
      const strays: Strays = { job: job.id, errors: [], isOver: false };
      const results = await current.run(strays, async () => {
        const found: TestResult[] = [];
        for await (const result of job.run(...how)) found.push(result);
        // Ending the test can cause unhandled rejections. Node reports them only in the next event-loop iteration.
        await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
        return found;
      });
      strays.isOver = true;
      for (const result of results) yield strays.errors.reduce(blamed, result);
    },
  };
}

/**
 * Handles uncaught errors for the lifetime of the process. An error that does not come from a job wrapped by
 * `blameStrayErrors` is passed to `otherwise`.
 */
export function watchStrayErrors(otherwise: (error: unknown) => void): void {
  const handle = (error: unknown): void => {
    const strays = current.getStore();
    if (strays === undefined) otherwise(error);
    else if (strays.isOver) process.emitWarning(`${strays.job} threw an error after it finished: ${messageOf(error)}`);
    else strays.errors.push(error);
  };
  process.on('unhandledRejection', handle);
  process.on('uncaughtException', handle);
}

function blamed(result: TestResult, error: unknown): TestResult {
  const message = `${messageOf(error)}; the test did not await this; check for a missing await`;
  // The failure that stopped the test takes precedence.
  if (result.outcome === 'failed') return { ...result, notes: [...result.notes, message] };
  const details =
    error instanceof ExpectationError
      ? { kind: 'assertion' as const, expected: error.expected, actual: error.actual }
      : { kind: 'error' as const, stack: error instanceof Error ? error.stack : undefined };
  return { ...result, outcome: 'failed', reason: message, failure: { ...details, message, steps: [] } };
}
