// Load with the npm client etcd3. See `runEtcdClientLoad` for the arguments.
import { Etcd3 } from 'etcd3';
import { runEtcdClientLoad } from '../measure/etcd-client-load.js';

await runEtcdClientLoad((hosts) => {
  const client = new Etcd3({ hosts });
  return {
    get: (key) => client.get(key).buffer(),
    put: (key, value) => client.put(key).value(value).exec(),
    watch: async (key, onEvent) => (await client.watch().key(key).create()).on('put', onEvent),
  };
});
