import { etcdserverpb, kvMethods, leaseMethods, lockMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { bytes, text, under, World } from './world.js';
import type { Caller, Watch } from './world.js';

const revisionsOf = (watch: Watch): bigint[] => watch.events.map(({ kv }) => kv!.modRevision);
const requestProgress = (watch: Watch): void =>
  watch.send({ requestUnion: { $case: 'progressRequest', progressRequest: {} } });
const grant = async (caller: Caller, TTL: bigint): Promise<bigint> =>
  (await caller.call(leaseMethods.LeaseGrant, { TTL })).ID;

/** Cuts `b` off from the sequencer `a` until its stream has ended. Returns a function that ends the partition. */
async function cutOffFollower(world: World): Promise<() => void> {
  const heal = world.stall((from, to) => from === 'b' && to === 'a:2380');
  await world.until(() => world.warnings.some((warning) => warning.startsWith('b: cannot reach the sequencer')));
  return heal;
}

test('a compaction at a deletion keeps its events and its revision for the next sequencer', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    await a.fill('p/', 3);
    await a.call(kvMethods.DeleteRange, under('p/'));
    await a.call(kvMethods.Compact, { revision: 3n });
    await a.frontEnd.kill();

    const b = await world.start('b');
    expect((await b.put('p/next', '')).header?.revision).toBe(4n);
    const watch = await b.watch({ ...under('p/'), startRevision: 3n });
    await world.until(() => revisionsOf(watch).includes(4n));
    expect(revisionsOf(watch)).toEqual([3n, 3n, 3n, 4n]);
  }));

test('a watch on a follower that missed compacted changes is cancelled', () =>
  World.run(async (world) => {
    const [a, b] = [await world.start('a'), await world.start('b')];
    const watch = await b.watch(under('p/'));
    const heal = await cutOffFollower(world);
    for (const key of ['p/1', 'p/2', 'p/3']) await a.put(key, '');
    await a.call(kvMethods.Compact, { revision: 4n });
    heal();
    await world.until(() => watch.responses.length > 1);
    expect(watch.responses.slice(1)).toMatchObject([{ canceled: true, compactRevision: 4n, events: [] }]);
  }));

test('a watch that resumes on a lagging follower gets no older event or progress notification', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    const b = await world.start('b', { services: { watchProgressNotifyIntervalMs: 500 } });
    const heal = await cutOffFollower(world);
    for (const key of ['p/1', 'p/2', 'p/3', 'p/4']) await a.put(key, '');
    const watch = await b.watch({ ...under('p/'), startRevision: 4n, progressNotify: true });
    requestProgress(watch);
    await world.clock.sleep(2000);
    expect(watch.responses).toHaveLength(1);
    heal();
    await world.until(() => revisionsOf(watch).includes(5n));
    expect(revisionsOf(watch)).toEqual([4n, 5n]);
  }));

test.each([
  ['p/', 300],
  ['quiet/', 0],
])('a progress request on a watch of %s gets its response after its %i events from the log', (prefix, count) =>
  World.run(async (world) => {
    await (await world.start('a')).fill('p/', 300);
    const b = await world.start('b');
    const heal = world.stall((from, to) => from === 'b' && to.startsWith('store'));
    const watch = await b.watch({ ...under(prefix), startRevision: 2n });
    requestProgress(watch);
    await world.clock.sleep(500);
    expect(watch.responses).toHaveLength(1);
    heal();
    await world.until(() => watch.responses.some(({ watchId }) => watchId === -1n));
    expect(watch.events).toHaveLength(count);
    expect(watch.responses.at(-1)).toMatchObject({ watchId: -1n, header: { revision: 4n } });
  }),
);

test('a list that is paged across front ends keeps its keys and counts under writes and compaction', () =>
  World.run(async (world) => {
    const [a, b] = [await world.start('a'), await world.start('b')];
    await a.fill('p/', 100);
    const { kvs: all } = await a.call(kvMethods.Range, under('p/'));
    let key = bytes('p/');
    for (let page = 0; page < 5; page += 1) {
      await a.call(kvMethods.DeleteRange, { key: all.at(-1 - page)!.key });
      await b.fill(`p/new-${page}-`, 2);
      if (page === 2) await b.call(kvMethods.Compact, { revision: 2n });
      const request = { ...under('p/'), key, limit: 20n, revision: 2n };
      const { kvs, count, more } = await (page % 2 === 0 ? a : b).call(kvMethods.Range, request);
      expect(kvs).toEqual(all.slice(20 * page, 20 * page + 20));
      expect([count, more]).toEqual([BigInt(100 - 20 * page), page < 4]);
      key = bytes(`${text(kvs.at(-1)!.key)}\0`);
    }
  }));

test('lock waiters keep their order across a takeover and a compaction, and one whose lease expired fails', () =>
  World.run(async (world) => {
    const [a, b, c] = [await world.start('a'), await world.start('b'), await world.start('c')];
    const name = bytes('lock');
    const held = await b.call(lockMethods.Lock, { name, lease: await grant(b, 100n) });
    const outcomes: string[] = [];
    for (const [at, ttl] of [100n, 2n, 100n, 100n].entries()) {
      const node = at % 2 === 0 ? b : c;
      const lease = await grant(node, ttl);
      void node.call(lockMethods.Lock, { name, lease }).then(
        ({ key }) => {
          outcomes.push(`${at} holds`);
          return node.call(lockMethods.Unlock, { key });
        },
        (error: Error) => outcomes.push(`${at}: ${error.message}`),
      );
      await world.until(async () => (await b.call(kvMethods.Range, under('lock/'))).kvs.length === at + 2);
    }
    await a.frontEnd.kill();
    await world.until(() => outcomes.length > 0);
    await b.call(kvMethods.Compact, { revision: (await b.put('other', '')).header!.revision });
    expect(outcomes).toEqual(['1: mutex: session is expired']);
    await b.call(lockMethods.Unlock, { key: held.key });
    await world.until(async () => (await b.call(kvMethods.Range, under('lock/'))).count === 0n);
    expect(outcomes.slice(1)).toEqual(['0 holds', '2 holds', '3 holds']);
  }));

test('a space alarm outlives the front end that raised it, and another one can disarm it', () =>
  World.run(async (world) => {
    const options = { services: { quotaBytes: 200_000 } };
    const a = await world.start('a', options);
    await a.put('p/1', 'x'.repeat(120_000));
    await expect(a.put('p/2', 'x'.repeat(120_000))).rejects.toThrow('database space exceeded');
    await a.frontEnd.close();

    const b = await world.start('b', options);
    await b.call(kvMethods.DeleteRange, under('p/'));
    await expect(b.put('k', 'v')).rejects.toThrow('database space exceeded');
    const { alarms } = await b.call(maintenanceMethods.Alarm, {});
    expect(alarms).toHaveLength(1);
    await b.call(maintenanceMethods.Alarm, { ...alarms[0], action: etcdserverpb.AlarmRequest_AlarmAction.DEACTIVATE });
    await b.put('k', 'v');
    expect(await b.get('k')).toBe('v');
  }));
