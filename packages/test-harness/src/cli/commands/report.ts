import { outputSettings } from '../../config/settings.js';
import type { DemoResult } from '../../run/result.js';
import type { CommandDefinition } from '../command.js';
import { planOutputs } from '../plan/outputs.js';
import { asTestRun, readResult } from '../plan/read-results.js';
import { UsageError } from '../usage-error.js';

const settings = {
  'output.junit': outputSettings['output.junit'],
  'output.report': { ...outputSettings['output.report'], about: 'Write a self-contained HTML report' },
} as const;

export const reportCommand: CommandDefinition<typeof settings> = {
  name: 'report',
  summary: 'Build reports from a JSON result',
  description: 'Print the summary of an earlier run and build its reports. The exit code is that of the original run.',
  args: { '<file>': 'File that --json wrote for tests, a workload or the demo' },
  examples: ['report last.json --report last.html --junit last.xml'],
  settings,
  plan({ config, args: [file = ''] }) {
    const outputs = planOutputs(config.values);
    const result = readResult(file, '');
    if (result === undefined) throw new UsageError(`${file} cannot be read: it is not a JSON object`);
    const run = asTestRun(result);
    if (run !== undefined) return { kind: 'saved-result', outcome: { kind: 'tests', run }, outputs };
    if (!('workloads' in result) || !('format' in result) || result.format !== 2)
      throw new UsageError(`${file} is not a --json result in a format that this version can read`);
    if (outputs.junit !== undefined) throw new UsageError(`--junit: ${file} contains workloads, not tests`);
    return { kind: 'saved-result', outcome: { kind: 'workloads', result: result as DemoResult }, outputs };
  },
};
