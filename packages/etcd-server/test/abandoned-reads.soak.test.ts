import { kvMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { ServedStore } from './served-store.js';

test.each([
  ['a great many keys', 12_000, 0],
  ['large values', 40, 100_000],
])('abandoned reads of %s do not delay other reads', async (_what, keys, valueBytes) => {
  const served = await ServedStore.start({ maxTxnOps: keys, maxRequestBytes: 8_000_000 });
  const value = new Uint8Array(valueBytes);
  const puts = Array.from({ length: keys }, (_, place) => ({
    request: { $case: 'requestPut', requestPut: { key: Buffer.from(`k${place}`), value } } as const,
  }));
  await served.call(kvMethods.Txn, { success: puts });
  const all = { key: Buffer.from('k'), rangeEnd: Buffer.from('l') };
  const took = async (): Promise<number> => {
    const begun = served.clock.monotonic();
    expect((await served.call(kvMethods.Range, all)).kvs).toHaveLength(keys);
    return served.clock.monotonic() - begun;
  };
  await took();
  const alone = await took();
  const abandoned = Array.from({ length: 50 }, () => served.begin(kvMethods.Range, all, undefined, 1));
  const outcomes = Promise.allSettled(abandoned);
  await served.clock.advance(3);
  // One of them may already have started.
  expect(await took()).toBeLessThanOrEqual(2 * alone + 4);
  expect((await outcomes).filter(({ status }) => status === 'rejected').length).toBeGreaterThan(40);
  await served.close();
});
