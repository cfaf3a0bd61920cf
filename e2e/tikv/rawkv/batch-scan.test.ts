import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from 'tikv-client';
import { createTikvClient } from 'tikv-client';
import { expect, onTestFinished, test } from 'vitest';
import { setUpRaw, shown, text } from './raw-setup.js';

test('the first pairs of each range, in the order of the ranges', async () => {
  const { cluster, client } = await setUpRaw({ stores: 1 });
  const keys = ['a1', 'a2', 'a3', 'b1', 'c1', 'c2'];
  await client.raw.batchPut(keys.map((key) => ({ key, value: key })));
  for (const boundary of ['a2', 'b', 'c2']) await cluster.splitRegion(Buffer.from(boundary));
  const ranges = [{ start: 'c' }, { start: 'a', end: 'b' }, { start: 'x', end: 'y' }, { end: 'c' }];
  const found = await client.raw.batchScan(ranges, { limit: 2 });
  expect(found.map(shown)).toEqual([['c1=c1', 'c2=c2'], ['a1=a1', 'a2=a2'], [], ['a1=a1', 'a2=a2']]);
  const namesOnly = await client.raw.batchScan([{ start: 'b' }], { keyOnly: true });
  expect(namesOnly.map(shown)).toEqual([['b1=', 'c1=', 'c2=']]);
  expect(await client.raw.batchScan([])).toEqual([]);
  await expect(client.raw.batchScan([{ start: 'b', end: 'a' }])).rejects.toMatchObject({ field: 'ranges[0].end' });
  await expect(client.raw.batchScan({ start: 'b' } as never)).rejects.toMatchObject({ field: 'ranges' });
});

test('a failing range cancels the others, and so does an abort', async () => {
  const { cluster } = await setUpRaw({ stores: 1 });
  const requested: (string | undefined)[] = [];
  let onRequest = (): void => undefined;
  const interceptor: RpcInterceptor = {
    name: 'tap',
    intercept: async (call, next) => {
      const start = text((call.request as kvrpcpb.RawScanRequest).startKey);
      requested.push(start);
      onRequest();
      if (start === 'bad') throw new Error('refused');
      return start === 'silent' ? new Promise(() => undefined) : next(call);
    },
  };
  const client = await createTikvClient(
    { pd: cluster.pdEndpoints, raw: { batchConcurrency: 2 } },
    { interceptors: [interceptor] },
  );
  onTestFinished(() => client.close());
  const range = (start: string) => ({ start, end: 'z' });
  await expect(client.raw.batchScan(['silent', 'bad', 'later', 'last'].map(range))).rejects.toThrow('refused');
  expect(requested).toEqual(['silent', 'bad']);
  const stop = new AbortController();
  onRequest = () => stop.abort(new Error('enough'));
  await expect(client.raw.batchScan([range('silent')], { signal: stop.signal })).rejects.toThrow('enough');
});
