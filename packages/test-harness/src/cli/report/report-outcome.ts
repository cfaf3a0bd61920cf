import { formatComparison } from '../../report/comparison.js';
import { formatSummary } from '../../report/summary.js';
import { formatTestSummary } from '../../report/test-summary.js';
import type { CliIo } from '../io.js';
import { maskCommand, maskWorkloads } from '../mask-result.js';
import type { CommandOutcome } from '../outcome.js';
import type { Outputs } from '../plan/outputs.js';
import { writeReports } from './write-reports.js';
import type { ResultOutcome } from './write-reports.js';

/** Prints the summary, writes the JSON, JUnit and HTML files, and returns the exit code. */
export async function reportOutcome(outcome: CommandOutcome, outputs: Outputs | undefined, io: CliIo): Promise<number> {
  if (outcome.kind === 'exit') return outcome.exitCode;
  const masked = maskOutcome(outcome, io);
  printSummary(masked, outputs?.verbose === true, io);
  await writeReports(masked, outputs ?? {}, io);
  if (outcome.kind === 'tests' && outcome.closeError !== undefined) throw outcome.closeError;
  return exitCodeOf(outcome);
}

/**
 * Masks the secrets in an outcome. A test run needs only its command line masked, because each test's result was masked
 * when the test finished.
 */
function maskOutcome(outcome: ResultOutcome, { secrets }: CliIo): ResultOutcome {
  if (outcome.kind === 'comparison') return outcome;
  if (outcome.kind === 'workloads') return { ...outcome, result: maskWorkloads(outcome.result, secrets) };
  return { ...outcome, run: { ...outcome.run, replay: maskCommand(outcome.run.replay, secrets) } };
}

function printSummary(outcome: ResultOutcome, all: boolean, io: CliIo): void {
  if (outcome.kind === 'comparison') {
    const { comparison } = outcome.run;
    io.print(formatComparison(comparison, { all }));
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
  if (outcome.kind === 'comparison') return outcome.run.comparison.changed ? 1 : 0;
  const { interrupted, ok } = outcome.kind === 'tests' ? outcome.run : outcome.result;
  if (interrupted) return 130;
  const comparison = outcome.kind === 'tests' ? outcome.run.comparison : undefined;
  return (comparison === undefined ? ok : !comparison.changed) ? 0 : 1;
}
