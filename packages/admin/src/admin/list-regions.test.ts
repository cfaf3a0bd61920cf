import type { LoadOptions } from '@tikv-client/region-cache';
import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { listRegions } from './list-regions.js';

const key = (index: number): Uint8Array =>
  index === 0 || index === 2500 ? new Uint8Array(0) : Uint8Array.of(index >> 8, index);

test('thousands of regions are fetched in pages, and each is listed once', async () => {
  const regions = Array.from({ length: 2500 }, (_, index) => ({
    meta: {
      id: BigInt(index + 1),
      startKey: key(index),
      endKey: key(index + 1),
      regionEpoch: undefined,
      peers: [],
    },
    leader: undefined,
    downPeers: [],
    pendingPeers: [],
    buckets: undefined,
  }));
  const asked: number[] = [];
  const loader = {
    async scanRegions(start: Uint8Array, end: Uint8Array, limit: number) {
      const from = regions.findIndex(({ meta }) => Buffer.compare(meta.startKey, start) === 0);
      const found = regions.slice(from, from + limit);
      asked.push(found.length);
      return found.filter(({ meta }) => end.length === 0 || Buffer.compare(meta.startKey, end) < 0);
    },
  };
  const limits = { deadline: 1, signal: undefined };
  const all = await listRegions(loader as never, new SimulatedClock(), { startKey: key(0), endKey: key(0) }, limits);
  expect(all.map(({ id }) => id)).toEqual(regions.map(({ meta }) => meta.id));
  expect(asked).toEqual([1024, 1024, 452]);
  const some = await listRegions(
    loader as never,
    new SimulatedClock(),
    { startKey: key(10), endKey: key(1100) },
    limits,
  );
  expect([some.length, some[0]?.id, some.at(-1)?.id]).toEqual([1090, 11n, 1100n]);
});

test('after a gap in the regions from a PD follower the leader is queried, and a gap there is an error', async () => {
  const splitKeys = ['', 'b', 'd', ''].map((border) => Buffer.from(border));
  const regions = splitKeys.slice(1).map((endKey, index) => ({
    meta: { id: BigInt(index + 1), startKey: splitKeys[index], endKey, peers: [] },
    leader: undefined,
  }));
  let isLeaderWhole = true;
  const loader = {
    scanRegions: async (_start: Uint8Array, _end: Uint8Array, _limit: number, { leaderOnly }: LoadOptions) =>
      Promise.resolve(leaderOnly === true && isLeaderWhole ? regions : regions.filter(({ meta }) => meta.id !== 2n)),
  };
  const nothing = new Uint8Array(0);
  const list = async () =>
    listRegions(
      loader as never,
      new SimulatedClock(),
      { startKey: nothing, endKey: nothing },
      { deadline: 1, signal: undefined },
    );
  expect((await list()).map(({ id }) => id)).toEqual([1n, 2n, 3n]);
  isLeaderWhole = false;
  await expect(list()).rejects.toMatchObject({ code: 'PD', kind: 'regionNotFound' });
});

test('a gap that fills before the deadline is waited for', async () => {
  const clock = new SimulatedClock();
  const splitKeys = ['', 'b', 'd', ''].map((border) => Buffer.from(border));
  const regions = splitKeys.slice(1).map((endKey, index) => ({
    meta: { id: BigInt(index + 1), startKey: splitKeys[index], endKey, peers: [] },
  }));
  const loader = {
    scanRegions: async () => Promise.resolve(regions.filter(({ meta }) => meta.id !== 2n || clock.monotonic() > 5000)),
  };
  const all = { startKey: new Uint8Array(0), endKey: new Uint8Array(0) };
  const listed = await clock.runUntil(
    listRegions(loader as never, clock, all, { deadline: 30_000, signal: undefined }),
  );
  expect(listed?.map(({ id }) => id)).toEqual([1n, 2n, 3n]);
});
