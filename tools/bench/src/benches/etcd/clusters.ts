import { dirname } from 'node:path';
import { EtcdServers } from '../../../../peers/src/etcd/etcd-servers.js';
import type { EtcdProgram } from '../../../../peers/src/etcd/etcd-servers.js';
import { engineNames, ourProgram } from '../../../../peers/src/etcd/our-program.js';
import { buildEtcd } from '../../../../peers/src/runner/toolchains.js';
import { cpuMicrosOf } from '../../measure/proc.js';
import { pinned } from '../../measure/processes.js';
import type { Measurement } from '../../measure/window.js';

/** The running servers of one implementation under comparison. */
export interface Cluster {
  readonly name: string;
  /** The `host:port` addresses that clients call. */
  readonly endpoints: readonly string[];
  /** Set if `endpoints` require mutual TLS: the folder with `ca.crt`, `root.crt` and `root.key`. */
  readonly certificates?: string | undefined;
  /** The processes behind `endpoints`. Their CPU time is reported as the server's. */
  readonly pids: readonly number[];
  /** Processes that clients do not call. Their CPU time is reported separately. */
  readonly sequencerPid?: number | undefined;
  readonly tikvPid?: number | undefined;
  /** Returns the number of WAL syncs or TiKV commits so far, for each server that makes them. */
  countCommits(): Promise<number[]>;
  stop(): Promise<void>;
}

/** etcd, then `etcd-raft` with each of the engines. */
export function programs(engines: readonly (typeof engineNames)[number][] = engineNames): readonly EtcdProgram[] {
  return [
    { name: 'etcd', command: [buildEtcd().etcd] },
    ...engines.map((engine) => ({ name: `etcd-raft, ${engine}`, command: ourProgram(engine).command })),
  ];
}

/** Starts a cluster of etcd or `etcd-raft`, with all members pinned to the CPU core that is reserved for servers. */
export async function startMembers(
  { name, command }: EtcdProgram,
  members: number,
  { mutualTls = false } = {},
): Promise<Cluster> {
  const [program = name, ...args] = pinned(command, 1);
  const servers = await EtcdServers.start({ name, command: [program, ...args] }, members, { mutualTls });
  const { endpoints, pids } = servers;
  const syncs = (endpoint: string): Promise<number> =>
    readMetric(endpoint, 'etcd_disk_wal_fsync_duration_seconds_count');
  const secure = endpoints.map((endpoint) => servers.secure(endpoint));
  return {
    name,
    endpoints: mutualTls ? secure.map(({ url }) => new URL(url).host) : endpoints,
    certificates: mutualTls ? dirname(secure[0]!.authority) : undefined,
    pids,
    countCommits: () => Promise.all(endpoints.map(syncs)),
    stop: () => servers.stop(),
  };
}

/** Returns the value of a metric without labels, or NaN if the server lacks it. */
export async function readMetric(endpoint: string, name: string): Promise<number> {
  const metrics = await (await fetch(`http://${endpoint}/metrics`)).text();
  return Number(new RegExp(`^${name} (\\S+)`, 'm').exec(metrics)?.[1]);
}

type ClusterCpu = Pick<Measurement, 'serverCpuMicros' | 'sequencerCpuMicros' | 'tikvCpuMicros'>;

/** Returns a function that reports the CPU time of a cluster's processes since this call. */
export function startCpuMeter({ pids, sequencerPid, tikvPid }: Cluster): () => ClusterCpu {
  const since = (pid: number): (() => number) => {
    const before = cpuMicrosOf(pid);
    return () => cpuMicrosOf(pid) - before;
  };
  const servers = pids.map(since);
  const [sequencer, tikv] = [sequencerPid, tikvPid].map((pid) => (pid === undefined ? undefined : since(pid)));
  return () => ({
    serverCpuMicros: servers.reduce((sum, used) => sum + used(), 0),
    sequencerCpuMicros: sequencer?.(),
    tikvCpuMicros: tikv?.(),
  });
}
