import type { Test } from '@tikv-client/sql-test';
import { anomalyTests } from '@tikv-client/sql-test/internal';
import type { AnomalyFound } from '@tikv-client/sql-test/internal';
import { outputSettings, runSettings, serverSettings } from '../../config/settings.js';
import { formatIsolationMatrix } from '../../report/isolation-matrix.js';
import { SelectionError, selectTests } from '../../run/tests/select-tests.js';
import { readBaseline } from '../baseline.js';
import { UsageError } from '../io.js';
import { checkOutputs } from '../report-run.js';
import { runTests } from '../run-tests.js';
import type { Invocation, SettingsCommand } from '../settings-command.js';

const settings = {
  ...serverSettings,
  'run.workers': runSettings['run.workers'],
  'run.repeat': runSettings['run.repeat'],
  'run.order': runSettings['run.order'],
  'run.seed': runSettings['run.seed'],
  'run.timeout': runSettings['run.timeout'],
  'run.compare': {
    ...runSettings['run.compare'],
    about: 'tells what changed since an earlier matrix (--json); exit code 1 if anything did',
  },
  'run.record': runSettings['run.record'],
  'run.keepSchemas': runSettings['run.keepSchemas'],
  ...outputSettings,
} as const;

export const isolationCommand: SettingsCommand<typeof settings> = {
  name: 'isolation',
  about:
    'shows which anomalies a SQL server lets through at each isolation level, and how it keeps the others away. Levels: RU, RC, RR, SI, SER (default: all that it has)',
  args: '[level...]',
  examples: [
    'isolation --target tidb://root@127.0.0.1:4000',
    'isolation RC RR --host db:4000 --report isolation.html',
    'isolation --json before.json, and after an upgrade: isolation --compare before.json',
    'isolation --target replay:matrix.jsonl',
  ],
  settings,
  run,
};

async function run({ config: given, args, replay, io }: Invocation<typeof settings>): Promise<number> {
  const { run: before, config } = readBaseline(given);
  const covers = args.length === 0 ? 'everything' : 'the same tests';
  const baseline = before === undefined ? undefined : ({ run: before, covers } as const);
  checkOutputs(config);
  const found: AnomalyFound[] = [];
  const tests = ofLevels(
    anomalyTests((one) => found.push(one)),
    args,
  );
  return runTests({ tests, scale: 1, replay, baseline, findings: () => formatIsolationMatrix(found) }, config, io);
}

function ofLevels(tests: readonly Test[], levels: readonly string[]): readonly Test[] {
  if (levels.length === 0) return tests;
  try {
    return selectTests(tests, { tags: levels.map((level) => level.toUpperCase()) });
  } catch (error) {
    if (error instanceof SelectionError)
      throw new UsageError(error.message.replace('no tag', 'no level'), { cause: error });
    throw error;
  }
}
