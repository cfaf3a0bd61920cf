import { readCounter } from '@tikv-client/etcd-server/internal';
import type { NodeStats } from '@tikv-client/raft-node';
import { Gauge } from 'prom-client';
import type { Registry } from 'prom-client';

/** Adds the statistics of the Raft node to the metrics, under etcd's names. */
export function addNodeMetrics(registry: Registry, node: NodeStats): void {
  for (const [name, help, read] of [
    ['etcd_server_slow_apply_total', 'Batches of entries that were slow to apply.', () => node.slowApplies],
    ['etcd_server_slow_read_indexes_total', 'ReadIndex requests that were retried.', () => node.slowReads],
    ['etcd_server_heartbeat_send_failures_total', 'Heartbeats that were sent late.', () => node.lateHeartbeats],
  ] as const) {
    readCounter(registry, name, help, read);
  }
  const installing: Gauge = new Gauge({
    name: 'etcd_server_snapshot_apply_in_progress_total',
    help: 'Whether the member is installing a snapshot from the leader.',
    registers: [registry],
    collect: () => installing.set(Number(node.isInstalling)),
  });
}
