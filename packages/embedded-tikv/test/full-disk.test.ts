import { commands, kvrpcpb, pdMethods } from '@tikv-client/kvproto';
import type { errorpb, pdpb } from '@tikv-client/kvproto';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { SimCluster, utf8 } from './sim-cluster.js';

// Stores with full disks (§7.1, row 18).

const { NotAllowedOnFull, AllowedOnAlmostFull, AllowedOnAlreadyFull } = kvrpcpb.DiskFullOpt;

let sim: SimCluster;
let leader: bigint;
let followers: readonly [bigint, bigint];
beforeEach(async () => {
  sim = await SimCluster.start();
  const region = sim.region('k');
  leader = region.leaderStoreId ?? 0n;
  const [one = 0n, other = 0n] = region.storeIds.filter((id) => id !== leader);
  followers = [one, other];
});
afterEach(() => sim.close());

type Outcome = errorpb.Error | undefined;
let startVersion = 10n;

/** Write commands that return the region error from the current leader of `k`. */
const writes = {
  async prewrite(diskFullOpt: kvrpcpb.DiskFullOpt = NotAllowedOnFull): Promise<Outcome> {
    startVersion += 10n;
    const mutations = [{ op: kvrpcpb.Op.Put, key: utf8('k'), value: utf8('v') }];
    const request = { mutations, primaryLock: utf8('k'), startVersion, lockTtl: 3000n };
    const context = sim.context('k', undefined, { diskFullOpt });
    const reply = await sim.call(commands.KvPrewrite, context.peer?.storeId ?? 0n, { context, ...request });
    expect(reply.errors).toEqual([]);
    return reply.regionError;
  },
  async commit(): Promise<Outcome> {
    const context = sim.context('k');
    const request = { context, keys: [utf8('k')], startVersion, commitVersion: startVersion + 1n };
    const reply = await sim.call(commands.KvCommit, context.peer?.storeId ?? 0n, request);
    expect(reply.error).toBeUndefined();
    return reply.regionError;
  },
  async flush(diskFullOpt: kvrpcpb.DiskFullOpt = NotAllowedOnFull): Promise<Outcome> {
    startVersion += 10n;
    const mutations = [{ op: kvrpcpb.Op.Put, key: utf8('f'), value: utf8('v') }];
    const request = { mutations, primaryKey: utf8('f'), startTs: startVersion, generation: 1n, lockTtl: 1n };
    const context = sim.context('k', undefined, { diskFullOpt });
    return (await sim.call(commands.KvFlush, context.peer?.storeId ?? 0n, { context, ...request })).regionError;
  },
  rawPut: async (): Promise<Outcome> => (await sim.put('raw', 'v')).regionError,
};

function fill(usage: 'normal' | 'almostFull' | 'alreadyFull', ...ids: readonly bigint[]): void {
  for (const id of ids) sim.cluster.setStoreDisk(id, usage);
}

describe('all stores are almost full', () => {
  test('new transactions are rejected unless they allow an almost full disk; commits, rollbacks and raw writes pass', async () => {
    expect(await writes.prewrite()).toBeUndefined();
    fill('almostFull', leader, ...followers);
    expect(await writes.commit()).toBeUndefined();
    expect(await writes.rawPut()).toBeUndefined();
    const reason = 'propose failed: tikv disk full, cmd diskFullOpt=NotAllowedOnFull, leader diskUsage=AlmostFull';
    expect(await writes.prewrite()).toEqual(
      expect.objectContaining({
        message: `store ids [${leader}], errmsg ${reason}`,
        diskFull: { storeId: [leader], reason },
      }),
    );
    expect((await writes.flush())?.diskFull?.storeId).toEqual([leader]);
    expect(await writes.prewrite(AllowedOnAlmostFull)).toBeUndefined();
    expect(await writes.commit()).toBeUndefined();
    expect(await writes.flush(AllowedOnAlmostFull)).toBeUndefined();
    // The leader rejects only `NotAllowedOnFull`, but almost full followers accept only `AllowedOnAlmostFull`.
    expect((await writes.prewrite(AllowedOnAlreadyFull))?.diskFull?.storeId).toEqual(followers);
    fill('normal', leader, ...followers);
    expect(await writes.prewrite()).toBeUndefined();
  });

  test('pessimistic locks succeed because they are kept in memory', async () => {
    fill('almostFull', leader, ...followers);
    const context = sim.context('k');
    const mutations = [{ op: kvrpcpb.Op.PessimisticLock, key: utf8('k') }];
    const request = { context, mutations, primaryLock: utf8('k'), startVersion: 5n, forUpdateTs: 5n, lockTtl: 3000n };
    const reply = await sim.call(commands.KvPessimisticLock, leader, request);
    expect([reply.regionError, reply.errors]).toEqual([undefined, []]);
  });
});

