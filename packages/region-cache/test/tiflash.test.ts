import { metapb } from '@tikv-client/kvproto';
import { SeededRandom, SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { createRegionCache, storeEngine } from '../src/index.js';
import type { RegionLoader } from '../src/index.js';
import { info } from './regions.js';

const labelled = (engine: string) => ({
  labels: [
    { key: 'zone', value: 'tiflash' },
    { key: 'engine', value: engine },
  ],
});

test('the engine label distinguishes TiFlash nodes from TiKV stores', () => {
  const stores = [{ labels: [] }, ...['tikv', 'tiflash', 'tiflash_compute'].map(labelled)];
  expect(stores.map(storeEngine)).toEqual(['tikv', 'tikv', 'tiflash', 'tiflash_compute']);
});

test('a TiFlash peer is not a replica of a cached region', async () => {
  const clock = new SimulatedClock();
  const region = info({ id: 1n }, 3n);
  const loader: RegionLoader = {
    getRegion: () => Promise.resolve(region),
    getPrevRegion: () => Promise.resolve(undefined),
    getRegionById: () => Promise.resolve(region),
    scanRegions: () => Promise.resolve([region]),
    batchScanRegions: () => Promise.resolve([region]),
    getStore: (id) =>
      Promise.resolve(
        metapb.Store.fromPartial({ id, address: `store-${id}:1`, ...labelled(id === 2n ? 'tiflash' : 'tikv') }),
      ),
    getAllStores: () => Promise.resolve([]),
  };
  const cache = createRegionCache({}, { loader, clock, random: new SeededRandom(1), logger: silentLogger });
  const located = await clock.runUntil(cache.locateKey(Buffer.from('k'), { deadline: 1000 }));
  cache.close();
  expect(located?.replicas.map(({ store }) => store.id)).toEqual([1n, 3n]);
  expect(located?.leaderReplica?.store.id).toBe(3n);
});
