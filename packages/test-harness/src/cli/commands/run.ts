import { existsSync, readFileSync, rmSync } from 'node:fs';
import type { Test } from '@tikv-client/sql-test';
import { workloadTests } from '@tikv-client/sql-test/internal';
import { suiteTests } from '@tikv-client/sql-test/suites';
import { outputSettings, runSettings, serverSettings } from '../../config/settings.js';
import type { Values } from '../../config/setting.js';
import { isModulePath, loadTestModule, ModuleLoadError } from '../../plugin/load-module.js';
import type { TestModule } from '../../plugin/load-module.js';
import { isSchedulePath, loadSchedule, smallestOf } from '../../plugin/load-schedule.js';
import { onOneLine } from '../../report/way-to-failure.js';
import { parseShard } from '../../run/tests/order-jobs.js';
import { demandUnique, selectTests } from '../../run/tests/select-tests.js';
import { readBaseline } from '../baseline.js';
import type { Baseline } from '../baseline.js';
import { UsageError } from '../io.js';
import { loadPositionals } from '../load-positionals.js';
import { serverChoice } from '../open-server.js';
import { readTestRun } from '../read-test-run.js';
import { refuseFlags } from '../refuse-flags.js';
import { checkOutputs } from '../report-run.js';
import { runTests, startable } from '../run-tests.js';
import { clusterAccess, runWorkloads, unusedOnClusters } from '../run-workloads.js';
import { describeComparisons, dryRun } from '../schedule-files.js';
import type { Invocation, SettingsCommand } from '../settings-command.js';

const listSettings = {
  'run.tags': runSettings['run.tags'],
  'run.withoutTags': runSettings['run.withoutTags'],
  'run.tests': runSettings['run.tests'],
} as const;
type Selecting = Values<typeof listSettings> & Partial<Pick<Values<typeof runSettings>, 'run.duration'>>;
const settings = { ...serverSettings, ...runSettings, ...outputSettings, ...clusterAccess, ...startable } as const;

const notes = `A bug report of several sessions is a test (report.txt, .md, .sql):
  setup: CREATE TABLE t (id INT PRIMARY KEY)
  A: BEGIN
  A: INSERT INTO t VALUES (1)
  B: INSERT INTO t VALUES (1)
  A: COMMIT
--write-answers plays it and writes behind each line what the server answered: => 1 changed,
=> waits for A (row), => error 1062. Change what is wrong there, and run it again: it fails until the
bug is gone. Pasted terminals (s1> BEGIN;) and tables with a column for each session are read, too.`;

function isTestFile(argument: string): boolean {
  return isModulePath(argument) || isSchedulePath(argument);
}

/** Loads the files among the positional arguments. It runs before flags are parsed, because a module may add flags. */
export async function loadModules(args: readonly string[]): Promise<readonly TestModule[]> {
  if (args[0] !== 'run' && args[0] !== 'list') return [];
  const load = async (path: string): Promise<TestModule> =>
    isSchedulePath(path) ? loadSchedule(path) : loadTestModule(path);
  try {
    return await loadPositionals(args.slice(1), settings, isTestFile, load);
  } catch (error) {
    if (error instanceof ModuleLoadError) throw new UsageError(error.message, { cause: error });
    throw error;
  }
}

export function runCommand(modules: readonly TestModule[]): SettingsCommand<typeof settings> {
  return {
    name: 'run',
    about:
      'runs tests: suites by name (default: all for SQL but workloads), or files of yours: modules with tests, schedules of sessions; on tikv and etcd the suite workloads',
    args: '[suite-or-file...]',
    examples: [
      'run txn --target tidb://root@127.0.0.1:4000',
      'run ddl --tests index --workers 8 --junit results.xml',
      'run --shard 2/3 --order random --seed 7',
      'run ./my-tests.js --repeat 100',
      'run report.md --dry-run',
      'run report.txt --write-answers',
      'run --rerun-failures last.json --json last.json',
      'run --json before.json, and after an upgrade: run --compare before.json',
      'run workloads --duration 30s --target tikv://10.0.0.1:2379',
      'run txn --record txn.jsonl',
      'run txn --target replay:txn.jsonl',
    ],
    notes,
    settings: withModules(settings, modules),
    run: (invocation) => run(invocation, modules),
  };
}

export function listCommand(modules: readonly TestModule[]): SettingsCommand<typeof listSettings> {
  return {
    name: 'list',
    about: 'shows tests, one a line: id, suite, tags, title',
    args: '[suite-or-file...]',
    examples: ['list', 'list txn', 'list --tests deadlock'],
    settings: withModules(listSettings, modules),
    run: async ({ config, args, io }) => {
      for (const { id, suite, tags, title } of chosen(args, modules, config.values))
        io.print([id, suite, tags.join(',') || '-', title].map(onOneLine).join('\t'));
      return 0;
    },
  };
}

function testsOf(module: TestModule, values: Selecting): readonly Test[] {
  try {
    return module.tests(values);
  } catch (error) {
    if (error instanceof ModuleLoadError) throw new UsageError(error.message, { cause: error });
    throw error;
  }
}

function withModules<Rows extends object>(own: Rows, modules: readonly TestModule[]): Rows {
  return Object.assign({}, own, ...modules.map((module) => module.settings)) as Rows;
}

function chosen(
  args: readonly string[],
  modules: readonly TestModule[],
  values: Selecting,
  ids?: ReadonlySet<string>,
): readonly Test[] {
  const suites = args.filter((argument) => !isTestFile(argument));
  const own = modules.flatMap((module) => testsOf(module, values));
  // Modules alone mean their tests alone.
  const tests =
    own.length > 0 && suites.length === 0 ? own : [...suiteTests, ...workloadTests(values['run.duration']), ...own];
  demandUnique(tests);
  return selectTests(tests, {
    suites: suites.length === 0 ? undefined : [...suites, ...own.map(({ suite }) => suite)],
    tags: values['run.tags'],
    withoutTags: values['run.withoutTags'],
    texts: values['run.tests'],
    ids,
  });
}

