import { compareRuns } from '@tikv-client/sql-test';
import { outputSettings } from '../../config/settings.js';
import { formatComparison } from '../../report/comparison.js';
import { readTestRun } from '../read-test-run.js';
import { checkOutputs, writeReports } from '../report-run.js';
import type { Invocation, SettingsCommand } from '../settings-command.js';

const settings = {
  'output.verbose': { ...outputSettings['output.verbose'], about: 'every answer that changed' },
  'output.json': { ...outputSettings['output.json'], about: 'writes the later result with what changed, as JSON' },
  'output.junit': { ...outputSettings['output.junit'], about: 'writes a JUnit report in which changed tests failed' },
  'output.report': outputSettings['output.report'],
} as const;

export const compareCommand: SettingsCommand<typeof settings> = {
  name: 'compare',
  about:
    'tells what changed between two results of run --json, before and after an upgrade say: verdicts, rows, errors, waits. Exit code 1 if anything did',
  args: '<before> <after>',
  examples: ['run --json before.json', 'run --json after.json', 'compare before.json after.json'],
  settings,
  run,
};

async function run({ config, args, io }: Invocation<typeof settings>): Promise<number> {
  const [before = '', after = ''] = args;
  const outputs = { ...config, values: { ...config.values, 'output.showSql': false } };
  checkOutputs(outputs);
  const now = readTestRun(after, '');
  const comparison = compareRuns(readTestRun(before, ''), now);
  io.print(formatComparison(comparison, { all: config.values['output.verbose'] }));
  if (comparison.changes.some(({ answers }) => answers.length > 0))
    io.say(
      '(times and other values that are new in each run count here, unless the runs had --repeat 2; run --compare leaves them out by itself)',
    );
  await writeReports({ ...now, comparison }, outputs, io);
  return comparison.changed ? 1 : 0;
}
