// A user's program that runs the servers, with the features that load code on first use. `npm run check all` bundles it with
// the command in docs/installing.md, and runs the bundle.
import { strictEqual } from 'node:assert';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createEtcdClient } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { createEtcdFrontEnd } from '@tikv-client/etcd-tikv';

async function use(server, tls) {
  const etcd = createEtcdClient({ endpoints: server.endpoints, tls });
  await etcd.auth.addUser('ada', 'secret');
  await etcd.put('color', 'blue');
  strictEqual((await etcd.get('color')).text, 'blue');
  etcd.close();
  await server.close();
}

const etcdCluster = await createEtcdCluster({ tls: true });
await use(etcdCluster, etcdCluster.clientTls);

const tikvCluster = await createEmbeddedCluster();
const frontEnd = await createEtcdFrontEnd({ tikv: { pd: tikvCluster.pdEndpoints } });
await frontEnd.ready();
await use(frontEnd);
await tikvCluster.close();
console.log('used the servers');
