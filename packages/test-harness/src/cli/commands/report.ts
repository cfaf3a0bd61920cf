import { outputSettings } from '../../config/settings.js';
import type { DemoResult } from '../../run/result.js';
import { formatSummary } from '../../report/summary.js';
import { UsageError } from '../io.js';
import { asTestRun, readResult } from '../read-test-run.js';
import { checkOutputs, finishRun } from '../report-run.js';
import type { Invocation, SettingsCommand } from '../settings-command.js';
import { writeOutputs } from '../write-outputs.js';

const settings = {
  'output.junit': outputSettings['output.junit'],
  'output.report': outputSettings['output.report'],
} as const;

export const reportCommand: SettingsCommand<typeof settings> = {
  name: 'report',
  about: 'makes reports of a result that --json wrote, of tests or of the main job; the exit code is that of the run',
  args: '<file>',
  examples: ['report last.json --report last.html --junit last.xml'],
  settings,
  run,
};

async function run({ config, args, io }: Invocation<typeof settings>): Promise<number> {
  const [file = ''] = args;
  const result = readResult(file, '');
  if (result === undefined) throw new UsageError(`${file} cannot be read: it is not a JSON object`);
  const outputs = {
    ...config,
    values: { ...config.values, 'output.json': undefined, 'output.verbose': false, 'output.showSql': false },
  };
  checkOutputs(outputs);
  const tests = asTestRun(result);
  if (tests !== undefined) return finishRun(tests, outputs, io);
  if (!('workloads' in result) || !('format' in result) || result.format !== 2)
    throw new UsageError(`${file} is no result of this version's --json`);
  const demo = result as DemoResult;
  if (config.values['output.junit'] !== undefined) throw new UsageError('--junit: the main job has no tests');
  io.print(formatSummary(demo));
  const report = config.values['output.report'];
  if (report !== undefined) for (const line of writeOutputs(demo, { json: undefined, report })) io.print(line);
  return demo.interrupted ? 130 : demo.ok ? 0 : 1;
}
