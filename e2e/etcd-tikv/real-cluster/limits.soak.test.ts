import { operation } from '@tikv-client/etcd-client';
import type { KeyOrRange, RangeOptions } from '@tikv-client/etcd-client';
import { describe, expect, it } from 'vitest';
import { storeKinds, StoreUnderTest } from './store-under-test.js';

/** TiKV's default `storage.max-key-size` is 8 KiB. */
const longerThanAnyKey = 9000;

describe.each(storeKinds)('under API $apiVersion with $regions region(s)', (kind) => {
  it('ranges are read in both directions, with bounds longer than any key', async () => {
    const { etcd } = await (await StoreUnderTest.create(kind)).start();
    const keys = ['a', 'a1', 'b', 'b1', 'c'];
    await etcd.txn({ success: keys.map((key) => operation.put(key, 'v')) });
    const read = async (range: KeyOrRange, options: RangeOptions): Promise<unknown> => {
      const { kvs, count } = await etcd.range(range, options);
      return [kvs.map(({ keyText }) => keyText), Number(count)];
    };
    const long = (start: string): string => start.padEnd(longerThanAnyKey, '0');
    const range = { start: long('a'), end: long('b') };
    expect(await read({ prefix: '' }, { descending: true })).toEqual([keys.toReversed(), 5]);
    expect(await read({ prefix: '' }, { descending: true, limit: 2 })).toEqual([['c', 'b1'], 5]);
    expect(await read({ start: 'a', end: 'b' }, { descending: true })).toEqual([['a1', 'a'], 2]);
    expect(await read(range, {})).toEqual([['a1', 'b'], 2]);
    expect(await read(range, { descending: true, limit: 1 })).toEqual([['b'], 2]);
    expect(await read(long('a'), {})).toEqual([[], 0]);
    expect(await etcd.delete(long('a'))).toMatchObject({ deleted: 0n });
    expect(await etcd.delete(range)).toMatchObject({ deleted: 2n });
  });

  it('the longest key is stored with a lease, and a longer one is rejected', async () => {
    const store = await StoreUnderTest.create(kind);
    const { etcd } = await store.start();
    const key = 'k'.repeat(store.layout.maxKeyBytes);
    const { id } = await etcd.leases.grantExpiring(600);
    await etcd.put(key, 'v', { lease: id });
    await expect(etcd.put(`${key}k`, 'v')).rejects.toThrow(/key/);
    expect(await etcd.get(key)).toMatchObject({ keyText: key, lease: id });
    expect((await etcd.leases.timeToLive(id, { keys: true })).keys.map(({ length }) => length)).toEqual([key.length]);
    await etcd.leases.revoke(id);
    expect(await etcd.range({ prefix: '' })).toMatchObject({ count: 0n, revision: 3n });
  });

  it('concurrent values of 1.5 MiB are written, listed and watched', async () => {
    const store = await StoreUnderTest.create(kind);
    const { etcd } = await store.start();
    const valueOf = (key: string): Buffer => Buffer.alloc(1.5 * 1024 * 1024 - 64, key);
    const keys = Array.from('abcdef');
    await Promise.all(keys.map((key) => etcd.put(key, valueOf(key))));
    const { etcd: cold } = await store.start();
    const { kvs } = await cold.range({ prefix: '' });
    expect(kvs.map(({ keyText, value }) => valueOf(keyText).equals(value) && keyText)).toEqual(keys);

    await etcd.delete({ prefix: '' });
    const seen: string[] = [];
    for await (const { events } of await cold.watch({ prefix: '' }, { from: 2n, previous: true })) {
      for (const { type, kv, previous } of events) {
        seen.push(`${type} ${valueOf(kv.keyText).equals((previous ?? kv).value) && kv.keyText}`);
      }
      if (seen.length >= 2 * keys.length) break;
    }
    expect(seen.toSorted()).toEqual(['delete', 'put'].flatMap((type) => keys.map((key) => `${type} ${key}`)));
  });
});