async function run(
  { config: given, args, replay, io }: Invocation<typeof settings>,
  modules: readonly TestModule[],
): Promise<number> {
  if (given.values['run.dryRun']) return dryRun(args, modules, given.values['run.allow'], io);
  const { run: before, config } = readBaseline(given);
  const { values } = config;
  checkOutputs(config);
  const baseline = before === undefined ? undefined : { run: before, covers: coverage(args, values) };
  const choice = await serverChoice(config, io);
  const shard = values['run.shard'] === undefined ? undefined : shardOf(values['run.shard']);
  const ids =
    failuresOf(values['run.rerun']) ??
    (args.length === 0 && before !== undefined ? new Set(before.tests.map(({ id }) => id)) : undefined);
  if (choice.kind === 'tikv' || choice.kind === 'etcd') {
    refuseFlags(config, settings, unusedOnClusters);
    return runWorkloads(choice, { suites: args, shard, ids, replay, baseline }, config, io);
  }
  refuseFlags(config, settings, unusedOnSql);
  if (before !== undefined && args.length === 0 && ![...suiteTests, ...workloadTests()].some(({ id }) => ids?.has(id)))
    throw new UsageError(`--compare: its tests are those of files, which have to be named again: ${before.replay}`);
  const tests = chosen(args, modules, values, ids).filter(
    // They take long, and no recording can answer them: who wants them names them.
    ({ suite }) => suite !== 'workloads' || args.includes(suite) || ids !== undefined,
  );
  refuseFlags(config, settings, {
    'run.duration': tests.some(({ suite }) => suite === 'workloads')
      ? undefined
      : 'is for the suite workloads, which is not run',
    'run.interleavings': args.some(isSchedulePath)
      ? undefined
      : 'needs a file with what sessions did, as in run report.txt',
    'run.writeAnswers': !args.some(isSchedulePath)
      ? 'needs a file with what sessions did, as in run report.txt'
      : values['run.interleavings'] === undefined
        ? undefined
        : 'writes the answers of one order, and --interleavings plays others',
  });
  const { 'run.scale': scale, 'run.duration': durationMs } = values;
  const written = values['run.writeAnswers'] ? textsOf(args.filter(isSchedulePath)) : undefined;
  const findings = (): string =>
    describeComparisons(modules) + describeWritten(written, replay) + describeSmallest(smallest, replay);
  const start = values['workload.start'];
  const interleavings = values['run.interleavings'] ?? 0;
  const smallest = interleavings === 0 ? [] : args.filter(isSchedulePath);
  for (const file of smallest) rmSync(smallestOf(file), { force: true });
  const takesMs = durationMs ?? (interleavings === 0 ? undefined : interleavings * playMs + shrinkingMs);
  return runTests({ tests, start, shard, scale, durationMs: takesMs, replay, baseline, findings }, config, io);
}

/** More than a play in another order takes, and all that make one smaller. */
const playMs = 1000;
const shrinkingMs = 120_000;

/** How to repeat what broke in another order. */
function describeSmallest(files: readonly string[], replay: string): string {
  return files
    .filter((file) => existsSync(smallestOf(file)))
    .map((file) => {
      const again = replay.replace(/ --interleavings[ =]\S+/, '').replace(file, smallestOf(file));
      const text = readFileSync(smallestOf(file), 'utf8').trimEnd().replaceAll(/^/gm, '  ');
      return `${smallestOf(file)} is the smallest schedule that fails:\n${text}\nagain: ${again}\n`;
    })
    .join('\n');
}

function textsOf(files: readonly string[]): ReadonlyMap<string, string> {
  return new Map(files.map((file) => [file, readFileSync(file, 'utf8')]));
}

/** What to do with answers that have just been written. */
function describeWritten(before: ReadonlyMap<string, string> = new Map(), replay: string): string {
  const files = [...before].filter(([file, text]) => readFileSync(file, 'utf8') !== text).map(([file]) => file);
  if (files.length === 0) return '';
  return `${files.join(', ')}: saved this server's results. Correct any that are wrong, then run the test:
  ${replay.replace(' --write-answers', '')}
`;
}

const clustersAlone = 'is for TiKV and etcd';

const unusedOnSql = {
  'workload.mode': clustersAlone,
  'workload.apiVersion': clustersAlone,
  'workload.keyspace': clustersAlone,
} as const;

function coverage(args: readonly string[], values: Values<typeof runSettings>): Baseline['covers'] {
  const narrowing = ['run.tests', 'run.tags', 'run.withoutTags', 'run.shard', 'run.rerun'] as const;
  if (narrowing.some((key) => values[key] !== undefined)) return 'the same tests';
  return args.length === 0 ? 'everything' : 'the same suites';
}

function shardOf(text: string): ReturnType<typeof parseShard> {
  try {
    return parseShard(text);
  } catch (error) {
    throw new UsageError(`--shard: ${(error as Error).message}`);
  }
}

/** Ids of the tests that failed in an earlier run. */
function failuresOf(file: string | undefined): ReadonlySet<string> | undefined {
  if (file === undefined) return undefined;
  const { tests } = readTestRun(file, '--rerun-failures: ');
  const failed = tests.filter(({ outcome }) => outcome === 'failed').map(({ id }) => id);
  if (failed.length === 0) throw new UsageError(`--rerun-failures: nothing failed in ${file}`);
  return new Set(failed);
}
