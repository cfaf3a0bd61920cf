import { setTimeout as sleep } from 'node:timers/promises';
import type { ServerName } from '../../measure/settings.js';
import { figure, ratio } from '../../measure/tables.js';
import type { TextTable } from '../../measure/tables.js';
import { startCpuMeter } from '../etcd/clusters.js';
import type { Cluster } from '../etcd/clusters.js';
import { startServer } from './start-server.js';

/** V8 collects the garbage of a start about 8 s later. */
const settleMs = 12_000;

/** Measures the CPU of empty clusters without clients. They need so little that they all run at the same time. */
export async function measureIdle(servers: readonly ServerName[], seconds: number): Promise<TextTable> {
  const clusters: Cluster[] = [];
  try {
    for (const server of servers) clusters.push(await startServer(server));
    await sleep(settleMs);
    const meters = clusters.map(startCpuMeter);
    await sleep(1000 * seconds);
    const used = meters.map((meter) => meter().serverCpuMicros / 1000 / seconds);
    const etcd = used[servers.indexOf('etcd')];
    return {
      head: ['idle', 'CPU\nms/s', 'CPU\nof etcd'],
      rows: clusters.map(({ name }, at) => [
        name,
        figure(used[at], 1),
        etcd === undefined ? '-' : ratio(used[at]!, etcd),
      ]),
    };
  } finally {
    for (const cluster of clusters) await cluster.stop();
  }
}
