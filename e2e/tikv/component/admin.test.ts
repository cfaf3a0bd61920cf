import { encodeBytes } from '@tikv-client/codec';
import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { describe, expect, test } from 'vitest';
import { failure, put, text, values, withTxn } from '../txn/txn-setup.js';

const v2 = { apiVersion: 'v2' } as const;

describe('unsafeDestroyRange', () => {
  test('removes a range and its locks from every store, and keeps the surrounding keys', async () =>
    withTxn(async ({ client, cluster, setup }) => {
      await put(client, { a: '1', b: '1', b5: '1', c: '1', d: '1' });
      const holder = await client.begin({ mode: 'pessimistic' });
      await holder.lockKeys(['b1']);
      // Let every replica apply the writes first, or a lagging one would apply them after the range is destroyed.
      await setup.sleep(2500);
      await client.admin.unsafeDestroyRange({ start: 'b', end: 'd' });
      expect(await values(client, 'a', 'b', 'b5', 'c', 'd')).toEqual(['1', undefined, undefined, undefined, '1']);
      expect(setup.locks()).toEqual([]);
      await holder.rollback();
      // Check the followers too: the next leader must have no data either.
      for (const { id, storeIds, leaderStoreId } of cluster.regions()) {
        cluster.transferLeader(id, storeIds.find((store) => store !== leaderStoreId) ?? 0n);
      }
      await setup.sleep(1000);
      expect(await values(client, 'a', 'b', 'b5', 'c', 'd')).toEqual(['1', undefined, undefined, undefined, '1']);
    }));

  test.each([
    ['waits for', 1000, false],
    ['resolves the locks of', 8000, true],
  ])('first %s its own commit that takes %i ms', async (_, commitMs, resolves) =>
    withTxn(
      async ({ client, setup }) => {
        setup.hold = ({ command }) => (command.name === 'KvCommit' ? setup.sleep(commitMs) : undefined);
        const txn = await client.begin();
        for (const key of ['a', 'b']) txn.put(key, '1');
        await txn.commit();
        await client.admin.unsafeDestroyRange({ start: 'b', end: 'c' });
        expect(client.txn.debugSnapshot().backgroundTasks > 0).toBe(resolves);
        expect(setup.requests('KvResolveLock').length > 0).toBe(resolves);
        await client.txn.backgroundIdle();
        expect(await values(client, 'a', 'b')).toEqual(['1', undefined]);
      },
      { txn: { asyncCommit: true } },
    ),
  );

  test('names the store that is down; the others have completed, and the next call does the rest', async () =>
    withTxn(async ({ client, cluster }) => {
      await put(client, { a: '1', b: '1' });
      await cluster.stopStore(2n);
      const error = await failure(client.admin.unsafeDestroyRange({ start: 'b', end: 'c' }));
      expect(error).toMatchObject({ code: 'SERVER', command: 'UnsafeDestroyRange' });
      expect(error.message).toMatch(/^UnsafeDestroyRange: store 2: /);
      expect(error.message).not.toMatch(/store [13]/);
      await cluster.startStore(2n);
      await client.admin.unsafeDestroyRange({ start: 'b', end: 'c' });
      expect(await values(client, 'a', 'b')).toEqual(['1', undefined]);
    }));

  test('stops at its timeout and when its signal aborts', async () =>
    withTxn(async ({ client, cluster }) => {
      cluster.addFault({ method: 'UnsafeDestroyRange', on: 'request', action: 'drop' });
      const late = await failure(client.admin.unsafeDestroyRange({ start: 'b', end: 'c' }, { timeoutMs: 500 }));
      expect(late.code).toBe('DEADLINE_EXCEEDED');
      const stop = new AbortController();
      const running = client.admin.unsafeDestroyRange({ start: 'b', end: 'c' }, { signal: stop.signal });
      expect(client.admin.inFlight).toBe(1);
      const reason = new Error('enough');
      stop.abort(reason);
      expect(await failure(running)).toBe(reason);
      expect(client.admin.inFlight).toBe(0);
    }));

  test('requires both bounds, and API v2 for raw data', async () =>
    withTxn(async ({ client, cluster }) => {
      cluster.addFault({ method: 'UnsafeDestroyRange', on: 'request', action: 'error' });
      for (const [range, options, field] of [
        [{ end: 'b' }, {}, 'range.start'],
        [{ start: 'b' }, {}, 'range.end'],
        [{ start: 'b', end: 'a' }, {}, 'range.end'],
        [{ start: 'a', end: 'b' }, { data: 'raw' }, 'options.data'],
        [{ start: 'a', end: 'b' }, { data: 'all' as 'raw' }, 'options.data'],
        [{ start: 'a', end: 'b' }, { force: true } as object, 'options.force'],
      ] as const) {
        expect(await failure(client.admin.unsafeDestroyRange(range, options))).toMatchObject({ field });
      }
    }));

  test('stays in its keyspace and in its kind of data', async () =>
    withTxn(
      async ({ client }) => {
        await put(client, { a: '1', b: '1' });
        await client.raw.batchPut(['a', 'b', 'c'].map((key) => ({ key, value: 'raw' })));
        await client.admin.unsafeDestroyRange({ start: 'b', end: 'c' }, { data: 'raw' });
        expect((await client.raw.scan({})).map(({ key }) => text(key))).toEqual(['a', 'c']);
        expect(await values(client, 'a', 'b')).toEqual(['1', '1']);
        await client.admin.unsafeDestroyRange({ start: 'a', end: 'b' });
        expect(await values(client, 'a', 'b')).toEqual([undefined, '1']);
        expect((await client.raw.scan({})).map(({ key }) => text(key))).toEqual(['a', 'c']);
      },
      v2,
      v2,
    ));
});

