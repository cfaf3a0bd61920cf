import { leaseMethods } from '@tikv-client/etcd-proto';
import { describe, expect, test } from 'vitest';
import { keepAlive, World } from './world.js';
import type { Node } from './world.js';

async function startAll(world: World, names: string): Promise<Node[]> {
  const nodes: Node[] = [];
  for (const name of names) nodes.push(await world.start(name));
  return nodes;
}

const readiness = async (world: World, { name }: Node, url = '/readyz'): Promise<number | undefined> =>
  (await world.network.http(`${name}:2379`, { method: 'GET', url }))?.status;

/** Puts a key again and again. Returns an object that shows whether a put has succeeded. */
function keepWriting(node: Node, key: string, pauseMs = 100): { isWritten: boolean; stop(): void } {
  let isStopped = false;
  const state = { isWritten: false, stop: () => void (isStopped = true) };
  void (async () => {
    for (;;) {
      await node.put(key, 'v').then(
        () => (state.isWritten = true),
        () => undefined,
      );
      await node.clock.sleep(pauseMs);
      if (isStopped) return;
    }
  })();
  return state;
}

describe('the loss of one TiKV store', () => {
  /** Puts the keys that start with `x` on a separate store. Returns its address. */
  async function isolateKeys(world: World): Promise<string> {
    const { admin } = await world.tikv();
    await admin.splitRegions(['etcd/default/kx', 'etcd/default/ky'], { scatter: false });
    const [first, second] = world.cluster.stores;
    for (const [at, { id }] of (await admin.regions()).entries()) {
      world.cluster.transferLeader(id, (at === 1 ? second : first)!.id);
    }
    return second!.address;
  }
  const run = (body: (world: World, store: string) => Promise<void>): Promise<void> =>
    World.run(async (world) => body(world, await isolateKeys(world)), { stores: 3 });

  test.each([
    ['all writes fail', 100, false, 45_000],
    ['a rare write fails', 20_000, false, 65_000],
    ['other writes succeed', 1000, true, 60_000],
  ])('replaces the sequencer if %s', (_, pauseMs, hasOthers, limitMs) =>
    run(async (world, store) => {
      const [, b] = await startAll(world, 'ab');
      world.stall((from, to) => from === 'a' && to === store);
      const others = hasOthers ? keepWriting(b!, 'other', 300) : undefined;
      const writer = keepWriting(b!, 'x', pauseMs);
      await world.until(() => writer.isWritten, limitMs);
      expect([b!.isSequencer, b!.frontEnd.status.term]).toEqual([true, 2n]);
      writer.stop();
      others?.stop();
    }),
  );

  test('by the sequencer makes all front ends unready until writes work again', () =>
    run(async (world, store) => {
      const nodes = await startAll(world, 'ab');
      const statuses = () => Promise.all(nodes.map((node) => readiness(world, node)));
      const heal = world.stall((from, to) => from === 'a' && to === store);
      await expect(nodes[1]!.put('x', 'v')).rejects.toThrow('timed out');
      await world.clock.sleep(1000);
      expect(await statuses()).toEqual([503, 503]);
      heal();
      // Readiness must recover without a client write, because an unready front end receives none.
      await world.clock.sleep(14_000);
      expect(await statuses()).toEqual([200, 200]);
      await world.clock.sleep(20_000);
      expect((await nodes[1]!.put('x', 'v')).header?.raftTerm).toBe(1n);
    }));

  test('by the sequencer keeps it unready without traffic, while its followers accept the writes that replace it', () =>
    run(async (world, store) => {
      const nodes = await startAll(world, 'ab');
      world.stall((from, to) => from === 'a' && to === store);
      await expect(nodes[1]!.put('x', 'v')).rejects.toThrow('timed out');
      await world.clock.sleep(60_000);
      expect(await Promise.all(nodes.map((node) => readiness(world, node)))).toEqual([503, 200]);
    }));

  test('does not replace the sequencer if it happens twice, briefly and far apart', () =>
    run(async (world, store) => {
      const [, b] = await startAll(world, 'ab');
      for (const idleMs of [35_000, 5000]) {
        const heal = world.stall((from, to) => from === 'a' && to === store);
        await expect(b!.put('x', 'v')).rejects.toThrow('timed out');
        await world.clock.sleep(1000);
        heal();
        await world.clock.sleep(idleMs);
      }
      expect((await b!.put('x', 'v')).header?.raftTerm).toBe(1n);
    }));

  test('by a follower makes it unready until its reads work again', () =>
    run(async (world, store) => {
      const nodes = await startAll(world, 'ab');
      const statuses = () => Promise.all(nodes.map((node) => readiness(world, node)));
      const heal = world.stall((from, to) => from === 'b' && to === store);
      await expect(nodes[1]!.get('x')).rejects.toThrow('timed out');
      await world.clock.sleep(3000);
      expect([await nodes[1]!.get('other'), await statuses()]).toEqual([undefined, [200, 503]]);
      // A load balancer now sends it no requests.
      for (let second = 0; second < 90; second += 1) {
        await world.clock.sleep(1000);
        expect(await readiness(world, nodes[1]!)).toBe(503);
      }
      heal();
      await world.until(async () => (await statuses()).every((status) => status === 200), 8000);
    }));

  test('by all front ends makes them unready, unless the probe excludes linearizable_read', () =>
    run(async (world, store) => {
      const nodes = await startAll(world, 'ab');
      const statuses = (url?: string) => Promise.all(nodes.map((node) => readiness(world, node, url)));
      world.stall((from, to) => (from === 'a' || from === 'b') && to === store);
      for (const node of nodes) await expect(node.get('x')).rejects.toThrow('timed out');
      await world.clock.sleep(3500);
      expect(await statuses()).toEqual([503, 503]);
      expect(await statuses('/readyz?exclude=linearizable_read')).toEqual([200, 200]);
      await nodes[1]!.put('other', 'v');
      expect(await nodes[0]!.get('other')).toBe('v');
    }));

  test('by a follower is noticed behind many reachable regions', () =>
    run(async (world, store) => {
      const keys = Array.from({ length: 70 }, (_, at) => `etcd/default/ka${at}`);
      await (await world.tikv()).admin.splitRegions(keys, { scatter: false });
      const [, b] = await startAll(world, 'ab');
      world.stall((from, to) => from === 'b' && to === store);
      await expect(b!.get('x')).rejects.toThrow('timed out');
      await world.clock.sleep(3500);
      expect(await readiness(world, b!)).toBe(503);
    }));

  test('moves the sequencer role to the only front end that reaches the store', () =>
    run(async (world, store) => {
      const [, , c] = await startAll(world, 'abc');
      world.stall((from, to) => (from === 'a' || from === 'b') && to === store);
      const writer = keepWriting(c!, 'x');
      await world.until(() => writer.isWritten, 90_000);
      expect(c!.isSequencer).toBe(true);
      writer.stop();
    }));
});

