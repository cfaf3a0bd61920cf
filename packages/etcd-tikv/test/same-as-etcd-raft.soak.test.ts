import { authMethods, kvMethods, leaseMethods } from '@tikv-client/etcd-proto';
import { EtcdMember } from '@tikv-client/etcd-raft';
import { MemoryDisk, SeededRandom, silentLogger } from '@tikv-client/runtime';
import { StatusError } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { leaseIds, RandomCommands } from './random-commands.js';
import { Caller, everything, text, World } from './world.js';

type Request = (caller: Caller) => Promise<unknown>;

/** The response or error, without the IDs and terms that differ between clusters. */
async function outcomeOf(call: Promise<unknown>): Promise<unknown> {
  const plain = (name: string, value: unknown): unknown => {
    if (['clusterId', 'memberId', 'raftTerm'].includes(name)) return undefined;
    if (typeof value === 'bigint') return String(value);
    const { data, type } = (value ?? {}) as { data?: number[]; type?: unknown };
    if (type === 'Buffer') return text(Uint8Array.from(data!));
    return value instanceof Uint8Array ? text(value) : value;
  };
  try {
    return JSON.parse(JSON.stringify(await call, plain));
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return `${error.status.code} ${error.status.message}`;
  }
}

function randomWrite(make: RandomCommands): Request {
  const kind = make.random.below(40);
  const ID = make.pick(leaseIds);
  const [put, txn, deletion, revision] = [make.put(), make.txn(), make.deleteRange(), make.someRevision() - 30n];
  if (kind < 16) return (caller) => caller.call(kvMethods.Put, put);
  if (kind < 30) {
    // A read-only transaction would bypass the batch. With a nested transaction, it never counts as read-only.
    txn.failure.push({ request: { $case: 'requestTxn', requestTxn: { compare: [], success: [], failure: [] } } });
    return (caller) => caller.call(kvMethods.Txn, txn);
  }
  if (kind < 33) return (caller) => caller.call(kvMethods.DeleteRange, deletion);
  if (kind < 37) return (caller) => caller.call(leaseMethods.LeaseGrant, { ID, TTL: 100_000n });
  if (kind < 39) return (caller) => caller.call(leaseMethods.LeaseRevoke, { ID });
  return (caller) => caller.call(kvMethods.Compact, { revision });
}

function randomRead(make: RandomCommands): Request {
  const [range, txn, ID] = [make.range(), make.txn(true), make.pick(leaseIds)];
  const kind = make.random.below(8);
  if (kind < 5) return (caller) => caller.call(kvMethods.Range, range);
  if (kind < 7) return (caller) => caller.call(kvMethods.Txn, txn);
  return async (caller) => {
    const { grantedTTL, keys } = await caller.call(leaseMethods.LeaseTimeToLive, { ID, keys: true });
    const { leases } = await caller.call(leaseMethods.LeaseLeases, {});
    const ids = leases.map((lease) => String(lease.ID));
    return { grantedTTL, keys: keys.map((key) => text(key)!).toSorted(), leases: ids.toSorted() };
  };
}

async function startReference({ clock, network, random }: World): Promise<{ caller: Caller; member: EtcdMember }> {
  const member = await EtcdMember.open(
    {
      initialCluster: {
        name: 'raft',
        members: [{ name: 'raft', peerUrls: ['http://raft:2380'] }],
        state: 'new',
        token: 't',
      },
      peerAddresses: ['raft:2380'],
      clientAddresses: ['raft:2379'],
      services: { bcryptCost: 4 },
    },
    {
      clock,
      random: random.fork('raft'),
      logger: silentLogger,
      disk: new MemoryDisk(),
      clients: network,
      peers: { transport: network.from('raft'), listener: network },
    },
  );
  await member.join();
  return { caller: new Caller(clock, network.open('raft:2379')), member };
}

/** The number of seeds to run. Odd seeds split the store into several regions. */
const seedCount = process.env['TEST_SOAK'] === '1' ? 8 : 2;

test.each(Array.from({ length: seedCount }, (_, seed) => seed))(
  'random commands give the same responses, history and events as etcd-raft (seed %i)',
  (seed) =>
    World.run(async (world) => {
      const make = new RandomCommands(new SeededRandom(seed));
      const { caller: reference, member } = await startReference(world);
      const nodes = [await world.start('a'), await world.start('b')];
      if (seed % 2 === 1)
        await (
          await world.tikv()
        ).admin.splitRegions(['e', 'f', 'ka/2', 'kc', 'l'].map((key) => `etcd/default/${key}`));
      const same = async (request: Request, ours: Caller): Promise<void> =>
        expect(await outcomeOf(request(ours))).toEqual(await outcomeOf(request(reference)));
      const live = await Promise.all([reference, ...nodes].map((one) => one.watch({ ...everything, prevKv: true })));

      for (let round = 0; round < 50; round += 1) {
        const group = Array.from({ length: 1 + make.random.below(8) }, () => randomWrite(make));
        const ours = make.pick(nodes);
        // Each starts in its own event-loop iteration, and all are in flight together, so they share batches.
        const sendAll = async (caller: Caller): Promise<unknown[]> => {
          const outcomes: Promise<unknown>[] = [];
          for (const request of group) {
            outcomes.push(outcomeOf(request(caller)));
            await world.clock.sleep(0.5);
          }
          return Promise.all(outcomes);
        };
        expect(await sendAll(ours)).toEqual(await sendAll(reference));
        make.revision = member.store.state.keys.revision;
        for (let reads = 0; reads < 6; reads += 1) await same(randomRead(make), make.pick(nodes));
      }

      // A front end that starts now has nothing in memory, so it reads the history from TiKV.
      nodes.push(await world.start('c'));
      const { compactRevision, revision } = member.store.state.keys;
      expect(Number(nodes[0]!.frontEnd.status.appliedIndex)).toBeLessThan(revision + 50);
      const startRevision = BigInt(Math.max(compactRevision, 1));
      const expected = await reference.watch({ ...everything, startRevision, prevKv: true });
      for (const ours of nodes) {
        for (let at = startRevision - 1n; at <= revision + 1; at += 1n) {
          await same((caller) => caller.call(kvMethods.Range, { ...everything, revision: at }), ours);
        }
        const replay = await ours.watch({ ...everything, startRevision, prevKv: true });
        await world.until(() => replay.events.at(-1)?.kv?.modRevision === BigInt(revision));
        expect(replay.events).toEqual(expected.events);
      }
      expect(live[0]!.events.length).toBeGreaterThan(50);
      for (const watch of live.slice(1)) expect(watch.events).toEqual(live[0]!.events);
      await same((caller) => caller.call(authMethods.AuthStatus, {}), nodes[1]!);
      expect(world.warnings).toEqual([]);
      await member.kill();
    }),
);
