// Situations from the bug reports of other change data capture clients.
import { encodeBytes } from '@tikv-client/codec';
import { expect, test } from 'vitest';
import { put, withTxn } from '../txn/txn-setup.js';
import { catchUp } from './follower.js';

const range = { start: 'a', end: 'd' };

test.each(['before', 'after'])('a feed opened %s two stores exchange addresses finds them', (when) =>
  withTxn(async ({ client, other, cluster, setup }) => {
    await put(client, { a: '0', b: '0', c: '0' });
    const open = async () => client.txn.watch(range, { progress: true });
    const early = when === 'before' ? await open() : undefined;
    await cluster.exchangeStoreAddresses(1n, 2n);
    await setup.sleep(5000);
    for (const [index, { id }] of cluster.regions().entries()) cluster.transferLeader(id, BigInt(1 + (index % 3)));
    const feed = early ?? (await open());
    await put(other, { a: '1', b: '1', c: '1' });
    expect(await catchUp(feed, other)).toEqual(['a=1', 'b=1', 'c=1']);
  }),
);

test('a feed keeps up with a region that splits several times between resolved timestamps', () =>
  withTxn(async ({ client, other, cluster, setup }) => {
    const feed = await client.txn.watch(range, { progress: true });
    const keys = Array.from({ length: 40 }, (_, index) => `c${100 + index}`);
    for (const key of keys) {
      await put(other, { [key]: '1' });
      await cluster.splitRegion(encodeBytes(Buffer.from(key)));
      await setup.sleep(300);
      const lagMs = ((await other.pd.getTimestamp()) - feed.debugSnapshot().resolvedTs) >> 18n;
      expect(lagMs).toBeLessThan(3500n);
    }
    expect(await catchUp(feed, other)).toEqual(keys.map((key) => `${key}=1`));
  }));

test('a feed fails over from a store that hangs during its initial scans', () =>
  withTxn(async ({ client, other, cluster, setup }) => {
    const after = await client.pd.getTimestamp();
    await put(other, { a: '1', b: '1', c: '1' });
    expect(cluster.regions().map(({ leaderStoreId }) => leaderStoreId)).toEqual([1n, 1n, 1n, 1n]);
    cluster.slowStore(1n, 500);
    const opening = client.txn.watch(range, { progress: true, after, timeoutMs: 30_000 });
    await setup.sleep(700);
    cluster.partitionStore(1n);
    expect(await catchUp(await opening, other)).toEqual(['a=1', 'b=1', 'c=1']);
  }));

test('a feed waits for slow scans while their store leads the regions', () =>
  withTxn(async ({ client, cluster }) => {
    cluster.slowStore(1n, 25_000);
    const feed = await client.txn.watch(range, { timeoutMs: 120_000 });
    expect(feed.debugSnapshot().registrations).toBe(3);
  }));

test('a feed continues after every PD member and store was down', () =>
  withTxn(
    async ({ client, other, cluster, setup }) => {
      const feed = await client.txn.watch(range, { progress: true });
      await put(other, { a: '0' });
      for (const index of [0, 1, 2]) await cluster.stopPd(index);
      for (const { id } of cluster.stores) await cluster.stopStore(id);
      await setup.sleep(60_000);
      for (const index of [0, 1, 2]) await cluster.startPd(index);
      for (const { id } of cluster.stores) await cluster.startStore(id);
      await put(other, { a: '1', c: '1' });
      expect(await catchUp(feed, other)).toEqual(['a=0', 'a=1', 'c=1']);
    },
    {},
    { pds: 3 },
  ));