describe('compaction', () => {
  // Stores collect garbage automatically at every tick, so the tick interval is longer than the test.
  const still = { stores: 1, tickMs: 60_000, electionTimeoutMs: 600_000 } as const;

  test.each([
    ['all data', {}, [1, 1]],
    ['a range', { start: 'a', end: 'b' }, [1, 2]],
  ] as const)(
    'of %s frees versions older than the safe point; until then, regionProperties counts them',
    async (_, range, left) =>
      withTxn(
        async ({ client, cluster }) => {
          for (const value of ['old', 'new']) await put(client, { a: value, b: value });
          const versions = (): number[] => ['a', 'b'].map((key) => cluster.mvcc(Buffer.from(key)).writes.length);
          const region = cluster.regions().find(({ startKey }) => text(startKey)?.startsWith('a') === true);
          const properties = async () => client.admin.regionProperties(region?.id ?? 0n);
          // Region properties are computed from SST files, and there are none until a compaction writes them.
          expect(await properties()).toMatchObject({ 'mvcc.num_rows': '0' });
          await client.admin.compact(range);
          await client.txn.collectGarbage(client.pd, await client.pd.getTimestamp());
          expect(versions()).toEqual([2, 2]);
          expect(await properties()).toMatchObject({ 'mvcc.num_rows': '1', 'mvcc.num_versions': '2' });
          cluster.pollGcSafePoint();
          await client.admin.compact(range);
          expect(versions()).toEqual(left);
          expect(await values(client, 'a', 'b')).toEqual(['new', 'new']);
        },
        {},
        still,
      ),
  );

  test('is suggested for a region whose properties cannot be measured', async () =>
    withTxn(async ({ client, cluster }) => {
      const error = await failure(client.admin.regionProperties(cluster.regions()[0]?.id ?? 0n));
      expect(error).toMatchObject({ code: 'SERVER', message: expect.stringContaining('admin.compact()') as string });
    }));

  test('rejects arguments that no store would accept', async () =>
    withTxn(async ({ client }) => {
      expect(await failure(client.admin.compact({}, { threads: 0 }))).toMatchObject({ field: 'options.threads' });
      const bottommost = 'all' as 'force';
      expect(await failure(client.admin.compact({}, { bottommost }))).toMatchObject({ field: 'options.bottommost' });
      expect(await failure(client.admin.regionProperties(0n))).toMatchObject({ field: 'regionId' });
      expect(await failure(client.admin.regionProperties(999n))).toMatchObject({ code: 'PD', kind: 'regionNotFound' });
    }));
});

describe('lockWaits', () => {
  test('reports which transaction waits for which lock, only in the keyspace', async () =>
    withTxn(
      async ({ client, other, setup }) => {
        expect(await client.admin.lockWaits()).toEqual([]);
        const holder = await client.begin({ mode: 'pessimistic' });
        await holder.lockKeys(['k']);
        const waiter = await other.begin({ mode: 'pessimistic', resourceGroupTag: Buffer.from('tag') });
        const waiting = waiter.lockKeys(['k']);
        await setup.sleep(300);
        const [wait, ...more] = await client.admin.lockWaits();
        expect(more).toEqual([]);
        expect(wait).toMatchObject({ startTs: waiter.startTs, holderStartTs: holder.startTs });
        expect([text(wait?.key), text(wait?.resourceGroupTag)]).toEqual(['k', 'tag']);
        // TiKV does not report the time, and 0 would be wrong.
        expect(wait?.waitedMs).not.toBe(0n);
        expect(JSON.stringify(wait)).toContain(`"startTs":"${waiter.startTs}"`);
        await holder.rollback();
        await waiting;
        await waiter.rollback();
      },
      v2,
      v2,
    ));
});

