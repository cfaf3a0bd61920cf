import { describeSeed, runSeed } from '@tikv-client/simulator';
import { expect, test } from 'vitest';
import { measureEtcdCluster } from '../src/run/measure-etcd-cluster.js';

test("the etcd workload's invariants hold while the leader is killed and partitioned", async () => {
  const seeded = await runSeed(3, {
    name: 'etcd part',
    async run({ clock, network: transport }) {
      const deps = {
        clock,
        transport,
        pauseMs: 200,
        signal: new AbortController().signal,
        onProgress: () => undefined,
      };
      const { invariants, faults, operations } = await measureEtcdCluster({ durationMs: 8_000 }, { seed: 3 }, deps);
      expect(invariants.filter(({ result }) => result !== 'held')).toEqual([]);
      expect(invariants).toHaveLength(5);
      expect(faults.map(({ what }) => what)).toEqual(['the leader is killed', 'the leader is partitioned']);
      expect(operations).toBeGreaterThan(200);
    },
  });
  if (!seeded.ok) expect.fail(describeSeed(seeded));
});
