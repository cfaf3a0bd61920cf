import { createEtcdCluster } from '../../src/index.js';

const cluster = await createEtcdCluster({ members: 3 });
console.log(cluster.endpoints); // for any etcd client: ['127.0.0.1:40121', …]

await cluster.killMember(cluster.leader!.name); // like kill -9; the others elect a new leader
cluster.partitionMember('etcd-2'); // clients still reach it, the other members do not
cluster.healMember('etcd-2');
await cluster.close();
