// Load with etcd3's API, from the package that the first argument names. See `runEtcdClientLoad` for the others.
import { runEtcdClientLoad } from '../measure/etcd-client-load.js';

const [name] = process.argv.splice(2, 1);
const { Etcd3 } = name === 'etcd3' ? await import('etcd3') : await import('@tikv-client/etcd3');

await runEtcdClientLoad((hosts) => {
  const client = new Etcd3({ hosts });
  return {
    get: (key) => client.get(key).buffer(),
    put: (key, value) => client.put(key).value(value).exec(),
    watch: async (key, onEvent) => (await client.watch().key(key).create()).on('put', onEvent),
  };
});