describe('a partition between front ends', () => {
  /** Separates groups of one-letter names. Returns a function that ends the partition. */
  function partition(world: World, ...sides: string[]): () => void {
    const sideOf = (address: string): number => sides.findIndex((side) => side.includes(address.split(':')[0]!));
    return world.stall((from, to) => sideOf(from) >= 0 && sideOf(to) >= 0 && sideOf(from) !== sideOf(to));
  }

  test.each([
    ['in both directions', () => true, 503],
    ["to the sequencer's port", (to: string) => to === 'a:2380', 200],
    ['from the sequencer', (to: string) => to !== 'a:2380', 503],
  ])('that loses packets %s ends in a takeover by the majority, whose leases survive', (_, isLost, status) =>
    World.run(async (world) => {
      const [a, b, c] = (await startAll(world, 'abc')) as [Node, Node, Node];
      await b.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 3n });
      await b.put('k', 'v', 7n);
      const stop = keepAlive(world, b, 7n, 3000);
      const isA = (address: string): boolean => /^a(:|$)/.test(address);
      const isOther = (address: string): boolean => /^[bc](:|$)/.test(address);
      world.policy = (from, to) =>
        ((isA(from) && isOther(to)) || (isOther(from) && isA(to))) && isLost(to) ? 'stall' : { delayMs: 1 };
      await world.until(() => b.isSequencer || c.isSequencer, 15_000);
      await world.clock.sleep(25_000);
      expect(await c.get('k')).toBe('v');
      expect((await b.put('other', 'v')).header?.raftTerm).toBe(2n);
      expect(await Promise.all([a, b, c].map((node) => readiness(world, node)))).toEqual([status, 200, 200]);
      stop();
    }),
  );

  test.each([
    ['a', 'b'],
    ['ab', 'cd'],
  ])('into the equal sides %s and %s changes nothing, and leases still expire', (one, other) =>
    World.run(async (world) => {
      const [a] = await startAll(world, one + other);
      await a!.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 15n });
      await a!.put('k', 'v', 7n);
      partition(world, one, other);
      await world.clock.sleep(16_000);
      expect(await a!.get('k')).toBeUndefined();
      await world.clock.sleep(10_000);
      expect([a!.isSequencer, a!.frontEnd.status.term]).toEqual([true, 1n]);
    }),
  );

  test('that isolates every front end makes each of them the sequencer once', () =>
    World.run(async (world) => {
      const nodes = await startAll(world, 'abc');
      partition(world, 'a', 'b', 'c');
      await world.clock.sleep(70_000);
      expect(nodes.filter(({ isSequencer }) => isSequencer).map(({ frontEnd }) => frontEnd.status.term)).toEqual([3n]);
    }));

  test.each([
    [5000, true],
    [35_000, false],
  ])('that ended %i ms ago delays a takeover by the outnumbered front end: %s', (followedMs, isDelayed) =>
    World.run(async (world) => {
      const [a, b, c] = (await startAll(world, 'abc')) as [Node, Node, Node];
      // The time that it has followed counts, not the time since it started.
      await world.clock.sleep(10_000);
      const heal = partition(world, 'a', 'bc');
      await world.until(() => b.isSequencer || c.isSequencer);
      heal();
      await world.clock.sleep(followedMs);
      await Promise.all([b.frontEnd.kill(), c.frontEnd.kill()]);
      await world.clock.sleep(4000);
      expect(a.isSequencer).toBe(!isDelayed);
      await world.until(() => a.isSequencer, 4000);
    }),
  );

  test('does not count a restarted front end twice, and leaves no complaint rows behind', () =>
    World.run(async (world) => {
      const [a, b] = await startAll(world, 'ab');
      const { txn } = await world.tikv();
      const rows = async () => (await (await txn.snapshot()).scan({ prefix: 'etcd/default/P' })).length;
      const heal = partition(world, 'a', 'b');
      await world.until(async () => (await rows()) === 1);
      await b!.frontEnd.kill();
      await world.open('b');
      await world.until(async () => (await rows()) === 2);
      await world.clock.sleep(10_000);
      heal();
      await world.until(async () => (await rows()) === 0);
      expect(a!.frontEnd.status.term).toBe(1n);
    }));
});
