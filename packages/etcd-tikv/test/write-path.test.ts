import { kvMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import type { EtcdFrontEndSeams } from '../src/index.js';
import { bytes, World } from './world.js';

test.each([
  ['one region', [], 2],
  ['several regions', ['etcd/default/k'], 5],
])('writes that follow each other in a store of %s take few round trips', (_, splits, roundTrips) =>
  World.run(async (world) => {
    await (await world.tikv()).admin.splitRegions(splits);
    const a = await world.start('a');
    for (const value of ['1', '2']) await a.put('k', value);
    // On the simulated clock, only these delays take time.
    world.policy = (from, to) => ({ delayMs: from === 'a' && /^(pd|store)/.test(to) ? 1 : 0 });
    await a.put('k', '3');
    const startedAt = world.clock.monotonic();
    for (let at = 0; at < 20; at += 1) await a.put(`k${at}`, 'v');
    expect(Math.round((world.clock.monotonic() - startedAt) / 20)).toBe(roundTrips);
  }),
);

test('a replaced sequencer does not acknowledge a delete as a no-op based on a stale transaction that it opened in advance', () =>
  World.run(async (world) => {
    // Its check of the owner never returns, and its timeouts are long, so only the batch can notice the takeover.
    const tikv: NonNullable<EtcdFrontEndSeams['tikv']> = (client) => ({
      begin: (options) => client.begin(options),
      async snapshot(options) {
        const snapshot = await client.snapshot(options);
        const get = snapshot.get.bind(snapshot);
        snapshot.get = (key, limits) =>
          Buffer.from(key as Uint8Array).toString() === 'etcd/default/O'
            ? new Promise(() => undefined)
            : get(key, limits);
        return snapshot;
      },
    });
    const a = await world.start('a', { services: { electionTimeoutMs: 20_000 } }, { seams: { tikv } });
    await a.put('other', 'v');
    const heal = world.stall((from, to) => from === 'b' && to === 'a:2380');
    const b = await world.start('b');
    await b.put('k', 'v');
    heal();
    expect((await a.call(kvMethods.DeleteRange, { key: bytes('k') })).deleted).toBe(1n);
  }));
