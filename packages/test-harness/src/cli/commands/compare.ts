import { compareRuns } from '@tikv-client/sql-test';
import { outputSettings } from '../../config/settings.js';
import type { CommandDefinition } from '../command.js';
import { planOutputs } from '../plan/outputs.js';
import { readTestRun } from '../plan/read-results.js';

const settings = {
  'output.verbose': {
    ...outputSettings['output.verbose'],
    about: 'Print every changed result, not only the first three of each test',
  },
  'output.json': { ...outputSettings['output.json'], about: 'Write the later run, with the changes, as JSON' },
  'output.junit': { ...outputSettings['output.junit'], about: 'Write a JUnit XML report in which changed tests fail' },
  'output.report': outputSettings['output.report'],
} as const;

export const compareCommand: CommandDefinition<typeof settings> = {
  name: 'compare',
  summary: 'Compare the JSON results of two test runs',
  description:
    'Compare two test runs, for example before and after an upgrade, and report changed verdicts, rows, errors and lock waits. The exit code is 1 if anything changed.',
  args: {
    '<before>': 'File that "run --json" wrote for the earlier run',
    '<after>': 'File that "run --json" wrote for the later run',
  },
  examples: ['run --json before.json', 'run --json after.json', 'compare before.json after.json'],
  settings,
  plan({ config, args: [before = '', after = ''] }) {
    const outputs = planOutputs(config.values);
    const later = readTestRun(after, '');
    const comparison = compareRuns(readTestRun(before, ''), later);
    return { kind: 'saved-result', outcome: { kind: 'comparison', run: { ...later, comparison } }, outputs };
  },
};
