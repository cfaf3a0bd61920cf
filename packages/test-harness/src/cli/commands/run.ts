import { messageOf } from '@tikv-client/runtime/internal';
import { workloadTests } from '@tikv-client/sql-test/internal';
import { suiteTests } from '@tikv-client/sql-test/suites';
import { outputSettings, runSettings, serverSettings, workloadSettings } from '../../config/settings.js';
import { isScheduleModule, isSchedulePath, loadSchedule } from '../../plugin/load-schedule.js';
import { parseShard } from '../../run/tests/order-jobs.js';
import type { Shard } from '../../run/tests/order-jobs.js';
import type { CommandDefinition, Invocation } from '../command.js';
import { readBaseline } from '../plan/baseline.js';
import type { Baseline } from '../plan/baseline.js';
import { chooseTarget, planSqlTarget } from '../plan/choose-target.js';
import { clusterAccessSettings, tikvOnlyFlags } from '../plan/cluster-options.js';
import { planDataFolder } from '../plan/data-folder.js';
import { outageMs, planAgainst, rejectOrderFlags } from '../plan/plan-orders.js';
import { planSqlTests, planTests, startSetting } from '../plan/plan-tests.js';
import type { Plan, ToolPlan } from '../plan/plan.js';
import { readTestRun } from '../plan/read-results.js';
import { rejectFlags } from '../plan/reject-flags.js';
import { scheduleFindings } from '../plan/schedule-findings.js';
import { loadTestFiles, selectSqlTests } from '../plan/test-files.js';
import { planWorkloadSuite } from '../plan/workload-suite.js';
import { UsageError } from '../usage-error.js';

const settings = {
  ...serverSettings,
  ...startSetting,
  ...runSettings,
  ...clusterAccessSettings,
  'workload.mode': {
    ...workloadSettings['workload.mode'],
    about: 'Run only the raw or only the txn workloads',
    defaultText: 'txn on a real TiKV, otherwise both',
  },
  ...outputSettings,
} as const;

type RunInvocation = Invocation<typeof settings>;

export const runCommand: CommandDefinition<typeof settings> = {
  name: 'run',
  summary: 'Run test suites, test modules or schedule files',
  description:
    'Run built-in suites, test modules or schedule files. By default, runs every SQL suite except "workloads". TiKV and etcd targets support only the "workloads" suite.',
  args: {
    '[suite-or-file...]':
      'Built-in suites (see "list"), test modules (.js, .mjs, .cjs, .ts) or schedules (.txt, .md, .sql, .schedule)',
  },
  examples: [
    'run txn --target tidb://root@127.0.0.1:4000',
    'run ddl --tests index --workers 8 --junit results.xml',
    'run --shard 2/3 --order random --seed 7',
    'run ./my-tests.js --repeat 100',
    'run report.md --dry-run',
    'run report.txt --write-answers',
    'run report.txt --target tidb://root@127.0.0.1 --against mysql://root@127.0.0.1',
    'run --rerun-failures last.json --json last.json',
    'run --json before.json      # before an upgrade',
    'run --compare before.json   # after it',
    'run workloads --duration 30s --target tikv://10.0.0.1:2379',
    'run txn --record txn.jsonl',
    'run txn --target replay:txn.jsonl',
  ],
  notes: `To turn a multi-session bug report into a test, save its statements as a schedule:
  setup: CREATE TABLE t (id INT PRIMARY KEY)
  A: BEGIN
  A: INSERT INTO t VALUES (1)
  B: INSERT INTO t VALUES (1)
  A: COMMIT
--write-answers runs the schedule and appends the server's result to each line, such as "=> 1 changed",
"=> waits for A (row)" or "=> error 1062". Correct the wrong results, and the test fails until the bug is
fixed. Pasted terminal sessions (s1> BEGIN;) and tables with one column per session are also accepted.`,
  settings,
  takesModules: true,
  plan: planRun,
};

/** Time allowed for each interleaving, and for shrinking one that fails. */
const interleavingMs = 1000;
const shrinkingMs = 120_000;

