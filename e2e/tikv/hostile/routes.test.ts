import { createTikvClient } from 'tikv-client';
import type { RpcCall } from 'tikv-client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Simulated, expectSuccess, expectTypedFailure, textOf } from './simulated.js';

const timeoutMs = 5000;

describe('a leader that this client cannot reach, and the other stores can', () => {
  test('with forwarding, calls go through the other stores; without it, they fail at their deadline', async () => {
    const simulated = await Simulated.start({ regions: 1 });
    const { cluster, links } = simulated;
    const forwarding = await simulated.client({ forwarding: true }, 'near');
    const plain = await simulated.client({}, 'far');
    await simulated.run(forwarding.raw.put('k', '1'));
    await simulated.run(plain.raw.put('k', '2'));
    const leader = cluster.stores.find(({ id }) => id === cluster.regions()[0]?.leaderStoreId);
    if (leader === undefined) throw new Error('no leader');
    const heal = links.partition({ from: ['near', 'far'], to: [leader.address] });

    expectSuccess(await simulated.timed(() => forwarding.raw.put('k', '3', { timeoutMs })), timeoutMs);
    const known = await simulated.timed(() => forwarding.raw.get('k', { timeoutMs }));
    expect(textOf(known.value)).toBe('3');
    // The forwarding store is now cached.
    expect(known.tookMs).toBeLessThan(100);
    const cut = await simulated.timed(() => plain.raw.get('k', { timeoutMs }));
    expectTypedFailure(cut, timeoutMs, 'DEADLINE_EXCEEDED');
    expect(cluster.regions()[0]?.leaderStoreId).toBe(leader.id);

    heal();
    expectSuccess(await simulated.timed(() => plain.raw.put('k', '4', { timeoutMs })), timeoutMs);
    expect(textOf((await simulated.timed(() => forwarding.raw.get('k', { timeoutMs }))).value)).toBe('4');
  });
});

describe('raw reads from followers', () => {
  test('see all writes, and are served by the replica that they are sent to', async () => {
    const zones = { storeLabels: [{ zone: 'z1' }, { zone: 'z2' }, { zone: 'z3' }] };
    const simulated = await Simulated.start({ regions: 1, replicationDelay: { minMs: 2, maxMs: 12 }, ...zones });
    const { clock, network, cluster, random } = simulated;
    const seen: RpcCall[] = [];
    const tap = {
      name: 'tap',
      intercept: async (call: RpcCall, next: (call: RpcCall) => Promise<unknown>) => {
        seen.push(call);
        return next(call);
      },
    };
    const deps = { clock, transport: network.from('client'), random: random.fork('client'), interceptors: [tap] };
    const client = await simulated.run(createTikvClient({ pd: cluster.pdEndpoints }, deps));
    onTestFinished(() => client.close());
    const led = cluster.regions()[0]?.leaderStoreId;
    const zone = led === 1n ? 'z2' : 'z1';
    for (const value of ['1', '2', '3']) {
      await simulated.run(client.raw.put('k', value));
      seen.length = 0;
      const options = { replicaRead: 'follower', matchLabels: { zone } } as const;
      expect(textOf(await simulated.run(client.raw.get('k', options)))).toBe(value);
      expect((await simulated.run(client.raw.batchGet(['k'], options))).map(textOf)).toEqual([value]);
      expect((await simulated.run(client.raw.scan({}, options))).map((pair) => textOf(pair.value))).toEqual([value]);
      expect(seen.map(({ target }) => target.storeId)).toEqual(Array(3).fill(led === 1n ? 2n : 1n));
    }
  });
});
