import { PdError } from '@tikv-client/errors';
import { commands, metapb } from '@tikv-client/kvproto';
import { locateBucket } from '@tikv-client/region-cache';
import type { Region, RegionCacheOptions, RegionInfo } from '@tikv-client/region-cache';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ScriptedCluster } from './scripted-cluster.js';

const bytes = (text: string): Uint8Array => Buffer.from(text);
const range = (start: string, end: string) => ({ startKey: bytes(start), endKey: bytes(end) });
const ids = (regions: readonly Region[]): bigint[] => regions.map(({ id }) => id);

function setUp(splits: readonly string[] = [], options: RegionCacheOptions = {}) {
  const cluster = new ScriptedCluster(splits);
  const { clock } = cluster;
  const { cache, requester } = cluster.create({}, {}, options);
  const run = async <T>(work: Promise<T>): Promise<T> => (await clock.runUntil(work)) as T;
  const bounds = () => ({
    deadline: clock.monotonic() + 60_000,
    retry: async () => clock.sleep(10),
  });
  const locate = async (key: string): Promise<Region> => run(cache.locateKey(bytes(key), bounds()));
  /** The stores that a read of the key is sent to, in order. */
  const read = async (key: string): Promise<string> => {
    cluster.seen.length = 0;
    const request = { context: undefined, key: bytes(key), cf: '' };
    await run(requester.send(commands.RawGet, request, { key: bytes(key), ...bounds() }, () => undefined));
    return cluster.seen.map(({ address }) => address.replace(/\D*(\d):.*/, '$1')).join(' ');
  };
  return { cluster, cache, requester, run, bounds, locate, read };
}

const letters = 'bcdefghij'.split('');

describe('client-go: internal/locate/region_cache_test.go, boundaries, replicas and buckets of a region', () => {
  test('TestSimple, TestReconnect: an invalid region is looked up again, once', async () => {
    const { cluster, cache, locate } = setUp();
    const first = await locate('a');
    expect([first.id, cache.tryLocate(bytes('x'))]).toEqual([1n, first]);
    cache.invalidate(first, 'other');
    expect(cache.tryLocate(bytes('a'))).toBeUndefined();
    const second = await locate('a');
    expect(second).not.toBe(first);
    expect(cluster.lookups).toHaveLength(2);
  });

  test('TestFilterDownPeersOrPeersOnTombstoneOrDroppedStores: down peers and peers on removed stores are not replicas', async () => {
    const { cluster, locate, cache } = setUp();
    cluster.addresses.delete(3n);
    cluster.decorate = (info) => ({ ...info, downPeers: info.meta.peers.slice(1, 2) });
    const region = await locate('a');
    expect(region.replicas.map(({ store }) => store.id)).toEqual([1n]);
    cluster.addresses.clear();
    const other = setUp();
    other.cluster.addresses.clear();
    const failed = other.run(other.cache.locateKey(bytes('a'), { deadline: 1000 })).catch((error: unknown) => error);
    expect(await failed).toBeInstanceOf(PdError);
    expect(cache.stores.get(3n).state).toBe('tombstone');
  });

  test('TestContains, TestContainsByEnd: the start is inclusive and the end exclusive, and the reverse for lookups by end', async () => {
    const { cache, locate, run, bounds } = setUp(['b', 'd']);
    const region = await locate('b');
    expect(['a', 'b', 'c', 'd'].map((key) => region.contains(key))).toEqual([false, true, true, false]);
    expect(['b', 'c', 'd', ''].map((key) => region.containsByEnd(key))).toEqual([false, true, true, false]);
    expect((await run(cache.locateEndKey(bytes('b'), bounds()))).id).toBe(1n);
  });

  test('TestReturnRegionWithNoLeader, TestSwitchPeerWhenNoLeader: one peer is presumed to lead, and the next one after a reload', async () => {
    const { cluster, cache, locate } = setUp();
    cluster.decorate = (info) => ({ ...info, leader: undefined });
    const leaders: number[] = [];
    for (let round = 0; round < 4; round += 1) {
      const region = await locate('a');
      leaders.push(region.leader);
      cache.invalidate(region, 'noLeader');
    }
    expect(leaders).toEqual([0, 1, 2, 0]);
  });

  test('TestBuckets, TestLocateBucket, TestBucketClampingToRegion: buckets are clamped to their region', async () => {
    const { cluster, cache, locate } = setUp(['b', 'm']);
    const buckets = (version: bigint, ...keys: string[]): metapb.Buckets =>
      metapb.Buckets.fromPartial({ regionId: 2n, version, keys: keys.map(bytes) });
    cluster.decorate = (info) => ({ ...info, buckets: buckets(1n, 'a', 'c', 'f', 'z') });
    const region = await locate('d');
    expect(region.buckets?.keys.map((key) => Buffer.from(key).toString())).toEqual(['b', 'c', 'f', 'm']);
    const { startKey, endKey } = locateBucket(region, bytes('d'));
    expect([startKey, endKey].map((key) => Buffer.from(key).toString())).toEqual(['c', 'f']);
    cache.onBucketVersionNotMatch(region, 3n, ['b', 'e', 'm'].map(bytes));
    expect([region.buckets?.version, region.buckets?.keys.length]).toEqual([3n, 3]);
    cache.onBucketVersionNotMatch(region, 2n, ['b', 'm'].map(bytes));
    expect(region.buckets?.version).toBe(3n);
  });

  test('TestUpdateBucketsConcurrently: concurrent reports of newer buckets cause one lookup', async () => {
    const { cluster, cache, locate } = setUp();
    const region = await locate('a');
    cluster.decorate = (info) => ({
      ...info,
      buckets: metapb.Buckets.fromPartial({ regionId: 1n, version: 2n, keys: ['', 'k', ''].map(bytes) }),
    });
    cluster.lookups.length = 0;
    for (let i = 0; i < 5; i += 1) cache.refreshBuckets(region, 2n);
    await cluster.clock.advance(10);
    expect(cluster.lookups).toEqual(['id']);
    const fresh = await locate('a');
    expect(fresh.buckets?.version).toBe(2n);
    cache.refreshBuckets(fresh, 2n);
    expect(cluster.lookups).toHaveLength(1);
  });
});

