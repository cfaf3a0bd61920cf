import { etcdserverpb, mvccpb } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { rangeRequest } from './operations.js';
import { scanPages } from './scan-pages.js';

const { DESCEND } = etcdserverpb.RangeRequest_SortOrder;

/** Scans `count` keys of a server that, like etcd, sorts the whole range of a descending request. */
async function scan(count: number, descending: boolean, valueBytes: (place: number) => number) {
  const values = new Uint8Array(2 ** 20);
  const all = Array.from({ length: count }, (_, place) => ({
    ...mvccpb.KeyValue.fromPartial({}),
    key: Buffer.from(`k/${String(place).padStart(6, '0')}`),
    value: values.subarray(0, valueBytes(place)),
    version: BigInt(place),
  }));
  let sorted = 0;
  const revisions = new Set<bigint>();
  const pages = scanPages(rangeRequest({ prefix: 'k/' }, { descending }), descending, async (request) => {
    revisions.add(request.revision);
    const found = all.filter(({ key }) => key.compare(request.key) >= 0 && key.compare(request.rangeEnd) < 0);
    if (request.sortOrder === DESCEND) sorted += found.length;
    const kvs = (request.sortOrder === DESCEND ? found.toReversed() : found).slice(0, Number(request.limit));
    return {
      ...etcdserverpb.RangeResponse.fromPartial({ header: { revision: 7n }, more: kvs.length < found.length }),
      kvs: request.keysOnly ? kvs.map((kv) => ({ ...kv, value: new Uint8Array() })) : kvs,
    };
  });
  const places: number[] = [];
  for await (const { kvs } of pages) places.push(...kvs.map(({ version }) => Number(version)));
  return { places: descending ? places.toReversed() : places, sorted, revisions: [...revisions] };
}

test.each([0, 1, 100, 101, 1_500, 1_501, 3_100, 3_101])(
  '%i keys arrive once and in order, in both directions',
  async (count) => {
    for (const descending of [false, true]) {
      for (const valueBytes of [() => 0, (place: number) => (place % 400 < 50 ? 100_000 : 10)]) {
        const { places } = await scan(count, descending, valueBytes);
        expect(places).toEqual(Array.from({ length: count }, (_, place) => place));
      }
    }
  },
);

test('a descending scan of many pages makes the server sort each key only a few times, at one revision', async () => {
  const { places, sorted, revisions } = await scan(5_000, true, () => 10_000);
  expect(places).toHaveLength(5_000);
  expect(sorted).toBeLessThanOrEqual(6 * 5_000);
  expect(revisions).toEqual([0n, 7n]);
});
