import { mvccpb } from '@tikv-client/etcd-proto';
import { MemoryEstimate } from '@tikv-client/etcd-server/internal/snapshot';
import type { EtcdEnd } from './etcd-end.js';
import { keyPages } from './key-pages.js';

/** Reads all keys of a cluster, and estimates the memory of a copy. A copy has no history. */
export async function estimateMemory(source: EtcdEnd): Promise<MemoryEstimate> {
  const estimate = new MemoryEstimate();
  const leases = new Set<bigint>();
  for await (const { kvs } of keyPages(source, 0n)) {
    estimate.addRecords(kvs.map((kv) => mvccpb.KeyValue.encode(kv).finish()));
    for (const { lease } of kvs) if (lease !== 0n) leases.add(lease);
  }
  for (const id of leases) estimate.addLease(id);
  return estimate;
}
