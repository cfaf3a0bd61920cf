// Old versions stay until the GC safe point passes them. Without TiDB, start a collector in each of your processes.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient } from 'tikv-client';

export async function main(print: (line: string) => void): Promise<void> {
  await using cluster = await createEmbeddedCluster({ stores: 3 });
  await using client = await createTikvClient({ pd: cluster.pdEndpoints });
  for (const price of ['10', '12', '11']) {
    await client.runTransaction(async (txn) => {
      txn.put('price', price);
    });
  }
  const written = await client.pd.getTimestamp();
  const versions = async (): Promise<number> => (await client.txn.history('price')).versions.length;
  print(`versions of the price: ${await versions()}`);

  // A real program keeps the defaults. These times let the example finish in a second.
  await new Promise<void>((resolve, reject) => {
    client
      .startGarbageCollector({
        retentionMs: 1000,
        intervalMs: 100,
        graceMs: 0,
        onCollected: ({ safePoint }) => safePoint > written && resolve(),
        onError: reject,
      })
      .catch(reject);
  });

  // Stores drop the old versions as they compact. This forces a compaction now.
  await client.admin.compact();
  print(`versions after that: ${await versions()}`);
}
