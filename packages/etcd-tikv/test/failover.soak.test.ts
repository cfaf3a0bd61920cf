import { clusterMethods, kvMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { ServerError } from 'tikv-client';
import { expect, test } from 'vitest';
import type { EtcdFrontEndSeams } from '../src/index.js';
import { bytes, everything, isPd, text, World } from './world.js';
import type { Node } from './world.js';

/** Also checks that the members are listed in the order of their IDs, as in etcd. */
async function memberNames(node: Node): Promise<string[]> {
  const { members } = await node.call(clusterMethods.MemberList, {});
  expect(members).toEqual(members.toSorted((a, b) => Number(a.ID - b.ID)));
  return members.map(({ name }) => name).toSorted();
}

test('another front end takes over from a killed sequencer, and its watches miss nothing', () =>
  World.run(async (world) => {
    const [a, b, c] = [await world.start('a'), await world.start('b'), await world.start('c')];
    for (const node of [b, c]) node.metadata = [['hasleader', 'true']];
    const watches = [await b.watch(everything), await c.watch(everything)];
    await b.put('k', '1');
    await a.frontEnd.kill();
    await world.clock.sleep(100);

    expect((await c.put('k', '2')).header).toMatchObject({ revision: 3n, raftTerm: 2n });
    expect(await b.get('k')).toBe('2');
    expect([b, c].filter(({ isSequencer }) => isSequencer)).toHaveLength(1);
    await world.until(() => watches.every(({ events }) => events.length >= 2));
    for (const { events } of watches) expect(events.map(({ kv }) => text(kv?.value))).toEqual(['1', '2']);
    expect(await memberNames(b)).toEqual(['a', 'b', 'c']);
    await world.clock.sleep(31_000);
    expect(await memberNames(b)).toEqual(['b', 'c']);
  }));

test('a rolling restart fails no write', () =>
  World.run(async (world) => {
    const nodes = [await world.start('a'), await world.start('b'), await world.start('c')];
    for (const [at, name] of ['a', 'b', 'c'].entries()) {
      const other = nodes[(at + 1) % 3]!;
      const state = { isClosed: false, writes: 0 };
      const writers = Array.from({ length: 4 }, async () => {
        for (; !state.isClosed; state.writes += 1) await other.put(name, 'v');
      });
      await world.clock.sleep(30);
      await nodes[at]!.frontEnd.close();
      state.isClosed = true;
      await Promise.all(writers);
      const { kvs } = await other.call(kvMethods.Range, { key: bytes(name) });
      expect(kvs[0]?.version).toBe(BigInt(state.writes));
      expect(await memberNames(other)).not.toContain(name);
      nodes[at] = await world.start(name);
    }
    // No takeover had to wait for a timeout.
    expect(world.clock.monotonic()).toBeLessThan(3000);
    expect(world.warnings).toEqual([]);
  }));

test('MoveLeader makes the target the sequencer', () =>
  World.run(async (world) => {
    const [a, b, c] = [await world.start('a'), await world.start('b'), await world.start('c')];
    const targetID = c.frontEnd.status.memberId;
    await expect(b.call(maintenanceMethods.MoveLeader, { targetID })).rejects.toThrow('not leader');
    await expect(a.call(maintenanceMethods.MoveLeader, { targetID: 5n })).rejects.toThrow('bad leader transferee');
    await a.call(maintenanceMethods.MoveLeader, { targetID });
    expect([a, b, c].map(({ isSequencer }) => isSequencer)).toEqual([false, false, true]);
    expect((await b.put('k', 'v')).header?.raftTerm).toBe(2n);
  }));

test('a sequencer that is cut off serves no stale linearizable read, and its late commit is fenced', () =>
  World.run(async (world) => {
    const [a, b] = [await world.start('a'), await world.start('b')];
    await a.put('k', 'old');
    const heal = world.stall((from, to) => from === 'a' || (from === 'b' && to === 'a:2380'));
    const late = a.put('k', 'late').catch((error: Error) => error.message);
    await world.until(() => b.isSequencer);
    await b.put('k', 'new');
    await expect(a.get('k')).rejects.toThrow('request timed out');
    expect(await late).toContain('request timed out');
    heal();
    expect(await a.get('k')).toBe('new');
  }));

test('a front end that cannot reach a working sequencer does not take over, and logs the reason', () =>
  World.run(async (world) => {
    const a = await world.start('a', { peerUrl: 'http://elsewhere:2380' });
    const b = await world.open('b');
    await world.clock.sleep(20_000);
    expect([a.isSequencer, a.frontEnd.status.term, b.frontEnd.status.leader]).toEqual([true, 1n, undefined]);
    expect(world.warnings[0]).toMatch(/^b: cannot reach the sequencer .* http:\/\/elsewhere:2380/);
  }));

test('the sequencer of another store rejects a front end', () =>
  World.run(async (world) => {
    await world.start('other', { store: 'other' });
    await world.start('a', { peerUrl: 'http://other:2380' });
    await world.open('b');
    await world.until(() => world.warnings.length > 0);
    expect(world.warnings[0]).toContain('not the sequencer of the store');
  }));

test.each([
  ['one-phase', 'KvPrewrite', []],
  ['two-phase', 'KvCommit', ['etcd/default/k']],
])('a %s commit whose responses are lost is applied once, before anything else is published', (_, method, splits) =>
  World.run(async (world) => {
    await (await world.tikv()).admin.splitRegions(splits);
    const tikv = { pd: world.cluster.pdEndpoints, attemptTimeoutMs: 100, maxBackoffMs: 50 };
    const a = await world.start('a', { tikv, services: { electionTimeoutMs: 5000 } });
    const watch = await a.watch(everything);
    const faults = [method, 'KvCheckTxnStatus'].map((lost) =>
      world.cluster.addFault({ method: lost, on: 'reply', action: 'drop' }),
    );
    const first = a.put('k', '1').catch(() => undefined);
    await world.until(() => world.warnings.some((line) => line.includes('waiting for the outcome')));
    const second = a.put('k', '2');
    await world.clock.sleep(1000);
    expect(watch.events).toEqual([]);
    for (const fault of faults) fault.remove();
    await Promise.all([first, second]);
    await world.until(() => watch.events.length >= 2);
    expect(watch.events.map(({ kv }) => [text(kv?.value), kv?.modRevision])).toEqual([
      ['1', 2n],
      ['2', 3n],
    ]);
  }),
);

test('front ends that start together create one store', () =>
  World.run(async (world) => {
    const nodes = await Promise.all(['a', 'b', 'c'].map((name) => world.start(name)));
    // Losing the race is not a failure.
    expect(world.warnings).toEqual([]);
    expect(new Set(nodes.map(({ frontEnd }) => frontEnd.status.clusterId)).size).toBe(1);
    expect(nodes.filter(({ isSequencer }) => isSequencer)).toHaveLength(1);
  }));

test('a follower that was disconnected reads the changes that it missed from TiKV', () =>
  World.run(async (world) => {
    const [a, b] = [await world.start('a'), await world.start('b')];
    await a.put('k', '0');
    await b.get('k');
    const watch = await b.watch({ key: bytes('k'), prevKv: true });
    const heal = world.stall((from, to) => from === 'b' && to === 'a:2380');
    await world.until(() => b.frontEnd.status.leader === undefined);
    for (const value of ['1', '2']) await a.put('k', value);
    heal();
    await world.until(() => watch.events.length >= 2);
    expect(watch.events.map(({ kv, prevKv }) => `${text(prevKv?.value)}>${text(kv?.value)}`)).toEqual(['0>1', '1>2']);
    expect(a.frontEnd.status.term).toBe(1n);
  }));

test.each(['idle', 'committing'])('a sequencer that loses only PD while it is %s is replaced', (state) =>
  World.run(async (world) => {
    await (await world.tikv()).admin.splitRegions(['etcd/default/k']);
    const [, b] = [await world.start('a'), await world.start('b')];
    if (state === 'committing') {
      world.cluster.addFault({ method: 'KvCommit', on: 'request', action: 'drop', times: 1 });
      b.put('k', 'undetermined').catch(() => undefined);
      await world.clock.sleep(100);
    }
    world.stall((from, to) => from === 'a' && isPd(to));
    await world.until(() => b.isSequencer, 15_000);
    await b.put('k', 'v');
    expect(world.warnings).toContain('a: stepping down as the sequencer PD does not respond');
  }),
);

test('a sequencer that cannot get the outcome of a commit steps down', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    for (const method of ['KvPrewrite', 'KvCheckTxnStatus'])
      world.cluster.addFault({ method, on: 'reply', action: 'drop' });
    await world.until(() => !a.isSequencer, 60_000);
    expect(world.warnings).toContain('a: stepping down as the sequencer batches keep failing');
  }));

