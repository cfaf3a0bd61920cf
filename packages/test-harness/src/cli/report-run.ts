import { writeFileSync } from 'node:fs';
import type { TestResult } from '@tikv-client/sql-test';
import type { ResolvedConfig } from '../config/resolve-config.js';
import type { outputSettings } from '../config/settings.js';
import { formatComparison } from '../report/comparison.js';
import { formatTestSummary, printedLines, statementLines, testLine } from '../report/test-summary.js';
import type { TestRunResult } from '../run/tests/run-result.js';
import type { CliIo } from './io.js';
import { demandWritable } from './write-outputs.js';

type OutputConfig = ResolvedConfig<typeof outputSettings>;
interface CheckedConfig {
  readonly values: Pick<OutputConfig['values'], 'output.json' | 'output.junit' | 'output.report'> & {
    readonly 'run.record'?: string | undefined;
  };
}

/** Lines while tests run, on request: failures are told at the end. */
export function progressPrinter({ values }: OutputConfig, io: CliIo): (test: TestResult) => void {
  const { 'output.verbose': verbose, 'output.showSql': showSql } = values;
  return (test) => {
    if (verbose || showSql) io.print(testLine(test));
    if (showSql) for (const line of statementLines(test)) io.print(line);
    if (verbose) for (const line of printedLines(test)) io.print(line);
  };
}

/** Refuses files that cannot be written before anything runs. */
export function checkOutputs({ values }: CheckedConfig): void {
  for (const [key, flag] of [
    ['output.json', '--json'],
    ['output.junit', '--junit'],
    ['output.report', '--report'],
    ['run.record', '--record'],
  ] as const) {
    const file = values[key];
    if (file !== undefined) demandWritable(flag, file);
  }
}

/** Prints the summary and writes what was asked for. Returns the exit code: where runs were compared, it tells of that. */
export async function finishRun(run: TestRunResult, config: OutputConfig, io: CliIo): Promise<number> {
  const { comparison } = run;
  io.print(formatTestSummary(run));
  if (comparison !== undefined) io.print(`\n${formatComparison(comparison, { all: config.values['output.verbose'] })}`);
  await writeReports(run, config, io);
  if (run.interrupted) return 130;
  return (comparison === undefined ? run.ok : !comparison.changed) ? 0 : 1;
}

/** Writes what was asked for, and says where. */
export async function writeReports(run: TestRunResult, { values }: OutputConfig, io: CliIo): Promise<void> {
  const { 'output.json': json, 'output.junit': junit, 'output.report': report } = values;
  if (json !== undefined) writeFileSync(json, `${JSON.stringify(run, undefined, 2)}\n`);
  if (junit !== undefined) {
    const { renderJunit } = await import('../report/junit.js');
    writeFileSync(junit, renderJunit(run));
  }
  if (report !== undefined) {
    const [{ renderTimeline }, { testTimeline }] = await Promise.all([
      import('../report/timeline/render-timeline.js'),
      import('../report/timeline/test-timeline.js'),
    ]);
    writeFileSync(report, renderTimeline(testTimeline(run)));
  }
  for (const [what, file] of Object.entries({ json, junit, report }))
    if (file !== undefined) io.print(`${what}: ${file}`);
}
