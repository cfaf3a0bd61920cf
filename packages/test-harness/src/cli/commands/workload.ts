import { systemClock } from '@tikv-client/runtime';
import type { SqlServerOptions } from '@tikv-client/sql-session';
import { describeBuild, watchHealth } from '@tikv-client/sql-session/internal';
import { sqlWorkloads } from '@tikv-client/sql-test/suites';
import type { KeyMode } from '@tikv-client/workloads';
import type { ClusterTarget } from '../../config/cluster-target.js';
import type { ServerChoice } from '../../config/server-choice.js';
import { outputSettings, runSettings, serverSettings, workloadSettings } from '../../config/settings.js';
import { describeHealth } from '../../report/health.js';
import { formatSummary } from '../../report/summary.js';
import { demoOptionsSchema } from '../../run/options.js';
import type { DemoInput } from '../../run/options.js';
import { registry } from '../../run/registry.js';
import { demoResult } from '../../run/result.js';
import type { DemoResult, WorkloadResult } from '../../run/result.js';
import { messageOf, runDemo } from '../../run/run-demo.js';
import { runSql } from '../../run/run-sql.js';
import { ConsoleProgress } from '../console-progress.js';
import { describeIssue } from '../demo-flags.js';
import { parseFaults } from '../fault-names.js';
import type { FaultPlace } from '../fault-names.js';
import { UsageError } from '../io.js';
import { openFaultyServer } from '../open-faulty-server.js';
import { serverChoice } from '../open-server.js';
import { openTarget } from '../open-target.js';
import { refuseFlags } from '../refuse-flags.js';
import { checkOutputs } from '../report-run.js';
import { tlsFiles } from '../run-workloads.js';
import type { Invocation, SettingsCommand } from '../settings-command.js';
import { writeOutputs } from '../write-outputs.js';

const settings = {
  ...serverSettings,
  ...workloadSettings,
  'run.seed': { ...runSettings['run.seed'], about: 'seed of what clients do and of the faults' },
  'output.json': outputSettings['output.json'],
  'output.report': { ...outputSettings['output.report'], about: 'writes one HTML page with charts and verdicts' },
} as const;

type Call = Invocation<typeof settings>;

const sqlNames = Object.keys(sqlWorkloads);
const clusterNames = [...new Set(registry.map(({ name }) => name))];

export const workloadCommand: SettingsCommand<typeof settings> = {
  name: 'workload',
  about: `lets clients work on a target (default: an embedded TiKV cluster) and judges what they saw. For SQL: ${sqlNames.join(', ')}. For tikv and etcd: ${clusterNames.join(', ')}`,
  args: '<name>',
  examples: [
    'workload bank',
    'workload bank --target tidb://root@127.0.0.1:4000 --duration 1m --clients 32',
    'workload set --host db:4000 --faults reset-connections,lost-answers',
    "workload set --target mysql://root@127.0.0.1:3306 --start 'mysqld --datadir=/data' --faults kill-server",
    'workload append --target tikv://10.0.0.1:2379 --mode txn --ca ca.pem --cert client.pem --key client-key.pem',
    'workload bank --target etcd://10.0.0.1:2379 --user root --password-file secret.txt',
    'workload registers --target etcd --faults kill-leader --seed 7',
  ],
  settings,
  run,
};

async function run(call: Call): Promise<number> {
  const { config, args, io } = call;
  const [name = ''] = args;
  checkOutputs({ values: { ...config.values, 'output.junit': undefined } });
  const choice = newcomersChoice(name, await serverChoice(config, io), call);
  refuseFlags(config, settings, choice.kind === 'sql' ? unused.sql : unused.cluster);
  if (choice.kind === 'replay')
    throw new UsageError('--target: a recording answers what was asked of it, and clients at work ask something new');
  const progress = io.progress === undefined ? undefined : new ConsoleProgress(io.progress);
  let result: DemoResult;
  try {
    result =
      choice.kind === 'sql'
        ? await onSql(name, choice.options, call, progress)
        : await onCluster(name, choice, call, progress);
  } finally {
    progress?.stop();
  }
  io.print(formatSummary(result));
  const { 'output.json': json, 'output.report': report } = config.values;
  for (const line of writeOutputs(result, { json, report })) io.print(line);
  return result.interrupted ? 130 : result.ok ? 0 : 1;
}

/** Who names no server wants to see something: that takes none where the workload knows keys and values, too. */
function newcomersChoice(name: string, choice: ServerChoice, { config, io }: Call): ServerChoice {
  if (choice.kind !== 'sql' || choice.given || config.written.has('workload.start')) return choice;
  if (clusterNames.includes(name)) {
    io.say(
      'no --target: this runs on an embedded TiKV cluster; a server for SQL is --target tidb://root@127.0.0.1:4000',
    );
    return { kind: 'tikv', addresses: undefined };
  }
  if (sqlNames.includes(name))
    throw new UsageError(
      `${name} needs a server for SQL, as in --target tidb://root@127.0.0.1:4000; without one: ${clusterNames.join(', ')}`,
    );
  throw new UsageError(
    `there is no workload ${name}; known: ${[...new Set([...clusterNames, ...sqlNames])].join(', ')}`,
  );
}

