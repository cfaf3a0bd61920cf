// @module-tag slow
import { encodeBytes } from '@tikv-client/codec';
import { tikvVersions } from '@tikv-client/embedded-tikv';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from '../txn/foreign-txn.js';
import { failure, put, text } from '../txn/txn-setup.js';
import { onVersion } from '../versions/on-version.js';
import { catchUp, nextBatch, rollBackWithoutRecord } from './follower.js';

const range = { start: 'a', end: 'd' };
const long = 'x'.repeat(300);

describe.each(tikvVersions)('a change feed on TiKV %s', (version) => {
  test(
    'delivers history and live changes of every commit protocol, in commit order',
    { tags: version.startsWith('8.5') ? ['quick'] : [] },
    () =>
      onVersion(version, async ({ client, other }) => {
        await put(other, { a: 'before' });
        const { timestamp: after } = await client.snapshot();
        await put(other, { c: '1', a: '1', z: 'outside' });
        const feed = await client.txn.watch(range, { after, progress: true });
        await put(other, { b: long, d: 'outside' });
        await other.runTransaction(async (txn) => txn.put('a', '1pc'), { onePhaseCommit: true });
        await other.runTransaction(
          async (txn) => {
            txn.put('c', 'async');
            txn.delete('b');
          },
          { asyncCommit: true },
        );
        await other.runTransaction(
          async (txn) => {
            await txn.lockKeys(['a', 'c']);
            txn.put('c', 'locked');
          },
          { mode: 'pessimistic' },
        );
        const expected = ['a=1', 'c=1', `b=${long}`, 'a=1pc', 'b deleted', 'c=async', 'c=locked'];
        expect(await catchUp(feed, client)).toEqual(expected);
      }),
  );

  test(
    'follows splits, merges, leader changes and restarts',
    { tags: version.startsWith('8.5') ? ['quick'] : [] },
    () =>
      onVersion(version, async ({ client, other, cluster, setup }) => {
        const feed = await client.txn.watch(range, { progress: true });
        const regionAt = (index: number) => cluster.regions()[index] ?? expect.unreachable();
        const faults = [
          () => cluster.splitRegion(encodeBytes(Buffer.from('a5'))),
          () => cluster.stores.map(({ id }) => cluster.transferLeader(regionAt(1).id, id)),
          () => cluster.mergeRegions(regionAt(2).id, regionAt(3).id),
          ...cluster.stores.map(
            ({ id }) =>
              () =>
                cluster.restartStore(id),
          ),
          () => cluster.moveStoreAddress(1n),
        ];
        const expected: string[] = [];
        for (const [round, fault] of faults.entries()) {
          const writing = put(other, { a1: `${round}`, a9: `${round}`, b: `${round}` });
          await fault();
          await writing;
          expected.push(`a1=${round}`, `a9=${round}`, `b=${round}`);
          await setup.sleep(700);
        }
        expect(await catchUp(feed, client)).toEqual(expected);
        expect(feed.debugSnapshot()).toMatchObject({ regions: 3, registeredRegions: 3, bufferedBytes: 0 });
      }),
  );

  test('resolves abandoned locks, and waits for a live transaction', () =>
    onVersion(version, async ({ client, other, setup }) => {
      const feed = await client.txn.watch({ start: 'a1', end: 'b5' }, { progress: true });
      const halfCommitted = await ForeignTxn.begin(setup, other, 'c');
      await halfCommitted.prewrite({ c: 'primary', a1: 'secondary' });
      await halfCommitted.commit(['c'], await other.pd.getTimestamp());
      await (await ForeignTxn.begin(setup, other, 'a2')).prewrite({ a2: 'dead', b9: 'outside the range' });
      const live = await ForeignTxn.begin(setup, other, 'b');
      await live.prewrite({ b: 'live' }, { lockTtl: 60_000n });
      await setup.sleep(20_000);
      expect([feed.debugSnapshot().resolvedTs, setup.locks().includes('b')]).toEqual([live.startTs, true]);
      expect(await live.commit(['b'], await other.pd.getTimestamp())).toBeUndefined();
      expect(await catchUp(feed, client)).toEqual(['a1=secondary', 'b=live']);
    }));

  test('advances past a rollback that leaves no record, and discards the buffered prewrite', () =>
    onVersion(version, async ({ client, other, setup }) => {
      const feed = await client.txn.watch(range, { progress: true });
      const { registrations } = feed.debugSnapshot();
      await rollBackWithoutRecord(other, 'a1', 'a2', 'c');
      await setup.sleep(35_000);
      expect(await catchUp(feed, client)).toEqual(['a2=first', 'c=second']);
      expect(feed.debugSnapshot()).toMatchObject({ bufferedBytes: 0, registrations });
    }));

  test('advances past a lock that is older than the feed and that a range deletion removes', () =>
    onVersion(version, async ({ client, other, setup }) => {
      await (await ForeignTxn.begin(setup, other, 'a1')).prewrite({ a1: '1' }, { lockTtl: 60_000n });
      const feed = await client.txn.watch(range, { progress: true });
      await other.txn.deleteRange({ prefix: 'a' });
      await put(other, { a2: '2' });
      const now = await other.pd.getTimestamp();
      await setup.sleep(2000);
      // From 8.5 on, the lock holds back the store's resolved timestamp until the feed has checked the lock.
      expect(feed.debugSnapshot().resolvedTs < now).toBe(version === '8.5' || version === 'main');
      expect(await catchUp(feed, client)).toEqual(['a2=2']);
    }));

  test('protects the last finished batch from garbage collection, until it is unprotected', () =>
    onVersion(version, async ({ client, other, setup }) => {
      const collect = async (): Promise<unknown> => other.admin.collectGarbage(await other.pd.getTimestamp());
      const options = { protect: { id: 'copy' }, progress: false };
      const feed = await client.txn.watch(range, options);
      await put(other, { a: '1' });
      const finished = await nextBatch(feed);
      await put(other, { a: '2' });
      await nextBatch(feed);
      await feed.close();
      await put(other, { a: '3' });
      await setup.sleep(60_000);
      await collect();
      expect(await other.pd.getGcSafePoint()).toBe(finished.timestamp);

      const resumed = await other.txn.watch(range, { ...options, after: finished.timestamp });
      const { changes } = await nextBatch(resumed);
      expect(changes.map(({ value, previous }) => `${text(previous)} to ${text(value)}`)).toEqual(['1 to 2', '2 to 3']);
      await resumed.unprotect();
      await setup.sleep(30_000);
      await collect();
      const error = await failure(client.txn.watch(range, { after: finished.timestamp }));
      expect(error).toMatchObject({ code: 'TXN_ABORTED_BY_GC', startTs: finished.timestamp });
    }));
});
