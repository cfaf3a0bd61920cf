import { metapb } from '@tikv-client/kvproto';
import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { safeTsSource } from './safe-ts-source.js';

test('TiFlash compute nodes, which hold no data, do not hold back the safe timestamp', async () => {
  const stores = ['tikv', 'tiflash', 'tiflash_compute'].map((value, index) =>
    metapb.Store.fromPartial({ id: BigInt(index + 1), labels: [{ key: 'engine', value }] }),
  );
  const pd = { members: () => Promise.resolve([]), getAllStores: () => Promise.resolve(stores) };
  const source = safeTsSource({ pd, rpc: { send() {} }, http: undefined, clock: new SimulatedClock() });
  expect((await source.stores({ deadline: 1000, signal: undefined })).map(({ id }) => id)).toEqual([1n, 2n]);
});
