import type { Test } from '@tikv-client/sql-test';
import { anomalyTests } from '@tikv-client/sql-test/internal';
import type { AnomalyFound } from '@tikv-client/sql-test/internal';
import { outputSettings, sqlServerSettings } from '../../config/settings.js';
import { formatIsolationMatrix } from '../../report/isolation-matrix.js';
import { SelectionError, selectTests } from '../../run/tests/select-tests.js';
import type { CommandDefinition } from '../command.js';
import { readBaseline } from '../plan/baseline.js';
import { chooseTarget, planSqlTarget } from '../plan/choose-target.js';
import { planSqlTests, planTests, testSettings } from '../plan/plan-tests.js';
import { UsageError } from '../usage-error.js';

const settings = { ...sqlServerSettings, ...testSettings, ...outputSettings } as const;

export const isolationCommand: CommandDefinition<typeof settings> = {
  name: 'isolation',
  summary: 'Show which anomalies a SQL server allows',
  description: 'Show which anomalies a SQL server allows at each isolation level, and how it prevents the others.',
  args: {
    '[level...]':
      'RU (read uncommitted), RC (read committed), RR (repeatable read), SI (snapshot isolation) or SER (serializable) (default: every level that the server supports)',
  },
  examples: [
    'isolation --target tidb://root@127.0.0.1:4000',
    'isolation RC RR --host db:4000 --report isolation.html',
    'isolation --json before.json      # before an upgrade',
    'isolation --compare before.json   # after it',
    'isolation --target replay:matrix.jsonl',
  ],
  settings,
  plan({ config: given, args, replay, io }) {
    const { baseline, config } = readBaseline(given, args.length === 0 ? 'everything' : 'the same tests');
    const plan = planTests(config, { replay, baseline });
    const found: AnomalyFound[] = [];
    const tests = selectLevels(
      anomalyTests((anomaly) => found.push(anomaly)),
      args,
    );
    const target = planSqlTarget(chooseTarget(config, io), config, 'SQL tests');
    const findings = { describe: () => formatIsolationMatrix(found) };
    return { ...plan, source: planSqlTests(config, { target, tests, scale: 1, findings }) };
  },
};

function selectLevels(tests: readonly Test[], levels: readonly string[]): readonly Test[] {
  if (levels.length === 0) return tests;
  try {
    return selectTests(tests, { tags: levels.map((level) => level.toUpperCase()) });
  } catch (error) {
    if (!(error instanceof SelectionError)) throw error;
    throw new UsageError(error.message.replace('unknown tag', 'unknown level'), { cause: error });
  }
}
