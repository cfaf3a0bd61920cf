import type { TestResult } from '@tikv-client/sql-test';
import type { Job } from './job.js';

export interface DispatchOptions {
  /** The number of concurrent jobs. */
  readonly workers: number;
  /** The number of rounds. No round starts after a failure. */
  readonly repeat: number;
  /** Aborts running jobs and prevents others from starting. */
  readonly signal: AbortSignal;
  readonly onResult: (result: TestResult) => void;
}

/**
 * Hands jobs (tests, or Python files of tests) to a pool of workers in order. Then runs the `exclusive` jobs one at a
 * time. Rejects with the first error that a job throws.
 */
export async function dispatchJobs(jobs: readonly Job[], options: DispatchOptions): Promise<readonly TestResult[]> {
  const results: TestResult[] = [];
  const stop = new AbortController();
  const signal = AbortSignal.any([options.signal, stop.signal]);
  const work = async (queue: Job[], round: number, isAlone: boolean): Promise<void> => {
    for (let job = queue.shift(); job !== undefined && !signal.aborted; job = queue.shift()) {
      for await (const result of job.run(signal, round, isAlone)) {
        results.push(result);
        options.onResult(result);
      }
    }
  };
  const perform = async (queue: Job[], round: number, isAlone: boolean): Promise<void> => {
    const workers = isAlone ? 1 : Math.min(options.workers, queue.length);
    const running = Array.from({ length: workers }, () => work(queue, round, isAlone));
    try {
      await Promise.all(running);
    } catch (error) {
      stop.abort(error);
      await Promise.allSettled(running);
      throw error;
    }
  };
  for (let round = 0; round < options.repeat && !signal.aborted; round++) {
    const [together, alone] = [
      jobs.filter(({ exclusive }) => exclusive !== true),
      jobs.filter(({ exclusive }) => exclusive !== false),
    ];
    await perform(together, round, false);
    await perform(alone, round, true);
    if (results.some(({ outcome }) => outcome === 'failed')) break;
  }
  return results;
}