test('a commit that TiKV applied and reported as failed is not repeated', () =>
  World.run(async (world) => {
    const lie = { isDue: false };
    const tikv: NonNullable<EtcdFrontEndSeams['tikv']> = (client) => ({
      snapshot: (options) => client.snapshot(options),
      async begin(options) {
        const txn = await client.begin(options);
        const commit = txn.commit.bind(txn);
        txn.commit = async (given) => {
          const result = await commit(given);
          if (!lie.isDue) return result;
          lie.isDue = false;
          throw new ServerError({ message: 'rejected' });
        };
        return txn;
      },
    });
    const a = await world.start('a', {}, { seams: { tikv } });
    await a.put('other', 'v');
    lie.isDue = true;
    await expect(a.put('k', 'v')).rejects.toThrow('request timed out');
    expect((await a.call(kvMethods.Range, { key: bytes('k') })).kvs).toMatchObject([{ version: 1n }]);
  }));

test("a follower survives PD's timestamps falling behind the last commit", () =>
  World.run(async (world) => {
    const [a, b] = [await world.start('a'), await world.start('b')];
    await world.clock.sleep(5000);
    await a.put('k', 'v');
    await a.frontEnd.kill();
    world.cluster.stepBackTso(2000);
    await world.until(() => b.isSequencer || b.frontEnd.status.failure);
    expect(await b.get('k')).toBe('v');
    world.cluster.clearViolations();
  }));

test('a front end that starts while the stores do not respond waits for them', () =>
  World.run(async (world) => {
    const heal = world.stall((from, to) => from === 'a' && to.startsWith('store'));
    const a = await world.open('a');
    await world.clock.sleep(15_000);
    expect(world.warnings.join()).toContain('failed to find or become the sequencer');
    heal();
    await a.frontEnd.ready();
    expect((await a.put('k', 'v')).header?.revision).toBe(2n);
  }));
