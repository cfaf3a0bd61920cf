import { createEtcdClient, operation } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { expect, onTestFinished, test } from 'vitest';

// Compactions are paced by the time that they take, so this needs a real clock.
test('a backup right after a compaction has none of the compacted records', async () => {
  const cluster = await createEtcdCluster({ members: 1 });
  const client = createEtcdClient({ endpoints: cluster.endpoints, timeoutMs: 30_000 });
  onTestFinished(async () => {
    client.close();
    await cluster.close();
  });
  const puts = Array.from({ length: 100 }, (_, at) => operation.put(`key/${at}`, 'v'.repeat(100)));
  let revision = 0n;
  for (let round = 0; round < 100; round += 1) ({ revision } = await client.txn({ success: puts }));
  await client.compact(revision);
  let bytes = 0;
  for await (const chunk of client.maintenance.snapshot()) bytes += chunk.length;
  expect(bytes).toBeLessThan(100_000);
});
