import { kvMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { afterEach, expect, test } from 'vitest';
import { everyEngine, needEngine } from '../../../etcd-server/test/engines.js';
import { ServedCluster } from './clients.js';

let served: ServedCluster | undefined;

afterEach(async () => {
  await served?.close();
});

test.for(everyEngine)(
  'members have equal hashes on %s after deletes, a compaction and a snapshot transfer',
  async (engine, context) => {
    needEngine(engine, context);
    served = await ServedCluster.start({ members: 3, engine, snapshotCount: 50, snapshotCatchUpEntries: 5 });
    const { cluster } = served;
    const away = cluster.members.findIndex(({ name }) => name !== cluster.leader?.name);
    const name = cluster.members[away]!.name;
    for (let count = 0; count < 20; count += 1) await served.run(served.put(0, `k${count % 7}`, String(count)));
    await served.run(cluster.killMember(name));
    const through = (away + 1) % 3;
    for (let count = 0; count < 120; count += 1) await served.run(served.put(through, `k${count % 7}`, String(count)));
    const { header } = await served.run(served.delete(through, 'k3'));
    await served.run(served.call(through, kvMethods.Compact, { revision: header!.revision, physical: true }));
    await served.run(served.put(through, 'k1', 'after'));
    await served.run(cluster.startMember(name));
    await served.run(served.put(away, 'k2', 'everywhere'));
    const hashes = new Set<string>();
    for (let member = 0; member < 3; member += 1) {
      // A linearizable read brings the member up to date first.
      await served.run(served.call(member, kvMethods.Range, { key: Buffer.from('k1') }));
      const { hash, hashRevision } = await served.run(served.call(member, maintenanceMethods.HashKV, {}));
      hashes.add(`${hash} at ${hashRevision}`);
    }
    expect([...hashes]).toHaveLength(1);
  },
);
