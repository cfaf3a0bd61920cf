import { sqlWorkloads } from '@tikv-client/sql-test/suites';
import type { RunLimits } from '@tikv-client/workloads';
import type { ClusterTarget } from '../../config/cluster-target.js';
import type { ServerChoice } from '../../config/server-choice.js';
import { outputSettings, runSettings, serverSettings, workloadSettings } from '../../config/settings.js';
import { builtInWorkloads, workloadNames } from '../../run/registry.js';
import type { CommandDefinition, Invocation } from '../command.js';
import { chooseTarget, planSqlServer } from '../plan/choose-target.js';
import type { SqlTarget } from '../plan/choose-target.js';
import { clusterAccess, resolveClusterOptions, tikvOnlyFlags } from '../plan/cluster-options.js';
import { parseFaults } from '../plan/fault-names.js';
import { planOutputs } from '../plan/outputs.js';
import type { ClusterWorkloadsPlan, Plan, SqlWorkloadPlan } from '../plan/plan.js';
import { rejectFlags } from '../plan/reject-flags.js';
import { UsageError } from '../usage-error.js';

const settings = {
  ...serverSettings,
  target: {
    ...serverSettings.target,
    about:
      'Server to run on: mysql://user@host:port/database (also tidb:// and mariadb://), tikv://pd1,pd2, etcd://user@host:port, or tikv or etcd for an embedded cluster',
    defaultText: 'an embedded TiKV cluster',
  },
  ...workloadSettings,
  'run.seed': { ...runSettings['run.seed'], group: 'Workload', about: 'Seed for operations and faults' },
  'output.json': outputSettings['output.json'],
  'output.report': {
    ...outputSettings['output.report'],
    about: 'Write a self-contained HTML report with charts and invariants',
  },
} as const;

type WorkloadInvocation = Invocation<typeof settings>;

const sqlNames = Object.keys(sqlWorkloads);
const defaultDurationMs = 10_000;

export const workloadCommand: CommandDefinition<typeof settings> = {
  name: 'workload',
  summary: 'Run one workload on any target and check its invariants',
  description: 'Run one workload with concurrent clients and optional faults, then check its invariants.',
  args: {
    '<name>': `On a SQL server: ${sqlNames.join(', ')}. On TiKV and etcd: ${workloadNames.join(', ')} (bookings, serializable-append and feed only on TiKV)`,
  },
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
  plan: planWorkload,
};

function planWorkload(invocation: WorkloadInvocation): Promise<Plan> {
  const { config, args, io } = invocation;
  const [name = ''] = args;
  const choice = withDefaultTarget(name, chooseTarget(config, io), invocation);
  if (choice.kind === 'replay')
    throw new UsageError('--target: a workload cannot run on a recording, because its statements differ in every run');
  return choice.kind === 'sql'
    ? planOnSql(name, planSqlServer(choice, config), invocation)
    : planOnCluster(name, choice, invocation);
}

/** If the user names no server, the workload runs on an embedded TiKV cluster. */
function withDefaultTarget(name: string, choice: ServerChoice, { config, io }: WorkloadInvocation): ServerChoice {
  if (choice.kind !== 'sql' || choice.given || config.written.has('workload.start')) return choice;
  if (workloadNames.includes(name)) {
    io.printStatus(
      'no --target, so using an embedded TiKV cluster; for a SQL server, pass --target tidb://root@127.0.0.1:4000',
    );
    return { kind: 'tikv', addresses: undefined };
  }
  if (sqlNames.includes(name))
    throw new UsageError(
      `${name} needs a SQL server, such as --target tidb://root@127.0.0.1:4000; these workloads need none: ${workloadNames.join(', ')}`,
    );
  throw new UsageError(
    `unknown workload ${name}; available: ${[...new Set([...workloadNames, ...sqlNames])].join(', ')}`,
  );
}

function limitsFrom({ config }: WorkloadInvocation): RunLimits {
  const { 'workload.duration': durationMs, 'workload.operations': operations } = config.values;
  return { durationMs: durationMs ?? (operations === undefined ? defaultDurationMs : undefined), operations };
}

async function planOnSql(name: string, target: SqlTarget, invocation: WorkloadInvocation): Promise<SqlWorkloadPlan> {
  const { config, replay } = invocation;
  const {
    'workload.clients': clients,
    'run.seed': seed,
    'workload.prepare': prepare,
    'workload.faults': faults,
  } = config.values;
  rejectFlags(config, settings, tikvOnlyFlags);
  const create = Object.hasOwn(sqlWorkloads, name) ? sqlWorkloads[name] : undefined;
  if (create === undefined) throw new UsageError(`unknown workload ${name} for SQL; available: ${sqlNames.join(', ')}`);
  const faultNames = await parseFaults(faults ?? 'none', {
    system: 'sql',
    real: true,
    started: target.start !== undefined,
  });
  return {
    kind: 'sql-workload',
    target,
    name,
    workload: create(),
    limits: limitsFrom(invocation),
    options: { clients, seed, faultNames, prepare: prepare === undefined ? [] : [prepare] },
    replay,
    outputs: planOutputs(config.values),
  };
}

async function planOnCluster(
  name: string,
  target: ClusterTarget,
  invocation: WorkloadInvocation,
): Promise<ClusterWorkloadsPlan> {
  const { config, replay } = invocation;
  const { values } = config;
  rejectFlags(config, settings, { 'workload.prepare': 'applies only to SQL servers' });
  const workload = builtInWorkloads.findLast((row) => row.name === name);
  if (workload === undefined)
    throw new UsageError(`unknown workload ${name} for ${target.kind}; available: ${workloadNames.join(', ')}`);
  const { 'workload.faults': faults, 'workload.start': start } = values;
  const faultTarget = { system: target.kind, real: target.addresses !== undefined, started: start !== undefined };
  const options = resolveClusterOptions({
    ...clusterAccess(target, config),
    ...limitsFrom(invocation),
    workloads: [name],
    mode: values['workload.mode'] ?? workload.mode,
    concurrency: values['workload.clients'],
    seed: values['run.seed'],
    start,
    faults: faults === undefined ? undefined : await parseFaults(faults, faultTarget),
  });
  return {
    kind: 'cluster-workloads',
    options,
    login: target.login,
    announces: false,
    replay,
    outputs: planOutputs(values),
  };
}
