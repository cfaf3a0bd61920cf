import { metapb } from '@tikv-client/kvproto';
import { SeededRandom, SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { createRegionCache } from '../src/index.js';
import type { RegionInfo, RegionLoader } from '../src/index.js';

/** A region as it comes off the wire: its bytes are views into the frame. */
function received(id: bigint, start: string, end: string): RegionInfo {
  const [startKey, endKey] = [Buffer.from(start), Buffer.from(end)];
  const region = { id, startKey, endKey, regionEpoch: { confVer: 1n, version: id }, peers: [{ id: 10n, storeId: 1n }] };
  const keys = [startKey, Buffer.from(`${start}m`), endKey];
  const message = metapb.Buckets.fromPartial({ regionId: id, version: 1n, keys });
  const meta = metapb.Region.decode(metapb.Region.encode(metapb.Region.fromPartial(region)).finish());
  const buckets = metapb.Buckets.decode(metapb.Buckets.encode(message).finish());
  return { meta, leader: meta.peers[0], downPeers: [], pendingPeers: [], buckets };
}

/** The buffers behind every `Uint8Array` that is reachable from `value`. */
function memoryOf(value: unknown, seen = new Set<unknown>()): Set<ArrayBufferLike> {
  const found = new Set<ArrayBufferLike>();
  const visit = (one: unknown): void => {
    if (typeof one !== 'object' || one === null || seen.has(one)) return;
    seen.add(one);
    if (one instanceof Uint8Array) found.add(one.buffer);
    else for (const inside of one instanceof Map ? one.values() : Object.values(one)) visit(inside);
  };
  visit(value);
  return found;
}

test('a region keeps neither the frame that it came in nor more of Node’s pool than its own bytes', async () => {
  const clock = new SimulatedClock();
  const loaded = received(2n, 'a', 'z');
  const store = metapb.Store.fromPartial({ id: 1n, address: 'store-1:1' });
  const loader: Partial<RegionLoader> = {
    getRegion: async () => loaded,
    getStore: async () => store,
  };
  const cache = createRegionCache(
    {},
    { loader: loader as RegionLoader, clock, random: new SeededRandom(1), logger: silentLogger },
  );
  const region = await cache.locateKey(Buffer.from('k'), { deadline: 1000 });
  const news = received(3n, 'a', 'q');
  await cache.onEpochNotMatch(region, 1n, [news.meta]);
  const split = cache.tryLocate(Buffer.from('k'));
  expect(split?.id).toBe(3n);
  cache.onBucketVersionNotMatch(split as typeof region, 2n, news.buckets?.keys ?? []);
  for (const one of [region, split]) {
    const sizes = [...memoryOf(one)].map((memory) => memory.byteLength);
    expect(sizes.length).toBeGreaterThan(3);
    // Boundaries of a byte or two.
    expect(Math.max(...sizes)).toBeLessThanOrEqual(2);
  }
  cache.close();
});