describe('client-go: internal/locate/region_cache_test.go, regions that change', () => {
  test('TestSplit, TestMerge: the cache follows the regions that stores report', async () => {
    const { cluster, cache, read, locate } = setUp();
    await read('x');
    cluster.split(1n, 'm', 2n);
    cluster.lookups.length = 0;
    await read('x');
    await read('a');
    expect([(await locate('a')).id, (await locate('x')).id]).toEqual([2n, 1n]);
    // The store reported all regions, so PD was not queried.
    expect(cluster.lookups).toEqual([]);
    cluster.merge(2n, 1n);
    await read('a');
    expect(ids([await locate('a'), await locate('x')])).toEqual([1n, 1n]);
    expect(cache.index.size).toBe(1);
  });

  test.each([
    ['TestSplitThenLocateInvalidRegion', (region: Region) => (region.invalidReason = 'other')],
    ['TestSplitThenLocateRegionNeedReloadOnAccess', (region: Region) => (region.flags.reloadOnAccess = true)],
    ['TestSplitThenLocateRegionNeedDelayedReload', (region: Region) => (region.flags.reloadReady = true)],
  ])('%s: both halves are found', async (_, mark) => {
    const { cluster, locate } = setUp();
    mark(await locate('a'));
    cluster.split(1n, 'm', 2n);
    expect([(await locate('a')).id, (await locate('z')).id, (await locate('m')).id]).toEqual([2n, 1n, 1n]);
  });

  test('TestRemoveIntersectingRegions: a merged region takes the place of its parts', async () => {
    const { cluster, cache, locate } = setUp(['b', 'c', 'd', 'e']);
    for (const key of 'abcde') await locate(key);
    expect(cache.index.size).toBe(5);
    cluster.merge(2n, 3n, 4n, 1n);
    // The cache does not know of the merge yet.
    expect((await locate('c')).id).toBe(3n);
    cache.invalidate(await locate('c'), 'other');
    expect((await locate('c')).id).toBe(1n);
    expect(ids([await locate('a'), await locate('d'), await locate('e')])).toEqual([1n, 1n, 5n]);
    expect(cache.index.size).toBe(2);
  });

  test('TestRegionEpochAheadOfTiKV: a lagging store is retried after a backoff', async () => {
    const { cluster, cache, read, locate } = setUp();
    cluster.addRegion(1n, '', '', 10n);
    cluster.regions.shift();
    const region = await locate('k');
    const old = metapb.Region.fromPartial({ id: 1n, regionEpoch: { version: 9n, confVer: 1n } });
    cluster.script = [{ regionError: { epochNotMatch: { currentRegions: [old] } } }];
    expect(await read('k')).toBe('1 1');
    expect(cache.tryLocate(bytes('k'))).toBe(region);
  });

  test('TestInsertStaleRegion, TestStaleGetRegion: a late response does not replace newer regions', async () => {
    const { cluster, cache, locate, run, bounds } = setUp();
    const old = await run(cluster.loader.getRegionById(1n));
    cluster.loader.getRegionById = async () => {
      await cluster.clock.sleep(50);
      return old;
    };
    const late = cache.locateById(1n, bounds());
    cluster.split(1n, 'b', 2n);
    await locate('a');
    await locate('c');
    await run(late);
    expect([cache.tryLocate(bytes('a'))?.end, cache.tryLocate(bytes('c'))?.start]).toEqual(['b', 'b']);
  });

  test('TestFollowerGetStaleRegion: an outdated response from a PD follower is retried on the leader', async () => {
    const { cluster, cache, locate } = setUp(['b']);
    const region = await locate('a');
    const asked: boolean[] = [];
    Object.assign(cluster.loader, { readsFollowers: true });
    const loader = { ...cluster.loader };
    cluster.loader.getRegion = async (key, options) => {
      asked.push(options?.leaderOnly === true);
      const info = await loader.getRegion(key, options);
      if (info === undefined || options?.leaderOnly === true) return info;
      return { ...info, meta: { ...info.meta, regionEpoch: { confVer: 0n, version: 1n } } };
    };
    cache.invalidate(region, 'other');
    expect((await locate('a')).confVer).toBe(1n);
    expect(asked).toEqual([false, true]);
  });

  test('TestPeersLenChange, TestPeersLenChangedByWitness: a failed replica may have been removed meanwhile', async () => {
    const { cluster, cache, locate, read, requester, run, bounds } = setUp();
    await locate('a');
    cluster.script = [{ status: 14, sent: true }];
    const request = { context: undefined, key: bytes('a'), cf: '' };
    const failing = requester.send(commands.RawGet, request, { key: bytes('a'), ...bounds() }, () => 'served');
    cluster.decorate = (info) => ({
      ...info,
      meta: { ...info.meta, peers: info.meta.peers.map((peer, i) => ({ ...peer, isWitness: i === 1 })) },
    });
    const known = cache.tryLocate(bytes('a'));
    if (known !== undefined) cache.invalidate(known, 'other');
    expect((await locate('a')).replicas).toHaveLength(2);
    expect(await run(failing)).toBe('served');
    expect(await read('a')).toBe('1');
  });
});

