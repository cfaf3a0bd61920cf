import { accessSync, constants, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '@tikv-client/runtime/internal';
import type { FuzzFeature } from '@tikv-client/sql-test';
import { fuzzFeatures, fuzzTest, oneServerFuzzTest, reservedSettingIn } from '@tikv-client/sql-test/internal';
import { readAcceptedDifferences, uselessEntryWarnings } from '../../config/accepted-differences.js';
import { fuzzSettings } from '../../config/fuzz-settings.js';
import { settingsOfSides } from '../../config/session-settings.js';
import { inGroup, pickSettings } from '../../config/setting.js';
import { outputSettings, runSettings, sqlServerSettings } from '../../config/settings.js';
import { SavedSchedules } from '../../plugin/saved-schedules.js';
import type { CommandDefinition } from '../command.js';
import { chooseTarget, planSqlServer } from '../plan/choose-target.js';
import { planOutputs } from '../plan/outputs.js';
import { outageMs, planAgainst } from '../plan/plan-orders.js';
import { rejectFlags } from '../plan/reject-flags.js';
import { UsageError } from '../usage-error.js';

const settings = {
  ...sqlServerSettings,
  ...inGroup('Comparison', {
    'run.against': {
      ...runSettings['run.against'],
      about:
        'The SQL server to compare --target with. It may be the same server. Without this flag, the results of --target are checked against each other',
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
  summary: 'Find wrong results on a SQL server, or differences between two',
  description:
    'Generate tables, transactions and schema changes, and check that the rows, snapshots, indexes and constraints of a SQL server are consistent. With --against, run concurrent transactions on two servers instead, and compare rows, errors and lock waits. Each kind of finding is confirmed, shrunk and saved as a schedule.',
  examples: [
    'fuzz --target tidb://root@127.0.0.1:4000 --duration 10m --exclude partitions',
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
    const isAlone = against === undefined;
    rejectFlags(config, settings, {
      'run.againstPasswordFile': isAlone ? 'needs --against' : undefined,
      'run.againstSet': isAlone ? 'needs --against' : undefined,
      'fuzz.exclude': isAlone ? undefined : 'cannot be combined with --against',
    });
    const sides = settingsOfSides(values);
    const reserved = isAlone ? reservedSettingIn(sides[0]) : undefined;
    if (reserved !== undefined)
      throw new UsageError(
        `--target-set: the checks of one server set ${reserved} themselves; remove it, or add --against`,
      );
    const exclude = values['fuzz.exclude']?.map(featureNamed);
    const accepted = file === undefined ? [] : readAcceptedDifferences(file);
    for (const warning of uselessEntryWarnings(file ?? '', accepted)) io.printStatus(`warning: ${warning}`);
    const saved = savedIn(values['fuzz.saveTo'], isAlone ? 'finding' : 'difference');
    const options = {
      seed,
      timeoutMs,
      accepted,
      durationMs: durationMs && Math.round(durationMs),
      schedules: values['fuzz.schedules'],
      workers: values['fuzz.workers'],
      clearSaved: () => saved.clear(),
      save: (schedule: string, number: number) => saved.write(schedule, number),
    };
    const test = isAlone
      ? oneServerFuzzTest({ ...options, exclude, settings: sides[0] })
      : fuzzTest({ ...options, settings: sides });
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

function featureNamed(name: string): FuzzFeature {
  const feature = fuzzFeatures.find((one) => one === name);
  if (feature === undefined)
    throw new UsageError(`--exclude: unknown feature ${name}; the features are ${fuzzFeatures.join(', ')}`);
  return feature;
}

function savedIn(folder: string, kind: 'finding' | 'difference'): SavedSchedules {
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
  } catch (cause) {
    throw new UsageError(`--save-to: ${folder} cannot be written: ${messageOf(cause)}`, { cause });
  }
  return new SavedSchedules(join(folder, 'fuzz.txt'), kind);
}
