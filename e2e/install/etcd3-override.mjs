// A user's program in a project where an override has replaced `etcd3`. Its argument is the path of `etcd-raft`'s build.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { KeyvEtcd } from '@keyv/etcd';
import etcd3, * as named from 'etcd3';
import { Watcher } from 'etcd3/lib/watch.js';

const require = createRequire(import.meta.url);
assert.equal(require('etcd3/package.json').name, '@tikv-client/etcd3');
assert.equal(etcd3, require('etcd3'));
for (const [name, exported] of Object.entries(etcd3)) assert.equal(named[name], exported, `import { ${name} }`);
for (const name of ['EtcdError', 'Lease', 'Lock']) assert.equal(etcd3[name].name, name);
assert.equal(Watcher, named.Watcher);

const { createEtcdCluster } = await import(pathToFileURL(process.argv[2]));
const cluster = await createEtcdCluster();
const store = new KeyvEtcd(cluster.endpoints[0]);
assert.ok(store.client instanceof named.Etcd3, 'the library has another copy of etcd3');
await store.set('color', 'blue');
assert.equal(await store.client.get('color').string(), 'blue');
await store.client.getRoles();
await store.disconnect();
await cluster.close();
console.log('used etcd3');
