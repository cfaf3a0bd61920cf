import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { clusterMethods, kvMethods, leaseMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { commandKind } from '@tikv-client/etcd-server/internal';
import { MemoryNetwork } from '@tikv-client/transport';
import type { Listener, Transport } from '@tikv-client/transport';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import type { EtcdFrontEndDeps } from '../src/index.js';
import { decodeFrame, decodeHello, frameKinds } from '../src/peers/messages.js';
import type { Frame } from '../src/peers/messages.js';
import { everything, text, World } from './world.js';
import type { Node } from './world.js';

const prefix = 'etcd/default/';
const copyWarning = 'not following the sequencer, because this store seems to be a copy of its store';

/** A second TiKV cluster with the ID and addresses of the world's, on a separate network. */
class Copy {
  readonly #world: World;
  readonly #network: MemoryNetwork;
  #source!: TikvClient;
  #target!: TikvClient;

  private constructor(world: World) {
    this.#world = world;
    this.#network = new MemoryNetwork({ clock: world.clock, link: () => ({ delayMs: 1 }) });
  }

  /** Copies the store, and runs `body` while the second cluster exists. */
  static async run(world: World, body: (copy: Copy) => Promise<void>): Promise<void> {
    const copy = new Copy(world);
    const deps = { clock: world.clock, random: world.random.fork('copy') };
    const { clusterId } = world.cluster;
    await using cluster = await createEmbeddedCluster({ clusterId }, { ...deps, listener: copy.#network });
    await using target = await createTikvClient({ pd: cluster.pdEndpoints }, { ...deps, transport: copy.#network });
    copy.#source = await world.tikv();
    copy.#target = target;
    await copy.refresh();
    await body(copy);
  }

  /** Writes the original's rows over the copy's. */
  async refresh(): Promise<void> {
    using snapshot = await this.#source.snapshot();
    const rows = await snapshot.scan({ prefix });
    await this.#target.runTransaction(async (txn) => {
      for (const { key, value } of rows) txn.put(key, value);
    });
  }

  open(name: string, deps: EtcdFrontEndDeps = {}): Promise<Node> {
    return this.#world.open(name, {}, { tikv: { transport: this.#network }, ...deps });
  }
}

/** The peer ports of releases 0.3 and 0.4 serve only the stream. */
function legacy(world: World, name: string): EtcdFrontEndDeps {
  const listener: Listener = {
    listen: (handlers, options) => world.network.listen({ ...handlers, unary: undefined }, options),
  };
  return { peers: { transport: world.network.from(name), listener } };
}

/** Returns dependencies with which a front end opens its channels to peers through `open`. */
function withPeers(world: World, open: Transport['open']): EtcdFrontEndDeps {
  return { peers: { transport: { open }, listener: world.network } };
}

/** Records the frames that a front end sends on streams to its peers. */
function recordFrames(world: World, name: string): { frames: Frame[]; deps: EtcdFrontEndDeps } {
  const frames: Frame[] = [];
  const deps = withPeers(world, (address, options) => {
    const channel = world.network.from(name).open(address, options);
    const open = channel.stream.bind(channel);
    channel.stream = (...args) => {
      const stream = open(...args);
      const send = (message: Uint8Array): boolean => (frames.push(decodeFrame(message)), stream.send(message));
      return { send, end: () => stream.end(), cancel: () => stream.cancel() };
    };
    return channel;
  });
  return { frames, deps };
}

const keysOf = async (node: Node): Promise<unknown[]> =>
  (await node.call(kvMethods.Range, everything)).kvs.map(({ key }) => text(key));

const membersOf = async (node: Node): Promise<string[]> =>
  (await node.call(clusterMethods.MemberList, {})).members.map(({ name }) => name).toSorted();

async function rowsOf(world: World, table: string): Promise<number> {
  using snapshot = await (await world.tikv()).snapshot();
  return (await snapshot.scan({ prefix: prefix + table })).length;
}

async function expectSeparate(original: Node, copy: Node): Promise<void> {
  await copy.frontEnd.ready();
  await copy.call(kvMethods.DeleteRange, everything);
  await copy.put('rehearsal', 'v');
  expect([await keysOf(original), await keysOf(copy)]).toEqual([['kept'], ['rehearsal']]);
  expect([await membersOf(original), await membersOf(copy)]).toEqual([[original.name], [copy.name]]);
  expect(original.frontEnd.status.term).toBe(1n);
}

describe.each([
  ['this release', false],
  ['0.3 or 0.4', true],
])('beside a sequencer of %s', (_, isLegacy) => {
  async function startOriginal(world: World): Promise<Node> {
    const a = await world.start('a', {}, isLegacy ? legacy(world, 'a') : {});
    await a.put('kept', 'v');
    return a;
  }

  test('a front end on a copy opens no stream, logs what it found once, and serves the copy', () =>
    World.run(async (world) => {
      const a = await startOriginal(world);
      await Copy.run(world, async (copy) => {
        const { frames, deps } = recordFrames(world, 'c');
        await expectSeparate(a, await copy.open('c', deps));
        expect(frames).toEqual([]);
        const evidence = isLegacy ? 'commits nothing here' : 'does not find a row';
        expect(world.warnings.filter((line) => line.includes('sequencer'))).toEqual([
          expect.stringMatching(`^c: ${copyWarning} \\w+ http://a:2380 .*${evidence}`),
        ]);
      });
    }));

  test('a front end on a copy that keeps being refreshed adopts nothing from the original', () =>
    World.run(async (world) => {
      const a = await startOriginal(world);
      await Copy.run(world, async (copy) => {
        const { frames, deps } = recordFrames(world, 'c');
        const c = await copy.open('c', deps);
        for (let count = 0; count < 10; count += 1) {
          await world.clock.sleep(400);
          await copy.refresh();
        }
        expect(c.frontEnd.status).toMatchObject({ leader: undefined, appliedIndex: 0n });
        const sent = frames.map(({ kind, payload }) => {
          if (kind === frameKinds.hello) return `hello, with ${decodeHello(payload).member.clientUrls.length} URLs`;
          return kind === frameKinds.propose ? commandKind(payload) : kind;
        });
        expect([...new Set(sent)]).toEqual(isLegacy ? ['hello, with 0 URLs', frameKinds.alive, 'expireLease'] : []);
        expect(world.warnings).toContainEqual(expect.stringMatching(`^c: ${copyWarning} .* does not find a row`));
        await expectSeparate(a, c);
      });
    }));

  test('a front end on the same store joins under load, and its challenge leaves no trace', () =>
    World.run(async (world) => {
      const a = await startOriginal(world);
      const b = await world.open('b');
      let writes = 0;
      while (b.frontEnd.status.leader === undefined) {
        await Promise.all([a.put('x', 'v'), a.put('y', 'v')]);
        writes += 2;
      }
      expect((await b.put('z', 'v')).header).toMatchObject({ revision: BigInt(3 + writes), raftTerm: 1n });
      await world.clock.sleep(11_000);
      expect([await rowsOf(world, 'P'), await rowsOf(world, 'f')]).toEqual([0, 0]);
      expect([await membersOf(a), world.warnings]).toEqual([['a', 'b'], []]);
    }));

  test('front ends join an idle sequencer together, without a warning', () =>
    World.run(async (world) => {
      const a = await startOriginal(world);
      await Promise.all(['b', 'c', 'd'].map((name) => world.start(name)));
      await world.clock.sleep(3000);
      expect([await membersOf(a), a.frontEnd.status.term, world.warnings]).toEqual([['a', 'b', 'c', 'd'], 1n, []]);
    }));

  test("a copy's sequencer that gets the address after the challenge receives no request", () =>
    World.run(async (world) => {
      const a = await startOriginal(world);
      await Copy.run(world, async (copy) => {
        const c = await copy.open('c');
        await c.frontEnd.ready();
        // The channels of the challenge reach the original. The stream that would be followed reaches the copy.
        const transport = world.network.from('b');
        const deps = withPeers(world, (address, options) => {
          const channel = transport.open(address, options);
          const open = channel.stream.bind(channel);
          channel.stream = (...args) => {
            let stream: ReturnType<typeof open> | undefined;
            const send = (message: Uint8Array): boolean => {
              stream ??= Buffer.from(message).includes('b:2379')
                ? transport.open('c:2380').stream(...args)
                : open(...args);
              return stream.send(message);
            };
            return { send, end: () => stream?.end(), cancel: () => stream?.cancel() };
          };
          return channel;
        });
        const b = await world.open('b', {}, deps);
        await world.until(() => world.warnings.some((line) => /^b: .*not the sequencer of the store/.test(line)));
        expect(b.frontEnd.status).toMatchObject({ leader: undefined, appliedIndex: 0n });
        await expectSeparate(a, c);
      });
    }));
});

test("a copy's sequencer at the address in the owner row is not challenged, and gets no stream", () =>
  World.run(async (world) => {
    await world.start('a', { peerUrl: 'http://c:2380' });
    await Copy.run(world, async (copy) => {
      await (await copy.open('c')).frontEnd.ready();
      const { frames, deps } = recordFrames(world, 'b');
      await world.open('b', {}, deps);
      await world.until(() => world.warnings.some((line) => line.startsWith('b: ')));
      expect(world.warnings.at(-1)).toContain('not the sequencer of the store');
      expect([frames, await rowsOf(world, 'P')]).toEqual([[], 0]);
    });
  }));

test('a front end that has served the store follows a sequencer of 0.3 or 0.4 without waiting for its heartbeat', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    const b = await world.start('b', {}, legacy(world, 'b'));
    const { memberId } = b.frontEnd.status;
    await a.call(maintenanceMethods.MoveLeader, { targetID: memberId });
    expect(a.frontEnd.status).toMatchObject({ leader: memberId, appliedIndex: b.frontEnd.status.appliedIndex });
    expect(world.clock.monotonic()).toBeLessThan(1000);
  }));

test('front ends that cannot write the row for a sequencer of 0.3 or 0.4 do not report it as unreachable', () =>
  World.run(
    async (world) => {
      const { admin } = await world.tikv();
      await admin.splitRegions([`${prefix}f`, `${prefix}g`], { scatter: false });
      const [first, second] = world.cluster.stores;
      for (const [at, { id }] of (await admin.regions()).entries()) {
        world.cluster.transferLeader(id, (at === 1 ? second : first)!.id);
      }
      const a = await world.start('a', {}, legacy(world, 'a'));
      const heal = world.stall((from, to) => (from === 'b' || from === 'c') && to === second!.address);
      const others = [await world.open('b'), await world.open('c')];
      await world.clock.sleep(30_000);
      expect(others.map(({ frontEnd }) => frontEnd.status.leader)).toEqual([undefined, undefined]);
      expect([a.isSequencer, await rowsOf(world, 'P')]).toEqual([true, 0]);
      heal();
      for (const { frontEnd } of others) await frontEnd.ready();
      expect(a.frontEnd.status.term).toBe(1n);
    },
    { stores: 3 },
  ));

test('a sequencer of 0.3 or 0.4 that takes over keeps listing the members that challenge it', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    const b = await world.start('b', {}, legacy(world, 'b'));
    await world.start('c');
    const moved = a.call(maintenanceMethods.MoveLeader, { targetID: b.frontEnd.status.memberId });
    const lists = new Set<string>();
    for (let count = 0; count < 200; count += 1) lists.add((await membersOf(b)).join());
    await moved;
    // The streams of the challenges have no name.
    expect([...lists].some((list) => list.startsWith(','))).toBe(true);
    expect(new Set([...lists].map((list) => list.replace(/^,+/, '')))).toEqual(new Set(['a,b,c']));
    expect(await membersOf(b)).toEqual(['a', 'b', 'c']);
  }));

test('challenges of a sequencer of 0.3 or 0.4 that break leave one member behind, and leases still expire', () =>
  World.run(async (world) => {
    const a = await world.start('a', {}, legacy(world, 'a'));
    await a.put('leased', 'v', (await a.call(leaseMethods.LeaseGrant, { TTL: 10n })).ID);
    for (const name of ['b', 'c', 'd']) {
      const { frames, deps } = recordFrames(world, name);
      const { frontEnd } = await world.open(name, {}, deps);
      while (!frames.some(({ kind }) => kind === frameKinds.propose)) await world.clock.sleep(1);
      await frontEnd.kill();
    }
    await world.until(async () => (await a.get('leased')) === undefined, 12_000);
    expect(await membersOf(a)).toEqual(['', 'a']);
  }));
