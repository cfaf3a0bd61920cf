import { systemClock } from '@tikv-client/runtime';
import type { TestResult } from '@tikv-client/sql-test';
import { printedLines, statementLines, testLine } from '../../report/test-summary.js';
import { dispatchJobs } from '../../run/tests/dispatch-jobs.js';
import type { Job } from '../../run/tests/job.js';
import { orderJobs } from '../../run/tests/order-jobs.js';
import { countOutcomes } from '../../run/tests/run-result.js';
import type { TestRunResult } from '../../run/tests/run-result.js';
import type { CliIo } from '../io.js';
import { maskResult } from '../mask-result.js';
import type { CommandOutcome } from '../outcome.js';
import type { Outputs } from '../plan/outputs.js';
import type { TestsPlan } from '../plan/plan.js';
import { isUsageError, UsageError } from '../usage-error.js';
import { compareWithBaseline } from './compare-with-baseline.js';
import { openPythonJobs, openSqlJobs, openWorkloadJobs } from './open-jobs.js';
import type { OpenedJobs } from './open-jobs.js';
import { TestProgress } from './test-progress.js';

/** Runs the tests of a plan, and compares the results with the earlier run that `--compare` names, if any. */
export async function executeTests(plan: TestsPlan, io: CliIo): Promise<CommandOutcome> {
  const opened = await openJobs(plan.source, io);
  const outcome = await runOpenedJobs(opened, plan, io).catch(async (error: unknown) => {
    await closeAndSave(opened);
    throw error;
  });
  const closeError = await closeAndSave(opened).catch((error: unknown) => error);
  return { kind: 'tests', ...outcome, error: outcome.error ?? closeError };
}

async function closeAndSave({ close, save }: OpenedJobs): Promise<void> {
  try {
    await close();
  } finally {
    save?.();
  }
}

async function runOpenedJobs(
  opened: OpenedJobs,
  plan: TestsPlan,
  io: CliIo,
): Promise<{ readonly run: TestRunResult; readonly findings: string | undefined; readonly error: unknown }> {
  const { workers, repeat, seed, baseline, outputs } = plan;
  const { signal } = io;
  const progress = new TestProgress(io, systemClock);
  try {
    const startedAt = systemClock.now();
    const start = systemClock.monotonic();
    const jobOf = new Map<string, Job>();
    const jobs = opened.jobs.map((job) => observed(job, progress, jobOf, io));
    const tests: TestResult[] = [];
    const onResult = (test: TestResult): void => {
      tests.push(test);
      const { id, outcome, reason, durationMs } = test;
      io.log?.[outcome === 'failed' ? 'error' : 'info']('test', { id, outcome, reason, durationMs });
      const lines = detailLines(test, outputs);
      progress.testEnded(test, lines.length > 0);
      for (const line of lines) io.print(line);
    };
    // After an unexpected error, the tests that have finished are still reported.
    let error: unknown;
    await dispatchJobs(orderJobs(jobs, plan), { workers, repeat, signal, onResult }).catch((thrown: unknown) => {
      if (isUsageError(thrown)) throw thrown;
      error = thrown;
    });
    if (tests.length === 0 && !signal.aborted && error === undefined)
      throw new UsageError('no test is selected: check --tests and --shard');
    const counts = countOutcomes(tests);
    const { server, scale } = opened;
    const run: TestRunResult = {
      kind: 'tests',
      format: 1,
      ok: counts.failed === 0 && counts.passed > 0 && !signal.aborted,
      interrupted: signal.aborted,
      server,
      seed,
      scale,
      replay: plan.replay,
      startedAt,
      durationMs: systemClock.monotonic() - start,
      counts,
      assertions: tests.reduce((sum, { assertions }) => sum + assertions, 0),
      tests,
      comparison:
        error === undefined
          ? baseline && (await compareWithBaseline(baseline, { server, tests }, { jobOf, workers, signal }))
          : undefined,
    };
    return { run, findings: await opened.findings?.(), error };
  } finally {
    progress.stop();
  }
}

function openJobs(source: TestsPlan['source'], io: CliIo): Promise<OpenedJobs> {
  if (source.kind === 'sql') return openSqlJobs(source, io);
  return source.kind === 'python' ? openPythonJobs(source, io) : openWorkloadJobs(source, io);
}

/**
 * Wraps a job (a test, or a Python file of tests). The wrapper reports progress, masks secrets in each result, and
 * registers itself in `jobOf` under each result's test ID.
 */
function observed(job: Job, progress: TestProgress, jobOf: Map<string, Job>, io: CliIo): Job {
  const wrapped: Job = {
    ...job,
    async *run(...args) {
      progress.jobStarted(job.id, job.progress);
      try {
        for await (const result of job.run(...args)) {
          jobOf.set(result.id, wrapped);
          yield maskResult(result, io.secrets);
        }
      } finally {
        progress.jobEnded(job.id);
      }
    },
  };
  return wrapped;
}

/** The lines that `--verbose` and `--show-sql` print after each test. */
function detailLines(test: TestResult, { verbose = false, showSql = false }: Outputs): string[] {
  if (!verbose && !showSql) return [];
  return [testLine(test), ...(showSql ? statementLines(test) : []), ...(verbose ? printedLines(test) : [])];
}