function planRun(invocation: RunInvocation): Plan {
  const { args, modules, replay, io } = invocation;
  if (invocation.config.values['run.dryRun']) return planDryRun(invocation);
  const shard = shardOf(invocation.config.values['run.shard']);
  const { baseline, config } = readBaseline(invocation.config, coverageOf(invocation));
  const { values } = config;
  const plan = planTests(config, { replay, baseline, shard });
  const choice = chooseTarget(config, io);
  rejectOrderFlags(config, args, choice.kind === 'sql');
  const repeated = args.length === 0 ? baseline?.run : undefined;
  const ids = failuresOf(values['run.rerun']) ?? (repeated && new Set(repeated.tests.map(({ id }) => id)));
  if (choice.kind === 'tikv' || choice.kind === 'etcd')
    return { ...plan, source: planWorkloadSuite(choice, args, ids, config) };

  const { 'run.interleavings': interleavings, 'run.writeAnswers': writesAnswers } = values;
  const needsSchedule = args.some(isSchedulePath) ? undefined : 'needs a schedule file, as in "run report.txt"';
  rejectFlags(config, settings, {
    ...tikvOnlyFlags,
    'run.dataFolder': choice.kind === 'replay' ? 'a recording reads no files' : undefined,
    'run.serverDataFolder': choice.kind === 'replay' ? 'a recording reads no files' : undefined,
    'run.interleavings': needsSchedule,
    'run.writeAnswers':
      needsSchedule ?? (interleavings === undefined ? undefined : 'cannot be combined with --interleavings'),
  });
  if (repeated !== undefined && ![...suiteTests, ...workloadTests()].some(({ id }) => ids?.has(id)))
    throw new UsageError(
      `--compare: the earlier run's tests came from files; pass them again, as in: ${repeated.replay}`,
    );

  const files = loadTestFiles(args, modules);
  const tests = selectSqlTests(args, files, values, ids).filter(
    // Workloads are slow and cannot be replayed from a recording, so they run only on request.
    ({ suite }) => suite !== 'workloads' || args.includes(suite) || ids !== undefined,
  );
  if (!tests.some(({ suite }) => suite === 'workloads'))
    rejectFlags(config, settings, { 'run.duration': 'applies only to the "workloads" suite, which is not selected' });
  const against = args.some(isSchedulePath) ? planAgainst(config, io) : undefined;
  const interleaves = against === undefined && (interleavings !== undefined || values['run.allOrders']);
  const source = planSqlTests(config, {
    target: planSqlTarget(choice, config, 'SQL tests'),
    against,
    tests,
    scale: values['run.scale'],
    extraTimeMs:
      values['run.duration'] ??
      (against && outageMs) ??
      (interleavings === undefined ? 0 : interleavings * interleavingMs + shrinkingMs),
    findings: scheduleFindings(files.filter(isScheduleModule), { writesAnswers, interleaves, replay }),
  });
  // A replay uploads nothing, even if the environment names a bucket.
  return { ...plan, source: choice.kind === 'replay' ? source : { ...source, files: planDataFolder(values, io) } };
}

/**
 * Plans `--dry-run`, which prints how each schedule or pasted bug report was parsed. The exit code is 2 if a line needs
 * a permission that `--allow` does not grant.
 */
function planDryRun({ config, args, io }: RunInvocation): ToolPlan {
  if (args.length === 0 || !args.every(isSchedulePath))
    throw new UsageError('--dry-run: takes only schedules and pasted reports, as in run report.md --dry-run');
  const readings = args.map((path) => ({ path, ...loadSchedule(path).describe(config.values['run.allow']) }));
  return {
    kind: 'tool',
    execute() {
      for (const { path, lines } of readings) for (const line of [path, ...lines]) io.print(line);
      return readings.every(({ isAllowed }) => isAllowed) ? 0 : 2;
    },
  };
}

function coverageOf({ args, config }: RunInvocation): Baseline['covers'] {
  const filters = ['run.tests', 'run.tags', 'run.withoutTags', 'run.shard', 'run.rerun'] as const;
  if (filters.some((key) => config.values[key] !== undefined)) return 'the same tests';
  return args.length === 0 ? 'everything' : 'the same suites';
}

function shardOf(flag: string | undefined): Shard | undefined {
  try {
    return flag === undefined ? undefined : parseShard(flag);
  } catch (error) {
    throw new UsageError(`--shard: ${messageOf(error)}`);
  }
}

/** The IDs of the tests that failed in an earlier run. */
function failuresOf(file: string | undefined): ReadonlySet<string> | undefined {
  if (file === undefined) return undefined;
  const { tests } = readTestRun(file, '--rerun-failures: ');
  const failed = tests.filter(({ outcome }) => outcome === 'failed').map(({ id }) => id);
  if (failed.length === 0) throw new UsageError(`--rerun-failures: nothing failed in ${file}`);
  return new Set(failed);
}
