import { createMemoryEngine } from '@tikv-client/engine';
import { engineFamilies } from '@tikv-client/etcd-server';
import { expect, test } from 'vitest';
import { ServedCluster } from './cluster/clients.js';
import { HeldWrites } from '../../etcd-server/test/held-writes.js';

test('leases are renewed, through any member, while the leader applies a write that takes longer than their TTL', async () => {
  const engines = new Map<string, HeldWrites>();
  const served = await ServedCluster.start({ members: 3 }, (member) => {
    const engine = new HeldWrites(createMemoryEngine({ families: engineFamilies }));
    engines.set(member, engine);
    return engine;
  });
  const { clock, cluster } = served;
  await served.run(cluster.transferLeader('etcd-1'));
  const ID = await served.run(served.grant(0, 5n));
  const leader = engines.get('etcd-1')!;
  leader.holds = true;
  const written = served.put(0, 'a', 'long').catch(({ message }: Error) => message);
  for (let seconds = 0; seconds < 12; seconds += 1) {
    await served.run(clock.sleep(1_000));
    expect(await served.run(served.renew(seconds % 3, ID))).toBe(5n);
  }
  expect(await served.run(written)).toBe('etcdserver: request timed out');
  leader.finish();
  expect(await served.run(served.list(0, 'a'))).toEqual(['a=long']);
  expect(await served.run(served.renew(0, ID))).toBe(5n);
  await served.close();
});
