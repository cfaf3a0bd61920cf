import { ClosedError, DeadlineExceededError } from '@tikv-client/errors';
import { metapb } from '@tikv-client/kvproto';
import { SeededRandom, SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import type { Liveness, RegionInfo, RegionLoader } from '../src/index.js';
import { compareEpochs, createRegionCache, keyToLatin1, locateBucket } from '../src/index.js';
import { info, meta, region } from './regions.js';

function setUp(regions: RegionInfo[] = [info({ id: 1n })]) {
  const clock = new SimulatedClock();
  const world = {
    clock,
    regions,
    lookups: [] as string[],
    failures: [] as Error[],
    /** This many lookups never get a response. */
    stuck: 0,
    addresses: new Map([1n, 2n, 3n].map((id) => [id, `store-${id}:1`])),
    liveness: 'reachable' as Liveness,
    probes: 0,
    storeLookups: 0,
  };
  const look = async <T>(what: string, find: () => T): Promise<T> => {
    world.lookups.push(what);
    if (world.stuck-- > 0) await new Promise(() => {});
    await clock.sleep(10);
    const failure = world.failures.shift();
    if (failure !== undefined) throw failure;
    return find();
  };
  const at = (key: string): RegionInfo | undefined =>
    world.regions.findLast((one) => keyToLatin1(one.meta.startKey) <= key);
  const loader: RegionLoader = {
    getRegion: async (key) => look(`get ${keyToLatin1(key)}`, () => at(keyToLatin1(key))),
    getPrevRegion: async (key) =>
      look(`prev ${keyToLatin1(key)}`, () =>
        world.regions.findLast((one) => keyToLatin1(one.meta.startKey) < keyToLatin1(key)),
      ),
    getRegionById: async (id) => look(`id ${id}`, () => world.regions.find((one) => one.meta.id === id)),
    scanRegions: async (start, _end, limit) =>
      look(`scan ${keyToLatin1(start)}`, () => {
        const first = world.regions.findIndex((one) => one === at(keyToLatin1(start)));
        return world.regions.slice(first, first + limit);
      }),
    batchScanRegions: async (ranges) => look(`batch ${ranges.length}`, () => world.regions),
    getStore: async (id) => {
      world.storeLookups += 1;
      const address = world.addresses.get(id);
      return Promise.resolve(address === undefined ? undefined : metapb.Store.fromPartial({ id, address }));
    },
    getAllStores: async () => Promise.resolve([]),
  };
  const probe = async (): Promise<Liveness> => {
    world.probes += 1;
    await clock.sleep(5);
    return world.liveness;
  };
  const cache = createRegionCache(
    { collectIntervalMs: 0, scanRegions: 4 },
    { loader, clock, random: new SeededRandom(1), logger: silentLogger, probe },
  );
  const options = { deadline: 10_000 };
  const locate = async (key: string) => cache.locateKey(Buffer.from(key, 'latin1'), options);
  return { ...world, world, cache, locate, options };
}

const letters = 'abcdefghijklmnop'.split('');
const many = (): RegionInfo[] =>
  letters.map((letter, i) => info({ id: BigInt(i + 1), start: i === 0 ? '' : letter, end: letters[i + 1] ?? '' }));

describe('coalesced lookups', () => {
  test('misses within one unknown range share one lookup', async () => {
    const { clock, cache, locate, lookups } = setUp();
    const found = await clock.runUntil(Promise.all(Array.from({ length: 1000 }, async (_, i) => locate(`k${i}`))));
    expect(new Set(found)).toEqual(new Set([cache.tryLocate(Buffer.from('k'))]));
    expect(lookups).toEqual(['get k0']);
  });

  test('a miss does not join a lookup that has been pending for 500 ms', async () => {
    const { clock, cache, lookups, world } = setUp();
    world.stuck = 1;
    const key = Buffer.from('k');
    const early = cache.locateKey(key, { deadline: 2000 }).catch((error: unknown) => error);
    await clock.advance(499);
    const joined = cache.locateKey(key, { deadline: 2000 }).catch((error: unknown) => error);
    expect(lookups).toHaveLength(1);
    await clock.advance(1);
    const late = await clock.runUntil(cache.locateKey(key, { deadline: 2000 }));
    expect(late?.id).toBe(1n);
    expect(clock.monotonic()).toBeLessThan(600);
    expect(lookups).toHaveLength(2);
    for (const one of [early, joined]) expect(await clock.runUntil(one)).toBeInstanceOf(DeadlineExceededError);
  });

  test('lookups in different unknown ranges run concurrently', async () => {
    const { clock, locate, lookups } = setUp(many());
    await clock.runUntil(locate('h'));
    const start = clock.monotonic();
    await clock.runUntil(Promise.all([locate('b'), locate('m')]));
    expect(clock.monotonic() - start).toBe(10);
    expect(lookups).toHaveLength(3);
  });

  test('after a failed lookup, a waiter with a retry callback retries, and one without it fails', async () => {
    const { clock, cache, world } = setUp();
    world.failures = [new Error('pd is away')];
    const key = Buffer.from('k');
    const retried: string[] = [];
    const brave = cache.locateKey(key, {
      deadline: 10_000,
      retry: async (reason) => {
        retried.push(reason.message);
        await clock.sleep(1);
      },
    });
    const meek = cache.locateKey(key, { deadline: 10_000 }).catch((error: unknown) => error);
    expect(await clock.runUntil(meek)).toMatchObject({ message: 'pd is away' });
    expect((await clock.runUntil(brave))?.id).toBe(1n);
    expect(retried).toEqual(['pd is away']);
  });

  test('each waiter keeps its own deadline and signal', async () => {
    const { clock, cache } = setUp();
    const key = Buffer.from('k');
    const abort = new AbortController();
    const reason = new Error('enough');
    const early = cache.locateKey(key, { deadline: 3 }).catch((error: unknown) => error);
    const gone = cache.locateKey(key, { deadline: 10_000, signal: abort.signal }).catch((error: unknown) => error);
    const patient = cache.locateKey(key, { deadline: 10_000 });
    await clock.advance(4);
    abort.abort(reason);
    const late = await clock.runUntil(early);
    expect(late).toBeInstanceOf(DeadlineExceededError);
    expect((late as DeadlineExceededError).attempts.map((attempt) => attempt.reason.message)).toEqual([
      'PD: no response to the lookup yet',
    ]);
    expect(await clock.runUntil(gone)).toBe(reason);
    expect((await clock.runUntil(patient))?.id).toBe(1n);
  });

  test('a lookup after close fails with ClosedError', async () => {
    const { clock, cache, locate } = setUp();
    cache.close();
    expect(await clock.runUntil(locate('k').catch((error: unknown) => error))).toBeInstanceOf(ClosedError);
  });
});

describe('lookups', () => {
  test('by end key, by id, and over ranges', async () => {
    const { clock, cache, options, lookups } = setUp(many());
    expect((await clock.runUntil(cache.locateEndKey(Buffer.from('c'), options)))?.start).toBe('b');
    expect((await clock.runUntil(cache.locateEndKey(Buffer.from('cc'), options)))?.start).toBe('c');
    expect((await clock.runUntil(cache.locateById(9n, options)))?.start).toBe('i');
    expect((await clock.runUntil(cache.locateById(9n, options)))?.start).toBe('i');
    const range = await clock.runUntil(cache.locateRange(Buffer.from('b'), Buffer.from('jj'), options));
    expect(range?.map((one) => one.start).join('')).toBe('bcdefghij');
    expect(lookups.filter((what) => what.startsWith('id'))).toHaveLength(1);
    const ranges = [
      ['a', 'b'],
      ['k', 'l'],
      ['n', 'o'],
    ].map(([start = '', end = '']) => {
      return { startKey: Buffer.from(start), endKey: Buffer.from(end) };
    });
    const batch = await clock.runUntil(cache.batchLocate(ranges, options));
    expect(batch?.map((one) => one.start)).toEqual(['', 'k', 'n']);
    expect(lookups.filter((what) => what.startsWith('batch'))).toHaveLength(1);
  });

  test('keys are grouped by region, and the filter is called once per region', async () => {
    const { clock, cache, options } = setUp(many());
    const keys = ['b1', 'c1', 'b2', 'd1', 'c2'].map((key) => Buffer.from(key));
    const asked: string[] = [];
    const groups = await clock.runUntil(
      cache.groupKeysByRegion(keys, options, (one) => {
        asked.push(one.start);
        return one.start !== 'c';
      }),
    );
    expect(groups?.map(({ region: one, indexes }) => [one.start, indexes])).toEqual([
      ['b', [0, 2]],
      ['d', [3]],
    ]);
    expect(asked).toEqual(['b', 'c', 'd']);
  });

  test('down peers, removed stores and witnesses are not replicas, and without a leader the first peer is presumed', async () => {
    const its = meta({ id: 1n, stores: 5 });
    const witness = its.peers[3];
    if (witness !== undefined) witness.isWitness = true;
    const { clock, locate, world } = setUp([
      { meta: its, leader: undefined, downPeers: its.peers.slice(0, 1), pendingPeers: [], buckets: undefined },
    ]);
    world.addresses.set(4n, 'store-4:1');
    const found = await clock.runUntil(locate('k'));
    expect(found?.replicas.map(({ store }) => store.id)).toEqual([2n, 3n]);
    expect(found?.leader).toBe(0);
    expect(found?.flags.expireAfterTtl).toBe(true);
  });

  test('a response older than the cached region is used once and not cached', async () => {
    const { clock, cache, locate, world } = setUp([info({ id: 1n, version: 9n })]);
    const known = await clock.runUntil(locate('k'));
    if (known === undefined) throw new Error('unreachable');
    cache.invalidate(known, 'other');
    world.regions.splice(0, 1, info({ id: 1n, version: 8n }));
    expect((await clock.runUntil(locate('k')))?.version).toBe(8n);
    expect(cache.index.peek('k')?.version).toBe(9n);
  });
});

describe('unusable responses', () => {
  test('a region without the key is a failure, and is retried with the backoff of the caller', async () => {
    const { clock, cache, world } = setUp([info({ id: 1n, start: 'a', end: 'b' })]);
    let pauses = 0;
    const retry = async (reason: Error): Promise<void> => {
      pauses += 1;
      expect(reason.message).toContain('does not hold the key');
      await clock.sleep(100);
    };
    const found = cache.locateKey(Buffer.from('k'), { deadline: 1000, retry }).catch((error: unknown) => error);
    expect(await clock.runUntil(found)).toBeInstanceOf(Error);
    expect(pauses).toBeGreaterThan(3);
    expect(world.lookups.length).toBeLessThan(12);
    cache.close();
  });

  test('a lookup that fails after its caller has left is not an unhandled rejection', async () => {
    const { clock, cache, world, options } = setUp();
    world.failures.push(new Error('late'));
    const ranges = ['a', 'b'].map((key) => ({ startKey: Buffer.from(key), endKey: Buffer.from(`${key}z`) }));
    const reason = new Error('enough');
    const call = cache.batchLocate(ranges, { ...options, signal: AbortSignal.abort(reason) });
    await expect(call).rejects.toBe(reason);
    await clock.advance(100);
    expect(world.lookups).toEqual(['batch 2']);
    cache.close();
  });
});

describe('epochs, leaders and buckets', () => {
  test('the epochs in an error are missing, older or newer', () => {
    const ours = { id: 1n, confVer: 3n, version: 3n };
    expect(compareEpochs(ours, [])).toBe('empty');
    expect(compareEpochs(ours, [meta({ id: 1n, version: 2n, confVer: 3n })])).toBe('ahead');
    expect(compareEpochs(ours, [meta({ id: 1n, version: 3n, confVer: 2n })])).toBe('ahead');
    expect(compareEpochs(ours, [meta({ id: 1n, version: 4n, confVer: 3n }), meta({ id: 2n, version: 4n })])).toBe(
      'newer',
    );
  });

  test('the regions in an error replace the old one, led by the store that responded', async () => {
    const { clock, cache, locate, lookups } = setUp();
    const old = await clock.runUntil(locate('k'));
    if (old === undefined) throw new Error('unreachable');
    const current = [meta({ id: 2n, end: 'm', version: 2n }), meta({ id: 1n, start: 'm', version: 2n })];
    await clock.runUntil(cache.onEpochNotMatch(old, 3n, current));
    expect(old.invalidReason).toBe('epochNotMatch');
    const left = cache.tryLocate(Buffer.from('a'));
    expect(left).toMatchObject({ id: 2n, version: 2n });
    expect(left?.leaderReplica?.store.id).toBe(3n);
    expect(cache.tryLocate(Buffer.from('z'))?.id).toBe(1n);
    expect(lookups).toHaveLength(1);
  });

  test('an error that lists the same region version keeps it, and another version replaces it', async () => {
    const { clock, cache, locate } = setUp();
    const old = await clock.runUntil(locate('k'));
    if (old === undefined) throw new Error('unreachable');
    const { id, version, confVer } = old;
    await clock.runUntil(cache.onEpochNotMatch(old, 3n, [meta({ id, version, confVer })]));
    expect(cache.tryLocate(Buffer.from('k'))).toBe(old);
    await clock.runUntil(cache.onEpochNotMatch(old, 3n, [meta({ id, version, confVer: confVer + 1n })]));
    expect(old.valid).toBe(false);
    expect(cache.tryLocate(Buffer.from('k'))).toMatchObject({ id, version, confVer: confVer + 1n });
  });

  test('a leader hint that names an unknown peer invalidates the region', () => {
    const { cache } = setUp();
    const one = region({ id: 1n });
    cache.index.insert(one, 0);
    expect(cache.updateLeader(one, 13n)).toBe(true);
    expect(one.leaderReplica?.store.id).toBe(3n);
    expect(cache.updateLeader(one, 99n)).toBe(false);
    expect(one.invalidReason).toBe('storeNotFound');
  });

  test('buckets are clamped to the region, and gaps fall back to its boundaries', () => {
    const { cache } = setUp();
    const one = region({ id: 1n, start: 'b', end: 'm' });
    cache.onBucketVersionNotMatch(
      one,
      2n,
      ['a', 'd', 'f', 'z'].map((key) => Buffer.from(key)),
    );
    expect(one.buckets?.keys.map((key) => keyToLatin1(key))).toEqual(['b', 'd', 'f', 'm']);
    cache.onBucketVersionNotMatch(one, 1n, []);
    expect(one.buckets?.version).toBe(2n);
    const shown = (key: string): string => {
      const { startKey, endKey } = locateBucket(one, Buffer.from(key));
      return `${keyToLatin1(startKey)}-${keyToLatin1(endKey)}`;
    };
    expect([shown('b'), shown('e'), shown('l')]).toEqual(['b-d', 'd-f', 'f-m']);
    one.buckets = {
      regionId: 1n,
      version: 3n,
      keys: ['d', 'f'].map((key) => Buffer.from(key)),
      stats: undefined,
      periodInMs: 0n,
    };
    expect([shown('c'), shown('e'), shown('g')]).toEqual(['b-d', 'd-f', 'f-m']);
  });
});

describe('stores', () => {
  test('concurrent failures share one probe and count once, and recovery probes each second until the store responds', async () => {
    const { clock, cache, locate, world } = setUp();
    const found = await clock.runUntil(locate('k'));
    const store = found?.leaderReplica?.store;
    if (store === undefined) throw new Error('unreachable');
    world.liveness = 'unreachable';
    await clock.runUntil(
      Promise.all(Array.from({ length: 20 }, async () => cache.stores.probeAfterFailure(store, 9000))),
    );
    expect(store).toMatchObject({ liveness: 'unreachable', failEpoch: 1, slow: true });
    const before = world.probes;
    await clock.advance(3500);
    expect(world.probes - before).toBe(3);
    world.liveness = 'reachable';
    await clock.advance(1100);
    expect(store).toMatchObject({ liveness: 'reachable', slow: false });
    expect(clock.pendingTimers).toBe(0);
  });

  test('a store that has moved is reachable at once under its new address', async () => {
    const { clock, cache, locate, world } = setUp();
    const store = (await clock.runUntil(locate('k')))?.leaderReplica?.store;
    if (store === undefined) throw new Error('unreachable');
    world.liveness = 'unreachable';
    world.addresses.set(1n, 'elsewhere:1');
    await clock.runUntil(cache.stores.probeAfterFailure(store, 9000));
    await clock.settle();
    expect(store).toMatchObject({ address: 'elsewhere:1', liveness: 'reachable' });
    cache.close();
    expect(clock.pendingTimers).toBe(0);
  });

  test('a store that PD no longer knows becomes a tombstone', async () => {
    const { clock, cache, locate, world } = setUp();
    const store = (await clock.runUntil(locate('k')))?.leaderReplica?.store;
    if (store === undefined) throw new Error('unreachable');
    world.addresses.delete(1n);
    cache.stores.check(store);
    await clock.settle();
    expect(store).toMatchObject({ state: 'tombstone', failEpoch: 1 });
    cache.close();
  });

  test('a store that reappears in PD serves again, with its health reset', async () => {
    const { clock, cache, locate, world } = setUp();
    const region = await clock.runUntil(locate('k'));
    const store = region?.leaderReplica?.store;
    if (region === undefined || store === undefined) throw new Error('unreachable');
    const address = world.addresses.get(1n) ?? '';
    world.addresses.delete(1n);
    world.liveness = 'unreachable';
    await clock.runUntil(cache.stores.probeAfterFailure(store, 9000));
    await clock.advance(5000);
    expect(store).toMatchObject({ state: 'tombstone', liveness: 'unreachable' });
    world.addresses.set(1n, address);
    world.liveness = 'reachable';
    cache.invalidate(region, 'other');
    const again = await clock.runUntil(locate('k'));
    expect(again?.leaderReplica?.store).toBe(store);
    expect(store).toMatchObject({ state: 'resolved', liveness: 'reachable', slow: false });
    cache.close();
  });

  test('a probe of the old address is ignored if the store has moved meanwhile', async () => {
    const { clock, cache, locate, world } = setUp();
    const store = (await clock.runUntil(locate('k')))?.leaderReplica?.store;
    if (store === undefined) throw new Error('unreachable');
    world.liveness = 'unreachable';
    const probing = cache.stores.probeAfterFailure(store, 9000);
    store.resolve(metapb.Store.fromPartial({ id: 1n, address: 'elsewhere:1' }));
    await clock.runUntil(probing);
    expect(store).toMatchObject({ liveness: 'reachable', failEpoch: 0 });
    cache.close();
  });
});
