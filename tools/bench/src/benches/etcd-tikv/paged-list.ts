import type { EtcdClient } from '@tikv-client/etcd-client';
import type { Contender } from '../../measure/rounds.js';
import { startCpuMeter } from '../etcd/clusters.js';
import type { Cluster } from '../etcd/clusters.js';

/** The default page size of `kubectl` and client-go. */
export const pageKeys = 500;
export const listSizes = [10_000, 100_000] as const;

/** The range that contains all keys that `nameOf` generates. */
const [start, end] = ['bench/', 'bench0'];

/**
 * Lists `size` keys repeatedly for `seconds`, and at least once. Each key counts as one operation, and latencies are
 * per page.
 */
export function listContender(cluster: Cluster, client: EtcdClient, size: number, seconds: number): Contender {
  return {
    name: cluster.name,
    async measure() {
      const latencies: number[] = [];
      const cpuUsed = startCpuMeter(cluster);
      const begin = performance.now();
      let operations = 0;
      do {
        latencies.push(...(await list(client, size)));
        operations += size;
      } while (performance.now() - begin < seconds * 1000);
      const elapsed = (performance.now() - begin) / 1000;
      latencies.sort((a, b) => a - b);
      const [p50 = 0, p99 = 0] = [0.5, 0.99].map((share) => latencies[Math.floor(share * latencies.length)]);
      return { ...cpuUsed(), operations, seconds: elapsed, cpuMicros: 0, p50, p99 };
    },
  };
}

/**
 * Lists all keys at the revision of the first page, checks every count, and returns each page's latency in
 * microseconds.
 */
async function list(client: EtcdClient, size: number): Promise<number[]> {
  const latencies: number[] = [];
  let from: string | Uint8Array = start;
  let revision: bigint | undefined;
  for (let left = size; left > 0;) {
    const begin = performance.now();
    const page = await client.range({ start: from, end }, { limit: pageKeys, revision });
    latencies.push((performance.now() - begin) * 1000);
    if (page.count !== BigInt(left) || page.kvs.length !== Math.min(left, pageKeys)) {
      throw new Error(`a page has ${page.kvs.length} keys and a count of ${page.count}, with ${left} keys left`);
    }
    // Advance the revision, as other writers would. Later pages then read a past revision, and no two lists read the
    // same revision.
    if (revision === undefined) await client.put('other', '');
    revision ??= page.revision;
    left -= page.kvs.length;
    from = Buffer.concat([page.kvs.at(-1)!.key, Buffer.of(0)]);
  }
  return latencies;
}
