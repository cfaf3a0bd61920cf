import { accessSync, constants, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '@tikv-client/runtime/internal';
import { fuzzTest } from '@tikv-client/sql-test/internal';
import { readAcceptedDifferences } from '../../config/accepted-differences.js';
import { fuzzSettings } from '../../config/fuzz-settings.js';
import { settingsOfSides } from '../../config/session-settings.js';
import { inGroup, pickSettings } from '../../config/setting.js';
import { outputSettings, runSettings, sqlServerSettings } from '../../config/settings.js';
import { SavedSchedules } from '../../plugin/saved-schedules.js';
import type { CommandDefinition } from '../command.js';
import { chooseTarget, planSqlServer } from '../plan/choose-target.js';
import { planOutputs } from '../plan/outputs.js';
import { outageMs, planAgainst } from '../plan/plan-orders.js';
import { UsageError } from '../usage-error.js';

const settings = {
  ...sqlServerSettings,
  ...inGroup('Comparison', {
    'run.against': {
      ...runSettings['run.against'],
      about: 'The SQL server to compare --target with. It may be the same server',
    },
    ...pickSettings(runSettings, 'run.againstPasswordFile', 'run.targetSet', 'run.againstSet'),
    'run.seed': { ...runSettings['run.seed'], about: 'Seed from which the schedules are generated' },
    'run.timeout': { ...runSettings['run.timeout'], about: 'Time after which one run of a schedule counts as a hang' },
  }),
  ...fuzzSettings,
  ...pickSettings(outputSettings, 'output.json', 'output.junit', 'output.report'),
} as const;

export const fuzzCommand: CommandDefinition<typeof settings> = {
  name: 'fuzz',
  summary: 'Find differences between two SQL servers with generated transactions',
  description:
    'Generate schedules of concurrent transactions, run them on two SQL servers, and compare rows, errors and lock waits. Each kind of difference is shrunk, replayed and saved as a schedule.',
  examples: [
    'fuzz --target mysql://root@127.0.0.1:3306 --against tidb://root@127.0.0.1:4000 --duration 5m',
    'fuzz --against tidb://root@127.0.0.1:4000 --against-set tidb_txn_mode=optimistic',
    'fuzz --against mysql://root@127.0.0.1:3306 --seed 7 --accepted accepted.toml --junit fuzz.xml',
  ],
  settings,
  plan({ config, replay, io }) {
    const { values } = config;
    const { 'run.seed': seed, 'run.timeout': timeoutMs, 'fuzz.accepted': file, 'fuzz.duration': durationMs } = values;
    const choice = chooseTarget(config, io);
    if (choice.kind !== 'sql')
      throw new UsageError('--target: fuzz needs a SQL server, such as tidb://root@127.0.0.1:4000');
    const against = planAgainst(config, io);
    if (against === undefined)
      throw new UsageError('--against: name the second server, as in --against mysql://root@127.0.0.1:3306');
    const accepted = file === undefined ? [] : readAcceptedDifferences(file);
    const saved = savedIn(values['fuzz.saveTo']);
    const test = fuzzTest({
      seed,
      timeoutMs,
      accepted,
      durationMs: durationMs && Math.round(durationMs),
      schedules: values['fuzz.schedules'],
      workers: values['fuzz.workers'],
      settings: settingsOfSides(values),
      onStart: () => saved.clear(),
      save: (schedule, number) => saved.write(schedule, number),
    });
    return {
      kind: 'tests',
      workers: 1,
      repeat: 1,
      order: 'listed',
      seed,
      shard: undefined,
      baseline: undefined,
      replay,
      outputs: planOutputs(values),
      source: {
        kind: 'sql',
        target: planSqlServer(choice, config),
        against,
        tests: [test],
        seed,
        scale: 1,
        timeoutMs: timeoutMs + outageMs,
        keepFailedSchemas: false,
        record: undefined,
        findings: undefined,
      },
    };
  },
};

function savedIn(folder: string): SavedSchedules {
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
  } catch (cause) {
    throw new UsageError(`--save-to: ${folder} cannot be written: ${messageOf(cause)}`, { cause });
  }
  return new SavedSchedules(join(folder, 'fuzz.txt'), 'difference');
}
