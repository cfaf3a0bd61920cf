// A user's program: both clients against both servers, over real sockets. `npm run check all` runs it in projects that
// installed the packages, as ESM and as CommonJS, and the `node-versions` peer runs it on Bun and Deno.
import { deepStrictEqual, ok, rejects, strictEqual } from 'node:assert';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { ClosedError as EtcdClosedError, compare, createEtcdClient, operation } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { ClosedError, WriteConflictError, createTikvClient, json } from 'tikv-client';

async function useTikv(): Promise<void> {
  const cluster = await createEmbeddedCluster();
  const client = await createTikvClient({ pd: cluster.pdEndpoints });
  try {
    await client.runTransaction(async (txn) => txn.prefix('user/', json()).put('ada', { born: 1815 }));
    deepStrictEqual(await (await client.snapshot()).prefix('user/', json()).get('ada'), { born: 1815 });

    const [first, second] = [await client.begin(), await client.begin()];
    first.put('seat', 'first');
    second.put('seat', 'second');
    await first.commit();
    await rejects(second.commit(), WriteConflictError);
  } finally {
    await client.close();
    await cluster.close();
  }
}

async function useEtcd(): Promise<void> {
  const cluster = await createEtcdCluster({ members: 3 });
  const etcd = createEtcdClient({ endpoints: cluster.endpoints });
  try {
    const { revision } = await etcd.put('color', 'blue');
    strictEqual((await etcd.get('color'))?.text, 'blue');
    const { succeeded } = await etcd.txn({
      compare: [compare.absent('seat')],
      success: [operation.put('seat', 'Ada')],
    });
    ok(succeeded);
    for await (const { events } of await etcd.watch('seat', { from: revision })) {
      strictEqual(events[0]?.kv.text, 'Ada');
      break;
    }
  } finally {
    etcd.close();
    await cluster.close();
  }
  strictEqual(EtcdClosedError, ClosedError);
  await rejects(etcd.get('color'), ClosedError);
}

void useTikv()
  .then(useEtcd)
  .then(() => console.log('used everything'));