describe('splitRegions', () => {
  const startsOf = (cluster: EmbeddedCluster): string[] =>
    cluster.regions().map(({ startKey }) => Buffer.from(startKey).toString('latin1'));

  test('takes user keys, whatever the encoding of the boundaries', async () =>
    withTxn(async ({ client, cluster }) => {
      const before = startsOf(cluster);
      // `b` is already a boundary.
      const made = await client.admin.splitRegions(['b', 'm', 'bb', 'm'], { timeoutMs: 5000 });
      const boundaries = ['bb', 'm'].map((key) => Buffer.from(encodeBytes(Buffer.from(key))).toString('latin1'));
      expect(startsOf(cluster).filter((start) => !before.includes(start))).toEqual(boundaries);
      expect(made.length).toBe(2);
      for (const id of made) expect(cluster.regions().map((region) => region.id)).toContain(id);
      await client.admin.splitRegions(['x'], { data: 'raw', scatter: false });
      expect(startsOf(cluster)).toContain('x');
      expect(await client.admin.splitRegions([])).toEqual([]);
      expect(await failure(client.admin.splitRegions(['a', '']))).toMatchObject({ field: 'keys[1]' });
      expect(await failure(client.admin.splitRegions(['a'], { scatter: 'some' as 'all' }))).toMatchObject({
        field: 'options.scatter',
      });
    }));

  test('reports the regions created by a request whose response was lost', async () =>
    withTxn(async ({ client, cluster }) => {
      const lost = cluster.addFault({ method: 'SplitRegion', on: 'reply', action: 'drop', times: 1 });
      const made = await client.admin.splitRegions(['bb', 'm'], { scatter: false });
      expect(lost.taken).toBe(1);
      expect(made.length).toBe(2);
    }));

  test('that failed while scattering is completed by another call', async () =>
    withTxn(async ({ client, cluster }) => {
      const broken = cluster.addFault({ method: 'ScatterRegion', on: 'request', action: 'drop' });
      const error = await failure(client.admin.splitRegions(['bb', 'm'], { timeoutMs: 2000 }));
      expect(error.code).toBe('DEADLINE_EXCEEDED');
      broken.remove();
      const spread = cluster.addFault({ method: 'ScatterRegion', on: 'request', action: 'delay', delayMs: 0 });
      expect(await client.admin.splitRegions(['bb', 'm'])).toEqual([]);
      expect(spread.taken).toBe(0);
      expect(await client.admin.splitRegions(['bb', 'm'], { scatter: 'all' })).toEqual([]);
      expect(spread.taken).toBeGreaterThan(0);
    }));

  test('in a keyspace splits that keyspace', async () =>
    withTxn(
      async ({ client, cluster }) => {
        const before = startsOf(cluster);
        await client.admin.splitRegions(['k']);
        await client.admin.splitRegions(['k'], { data: 'raw' });
        const boundary = (mode: string): string =>
          Buffer.from(encodeBytes(Buffer.from(`${mode}\0\0\0k`))).toString('latin1');
        expect(startsOf(cluster).filter((start) => !before.includes(start))).toEqual([boundary('r'), boundary('x')]);
      },
      v2,
      v2,
    ));
});

describe('regions', () => {
  test.each([
    ['API v1', {}, {}],
    ['API v2', v2, v2],
  ] as const)('are reported with their keys and stores: %s', async (_, clientOptions, clusterOptions) =>
    withTxn(
      async ({ client, cluster }) => {
        await client.admin.splitRegions(['x1', 'x5'], { scatter: false });
        const all = await client.admin.regions();
        expect(all.map(({ startKey }) => text(startKey))).toEqual(expect.arrayContaining(['x1', 'x5']));
        expect(text(all.at(-1)?.endKey)).toBe('');
        const touched = await client.admin.regions({ start: 'x2', end: 'x5' });
        expect(touched.map(({ startKey, endKey }) => [text(startKey), text(endKey)])).toEqual([['x1', 'x5']]);
        const own = cluster.regions().find(({ id }) => id === touched[0]?.id);
        expect(touched).toMatchObject([{ leaderStoreId: own?.leaderStoreId, storeIds: own?.storeIds }]);
      },
      clientOptions,
      clusterOptions,
    ),
  );

  test('are reported for raw data on request', async () =>
    withTxn(
      async ({ client }) => {
        await client.admin.splitRegions(['c'], { scatter: false, data: 'raw' });
        const raw = await client.admin.regions({ start: 'c', end: 'c5' }, { data: 'raw' });
        expect(raw.map(({ startKey }) => text(startKey))).toEqual(['c']);
        const wrong = client.admin.regions({}, { mode: 'raw' } as object);
        expect(await failure(wrong)).toMatchObject({ field: 'options.mode' });
      },
      v2,
      v2,
    ));
});

describe('findTransaction', () => {
  test('finds a key written by the transaction with a given start timestamp, in any region', async () =>
    withTxn(
      async ({ client }) => {
        await client.admin.splitRegions(['b', 'd']);
        await put(client, { a1: 'old', c1: 'old' });
        const txn = await client.begin();
        txn.put('c1', 'new');
        txn.put('c2', 'new');
        const { commitTs } = await txn.commit();
        const found = await client.admin.findTransaction(txn.startTs);
        expect(text(found?.key)).toBe('c1');
        expect(found?.versions.map(({ value }) => text(value))).toEqual(['new', 'old']);
        expect(found?.versions[0]).toMatchObject({ startTs: txn.startTs, commitTs });
        expect(await client.admin.findTransaction(txn.startTs, { start: 'a', end: 'b' })).toBeUndefined();
        expect(await client.admin.findTransaction(1n)).toBeUndefined();
        expect(await failure(client.admin.findTransaction(0n))).toMatchObject({ field: 'startTs' });
      },
      v2,
      v2,
    ));
});
