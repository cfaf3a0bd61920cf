// Tests code that uses TiKV on a dedicated embedded cluster, with an injected fault.
import assert from 'node:assert/strict';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';

/** The code under test. */
function transfer(client: TikvClient, from: string, to: string, amount: number): Promise<void> {
  return client.runTransaction(
    async (txn) => {
      const [source = 0, target = 0] = (await txn.batchGetForUpdate([from, to])).map((value) =>
        Number(Buffer.from(value!)),
      );
      txn.put(from, String(source - amount));
      txn.put(to, String(target + amount));
    },
    { mode: 'pessimistic' },
  );
}

export async function main(print: (line: string) => void): Promise<void> {
  const cluster = await createEmbeddedCluster({ stores: 3 });
  const client = await createTikvClient({ pd: cluster.pdEndpoints });
  await client.runTransaction(async (txn) => {
    txn.put('a', '100');
    txn.put('b', '100');
  });

  // Drops the responses to the next two prewrites. Each transfer must still be applied exactly once.
  cluster.addFault({ method: 'KvPrewrite', on: 'reply', action: 'drop', times: 2 });
  await Promise.all([transfer(client, 'a', 'b', 10), transfer(client, 'b', 'a', 4)]);

  const snapshot = await client.snapshot();
  const [a, b] = await snapshot.batchGet(['a', 'b']);
  assert.deepEqual([String(Buffer.from(a!)), String(Buffer.from(b!))], ['94', '106']);
  print('94 and 106, although two responses were lost');

  await client.close();
  await cluster.close();
}
