import { AsyncLocalStorage } from 'node:async_hooks';
import { systemClock } from '@tikv-client/runtime';
import { ExpectationError } from '@tikv-client/sql-test';
import type { TestResult } from '@tikv-client/sql-test';
import type { Job } from '../run/tests/job.js';

interface Strays {
  readonly job: string;
  readonly errors: unknown[];
  isOver: boolean;
}

const current = new AsyncLocalStorage<Strays>();

/**
 * The same job, which has failed when something in it goes wrong that it does not await. By itself Node ends the whole process then: the
 * other tests would lose their results, and the server would keep their schemas. Needs `watchStrayErrors`.
 */
export function blameStrayErrors(job: Job): Job {
  return {
    ...job,
    async *run(...how) {
      const strays: Strays = { job: job.id, errors: [], isOver: false };
      const results = await current.run(strays, async () => {
        const found: TestResult[] = [];
        for await (const result of job.run(...how)) found.push(result);
        // What the test's end has broken off is told a turn later.
        await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
        return found;
      });
      strays.isOver = true;
      for (const result of results) yield strays.errors.reduce(blamed, result);
    },
  };
}

/** Hears of errors that nobody awaits, for as long as the process lives. Those of no job go to `otherwise`. */
export function watchStrayErrors(otherwise: (error: unknown) => void): void {
  const hear = (error: unknown): void => {
    const strays = current.getStore();
    if (strays === undefined) otherwise(error);
    else if (strays.isOver) process.emitWarning(`${strays.job} went on after its end: ${messageOf(error)}`);
    else strays.errors.push(error);
  };
  process.on('unhandledRejection', hear);
  process.on('uncaughtException', hear);
}

function blamed(result: TestResult, error: unknown): TestResult {
  const message = `${messageOf(error)}; the test did not wait for this: is an await missing?`;
  // The failure that ended the test is the one to tell.
  if (result.outcome === 'failed') return { ...result, notes: [...result.notes, message] };
  const told =
    error instanceof ExpectationError
      ? { kind: 'assertion' as const, expected: error.expected, actual: error.actual }
      : { kind: 'error' as const, stack: error instanceof Error ? error.stack : undefined };
  return { ...result, outcome: 'failed', reason: message, failure: { ...told, message, steps: [] } };
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
