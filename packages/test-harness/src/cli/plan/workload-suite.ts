import type { ClusterTarget } from '../../config/cluster-target.js';
import type { ResolvedConfig } from '../../config/resolve-config.js';
import { allSettings } from '../../config/settings.js';
import type { runSettings, serverSettings } from '../../config/settings.js';
import { modesOf } from '../../run/options.js';
import { builtInWorkloads } from '../../run/registry.js';
import { isFeedSafe } from '../../run/selection.js';
import { selectTests } from '../../run/tests/select-tests.js';
import { idOfWorkload } from '../../run/tests/workload-job.js';
import { UsageError } from '../usage-error.js';
import { clusterAccess, resolveClusterOptions } from './cluster-options.js';
import type { clusterAccessSettings } from './cluster-options.js';
import type { WorkloadTests } from './plan.js';
import { rejectFlags } from './reject-flags.js';

type SuiteConfig = ResolvedConfig<typeof runSettings & typeof serverSettings & typeof clusterAccessSettings>;

const sqlOnly = 'applies only to SQL tests, but --target is a TiKV or etcd cluster';

/** Operations in each workload at `--scale 1`. */
const nominalOperations = 100_000;
const minOperations = 1000;

/** Plans `run` on TiKV or etcd, where the only suite is `workloads`. `ids` restricts it to those tests. */
export function planWorkloadSuite(
  target: ClusterTarget,
  suites: readonly string[],
  ids: ReadonlySet<string> | undefined,
  config: SuiteConfig,
): WorkloadTests {
  const { values } = config;
  const { 'run.duration': durationMs, 'run.scale': scale } = values;
  rejectFlags(config, allSettings, {
    'run.workers': 'workloads run one at a time, because each already has many concurrent clients',
    'run.record': sqlOnly,
    'run.writeAnswers': sqlOnly,
    'run.allow': sqlOnly,
    'run.interleavings': sqlOnly,
    'run.keepSchemas': sqlOnly,
    'run.dataFolder': sqlOnly,
    'run.serverDataFolder': sqlOnly,
    'output.showSql': sqlOnly,
    'workload.start': sqlOnly,
    'run.scale': durationMs === undefined ? undefined : 'cannot be combined with --duration',
  });
  const unknown = suites.find((suite) => suite !== 'workloads');
  if (unknown !== undefined) throw new UsageError(`unknown suite ${unknown} for ${target.kind}; available: workloads`);
  const options = resolveClusterOptions({
    ...clusterAccess(target, config),
    seed: values['run.seed'],
    durationMs: durationMs ?? values['run.timeout'] / 2,
    operations: durationMs === undefined ? Math.max(minOperations, Math.round(nominalOperations * scale)) : undefined,
    // Default to transactional keys on a real cluster. TiDB may use that cluster, and raw writes would corrupt its
    // data.
    mode: values['workload.mode'] ?? (target.kind === 'tikv' && target.addresses !== undefined ? 'txn' : undefined),
  });
  const modes = modesOf(options);
  const selected = selectTests(
    builtInWorkloads
      .filter(({ mode, needsChangeFeed }) => modes.includes(mode) && (needsChangeFeed !== true || isFeedSafe(options)))
      .filter(({ needsSerializable }) => needsSerializable !== true || target.kind === 'tikv')
      .map((row) => ({ id: idOfWorkload(row), suite: 'workloads', title: row.title, tags: [row.mode], row })),
    { tags: values['run.tags'], withoutTags: values['run.withoutTags'], texts: values['run.tests'], ids },
  );
  return { kind: 'workloads', options, login: target.login, workloads: selected.map(({ row }) => row), scale };
}
