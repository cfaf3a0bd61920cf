import { compareRuns } from '@tikv-client/sql-test';
import type { RunComparison, TestResult } from '@tikv-client/sql-test';
import { isSteady } from '@tikv-client/sql-test/internal';
import { dispatchJobs } from '../../run/tests/dispatch-jobs.js';
import type { Job } from '../../run/tests/job.js';
import type { TestRunResult } from '../../run/tests/run-result.js';
import type { Baseline } from '../plan/baseline.js';

/**
 * How many times tests with changed results are rerun, to distinguish real changes from values that differ in every
 * run.
 */
const confirmationRounds = 4;

export interface ComparisonOptions {
  /** The job that produced each result, by test ID. */
  readonly jobOf: ReadonlyMap<string, Job>;
  readonly workers: number;
  readonly signal: AbortSignal;
}

/** Compares a run with its baseline, the earlier run that `--compare` names. Tests whose results differ are rerun. */
export async function compareWithBaseline(
  { run: before, covers }: Baseline,
  { server, tests }: Pick<TestRunResult, 'server' | 'tests'>,
  { jobOf, workers, signal }: ComparisonOptions,
): Promise<RunComparison> {
  const [ids, suites] = [new Set(tests.map(({ id }) => id)), new Set(tests.map(({ suite }) => suite))];
  const expected = before.tests.filter(
    ({ id, suite }) =>
      ids.has(id) || covers === 'everything' || (covers === 'the same suites' && suites.has(suite) && !signal.aborted),
  );
  const again: TestResult[] = [];
  const compare = (): RunComparison =>
    compareRuns({ server: before.server, tests: expected }, { server, tests, again });
  const { changes, varying } = compare();
  const steady = new Set(tests.filter(isSteady).map(({ id }) => id));
  const unconfirmed = [
    ...changes.filter(({ answers }) => answers.length > 0).map(({ id }) => id),
    ...varying.filter((id) => steady.has(id)),
  ];
  const jobs = [...new Set(unconfirmed.map((id) => jobOf.get(id)))].filter((job) => job !== undefined);
  for (let round = 0; round < confirmationRounds && jobs.length > 0 && !signal.aborted; round++)
    again.push(...(await dispatchJobs(jobs, { workers, repeat: 1, signal, onResult: () => undefined })));
  return compare();
}
