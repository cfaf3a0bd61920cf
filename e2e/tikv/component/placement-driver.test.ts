import { encodeBytes } from '@tikv-client/codec';
import { PdError } from '@tikv-client/errors';
import { describe, expect, test } from 'vitest';
import { Simulated, expectSuccess, expectTypedFailure } from '../hostile/simulated.js';

const timeoutMs = 4000;
const key = (text: string): Uint8Array => Buffer.from(text);

/** `host:port` of the PD leader. */
async function leaderOf(simulated: Simulated, client: Awaited<ReturnType<Simulated['client']>>): Promise<string> {
  const leader = (await simulated.run(client.pd.members())).find(({ isLeader }) => isLeader);
  return leader?.clientUrls[0]?.replace(/^https?:\/\//, '') ?? '';
}

function partition(simulated: Simulated, from: string, to: string): () => void {
  return simulated.links.partition({ from: [from], to: [to] });
}

describe('a leader of the placement driver that this client cannot reach', () => {
  test('with forwarding, its followers relay calls and timestamps; without it, calls fail at their deadline', async () => {
    const simulated = await Simulated.start({ pds: 3 });
    const near = await simulated.client({ pdClient: { forwarding: true } }, 'near');
    const far = await simulated.client({}, 'far');
    const leader = await leaderOf(simulated, near);
    const before = await simulated.run(near.pd.getTimestamp());
    const heal = [partition(simulated, 'near', leader), partition(simulated, 'far', leader)];

    const region = await simulated.timed(() => near.pd.getRegion(key('k'), { timeoutMs }));
    expectSuccess(region, timeoutMs);
    const timestamp = await simulated.timed(() => near.pd.getTimestamp({ timeoutMs }));
    expectSuccess(timestamp, timeoutMs);
    expect((timestamp.value ?? 0n) > before).toBe(true);
    expectTypedFailure(
      await simulated.timed(() => far.pd.getRegion(key('k'), { timeoutMs })),
      timeoutMs,
      'DEADLINE_EXCEEDED',
    );

    for (const end of heal) end();
    for (const client of [near, far]) {
      expectSuccess(await simulated.timed(() => client.pd.getTimestamp({ timeoutMs })), timeoutMs);
      expect(await leaderOf(simulated, client)).toBe(leader);
    }
  });
});

describe('followers of the placement driver', () => {
  test('serve region queries, and the leader serves those that they cannot', async () => {
    const simulated = await Simulated.start({ pds: 3, regions: 4 });
    const client = await simulated.client({ pdClient: { followerReads: true } }, 'client');
    const leader = await leaderOf(simulated, client);
    const query = async (): Promise<unknown[]> => {
      const outcomes = [];
      for (let i = 0; i < 6; i += 1) {
        outcomes.push((await simulated.timed(() => client.pd.getRegion(key('k'), { timeoutMs }))).value?.meta.id);
      }
      return outcomes;
    };
    const [id] = await query();
    expect(id).toBeTypeOf('bigint');
    // Two of three queries do not need the leader.
    const heal = partition(simulated, 'client', leader);
    const first = await simulated.timed(() => client.pd.getRegion(key('k'), { timeoutMs }));
    const second = await simulated.timed(() => client.pd.getRegion(key('k'), { timeoutMs }));
    expect([first, second].some(({ value, tookMs }) => value?.meta.id === id && tookMs < 100)).toBe(true);
    heal();
    for (const url of (await simulated.run(client.pd.members())).filter(({ isLeader }) => !isLeader)) {
      partition(simulated, 'client', url.clientUrls[0]?.replace(/^https?:\/\//, '') ?? '');
    }
    expect(await query()).toEqual(Array(6).fill(id));
  });
});

describe('operations of the placement driver', () => {
  test.each(['v1', 'v2'] as const)('does not split encoded regions at an unencoded key: API %s', async (apiVersion) => {
    const simulated = await Simulated.start({ stores: 1, apiVersion });
    const client = await simulated.client({ apiVersion });
    if (apiVersion === 'v1') await simulated.run(client.runTransaction(async (txn) => txn.put('a', '1')));
    const before = simulated.cluster.regions().length;
    const encoded = encodeBytes(key('xg'));
    for (const wrong of [key('g'), Buffer.concat([encoded, key('g')]), 'g' as never]) {
      await expect(client.pd.operations.split([encoded, wrong])).rejects.toThrow(/^keys\[1].*admin\.splitRegions/);
    }
    await simulated.run(client.pd.operations.split([encoded]));
    expect(simulated.cluster.regions()).toHaveLength(before + 1);
  });

  test('splits and scatters regions, and reports the results', async () => {
    const simulated = await Simulated.start({ regions: 1 });
    const client = await simulated.client();
    const { operations } = client.pd;
    const split = await simulated.run(operations.split([key('g'), key('p')]));
    expect([split.regionIds.length, split.finishedPercent]).toEqual([2, 100]);
    expect(simulated.cluster.regions()).toHaveLength(3);
    expect(await simulated.run(operations.scatter(split.regionIds, 'table-7'))).toEqual([]);
    for (const unknown of [[999n], [998n, 999n]]) {
      expect(await simulated.run(operations.scatter(unknown))).toEqual(unknown);
    }
    // Keys that were already boundaries do not count as finished.
    expect(await simulated.run(operations.split([key('g')]))).toEqual({ regionIds: [], finishedPercent: 0 });
    expect(await simulated.run(operations.operator(split.regionIds[0] ?? 0n))).toMatchObject({
      description: 'scatter-region',
      status: 'success',
    });
    expect(await simulated.run(operations.operator(999n))).toBeUndefined();
  });

  test('barriers keep old versions, for one keyspace or everywhere', async () => {
    const simulated = await Simulated.start();
    const { pd } = await simulated.client();
    const now = await simulated.run(pd.getTimestamp());
    const { gcBarriers } = pd;
    await simulated.run(gcBarriers.set({ id: 'backup', timestamp: now }));
    await simulated.run(gcBarriers.set({ id: 'audit', timestamp: now + 1n, ttlSeconds: 60n }, { everywhere: true }));
    expect(await simulated.run(gcBarriers.list())).toEqual([{ id: 'backup', timestamp: now, ttlSeconds: undefined }]);
    expect(await simulated.run(gcBarriers.list({ everywhere: true }))).toMatchObject([{ id: 'audit' }]);
    const target = await simulated.run(pd.getTimestamps(10)).then((issued) => issued.at(-1) ?? 0n);
    const held = await simulated.run(pd.advanceTxnSafePoint(target));
    expect([held.newTxnSafePoint, held.blockerDescription]).toEqual([now, expect.stringContaining('backup')]);
    expect(await simulated.run(gcBarriers.remove('backup'))).toMatchObject({ id: 'backup', timestamp: now });
    expect(await simulated.run(gcBarriers.remove('backup'))).toBeUndefined();
    await simulated.clock.advance(61_000);
    expect((await simulated.run(pd.advanceTxnSafePoint(target))).newTxnSafePoint).toBe(target);
  });

  test('external and minimum timestamps', async () => {
    const simulated = await Simulated.start();
    const { pd } = await simulated.client();
    const before = await simulated.run(pd.getTimestamp());
    expect((await simulated.run(pd.getMinTimestamp())) > before).toBe(true);
    await simulated.run(pd.setExternalTimestamp(before));
    expect(await simulated.run(pd.getExternalTimestamp())).toBe(before);
    const back = simulated.run(pd.setExternalTimestamp(before - 1n)).catch((error: unknown) => error);
    expect(await back).toBeInstanceOf(PdError);
  });

  test('keyspaces can be looked up by name or id, listed and disabled', async () => {
    const simulated = await Simulated.start({ apiVersion: 2 });
    await create(simulated, 'shop');
    const { pd } = await simulated.client({ apiVersion: 'v2' });
    const shop = await simulated.run(pd.keyspaces.byName('shop'));
    const id = shop?.id ?? 0;
    expect(await simulated.run(pd.keyspaces.byId(id))).toMatchObject({ name: 'shop', state: 'ENABLED' });
    expect((await simulated.run(pd.keyspaces.list())).map(({ name }) => name)).toEqual(['DEFAULT', 'shop']);
    expect(await simulated.run(pd.keyspaces.setState(id, 'DISABLED'))).toMatchObject({
      name: 'shop',
      state: 'DISABLED',
    });
    expect(await simulated.run(pd.keyspaces.byId(4711))).toBeUndefined();
  });
});

async function create(simulated: Simulated, name: string): Promise<void> {
  const [pd = ''] = simulated.cluster.pdEndpoints;
  const body = Buffer.from(JSON.stringify({ name }));
  await simulated.run(simulated.network.http(pd, { method: 'POST', url: '/pd/api/v2/keyspaces', body }));
}
