import type { EtcdClientDeps } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import type { EtcdClusterDeps } from '@tikv-client/etcd-raft';
import { SeededRandom } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import { RunStatistics } from '@tikv-client/workloads';
import type { RunLimits } from '@tikv-client/workloads';
import { etcdFault } from '../target/etcd/etcd-faults.js';
import { EtcdWorkload } from '../workload/etcd/etcd-workload.js';
import { performFault } from './perform-fault.js';
import { logWorkload } from './log-workload.js';
import type { FaultMark, WorkloadResult } from './result.js';
import { resultOf } from './measure-workload.js';
import { etcdRow } from './selection.js';
import type { WorkloadProgress } from './measure-workload.js';

export interface RunEtcdDeps {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: WorkloadProgress) => void;
  readonly logger?: Logger | undefined;
  /** Each client's pause between calls, in milliseconds. @default 2 */
  readonly pauseMs?: number | undefined;
  /** @default gRPC on local ports */
  readonly transport?: EtcdClusterDeps['transport'] & EtcdClientDeps['transport'];
}

const defaultDurationMs = 4000;
/** The timeouts are short. With etcd's defaults, a run of a few seconds would spend half its time without a leader. */
const options = { members: 3, heartbeatMs: 50, electionMs: 500 };

/** Runs the etcd workload on three embedded members. The leader is killed once and partitioned once. */
export async function measureEtcdCluster(
  limits: RunLimits,
  { seed }: { readonly seed: number },
  { clock, signal, onProgress, logger, pauseMs = 2, transport }: RunEtcdDeps,
): Promise<WorkloadResult> {
  const random = new SeededRandom(seed).fork('etcd');
  const cluster = await createEtcdCluster(options, { clock, random, transport });
  const workload = new EtcdWorkload({ endpoints: cluster.endpoints, clock, random, signal, pauseMs, transport });
  const marks: FaultMark[] = [];
  const report = (phase: WorkloadProgress['phase'], statistics?: RunStatistics): void =>
    onProgress({
      label: `${etcdRow.mode} ${etcdRow.name}`,
      title: etcdRow.title,
      phase,
      statistics,
      limits,
      faults: marks,
    });
  try {
    report('load');
    await workload.load();
    const statistics = new RunStatistics(clock.monotonic());
    report('run', statistics);
    const over = new AbortController();
    const durationMs = limits.durationMs ?? defaultDurationMs;
    const faults = (async () => {
      for (const name of ['kill-leader', 'cut-off-leader']) {
        const fault = etcdFault(name, cluster);
        await clock.sleep(durationMs / 8, over.signal);
        const timed = { fault, durationMs: durationMs / 4 };
        await performFault(timed, { clock, signal: over.signal, startedAt: statistics.startedAt, marks, logger });
      }
    })().catch((error: unknown) => {
      if (error !== over.signal.reason) throw error;
    });
    try {
      await workload.run(limits, statistics);
    } finally {
      over.abort(new Error('the workload is over'));
      await faults;
    }
    report('verify', statistics);
    const verifyFrom = clock.monotonic();
    const invariants = await workload.verify();
    const attempts = { attempts: statistics.operations, retries: 0, regionErrors: {}, failures: {} };
    const counts = { attempts, backoffs: {}, locksResolved: 0 };
    const result = resultOf(etcdRow, statistics, counts, marks, invariants, (clock.monotonic() - verifyFrom) / 1000);
    logWorkload(result, logger);
    return result;
  } finally {
    workload.close();
    await cluster.close();
  }
}
