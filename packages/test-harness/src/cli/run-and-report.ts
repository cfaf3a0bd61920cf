import { systemClock } from '@tikv-client/runtime';
import type { ResolvedConfig } from '../config/resolve-config.js';
import type { outputSettings, runSettings } from '../config/settings.js';
import type { Job } from '../run/tests/job.js';
import { orderJobs } from '../run/tests/order-jobs.js';
import type { Shard } from '../run/tests/order-jobs.js';
import { runJobs } from '../run/tests/run-jobs.js';
import { countOutcomes } from '../run/tests/run-result.js';
import type { TestRunResult } from '../run/tests/run-result.js';
import { compareWithBaseline } from './baseline.js';
import type { Baseline } from './baseline.js';
import { UsageError } from './io.js';
import type { CliIo } from './io.js';
import { maskResult } from './mask-result.js';
import { finishRun, progressPrinter } from './report-run.js';
import { TestProgress } from './test-progress.js';

type Common = 'run.workers' | 'run.repeat' | 'run.order' | 'run.seed';
type RunConfig = ResolvedConfig<typeof outputSettings & Pick<typeof runSettings, Common>>;

export interface RunPlan {
  readonly jobs: readonly Job[];
  readonly shard?: Shard | undefined;
  /** What they run on, for people. */
  readonly where: string;
  readonly replay: string;
  /** Share of the rows that tests are meant for. */
  readonly scale?: number | undefined;
  readonly baseline?: Baseline | undefined;
  /** Printed before the summary. */
  readonly findings?: (() => string | Promise<string>) | undefined;
}

/** Runs jobs as the settings say, prints and writes what came of them. Resolves to the exit code. */
export async function runAndReport(plan: RunPlan, config: RunConfig, io: CliIo): Promise<number> {
  const progress = new TestProgress(io, systemClock);
  const run = await runPlan(plan, config, io, progress).finally(() => progress.stop());
  const found = await plan.findings?.();
  if (found !== undefined && found !== '') io.print(io.secrets?.distinctive().mask(found) ?? found);
  return finishRun(run, config, io);
}

async function runPlan(
  { jobs, shard, where, replay, scale, baseline }: RunPlan,
  config: RunConfig,
  io: CliIo,
  progress: TestProgress,
): Promise<TestRunResult> {
  const { values } = config;
  const startedAt = systemClock.now();
  const begin = systemClock.monotonic();
  const seed = values['run.seed'];
  const print = progressPrinter(config, io);
  const jobOf = new Map<string, Job>();
  const noted = jobs.map((job): Job => {
    const watched: Job = {
      ...job,
      async *run(...how) {
        progress.jobStarted(job.id);
        try {
          for await (const result of job.run(...how)) {
            jobOf.set(result.id, watched);
            yield maskResult(result, io.secrets);
          }
        } finally {
          progress.jobEnded(job.id);
        }
      },
    };
    return watched;
  });
  const workers = values['run.workers'];
  const tests = await runJobs(orderJobs(noted, { order: values['run.order'], seed, shard }), {
    workers,
    repeat: values['run.repeat'],
    signal: io.signal,
    onResult(test) {
      const { id, outcome, reason, durationMs } = test;
      io.log?.[outcome === 'failed' ? 'error' : 'info']('test', { id, outcome, reason, durationMs });
      progress.testEnded(test, values['output.verbose'] || values['output.showSql']);
      print(test);
    },
  });
  if (tests.length === 0 && !io.signal.aborted) throw new UsageError('no test is left: check --tests and --shard');
  const counts = countOutcomes(tests);
  return {
    kind: 'tests',
    format: 1,
    ok: counts.failed === 0 && counts.passed > 0,
    interrupted: io.signal.aborted,
    server: where,
    seed,
    scale,
    replay,
    startedAt,
    durationMs: systemClock.monotonic() - begin,
    counts,
    assertions: tests.reduce((sum, { assertions }) => sum + assertions, 0),
    tests,
    comparison:
      baseline === undefined
        ? undefined
        : await compareWithBaseline(baseline, { server: where, tests }, { jobOf, workers, signal: io.signal }),
  };
}
