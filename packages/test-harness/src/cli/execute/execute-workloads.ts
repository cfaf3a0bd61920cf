import { systemClock } from '@tikv-client/runtime';
import { describeBuild, watchHealth } from '@tikv-client/sql-session/internal';
import { describeError } from '../../config/error-text.js';
import { announcement } from '../../report/announcement.js';
import { describeHealth } from '../../report/health.js';
import { workloadLine } from '../../report/progress-line.js';
import { measureSqlWorkload } from '../../run/measure-sql-workload.js';
import type { WorkloadProgress } from '../../run/measure-workload.js';
import { demoResult } from '../../run/result.js';
import type { WorkloadResult } from '../../run/result.js';
import { runDemo } from '../../run/run-demo.js';
import type { CliIo } from '../io.js';
import type { CommandOutcome } from '../outcome.js';
import type { ClusterWorkloadsPlan, SqlWorkloadPlan } from '../plan/plan.js';
import { openSqlTarget } from './open-sql-target.js';
import { openTarget, withDetectedApiVersion } from './open-target.js';
import { WorkloadProgressDisplay } from './workload-progress.js';

/** Runs workloads one after another on a TiKV or etcd cluster. */
export async function executeClusterWorkloads(
  { options: given, login, announces, replay }: ClusterWorkloadsPlan,
  io: CliIo,
): Promise<CommandOutcome> {
  // `announces` is set only by `demo`, the one command whose choice of workloads depends on the API version.
  const options = announces ? await withDetectedApiVersion(given, io.log) : given;
  if (announces) io.print(`${announcement(options)}\n`);
  const stream = announces ? io.stdout : io.progress;
  const progress = stream && new WorkloadProgressDisplay(stream);
  try {
    const result = await runDemo(options, {
      clock: systemClock,
      openTarget: (resolved) => openTarget(resolved, { logger: io.log, login }),
      runEtcd: async (...args) => (await import('../../run/measure-etcd-cluster.js')).measureEtcdCluster(...args),
      signal: io.signal,
      logger: io.log,
      replay,
      onProgress: (state) => progress?.update(state),
      onStep: (step) => progress?.step(step),
      onWorkload(workload) {
        progress?.clear();
        if (announces) io.print(workloadLine(workload));
      },
    });
    progress?.clear();
    if (announces) io.print('');
    return { kind: 'workloads', result };
  } finally {
    progress?.stop();
  }
}

/** Runs one workload on a SQL server. */
export async function executeSqlWorkload(
  { target, name, workload, limits, options, replay }: SqlWorkloadPlan,
  io: CliIo,
): Promise<CommandOutcome> {
  const { clients, seed, faultNames } = options;
  await using opened = await openSqlTarget(target, faultNames, io);
  const { server, faults } = opened.injection;
  const build = await describeBuild(opened.server);
  const health = watchHealth(server, { logger: io.log });
  const progress = io.progress && new WorkloadProgressDisplay(io.progress);
  const start = systemClock.monotonic();
  const workloads: WorkloadResult[] = [];
  let failure: string | undefined;
  try {
    const onProgress = (state: WorkloadProgress): void => progress?.update(state);
    const deps = { clock: systemClock, signal: io.signal, logger: io.log, onProgress };
    workloads.push(await measureSqlWorkload(server, workload, limits, { ...options, faults }, deps));
  } catch (error) {
    if (!io.signal.aborted) failure = describeError(error);
  } finally {
    progress?.stop();
  }
  const findings = describeHealth(await health.stop()).join('\n');
  const result = demoResult({
    interrupted: io.signal.aborted,
    target: `${opened.server.address} (${build})`,
    seed,
    settings: { workload: name, clients, faults: faultNames, ...limits },
    replay,
    failure,
    seconds: (systemClock.monotonic() - start) / 1000,
    workloads,
  });
  return { kind: 'workloads', result, findings };
}
