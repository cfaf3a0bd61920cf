import { systemClock } from '@tikv-client/runtime';
import type { ClusterTarget } from '../config/cluster-target.js';
import type { ResolvedConfig } from '../config/resolve-config.js';
import { runSettings, workloadSettings } from '../config/settings.js';
import type { outputSettings, serverSettings } from '../config/settings.js';
import { demoOptionsSchema, modesOf } from '../run/options.js';
import type { DemoInput, DemoOptions } from '../run/options.js';
import { registry } from '../run/registry.js';
import { closeTarget } from '../run/run-demo.js';
import type { Shard } from '../run/tests/order-jobs.js';
import { selectTests } from '../run/tests/select-tests.js';
import { idOfWorkload, workloadJob } from '../run/tests/workload-job.js';
import type { Baseline } from './baseline.js';
import { describeIssue, readable } from './demo-flags.js';
import { UsageError } from './io.js';
import type { CliIo } from './io.js';
import { openTarget } from './open-target.js';
import { refuseFlags } from './refuse-flags.js';
import { runAndReport } from './run-and-report.js';

type WorkloadsConfig = ResolvedConfig<
  typeof outputSettings & typeof runSettings & typeof serverSettings & typeof clusterAccess
>;

/** How a real cluster lets its clients in, and which keys are used there. */
export const clusterAccess = {
  'workload.ca': workloadSettings['workload.ca'],
  'workload.cert': workloadSettings['workload.cert'],
  'workload.key': workloadSettings['workload.key'],
  'workload.mode': { ...workloadSettings['workload.mode'], about: 'raw or txn: only workloads on such keys of TiKV' },
  'workload.apiVersion': workloadSettings['workload.apiVersion'],
  'workload.keyspace': workloadSettings['workload.keyspace'],
} as const;

const sqlAlone = 'is for tests of SQL, and --target names a cluster of keys and values';

/** Flags of `run` that workloads on keys have no use for. */
export const unusedOnClusters = {
  'run.workers': 'workloads run one after the other, as each is a crowd of clients',
  'run.record': sqlAlone,
  'run.writeAnswers': sqlAlone,
  'run.allow': sqlAlone,
  'run.interleavings': sqlAlone,
  'run.keepSchemas': sqlAlone,
  'output.showSql': sqlAlone,
  'workload.start': sqlAlone,
} as const;

/** Operations of each workload on a run that is not scaled down, and the least. */
const nominal = 100_000;
const least = 1000;

export interface WorkloadsPlan {
  readonly suites: readonly string[];
  readonly shard: Shard | undefined;
  /** Exact ids. Undefined: all. */
  readonly ids: ReadonlySet<string> | undefined;
  readonly replay: string;
  readonly baseline: Baseline | undefined;
}

/** `run` on a cluster of keys and values: its suite is that of the workloads. Resolves to the exit code. */
export async function runWorkloads(
  { kind, addresses, login }: ClusterTarget,
  { suites, shard, ids, replay, baseline }: WorkloadsPlan,
  config: WorkloadsConfig,
  io: CliIo,
): Promise<number> {
  const { values } = config;
  const stranger = suites.find((suite) => suite !== 'workloads');
  if (stranger !== undefined) throw new UsageError(`there is no suite ${stranger} for ${kind}; known: workloads`);
  if (values['run.duration'] !== undefined)
    refuseFlags(config, runSettings, { 'run.scale': 'is for runs without --duration' });
  const options = optionsFor({ kind, addresses }, config);
  const modes = modesOf(options);
  const rows = selectTests(
    registry
      .filter(({ mode }) => modes.includes(mode))
      .map((row) => ({ id: idOfWorkload(row), suite: 'workloads', title: row.title, tags: [row.mode], row })),
    { tags: values['run.tags'], withoutTags: values['run.withoutTags'], texts: values['run.tests'], ids },
  );
  const target = await openTarget(options, { login });
  try {
    const jobs = rows.map(({ row }) => workloadJob(row, target, options, { clock: systemClock }));
    const where = target.description;
    return await runAndReport({ jobs, shard, where, replay, scale: values['run.scale'], baseline }, config, io);
  } finally {
    const warning = await closeTarget(target);
    if (warning !== undefined) io.say(`warning: ${warning}`);
  }
}

function optionsFor({ kind, addresses }: ClusterTarget, config: WorkloadsConfig): DemoOptions {
  const { values } = config;
  const { 'run.duration': durationMs, 'workload.apiVersion': apiVersion } = values;
  const isReal = addresses !== undefined;
  const input: DemoInput = {
    seed: values['run.seed'],
    ...(durationMs === undefined
      ? {
          operations: Math.max(least, Math.round(nominal * values['run.scale'])),
          durationMs: values['run.timeout'] / 2,
        }
      : { durationMs }),
    // A real cluster may be TiDB's, where raw keys would do harm.
    mode: values['workload.mode'] ?? (kind === 'tikv' && isReal ? 'txn' : undefined),
    apiVersion: apiVersion === undefined ? undefined : apiVersion === '2' ? 2 : 1,
    keyspace: values['workload.keyspace'],
    ...tlsFiles(config),
    ...(kind === 'etcd' ? { etcd: [...(addresses ?? [])] } : { pd: isReal ? [...addresses] : undefined }),
  };
  const parsed = demoOptionsSchema.safeParse(
    Object.fromEntries(Object.entries(input).filter(([, value]) => value !== undefined)),
  );
  if (!parsed.success) throw new UsageError(parsed.error.issues.map(describeIssue).join('\n'));
  return parsed.data;
}

/** Names of PEM files that can be read. Throws UsageError. */
export function tlsFiles({
  values,
  written,
}: ResolvedConfig<
  typeof serverSettings & Pick<typeof workloadSettings, 'workload.ca' | 'workload.cert' | 'workload.key'>
>): Pick<DemoInput, 'ca' | 'cert' | 'key'> {
  const read = (name: 'ca' | 'cert' | 'key'): string | undefined => {
    const general = values[`server.${name}`];
    const file = written.get(`server.${name}`)?.source === 'flag' ? general : (values[`workload.${name}`] ?? general);
    try {
      return file === undefined ? undefined : readable(file);
    } catch (error) {
      throw new UsageError(`--${name}: ${(error as Error).message}`, { cause: error });
    }
  };
  return { ca: read('ca'), cert: read('cert'), key: read('key') };
}