test('already full stores reject raw writes, splits and prewrites with AllowedOnAlmostFull, and still serve reads', async () => {
  await sim.put('k', 'v');
  fill('alreadyFull', leader, ...followers);
  for (const regionError of [await writes.rawPut(), await writes.prewrite(AllowedOnAlmostFull)]) {
    expect(regionError?.diskFull).toMatchObject({
      storeId: [leader],
      reason: expect.stringContaining('AlreadyFull') as string,
    });
  }
  expect(await sim.get('k')).toBe('v');
  await expect(sim.run(sim.cluster.splitRegion('m'))).rejects.toThrow('cannot split: store ids');
});

test('a leader with a full disk transfers leadership to a store with free space, if a quorum has space', async () => {
  fill('alreadyFull', leader);
  expect((await writes.rawPut())?.diskFull?.storeId).toEqual([leader]);
  await sim.clock.advance(100);
  const next = sim.region('k').leaderStoreId;
  expect(followers).toContain(next);
  expect(await writes.rawPut()).toBeUndefined();
  // Leadership can move back only once the disk has free space.
  expect(sim.cluster.transferLeader(sim.region('k').id, leader)).toBe(false);
  fill('normal', leader);
  expect(sim.cluster.transferLeader(sim.region('k').id, leader)).toBe(true);
});

test("free space on the leader is not enough: the followers' disks are checked too", async () => {
  fill('almostFull', ...followers);
  expect((await writes.prewrite())?.diskFull).toEqual({
    storeId: followers,
    reason: 'propose failed: tikv disk full, cmd diskFullOpt=NotAllowedOnFull, leader diskUsage=Normal',
  });
  expect(await writes.rawPut()).toBeUndefined();
  fill('alreadyFull', ...followers);
  expect((await writes.rawPut())?.diskFull?.storeId).toEqual(followers);
  expect(sim.region('k').leaderStoreId).toBe(leader);
  fill('normal', followers[0]);
  expect(await writes.prewrite()).toBeUndefined();
});

test('a change of disk usage appears in the store stats of PD immediately', async () => {
  const stats = async (): Promise<pdpb.StoreStats | undefined> => {
    const channel = sim.network.open(sim.cluster.pdEndpoints[0] ?? '');
    const { path, request, response } = pdMethods.GetStore;
    const header = { clusterId: sim.cluster.clusterId };
    const bytes = request.encode(request.fromPartial({ header, storeId: leader }));
    const reply = await sim.run(
      new Promise<Uint8Array | undefined>((resolve) => {
        channel.unary(path, bytes, { deadline: sim.clock.monotonic() + 1000 }, (_, reply) => resolve(reply));
      }),
    );
    channel.close();
    return reply === undefined ? undefined : response.decode(reply).stats;
  };
  const gib = 1n << 30n;
  expect(await stats()).toMatchObject({ capacity: 100n * gib, available: 90n * gib });
  fill('almostFull', leader);
  // A TiKV store is almost full with at most 5 % of its disk free, and already full with half of that.
  expect(await stats()).toMatchObject({ available: 4n * gib, usedSize: 96n * gib });
  fill('alreadyFull', leader);
  expect(await stats()).toMatchObject({ available: 1n * gib });
  expect(() => sim.cluster.setStoreDisk(leader, 'full' as never)).toThrow('usage');
});

test('followers with full disks reject replica reads, and the leader serves them', async () => {
  await sim.put('k', 'v');
  fill('almostFull', leader, ...followers);
  const read = (store: bigint): Promise<kvrpcpb.RawGetResponse> => {
    const context = sim.context('k', store, { replicaRead: true });
    return sim.call(commands.RawGet, store, { context, key: utf8('k') });
  };
  expect((await read(followers[0])).regionError?.diskFull).toEqual({
    storeId: [followers[0]],
    reason: 'reject follower read request when self disk is full',
  });
  expect((await read(leader)).regionError).toBeUndefined();
});
