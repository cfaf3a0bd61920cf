import { SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { startEtcd } from './start-etcd.js';

const seeds = process.env['TEST_SOAK'] === '1' ? [1, 2] : [1];

test.each(seeds)(
  'no lease expires before its owner is notified, whichever members fall silent (seed %i)',
  async (seed) => {
    const random = new SeededRandom(seed);
    const etcd = await startEtcd(3);
    const { clock, cluster } = etcd;
    const observer = etcd.client({}, 'observer');
    const owner = etcd.client({}, 'owner');
    const leases = new Map<string, AbortSignal>();
    const deletions = await etcd.run(observer.watch({ prefix: 'l/' }, { only: 'delete' }));
    for (let i = 0; i < 6; i++) {
      const lease = await etcd.run(owner.leases.grant(2 + (i % 3)));
      await etcd.run(owner.put(`l/${i}`, '', { lease: lease.id }));
      leases.set(`l/${i}`, lease.lost);
    }
    const early: string[] = [];
    let gone = 0;
    const observing = (async () => {
      for await (const { events } of deletions) {
        for (const { kv } of events) {
          gone += 1;
          if (leases.get(kv.keyText)?.aborted !== true) early.push(kv.keyText);
        }
      }
    })();
    for (let round = 0; round < 12; round++) {
      etcd.cutOff({ host: 'owner', members: cluster.endpoints.filter(() => random.below(3) > 0) });
      await etcd.run(clock.sleep(random.below(2_000)));
    }
    // This partition is permanent, so every lease must expire.
    etcd.cutOff({ host: 'owner' });
    await etcd.run(clock.sleep(10_000));
    expect([early, gone]).toEqual([[], leases.size]);
    deletions.close();
    await etcd.run(observing);
    await etcd.close();
  },
);
