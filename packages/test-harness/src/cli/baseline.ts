import { compareRuns } from '@tikv-client/sql-test';
import type { RunComparison, TestResult } from '@tikv-client/sql-test';
import { isSteady } from '@tikv-client/sql-test/internal';
import type { ResolvedConfig } from '../config/resolve-config.js';
import type { runSettings } from '../config/settings.js';
import type { Job } from '../run/tests/job.js';
import { runJobs } from '../run/tests/run-jobs.js';
import type { TestRunResult } from '../run/tests/run-result.js';
import { UsageError } from './io.js';
import { readTestRun } from './read-test-run.js';

/** An earlier run to compare with. */
export interface Baseline {
  readonly run: TestRunResult;
  /** What of it the later run was to do again; the rest is not gone, nobody asked for it. */
  readonly covers: 'everything' | 'the same suites' | 'the same tests';
}

type Drawing = Pick<typeof runSettings, 'run.seed' | 'run.compare'>;

/** The run that `--compare` names, and the settings with its seed and scale: tests ask the same again only with the same. */
export function readBaseline<Config extends ResolvedConfig<Drawing>>(
  config: Config,
): { readonly run: TestRunResult | undefined; readonly config: Config } {
  const file = config.values['run.compare'];
  if (file === undefined) return { run: undefined, config };
  const run = readTestRun(file, '--compare: ');
  const drawn = { 'run.seed': run.seed, ...(run.scale !== undefined && { 'run.scale': run.scale }) };
  for (const [key, value] of Object.entries(drawn)) {
    const written = config.written.get(key);
    if (written?.source === 'flag' && Number(written.value) !== value)
      throw new UsageError(
        `--${key.replace('run.', '')}: ${file} was made with ${value}, and only the same can be compared`,
      );
  }
  return { run, config: { ...config, values: { ...config.values, ...drawn } } };
}

/** How often tests with new answers run once more, which tells changes from answers that are new in each run. */
const confirmations = 4;

/** Compares a run with the one before it. */
export async function compareWithBaseline(
  { run: before, covers }: Baseline,
  { server, tests }: Pick<TestRunResult, 'server' | 'tests'>,
  {
    jobOf,
    workers,
    signal,
  }: { readonly jobOf: ReadonlyMap<string, Job>; readonly workers: number; readonly signal: AbortSignal },
): Promise<RunComparison> {
  const [ids, suites] = [new Set(tests.map(({ id }) => id)), new Set(tests.map(({ suite }) => suite))];
  const asked = before.tests.filter(
    ({ id, suite }) =>
      ids.has(id) || covers === 'everything' || (covers === 'the same suites' && suites.has(suite) && !signal.aborted),
  );
  const again: TestResult[] = [];
  const compare = (): RunComparison => compareRuns({ server: before.server, tests: asked }, { server, tests, again });
  const { changes, varying } = compare();
  const steady = new Set(tests.filter(isSteady).map(({ id }) => id));
  const unsettled = [
    ...changes.filter(({ answers }) => answers.length > 0).map(({ id }) => id),
    ...varying.filter((id) => steady.has(id)),
  ];
  const jobs = [...new Set(unsettled.map((id) => jobOf.get(id)))].filter((job) => job !== undefined);
  for (let round = 0; round < confirmations && jobs.length > 0 && !signal.aborted; round++)
    again.push(...(await runJobs(jobs, { workers, repeat: 1, signal, onResult: () => undefined })));
  return compare();
}
