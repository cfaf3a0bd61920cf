import { Secrets } from '@tikv-client/sql-session/internal';
import { formatComparison } from '../../report/comparison.js';
import { formatSummary } from '../../report/summary.js';
import { formatTestSummary } from '../../report/test-summary.js';
import type { CliIo } from '../io.js';
import { maskCommand, maskWorkloads } from '../mask-result.js';
import type { CommandOutcome, ResultOutcome } from '../outcome.js';
import type { Outputs } from '../plan/outputs.js';
import { describeFailure } from '../usage-error.js';
import { writeReports } from './write-reports.js';

/** Prints the summary, writes the JSON, JUnit and HTML files, and returns the exit code. */
export async function reportOutcome(outcome: CommandOutcome, outputs: Outputs | undefined, io: CliIo): Promise<number> {
  if (outcome.kind === 'exit') return outcome.exitCode;
  const errors = new Set(outcome.error === undefined ? [] : [outcome.error]);
  if (io.uncaught?.aborted === true) errors.add(io.uncaught.reason);
  else if (errors.size === 0) io.onReport?.(() => reportOutcome(outcome, outputs, io));
  const masked = maskOutcome([...errors].reduce(failedBy, outcome), io);
  printSummary(masked, outputs?.verbose === true, io);
  await writeReports(masked, outputs ?? {}, io);
  if (outcome.error !== undefined) throw outcome.error;
  return exitCodeOf(masked);
}

/** Marks a result as failed by `error`. An uncaught error aborts the run's signal too, but is not an interruption. */
function failedBy(outcome: ResultOutcome, error: unknown): ResultOutcome {
  const failed = <Result extends { readonly failure?: string | undefined }>(result: Result): Result => {
    const earlier = result.failure === undefined ? '' : `${result.failure}; `;
    return { ...result, ok: false, interrupted: false, failure: `${earlier}${describeFailure(error)}` };
  };
  if (outcome.kind === 'workloads') return { ...outcome, result: failed(outcome.result) };
  if (outcome.kind === 'tests') return { ...outcome, run: failed(outcome.run) };
  return { ...outcome, run: failed(outcome.run) };
}

/**
 * Masks the secrets in an outcome. A test run needs only its command line and its failure masked, because each test's
 * result was masked when the test finished.
 */
function maskOutcome(outcome: ResultOutcome, { secrets }: CliIo): ResultOutcome {
  if (outcome.kind === 'comparison') return outcome;
  if (outcome.kind === 'workloads') return { ...outcome, result: maskWorkloads(outcome.result, secrets) };
  const { run } = outcome;
  const failure = run.failure && new Secrets(secrets).mask(run.failure);
  return { ...outcome, run: { ...run, replay: maskCommand(run.replay, secrets), failure } };
}

function printSummary(outcome: ResultOutcome, all: boolean, io: CliIo): void {
  if (outcome.kind === 'comparison') {
    const { comparison, failure } = outcome.run;
    io.print(formatComparison(comparison, { all }));
    if (failure !== undefined) io.print(`FAILED: the later run stopped: ${failure}`);
    if (comparison.changes.some(({ answers }) => answers.length > 0))
      io.printStatus(
        'note: values that differ in every run, such as times, count as changes unless the runs used --repeat 2; "run --compare" ignores them automatically',
      );
    return;
  }
  const { findings = '' } = outcome;
  if (findings !== '') io.print(io.secrets?.distinctive().mask(findings) ?? findings);
  if (outcome.kind === 'workloads') {
    io.print(formatSummary(outcome.result));
    return;
  }
  const { run } = outcome;
  io.print(formatTestSummary(run));
  if (run.comparison !== undefined) io.print(`\n${formatComparison(run.comparison, { all })}`);
}

/** If runs were compared, the exit code says whether anything changed, not whether the tests passed. */
function exitCodeOf(outcome: ResultOutcome): number {
  const { interrupted, ok, failure } = outcome.kind === 'workloads' ? outcome.result : outcome.run;
  if (interrupted && outcome.kind !== 'comparison') return 130;
  if (failure !== undefined) return 1;
  const comparison = outcome.kind === 'workloads' ? undefined : outcome.run.comparison;
  return (comparison === undefined ? ok : !comparison.changed) ? 0 : 1;
}