describe('client-go: internal/locate/region_cache_test.go, many regions at once', () => {
  test('TestListRegionIDsInCache, TestScanRegions, TestBatchLoadRegions: ranges of regions', async () => {
    const { cache, run, bounds } = setUp(['b', 'c', 'd']);
    const list = async (start: string, end: string): Promise<bigint[]> =>
      ids(await run(cache.locateRange(bytes(start), bytes(end), bounds())));
    expect(await list('a', 'c')).toEqual([1n, 2n]);
    expect(await list('b', 'b1')).toEqual([2n]);
    expect(await list('b1', '')).toEqual([2n, 3n, 4n]);
  });

  test('TestBatchScanRegions, TestBatchScanRegionsMerger, TestSplitKeyRanges, TestRangesAreCoveredCheck: batchLocate returns the regions of all ranges, whichever of them are cached', async () => {
    const borders = ['', ...letters, ''];
    const edge = fc.integer({ min: 0, max: letters.length + 1 });
    await fc.assert(
      fc.asyncProperty(fc.array(edge), fc.array(fc.tuple(edge, edge), { minLength: 1 }), async (known, pairs) => {
        const { cache, run, bounds, locate } = setUp(letters);
        for (const at of known) await locate(borders[at] ?? '');
        const ranges = pairs
          .map(([a, b]) => [Math.min(a, b), Math.max(a, b)] as const)
          .filter(([from, to]) => from < to)
          .toSorted((x, y) => x[0] - y[0])
          .reduce<(readonly [number, number])[]>((kept, one) => {
            return (kept.at(-1)?.[1] ?? 0) <= one[0] ? [...kept, one] : kept;
          }, []);
        const found = await run(
          cache.batchLocate(
            ranges.map(([from, to]) => range(borders[from] ?? '', borders[to] ?? '')),
            bounds(),
          ),
        );
        const wanted = ranges.flatMap(([from, to]) =>
          Array.from({ length: Math.min(to, letters.length + 1) - from }, (_, i) => BigInt(from + i + 1)),
        );
        expect(ids(found)).toEqual(wanted);
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  test('TestBatchLoadLimitRanges: limits the ranges per request', async () => {
    const { cluster, cache, run, bounds } = setUp();
    const sizes: number[] = [];
    const loader = { ...cluster.loader };
    cluster.loader.batchScanRegions = async (ranges, limit, options) => {
      sizes.push(ranges.length);
      return loader.batchScanRegions(ranges.slice(0, 1), limit, options);
    };
    const ranges = Array.from({ length: 5000 }, (_, i) => range(`k${10_000 + i}`, `k${10_000 + i}x`));
    expect(ids(await run(cache.batchLocate(ranges, bounds())))).toEqual([1n]);
    expect(Math.max(...sizes)).toBeLessThanOrEqual(2048);
  });

  test('TestScanRegionsWithGaps: waits for a region that PD does not know yet', async () => {
    const { cluster, cache, run, bounds } = setUp(['a', 'c', 'e']);
    cluster.stale = cluster.regions.filter(({ meta }) => meta.id !== 3n);
    cluster.clock.setTimer(1000, () => (cluster.stale = undefined));
    expect(ids(await run(cache.batchLocate([range('', '')], bounds())))).toEqual([1n, 2n, 3n, 4n]);
    expect(cluster.clock.monotonic()).toBeGreaterThan(999);
  });

  test('TestRegionCacheValidAfterLoading: lookups leave a valid region as it is', async () => {
    const { cache, run, bounds, locate } = setUp(letters);
    const region = await locate('b');
    await run(cache.locateRange(bytes('a'), bytes('e'), bounds()));
    await run(cache.batchLocate([range('a', 'e')], bounds()));
    await run(cache.locateEndKey(bytes('c'), bounds()));
    await run(cache.locateById(region.id, bounds()));
    await run(cache.groupKeysByRegion(['a', 'b', 'c'].map(bytes), bounds()));
    expect([region.valid, cache.tryLocate(bytes('b'))]).toEqual([true, region]);
  });

  test('TestRefreshCache, TestRefreshCacheConcurrency, TestRegionCacheStartNonEmpty: with refreshIntervalMs, all regions are loaded at startup and then periodically', async () => {
    const { cluster, cache, locate } = setUp(letters, { refreshIntervalMs: 5000 });
    await cluster.clock.advance(100);
    expect(cache.index.size).toBe(10);
    cluster.lookups.length = 0;
    await locate('e');
    expect(cluster.lookups).toEqual([]);
    cluster.merge(2n, 3n);
    await cluster.clock.advance(5000);
    expect([cache.index.size, (await locate('b')).id]).toEqual([9, 3n]);
    expect(cluster.lookups).toEqual(['scan ']);
    cache.close();
    expect(cluster.clock.pendingTimers).toBe(0);
  });
});

describe('client-go: internal/locate/region_cache_test.go, time', () => {
  const down = (info: RegionInfo): RegionInfo => ({ ...info, downPeers: info.meta.peers.slice(2) });

  test.each<[string, number, (setup: ReturnType<typeof setUp>) => void]>([
    ['nothing is wrong', 1, () => undefined],
    ['a peer is down', 3, ({ cluster }) => (cluster.decorate = down)],
    ['a store has failed', 3, ({ cache }) => (cache.stores.get(2n).liveness = 'unreachable')],
  ])('TestNeedExpireRegionAfterTTL: %s, lookups in 5 s: %i', async (_, lookups, spoil) => {
    const setup = setUp([], { regionTtlMs: 2000, regionTtlJitterMs: 0, collectIntervalMs: 300 });
    spoil(setup);
    for (let i = 0; i < 50; i += 1) {
      await setup.locate('a');
      await setup.cluster.clock.advance(100);
    }
    expect(setup.cluster.lookups).toHaveLength(lookups);
  });

  test('TestBackgroundCacheGC: eviction visits each region, and drops unused ones', async () => {
    const { cluster, cache, locate } = setUp(letters, {
      collectIntervalMs: 100,
      collectRegions: 2,
      regionTtlMs: 10_000,
    });
    for (const key of ['a', ...letters]) await locate(key);
    await cluster.clock.advance(9000);
    for (const key of ['a', 'b', 'c']) await locate(key);
    expect(cache.index.size).toBe(10);
    await cluster.clock.advance(70_000);
    expect(cache.index.size).toBeLessThanOrEqual(3);
  });
});

describe('client-go: internal/locate/region_cache_test.go, stores', () => {
  test('TestResolveStateTransition, TestStoreLabels: one object represents a store through all its states', async () => {
    const { cluster, cache, locate } = setUp();
    const store = cache.stores.get(2n);
    expect(store.state).toBe('unresolved');
    await locate('a');
    expect([store.state, store.address]).toEqual(['resolved', 'store-2:1']);
    expect([1n, 2n, 3n].filter((id) => cache.stores.get(id).matchesLabels([{ key: 'id', value: '2' }]))).toEqual([2n]);
    cluster.addresses.set(2n, 'moved:1');
    cluster.labels.set(2n, [{ key: 'zone', value: 'a' }]);
    cache.stores.check(store);
    await cluster.clock.advance(10);
    expect([cache.stores.get(2n) === store, store.state, store.address]).toEqual([true, 'resolved', 'moved:1']);
    expect(store.matchesLabels([{ key: 'zone', value: 'a' }])).toBe(true);
    cluster.addresses.delete(2n);
    cache.stores.check(store);
    await cluster.clock.advance(10);
    expect(store.state).toBe('tombstone');
  });

  test('TestHealthCheckWithAddressChange, TestIssue1401, TestStoreRestartWithNewLabels: a store that restarts at another address is found', async () => {
    const { cluster, cache, locate, read } = setUp();
    const region = await locate('a');
    cluster.liveness.set('store-1:1', 'unreachable');
    cluster.respond = ({ address }) => (address === 'store-1:1' ? { status: 14, sent: false } : undefined);
    cluster.clock.setTimer(3000, () => {
      cluster.addresses.set(1n, 'store-1:2');
      cluster.labels.set(1n, [{ key: 'host', value: 'new' }]);
    });
    await read('a');
    const store = region.leaderReplica?.store;
    expect(store).toBe(cache.stores.get(1n));
    expect([store?.address, store?.liveness]).toEqual(['store-1:2', 'reachable']);
    expect(store?.matchesLabels([{ key: 'host', value: 'new' }])).toBe(true);
  });

  test('TestUpdateLeader, TestUpdateLeader2, TestUpdateLeader3: a leader hint is followed, and one to an unknown peer causes a lookup', async () => {
    const { cluster, cache, locate, read } = setUp();
    const region = await locate('a');
    expect(cache.updateLeader(region, 12n)).toBe(true);
    for (const one of cluster.regions) one.leader = 2n;
    expect(await read('a')).toBe('2');
    expect(cache.updateLeader(region, 99n)).toBe(false);
    expect(cache.tryLocate(bytes('a'))).toBeUndefined();
    expect(await read('a')).toBe('2');
  });

  test('TestSendFailedButLeaderNotChange, TestSendFailedInHibernateRegion, TestSendFailedInMultipleNode: the other replicas are probed for the leader', async () => {
    const { cluster, locate, read } = setUp();
    await locate('a');
    cluster.liveness.set('store-1:1', 'unreachable');
    cluster.script = [{ status: 14, sent: true }];
    for (const one of cluster.regions) one.leader = 3n;
    expect(await read('a')).toMatch(/^1( 2)? 3$/);
    expect(await read('a')).toBe('3');
    cluster.liveness.clear();
    await cluster.clock.advance(2000);
    for (const one of cluster.regions) one.leader = 1n;
    expect(await read('a')).toMatch(/ 1$/);
  });

  test('TestSendFailInvalidateRegionsInSameStore: after a store fails for one region, requests to its other regions skip it', async () => {
    const { cluster, locate, read } = setUp(['m']);
    await locate('a');
    await locate('x');
    cluster.liveness.set('store-1:1', 'unreachable');
    cluster.respond = ({ address }) => (address === 'store-1:1' ? { status: 14, sent: true } : undefined);
    for (const one of cluster.regions) one.leader = 2n;
    expect(await read('a')).toMatch(/^1/);
    expect(await read('x')).not.toContain('1');
  });
});
