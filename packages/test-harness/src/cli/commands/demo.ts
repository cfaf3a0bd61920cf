import { join, resolve } from 'node:path';
import { systemClock } from '@tikv-client/runtime';
import type { ClusterTarget, EtcdLogin } from '../../config/cluster-target.js';
import type { ResolvedConfig } from '../../config/resolve-config.js';
import { hasKnownFormat } from '../../data/key-values/read-key-values.js';
import { isReal } from '../../run/options.js';
import type { DemoOptions } from '../../run/options.js';
import { replayCommand } from '../../run/replay.js';
import { selectWorkloads } from '../../run/selection.js';
import type { CommandDefinition, Invocation } from '../command.js';
import { addPassword } from '../plan/choose-target.js';
import { apiVersionFrom, clusterAddresses, resolveClusterOptions } from '../plan/cluster-options.js';
import { parseFaults } from '../plan/fault-names.js';
import { planOutputs } from '../plan/outputs.js';
import type { ClusterWorkloadsPlan } from '../plan/plan.js';
import { assertReadable, readPassword } from '../plan/read-files.js';
import { rejectFlags } from '../plan/reject-flags.js';
import { UsageError } from '../usage-error.js';
import { demoSettings } from './demo-settings.js';

type DemoConfig = ResolvedConfig<typeof demoSettings>;

export const demoCommand: CommandDefinition<typeof demoSettings> = {
  name: 'demo',
  summary: 'Run a series of workloads on TiKV or etcd under faults',
  description:
    'Run a series of raw and transactional workloads and check their invariants. By default, they run on an embedded TiKV cluster while faults are injected. The demo ignores the configuration file.',
  examples: [
    'demo --mode txn --workloads bank,A --duration 30s --faults stop-store,split',
    'demo --target tikv://10.0.0.1:2379 --api-version 2',
    "demo --target etcd://127.0.0.1:2379 --start 'etcd --data-dir /tmp/etcd' --faults kill-server,lost-answers",
    'demo --target etcd://10.0.0.1:2379 --user root --password-file secret.txt',
    'demo --data records.jsonl --log-file demo.log',
  ],
  settings: demoSettings,
  readsConfigFile: false,
  plan: planDemo,
};

async function planDemo({ config, io }: Invocation<typeof demoSettings>): Promise<ClusterWorkloadsPlan> {
  const { values } = config;
  if (values.target !== undefined) rejectFlags(config, demoSettings, { 'demo.pd': 'cannot be combined with --target' });
  const target = values.target ?? { kind: 'tikv', addresses: values['demo.pd'] };
  const options = await optionsFrom(config, target);
  rejectUnusedFlags(config, options);
  const login = loginFrom(config, target);
  addPassword(io, login?.user, login?.password);
  const stamp = new Date(systemClock.now()).toISOString().slice(0, 19).replaceAll(':', '-');
  const json = values['output.json'];
  const outputs = planOutputs({
    'output.json': json && resolve(json),
    'output.report': resolve(values['output.report'] ?? join('reports', `main-job-${stamp}.html`)),
  });
  return {
    kind: 'cluster-workloads',
    options,
    login,
    announces: true,
    replay: replayCommand(options, login?.user, io.demoLauncher),
    outputs,
  };
}

async function optionsFrom({ values }: DemoConfig, target: ClusterTarget): Promise<DemoOptions> {
  const { 'workload.faults': faults, 'workload.start': start, 'demo.data': data } = values;
  if (data !== undefined && !hasKnownFormat(data))
    throw new UsageError(`--data: ${data} must end in .jsonl, .csv or .tsv`);
  const faultTarget = { system: target.kind, real: target.addresses !== undefined, started: start !== undefined };
  return resolveClusterOptions({
    ...clusterAddresses(target),
    mode: values['demo.mode'],
    workloads: values['demo.workloads'],
    data: assertReadable('--data', data),
    durationMs: values['demo.duration'],
    operations: values['demo.operations'],
    concurrency: values['demo.concurrency'],
    records: values['demo.records'],
    valueBytes: values['demo.valueSize'],
    accounts: values['demo.accounts'],
    seed: values['demo.seed'],
    callTimeoutMs: values['demo.timeout'],
    maxHistory: values['demo.maxHistory'],
    faults: faults === undefined ? undefined : await parseFaults(faults, faultTarget),
    start,
    stores: values['demo.stores'],
    regions: values['demo.regions'],
    apiVersion: apiVersionFrom(values['workload.apiVersion']),
    keyspace: values['workload.keyspace'],
    ca: assertReadable('--ca', values['server.ca']),
    cert: assertReadable('--cert', values['server.cert']),
    key: assertReadable('--key', values['server.key']),
  });
}

function rejectUnusedFlags(config: DemoConfig, options: DemoOptions): void {
  const selected = selectWorkloads(options).map(({ name }) => name);
  rejectFlags(config, demoSettings, {
    'demo.stores': isReal(options) ? 'applies only to an embedded cluster' : undefined,
    'demo.regions':
      isReal(options) || options.etcd !== undefined ? 'applies only to an embedded TiKV cluster' : undefined,
    'demo.records': selected.some((name) => /^[A-F]$/.test(name))
      ? undefined
      : 'applies only to the workloads A to F, and none is selected',
    'demo.accounts': selected.includes('bank') ? undefined : 'applies only to the bank workload, which is not selected',
  });
}

/** The login for an etcd cluster with authentication. Flags override the URL. */
function loginFrom(config: DemoConfig, target: ClusterTarget): EtcdLogin | undefined {
  if (target.kind !== 'etcd' || target.addresses === undefined) {
    const reason = 'applies only to --target etcd://host:port';
    rejectFlags(config, demoSettings, {
      'server.user': reason,
      'server.password': reason,
      'server.passwordFile': reason,
    });
  }
  const { 'server.user': user, 'server.password': password, 'server.passwordFile': file } = config.values;
  if (user === undefined && password === undefined && file === undefined) return target.login;
  return {
    user: user ?? target.login?.user ?? 'root',
    password: password ?? (file === undefined ? target.login?.password : readPassword(file)),
  };
}
