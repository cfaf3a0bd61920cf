// Load with etcd-client. See `runEtcdClientLoad` for the arguments.
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { Watch } from '@tikv-client/etcd-client';
import { runEtcdClientLoad } from '../measure/etcd-client-load.js';

await runEtcdClientLoad((endpoints) => {
  const client = createEtcdClient({ endpoints });
  return {
    get: (key) => client.get(key),
    put: (key, value) => client.put(key, value),
    watch: async (key, onEvent) => void consume(await client.watch(key), onEvent),
  };
});

async function consume(watch: Watch, onEvent: () => void): Promise<void> {
  for await (const { events } of watch) events.forEach(onEvent);
}
