import { maintenanceMethods } from '@tikv-client/etcd-proto';
import { Registry } from 'prom-client';
import { expect, test } from 'vitest';
import { World } from './world.js';

const valueOf = async (metrics: Registry, name: string): Promise<number> =>
  (await metrics.getSingleMetric(name)!.get()).values[0]!.value;

test.each([
  [undefined, Infinity],
  [2 ** 30, 2 ** 30],
])("the metrics behind etcd's space and leader alerts have healthy values with a quota of %s", (quotaBytes, reported) =>
  World.run(async (world) => {
    const metrics = new Registry();
    await world.start('a', { services: { quotaBytes } }, { metrics });
    const size = await valueOf(metrics, 'etcd_mvcc_db_total_size_in_bytes');
    expect(await valueOf(metrics, 'etcd_server_quota_backend_bytes')).toBe(reported);
    expect(size).toBeGreaterThan(0);
    expect(await valueOf(metrics, 'etcd_mvcc_db_total_size_in_use_in_bytes')).toBe(size);
    expect(await valueOf(metrics, 'etcd_server_has_leader')).toBe(1);
  }),
);

test('the metrics of the sequencer are in seconds, and only a running sequencer reports a barrier', () =>
  World.run(async (world) => {
    const [metrics, ofFollower] = [new Registry(), new Registry()];
    const a = await world.start('a', {}, { metrics });
    const b = await world.start('b', {}, { metrics: ofFollower });
    await a.put('k', 'v');
    const samplesOf = async (registry: Registry, name: string): Promise<number[]> =>
      Array.from((await registry.metrics()).matchAll(new RegExp(`^etcd_tikv_${name} (.*)`, 'gm')), ([, n]) =>
        Number(n),
      );
    const barrier = 'gc_barrier_timestamp_seconds';
    await world.until(async () => (await samplesOf(metrics, barrier)).length > 0);
    expect(Math.abs((await samplesOf(metrics, barrier))[0]! - world.clock.now() / 1000)).toBeLessThan(120);
    expect(await samplesOf(metrics, 'batch_commands_sum')).toEqual([1]);
    const [seconds] = await samplesOf(metrics, 'batch_duration_seconds_sum');
    expect([seconds! > 0, seconds! < world.clock.monotonic() / 1000]).toEqual([true, true]);
    expect(await samplesOf(ofFollower, barrier)).toEqual([]);
    await a.call(maintenanceMethods.MoveLeader, { targetID: b.frontEnd.status.memberId });
    expect(await samplesOf(metrics, barrier)).toEqual([]);
  }));

test('a new connection to the same sequencer is not a leader change', () =>
  World.run(async (world) => {
    const metrics = new Registry();
    const [a, b] = [await world.start('a'), await world.start('b', {}, { metrics })];
    const changes = (): Promise<number> => valueOf(metrics, 'etcd_server_leader_changes_seen_total');
    const { policy } = world;
    let hasDropped = false;
    world.policy = (from, to, size) => {
      if (hasDropped || from !== 'a:2380' || to !== 'b') return policy(from, to, size);
      hasDropped = true;
      return 'drop-connection';
    };
    await world.until(() => hasDropped);
    await b.put('k', 'v');
    expect(await changes()).toBe(1);
    await a.frontEnd.close();
    await b.put('k', 'v');
    expect(await changes()).toBe(2);
  }));