const keysAlone = 'is for TiKV';

/** Flags that would change nothing there. */
const unused = {
  sql: {
    'workload.mode': keysAlone,
    'workload.apiVersion': keysAlone,
    'workload.keyspace': keysAlone,
  },
  cluster: { 'workload.prepare': 'is for servers for SQL' },
} as const;

async function faultsFrom(text: string, place: FaultPlace): Promise<readonly string[]> {
  try {
    return await parseFaults(text, place);
  } catch (error) {
    throw new UsageError(`--faults: ${(error as Error).message}`, { cause: error });
  }
}

const usualMs = 10_000;

function limitsOf({ config }: Call): {
  readonly durationMs: number | undefined;
  readonly operations: number | undefined;
} {
  const { 'workload.duration': durationMs, 'workload.operations': operations } = config.values;
  return { durationMs: durationMs ?? (operations === undefined ? usualMs : undefined), operations };
}

async function onSql(
  name: string,
  options: SqlServerOptions,
  call: Call,
  progress: ConsoleProgress | undefined,
): Promise<DemoResult> {
  const { config, io, replay } = call;
  const make = Object.hasOwn(sqlWorkloads, name) ? sqlWorkloads[name] : undefined;
  if (make === undefined) throw new UsageError(`there is no workload ${name} for SQL; known: ${sqlNames.join(', ')}`);
  const start = config.values['workload.start'];
  const where = { system: 'sql', real: true, started: start !== undefined } as const;
  const faultNames = await faultsFrom(config.values['workload.faults'] ?? 'none', where);
  const { 'workload.clients': clients, 'run.seed': seed } = config.values;
  await using place = await openFaultyServer(options, { start, faultNames }, config, io);
  const { server, exposed, faults } = place;
  const build = await describeBuild(server);
  const health = watchHealth(exposed, { logger: io.log });
  const startedAt = systemClock.monotonic();
  const workloads: WorkloadResult[] = [];
  let failure: string | undefined;
  try {
    const prepare = config.values['workload.prepare'];
    const run = { clients, seed, faultNames, faults, prepare: prepare === undefined ? [] : [prepare] };
    const deps = {
      clock: systemClock,
      signal: io.signal,
      logger: io.log,
      onProgress: progress?.update.bind(progress) ?? (() => undefined),
    };
    workloads.push(await runSql(exposed, make(), limitsOf(call), run, deps));
  } catch (error) {
    if (!io.signal.aborted) failure = messageOf(error);
  }
  for (const line of describeHealth(await health.stop())) io.print(line);
  return demoResult({
    interrupted: io.signal.aborted,
    target: `${server.address} (${build})`,
    seed,
    settings: { workload: name, clients, faults: faultNames, ...limitsOf(call) },
    replay,
    failure,
    seconds: (systemClock.monotonic() - startedAt) / 1000,
    workloads,
  });
}

async function onCluster(
  name: string,
  { kind, addresses, login }: ClusterTarget,
  call: Call,
  progress: ConsoleProgress | undefined,
): Promise<DemoResult> {
  const { config, io, replay } = call;
  const { values } = config;
  const modes = registry.filter((row) => row.name === name).map(({ mode }) => mode);
  const [usual] = modes.toReversed();
  if (usual === undefined) {
    throw new UsageError(`there is no workload ${name} for ${kind}; known: ${clusterNames.join(', ')}`);
  }
  const mode: KeyMode = values['workload.mode'] ?? usual;
  const { 'workload.faults': faults, 'workload.start': start } = values;
  const place = { system: kind, real: addresses !== undefined, started: start !== undefined };
  const input: DemoInput = {
    ...limitsOf(call),
    workloads: [name],
    mode,
    concurrency: values['workload.clients'],
    seed: values['run.seed'],
    apiVersion: values['workload.apiVersion'] === undefined ? undefined : values['workload.apiVersion'] === '2' ? 2 : 1,
    keyspace: values['workload.keyspace'],
    start,
    ...tlsFiles(config),
    faults: faults === undefined ? undefined : [...(await faultsFrom(faults, place))],
    ...(kind === 'etcd'
      ? { etcd: [...(addresses ?? [])] }
      : { pd: addresses === undefined ? undefined : [...addresses] }),
  };
  const options = demoOptionsSchema.safeParse(
    Object.fromEntries(Object.entries(input).filter(([, value]) => value !== undefined)),
  );
  if (!options.success) throw new UsageError(options.error.issues.map(describeIssue).join('\n'));
  return runDemo(options.data, {
    clock: systemClock,
    openTarget: (where) => openTarget(where, { logger: io.log, login }),
    signal: io.signal,
    logger: io.log,
    replay,
    onProgress: (state) => progress?.update(state),
    onWorkload: () => undefined,
    onStep: (what) => progress?.step(what),
  });
}
