import { WriteBatch } from '@tikv-client/engine';
import { etcdserverpb } from '@tikv-client/etcd-proto';
import { decodeCommand, encodeCommand } from '@tikv-client/etcd-server/internal';
import type { Member } from '@tikv-client/raft-node';
import { MemoryDisk, SeededRandom, SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { CorruptionCheck, hashHandlers } from '../src/member/corruption-check.js';
import { EtcdMember } from '../src/member/etcd-member.js';
import { anonymous, newEngine, StoreDriver } from '../../etcd-server/test/store-driver.js';

const never = { atStart: false, everyMs: 0, compactionsEveryMs: 0 };

/** Three members with a store each. The first is the leader, and proposals are applied immediately. */
async function threeMembers(hanging?: string) {
  const clock = new SimulatedClock();
  const network = new MemoryNetwork({ clock, link: (_from, to) => (to === hanging ? 'stall' : { delayMs: 0 }) });
  const members = [1n, 2n, 3n].map((id): Member => ({
    id,
    name: `m${id}`,
    peerUrls: [`http://m${id}:2380`],
    clientUrls: [],
    isLearner: false,
  }));
  const drivers = await Promise.all(members.map(() => StoreDriver.open(undefined, clock)));
  for (const [at, { id }] of members.entries()) {
    await network.listen(hashHandlers(drivers[at]!.store, id), { address: `m${id}:2380` });
  }
  const checkOf = (at: number): CorruptionCheck => {
    const replicator = {
      members,
      status: { memberId: members[at]!.id, leader: 1n } as never,
      propose: async (data: Uint8Array) => {
        const { kind, request } = decodeCommand(data);
        for (const driver of drivers) await driver.apply(kind, request as never);
      },
    };
    const deps = { store: drivers[at]!.store, replicator, transport: network, clock, logger: silentLogger };
    return new CorruptionCheck(deps);
  };
  const put = (at: number, value: string) => {
    const request = { key: Buffer.from('a'), value: Buffer.from(value), lease: 0n, prevKv: false };
    return drivers[at]!.apply('put', { ...request, ignoreValue: false, ignoreLease: false }, anonymous);
  };
  const alarms = () => drivers[0]!.store.state.alarms.list().map(({ memberID }) => memberID);
  return { alarms, checkOf, clock, drivers, put };
}

test('a member whose data differs fails its initial check, and the others pass', async () => {
  const { checkOf, clock, put } = await threeMembers();
  for (const at of [0, 1, 2]) await put(at, at === 1 ? 'wrong' : 'right');
  const served = (at: number) => clock.runUntil(checkOf(at).beforeServing(), { limitMs: 60_000 });
  await expect(served(1)).rejects.toThrow('2 found data inconsistency with peers');
  await served(0);
  await served(2);
});

test('a member that hangs does not delay the initial check of a member that a quorum agrees with', async () => {
  const { checkOf, clock, put } = await threeMembers('m3:2380');
  for (const at of [0, 1, 2]) await put(at, 'right');
  await clock.runUntil(checkOf(0).beforeServing(), { limitMs: 60_000 });
  expect(clock.monotonic()).toBeLessThan(1_000);
});

test('the leader identifies the corrupt member, and raises an alarm for it', async () => {
  const { alarms, checkOf, clock, put } = await threeMembers();
  for (const at of [0, 1, 2]) await put(at, 'right');
  const checks = [0, 1].map(checkOf);
  for (const check of checks) check.start({ ...never, everyMs: 1_000 });
  await clock.advance(5_000);
  expect(alarms()).toEqual([]);
  for (const at of [0, 1, 2]) await put(at, at === 2 ? 'wrong' : 'right');
  await clock.advance(5_000);
  expect(alarms()).toEqual([3n]);
  for (const check of checks) check.close();
});

test('hashes at a compaction are compared, even after members have applied later writes', async () => {
  const { alarms, checkOf, clock, drivers, put } = await threeMembers();
  for (const at of [0, 1, 2]) {
    await put(at, at === 1 ? 'wrong' : 'right');
    await put(at, 'newer');
    await drivers[at]!.apply('compact', { revision: 2n, physical: false });
  }
  await put(2, 'newest');
  const check = checkOf(0);
  check.start({ ...never, compactionsEveryMs: 60_000 });
  await clock.advance(59_000);
  expect(alarms()).toEqual([]);
  await clock.advance(10_000);
  expect(alarms()).toEqual([2n]);
  check.close();
});

test.each([
  [60_000, 'differs'],
  [0, 'is the same'],
])('with compactionsEveryMs %i, the hash of a compaction %s after an old record is lost', async (everyMs, verdict) => {
  const hashAfter = async (isLost: boolean): Promise<number> => {
    const clock = new SimulatedClock();
    const network = new MemoryNetwork({ clock });
    const engine = newEngine();
    const members = [{ name: 'm', peerUrls: ['http://m:2380'] }];
    const options = {
      initialCluster: { name: 'm', members, state: 'new', token: 't' } as const,
      peerAddresses: ['m:2380'],
      clientAddresses: ['m:2379'],
      corruptionChecks: { ...never, compactionsEveryMs: everyMs },
    };
    const peers = { transport: network, listener: network };
    const deps = { clock, engine, peers, clients: network, disk: new MemoryDisk(), random: new SeededRandom(1) };
    const run = async () => {
      const member = await EtcdMember.open(options, { ...deps, logger: silentLogger });
      await member.join();
      for (const revision of [2n, 3n]) {
        if (isLost) engine.write(new WriteBatch().deleteRange(new Uint8Array(), new Uint8Array(), 'key'));
        const request = etcdserverpb.PutRequest.fromPartial({ key: Buffer.from(String(revision)) });
        await member.node.propose(encodeCommand({ kind: 'put', request, caller: anonymous }));
        const compact = { revision, physical: false };
        await member.node.propose(encodeCommand({ kind: 'compact', request: compact, caller: anonymous }));
        await member.store.compacted();
      }
      const { hash } = await member.store.hashKeys(3n);
      await member.kill();
      return hash;
    };
    return (await clock.runUntil(run(), { limitMs: 30_000 }))!;
  };
  expect((await hashAfter(true)) === (await hashAfter(false)) ? 'is the same' : 'differs').toBe(verdict);
});
