import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { buildGoTool } from '../../measure/go-build.js';
import { residentBytesOf } from '../../measure/proc.js';
import { pinned } from '../../measure/processes.js';
import { say } from '../../measure/tables.js';
import type { Measurement } from '../../measure/window.js';
import { startCpuMeter } from './clusters.js';
import type { Cluster } from './clusters.js';
import type { ToolLoad, Width } from './loads.js';
import { readToolReport } from './tool-report.js';

/** Builds etcd's benchmark tool and returns its path. Go must be installed. */
export function buildTool(): string {
  return buildGoTool('go-etcd', 'go.etcd.io/etcd/v3/tools/benchmark')!;
}

/** Runs etcd's benchmark tool with `total` requests, and returns their cost on the servers. */
export async function runTool(
  tool: string,
  cluster: Cluster,
  { clients, connections }: Width,
  total: number,
  { request, writes, watchersPerKey }: ToolLoad,
): Promise<Measurement> {
  const { name, endpoints, pids } = cluster;
  const flags = [`--endpoints=${endpoints.join(',')}`, `--conns=${connections}`, `--clients=${clients}`, '--precise'];
  const count = watchersPerKey === undefined ? `--total=${total}` : `--put-total=${total}`;
  const [program = tool, ...args] = pinned([tool, ...flags, ...request, count], 0);
  const commitsBefore = await cluster.countCommits();
  const cpuUsed = startCpuMeter(cluster);
  // Run asynchronously so that the servers' logs keep being read. A server blocks when its log pipe is full.
  const { stdout } = await promisify(execFile)(program, args, { maxBuffer: 64 << 20 });
  const cpu = cpuUsed();
  const serverBytes = pids.reduce((sum, pid) => sum + residentBytesOf(pid), 0);
  const commits = (await cluster.countCommits()).map((after, at) => after - commitsBefore[at]!);
  const { failures, ...figures } = readToolReport(stdout);
  for (const failure of failures) say(`${name}: ${failure.count} of ${total} calls failed: ${failure.reason}`);
  const requests = failures.reduce((left, failure) => left - failure.count, total);
  return {
    ...figures,
    ...cpu,
    operations: requests * (watchersPerKey ?? 1),
    cpuMicros: 0,
    serverBytes,
    packed: writes ? requests / Math.max(...commits) : undefined,
  };
}
