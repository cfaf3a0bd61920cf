// @module-tag slow
import { kvMethods, etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { createEtcdCluster } from '../../src/index.js';
import { everyEngine, needEngine } from '../../../etcd-server/test/engines.js';
import { bytes, ServedCluster } from './clients.js';

const { Compare_CompareResult: Result, Compare_CompareTarget: Target } = rpc;

let served: ServedCluster;
afterEach(() => served?.close());

const sizes = everyEngine.flatMap((engine) => [[1, engine] as const, [3, engine] as const]);

describe.each(sizes)('a cluster of %i on %s', (members, engine) => {
  const sample = { tags: members === 3 && engine === 'memory' ? ['quick'] : [] };
  beforeEach(async (context) => {
    needEngine(engine, context);
    served = await ServedCluster.start({ members, engine });
  });

  /** The member that a numbered operation goes to. */
  const at = (number: number): number => number % members;

  async function sameEverywhere(prefix: string, expected: readonly string[]): Promise<void> {
    for (const seen of await served.everywhere(prefix)) expect(seen).toEqual(expected);
  }

  test('a write to one member is visible on all', sample, async () => {
    await served.run(served.put(0, 'a', '1'));
    await sameEverywhere('a', ['a=1']);
  });

  test('a deleted key is gone everywhere', async () => {
    for (const key of ['a1', 'a2', 'a3']) await served.run(served.put(0, key, '1'));
    for (const [number, key] of ['a1', 'a3'].entries()) await served.run(served.delete(at(number + 1), key));
    await sameEverywhere('a', ['a2=1']);
  });

  test('a prefix read returns only its keys, in order', async () => {
    const keys = ['b', 'a/2', 'a/1', 'a0'];
    await served.run(Promise.all(keys.map((key, number) => served.put(at(number), key, key))));
    await sameEverywhere('a/', ['a/1=a/1', 'a/2=a/2']);
  });

  test('concurrent writes through all members are all stored', async () => {
    const keys = Array.from({ length: 60 }, (_, number) => `k${String(number).padStart(2, '0')}`);
    await served.run(Promise.all(keys.map((key, number) => served.put(at(number), key, 'x'))));
    await sameEverywhere(
      'k',
      keys.map((key) => `${key}=x`),
    );
  });

  test('20 sequential writes, each through the next member, are visible everywhere', async () => {
    const keys = Array.from({ length: 20 }, (_, number) => `s${String(number).padStart(2, '0')}`);
    for (const [number, key] of keys.entries()) await served.run(served.put(at(number), key, String(number)));
    await sameEverywhere(
      's',
      keys.map((key, number) => `${key}=${number}`),
    );
  });

  test('the last of several updates from different members wins everywhere', async () => {
    await served.run(Promise.all([1, 2, 3, 4].map((number) => served.put(at(number), 'key', String(number)))));
    const [first, ...others] = await served.everywhere('key');
    expect(first).toHaveLength(1);
    for (const other of others) expect(other).toEqual(first);
  });

  test('a transaction takes the same branch on every member', sample, async () => {
    await served.run(served.put(0, 't', 'old'));
    const compareAndPut = (value: string) => ({
      compare: [
        {
          result: Result.EQUAL,
          target: Target.VALUE,
          key: bytes('t'),
          targetUnion: { $case: 'value' as const, value: bytes('old') },
        },
      ],
      success: [{ request: { $case: 'requestPut' as const, requestPut: { key: bytes('t'), value: bytes(value) } } }],
      failure: [{ request: { $case: 'requestPut' as const, requestPut: { key: bytes('u'), value: bytes(value) } } }],
    });
    const responses = await served.run(
      Promise.all([0, 1].map((number) => served.call(at(number), kvMethods.Txn, compareAndPut(`by ${number}`)))),
    );
    expect(responses.map(({ succeeded }) => succeeded).filter(Boolean)).toHaveLength(1);
    const [[t], [u]] = [await served.everywhere('t'), await served.everywhere('u')];
    const [winner, loser] = responses[0]!.succeeded ? [0, 1] : [1, 0];
    expect([t, u]).toEqual([[`t=by ${winner}`], [`u=by ${loser}`]]);
  });

  test('concurrent puts, gets and deletes leave all members equal, at one revision', async () => {
    const work = Array.from({ length: 90 }, (_, number) => {
      const key = `m${number % 7}`;
      if (number % 3 === 0) return served.put(at(number), key, String(number));
      return number % 3 === 1 ? served.delete(at(number), key) : served.list(at(number), key);
    });
    await served.run(Promise.all(work));
    const [first, ...others] = await served.everywhere('m');
    for (const other of others) expect(other).toEqual(first);
    const headers = await served.run(
      Promise.all(Array.from({ length: members }, (_, one) => served.call(one, kvMethods.Range, { key: bytes('m') }))),
    );
    expect(new Set(headers.map(({ header }) => header?.revision)).size).toBe(1);
  });

  test('watches on every member see every event once and in order', sample, async () => {
    const seen = Array.from({ length: members }, (): string[] => []);
    for (const [member, events] of seen.entries()) await served.watch(member, 'w', (event) => events.push(event));
    const expected: string[] = [];
    for (let number = 0; number < 12; number += 1) {
      await served.run(served.put(at(number), `w${number}`, ''));
      expected.push(`put w${number}`);
    }
    await served.run(served.delete(0, 'w3'));
    expected.push('delete w3');
    await served.clock.runUntil(() => seen.every((events) => events.length >= expected.length));
    for (const events of seen) expect(events).toEqual(expected);
  });

  test('keys of an expired lease are gone everywhere', async () => {
    const lease = await served.run(served.grant(0, 3n));
    await served.run(served.put(at(1), 'l', '1', lease));
    await served.clock.advance(2_000);
    await sameEverywhere('l', ['l=1']);
    await served.clock.advance(3_000);
    await sameEverywhere('l', []);
  });

  test('all data survives killing and restarting every member', sample, async () => {
    await served.run(
      Promise.all(Array.from({ length: 30 }, (_, number) => served.put(at(number), `r${number % 10}`, 'x'))),
    );
    const before = await served.everywhere('r');
    const names = served.cluster.members.map(({ name }) => name);
    for (const name of names) await served.run(served.cluster.killMember(name));
    // Let the clients notice that their connections have closed.
    await served.clock.advance(5);
    for (const name of names) await served.run(served.cluster.startMember(name));
    expect(await served.everywhere('r')).toEqual(before);
  });
});

describe.each(everyEngine)('a cluster of 3 with a fault on %s', (engine) => {
  beforeEach(async (context) => {
    needEngine(engine, context);
    served = await ServedCluster.start({ members: 3, engine, snapshotCount: 50, snapshotCatchUpEntries: 10 });
  });

  const leaderAt = (): number => served.cluster.members.findIndex(({ isLeader }) => isLeader);

  test('restartMember starts a killed member', async () => {
    const { cluster } = served;
    await served.run(cluster.killMember('etcd-2'));
    await expect(cluster.stopMember('etcd-2')).rejects.toThrow('etcd-2 is not running: startMember starts it');
    await served.run(cluster.restartMember('etcd-2'));
    expect(cluster.members.every(({ isRunning }) => isRunning)).toBe(true);
  });

  test('keeps serving when its leader is killed, and the old leader catches up', async () => {
    const old = leaderAt();
    await served.run(served.cluster.killMember(served.cluster.members[old]!.name));
    await served.run(served.put((old + 1) % 3, 'a', '1'));
    await served.run(served.cluster.startMember(served.cluster.members[old]!.name));
    expect(await served.run(served.list(old, 'a'))).toEqual(['a=1']);
  });

  test('transfers leadership quickly when its leader is stopped', async () => {
    const old = leaderAt();
    const begun = served.clock.monotonic();
    await served.run(served.cluster.stopMember(served.cluster.members[old]!.name));
    await served.run(served.put((old + 1) % 3, 'a', '1'));
    expect(served.clock.monotonic() - begun).toBeLessThan(500);
  });

  test('a partitioned member serves only serializable reads, and catches up once it is healed', async () => {
    const away = leaderAt();
    const { name } = served.cluster.members[away]!;
    await served.run(served.put(0, 'a', '1'));
    served.cluster.partitionMember(name);
    // Wait until the others have elected a new leader.
    await served.clock.runUntil(() => leaderAt() !== away);
    await served.run(served.put((away + 1) % 3, 'a', '2'));
    await expect(served.run(served.list(away, 'a'))).rejects.toThrow('etcdserver: ');
    expect(await served.run(served.list(away, 'a', true))).toEqual(['a=1']);
    served.cluster.healMember(name);
    expect(await served.run(served.list(away, 'a'))).toEqual(['a=2']);
  });

  test('a pending linearizable read fails with "leader changed" after an election, as in etcd', async () => {
    const old = leaderAt();
    served.cluster.partitionMember(served.cluster.members[old]!.name);
    const read = () => served.run(served.call((old + 1) % 3, kvMethods.Range, { key: bytes('a') }));
    await expect(read()).rejects.toThrow('etcdserver: leader changed');
    expect(await read()).toMatchObject({ kvs: [] });
  });

  // etcd-io/etcd#13822: such a watch stayed silent.
  test('a member that missed truncated log entries gets a snapshot, and its watch is cancelled as compacted', async () => {
    const away = (leaderAt() + 1) % 3;
    const { name } = served.cluster.members[away]!;
    const events: string[] = [];
    const canceled: rpc.WatchResponse[] = [];
    await served.watch(
      away,
      'k',
      (event) => events.push(event),
      (response) => canceled.push(response),
    );
    served.cluster.partitionMember(name);
    const other = leaderAt();
    const write = async (count: number): Promise<bigint> => {
      let revision = 0n;
      for (let number = 1; number <= count; number += 1) {
        revision = (await served.run(served.put(other, 'k', String(number)))).header!.revision;
      }
      return revision;
    };
    const revision = await write(20);
    await served.run(served.call(other, kvMethods.Compact, { revision }));
    await write(100);
    // Longer than the connection timeout, so that the messages in flight are lost.
    await served.clock.advance(20_000);
    served.cluster.healMember(name);
    expect(await served.run(served.list(away, 'k'))).toEqual(['k=100']);
    await served.clock.runUntil(() => canceled.length > 0 || events.length > 0, { limitMs: 10_000 });
    expect(events).toEqual([]);
    expect(canceled.map(({ compactRevision }) => compactRevision)).toEqual([revision]);
  });

  test('keeps leases while there is no quorum, and expires them soon afterwards (etcd-io/etcd#10686, #9935)', async () => {
    const [first, ...others] = served.cluster.members.map(({ name }) => name);
    await served.run(served.cluster.transferLeader(first!));
    const lease = await served.run(served.grant(0, 5n));
    let revision = 0n;
    for (const key of ['l1', 'l2', 'l3']) {
      revision = (await served.run(served.put(0, key, '1', lease))).header!.revision;
    }
    const events: string[] = [];
    await served.watch(0, 'l', (event) => events.push(event));
    await served.clock.advance(4_000);
    for (const name of others) await served.run(served.cluster.killMember(name));
    await served.clock.advance(30_000);
    expect(await served.run(served.list(0, 'l', true))).toHaveLength(3);
    await served.run(Promise.all(others.map((name) => served.cluster.startMember(name))));
    await served.clock.runUntil(() => events.length > 0, { limitMs: 7_000 });
    expect(events).toEqual(['delete l1', 'delete l2', 'delete l3']);
    const { header } = await served.run(served.call(0, kvMethods.Range, { key: bytes('l') }));
    expect(header!.revision).toBe(revision + 1n);
  });

  test('closing the cluster stops a starting member, and no member starts afterwards', async () => {
    const { cluster } = served;
    await served.run(cluster.killMember('etcd-2'));
    const starting = cluster.startMember('etcd-2');
    await expect(cluster.startMember('etcd-2')).rejects.toThrow('etcd-2 is running');
    const notItsName = cluster.leader as unknown as string;
    await expect(cluster.stopMember(notItsName)).rejects.toThrow(
      'must be the name of a member: etcd-1, etcd-2, etcd-3',
    );
    const [started] = await served.run(Promise.allSettled([starting, cluster.close()]));
    expect(started).toMatchObject({ status: 'rejected', reason: { code: 'CLOSED' } });
    expect(cluster.members.filter(({ isRunning }) => isRunning)).toEqual([]);
    await expect(cluster.startMember('etcd-2')).rejects.toMatchObject({ code: 'CLOSED' });
  });

  test('a partitioned member starts without waiting for the others, and catches up once it is healed', async () => {
    const { cluster } = served;
    await served.run(cluster.killMember('etcd-1'));
    cluster.partitionMember('etcd-1');
    await served.run(served.put(1, 'a', '1'));
    await served.run(cluster.startMember('etcd-1'));
    await served.run(cluster.restartMember('etcd-2'));
    cluster.healMember('etcd-1');
    expect(await served.run(served.list(0, 'a'))).toEqual(['a=1']);
  });

  test.each([undefined, '50', -1, Infinity])('a delay of %j is rejected', (ms) => {
    expect(() => served.cluster.slowMember('etcd-1', ms as never)).toThrow('ms: must be a number from 0');
  });

  test('an unknown option is rejected by name', async () => {
    await expect(createEtcdCluster({ member: 3 } as never)).rejects.toMatchObject({ code: 'CONFIG', field: 'member' });
  });

  test('adds a learner, which receives the existing keys', async () => {
    await served.run(served.put(0, 'a', '1'));
    const name = await served.run(served.cluster.addMember({ isLearner: true }));
    expect(served.cluster.members.at(-1)).toMatchObject({ name, isLearner: true, isRunning: true });
    expect(await served.run(served.list(3, 'a', true))).toEqual(['a=1']);
  });
});
