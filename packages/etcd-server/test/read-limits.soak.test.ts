import { createMemoryEngine } from '@tikv-client/engine';
import { etcdserverpb as rpc, kvMethods } from '@tikv-client/etcd-proto';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { EtcdServiceOptions } from '../src/server/server-options.js';
import { engineFamilies } from '../src/store/store-space.js';
import { ServedStore } from './served-store.js';

const all = { key: Buffer.from('k'), rangeEnd: Buffer.from('l') };
const range = (requestRange: Partial<rpc.RangeRequest> = all) =>
  ({ request: { $case: 'requestRange', requestRange } }) as const;
const put = { request: { $case: 'requestPut', requestPut: { key: Buffer.from('other') } } } as const;
const nested = (...success: ReturnType<typeof range>[]) =>
  ({ request: { $case: 'requestTxn', requestTxn: { success } } }) as const;
const byValue = { ...all, target: rpc.Compare_CompareTarget.VALUE };

/** Starts a store with one key per entry of `sizes`. The keys bypass the memory budget, as those of an old directory do. */
async function start(options: EtcdServiceOptions, sizes: readonly number[]) {
  const engine = createMemoryEngine({ families: engineFamilies, packValues: true });
  const served = await ServedStore.start(options, engine);
  onTestFinished(() => served.close());
  const commands = sizes.map((size, at) => {
    const fields = { key: Buffer.from(`k${String(at).padStart(5, '0')}`), value: new Uint8Array(size) };
    return { kind: 'put', request: rpc.PutRequest.fromPartial(fields) } as const;
  });
  await served.clock.runUntil(served.applyBatch(commands));
  return { served, loads: vi.spyOn(engine, 'getMany') };
}

const times = <Item>(count: number, item: Item): Item[] => Array.from({ length: count }, () => item);

test.for<[string, (served: ServedStore) => Promise<unknown>]>([
  ['a range', (served) => served.call(kvMethods.Range, all)],
  ['a sort by value', (served) => served.call(kvMethods.Range, { ...all, limit: 1n, sortTarget: 4, sortOrder: 1 })],
  ['several ranges', (served) => served.call(kvMethods.Txn, { success: times(3, range({ ...all, limit: 4n })) })],
  ['a comparison', (served) => served.call(kvMethods.Txn, { compare: [byValue] })],
  ['a comparison in a write', (served) => served.call(kvMethods.Txn, { compare: [byValue], success: [put] })],
  ['a range in a write', (served) => served.call(kvMethods.Txn, { success: [put], failure: [range()] })],
  [
    'single keys in a nested transaction',
    (served) => served.call(kvMethods.Txn, { success: [nested(...times(20, range({ key: Buffer.from('k00000') })))] }),
  ],
  ['the previous values of a delete', (served) => served.call(kvMethods.DeleteRange, { ...all, prevKv: true })],
])('%s above --max-read-bytes is rejected before any value is loaded', async ([, request]) => {
  const { served, loads } = await start({ maxReadBytes: 100_000 }, times(12, 10_000));
  await expect(request(served)).rejects.toThrow('more than 100000 bytes (--max-read-bytes); read them in pages');
  expect(loads).not.toHaveBeenCalled();
  expect(served.store.state.keys.revision).toBe(13);
});

test('only the values that a request loads count', async () => {
  const { served } = await start({ maxReadBytes: 100_000 }, times(12, 10_000));
  const page = { ...all, limit: 9n };
  expect((await served.call(kvMethods.Range, page)).kvs).toHaveLength(9);
  expect((await served.call(kvMethods.Range, { ...all, keysOnly: true })).kvs).toHaveLength(12);
  expect((await served.call(kvMethods.Range, { ...all, minModRevision: 10n })).kvs).toHaveLength(4);
  const others = [range({ ...all, keysOnly: true }), range({ ...all, countOnly: true })];
  await served.call(kvMethods.Txn, { compare: [all], success: [put, range(page), ...others], failure: [range(page)] });
  expect(await served.call(kvMethods.DeleteRange, all)).toMatchObject({ deleted: 12n });
});

test.for(['ASCEND', 'DESCEND'] as const)(
  'a sort by value with a limit may cover more than --max-read-bytes: %s',
  async (order) => {
    // The values are zeros, so they sort by size. Each size occurs three times, far apart.
    const sizes = Array.from({ length: 300 }, (_, at) => 100_000 + ((at * 37) % 100));
    const { served } = await start({ maxReadBytes: 12_000_000 }, sizes);
    const sign = order === 'ASCEND' ? 1 : -1;
    const expected = [...sizes.keys()].toSorted((a, b) => sign * (sizes[a]! - sizes[b]!)).slice(0, 7);
    const sorted = { ...all, limit: 7n, sortTarget: 4, sortOrder: rpc.RangeRequest_SortOrder[order] } as const;
    const response = await served.call(kvMethods.Range, sorted);
    expect(response.kvs.map(({ key }) => Number(Buffer.from(key).toString().slice(1)))).toEqual(expected);
    expect(response).toMatchObject({ more: true, count: 300n });
    const { responses } = await served.call(kvMethods.Txn, { success: [range(sorted), range(sorted)] });
    expect(responses[1]).toMatchObject({ response: { responseRange: { kvs: { length: 7 }, more: true } } });
    await expect(served.call(kvMethods.Range, { ...sorted, limit: 200n })).rejects.toThrow('--max-read-bytes');
  },
);

test('a store far above its memory budget is read and deleted in parts', async () => {
  const { served } = await start({ heapLimitBytes: 16 * 1024 * 1024 }, times(2_000, 1));
  const noHeap = 'its keys need more heap than is free (--max-old-space-size)';
  await expect(served.call(kvMethods.Range, { ...all, keysOnly: true })).rejects.toThrow(noHeap);
  await expect(served.call(kvMethods.DeleteRange, all)).rejects.toThrow(noHeap);
  expect((await served.call(kvMethods.Range, { ...all, limit: 500n })).kvs).toHaveLength(500);
  const some = { ...all, rangeEnd: Buffer.from('k00400') };
  expect(await served.call(kvMethods.DeleteRange, some)).toMatchObject({ deleted: 400n });
});

test('a stream makes its parts smaller when large values follow small ones', async () => {
  const { served } = await start({ maxReadBytes: 200_000 }, [...times(200, 1), ...times(50, 60_000), 300_000]);
  const stream = served.open(kvMethods.RangeStream);
  stream.send(all);
  let keys = 0;
  while (keys < 251) {
    const { kvs } = (await stream.next()).rangeResponse!;
    keys += kvs.length;
    expect(kvs.filter(({ value }) => value.length > 1).length).toBeLessThanOrEqual(1);
  }
  expect(await stream.end()).toMatchObject({ code: 0 });
});
