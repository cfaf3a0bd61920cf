import type { kvrpcpb } from '@tikv-client/kvproto';
import type { DeadlockError, RpcInterceptor } from 'tikv-client';
import { describe, expect, it } from 'vitest';
import { put, text, values } from '../txn/txn-setup.js';
import { clusterUnderTest, until } from './cluster-under-test.js';

const pessimistic = { mode: 'pessimistic' } as const;

describe('fields that a store does not send', () => {
  it('for a lock in history() or findTransaction(), they match what locks() reports', async () => {
    const cluster = await clusterUnderTest();
    const client = await cluster.connect();
    const key = cluster.key('k');
    const writer = await client.begin();
    writer.put(key, 'v');
    await writer.commit();
    const holder = await client.begin(pessimistic);
    await holder.lockKeys([key]);
    const [held] = await client.txn.locks({ prefix: key });
    const found = await client.admin.findTransaction(writer.startTs, { prefix: key });
    for (const lock of [(await client.txn.history(key)).lock, found?.lock]) {
      expect(lock).toMatchObject({ kind: 'pessimistic', startTs: holder.startTs });
      expect(lock?.forUpdateTs).toBeGreaterThanOrEqual(holder.startTs);
      if (cluster.release.has('in-memory locks in ScanLock')) expect(lock?.forUpdateTs).toBe(held?.forUpdateTs);
      expect(lock?.ttlMs).toBeGreaterThan(0n);
    }
    await holder.rollback();
  });

  it('for a lock, they are read by key if the lock scan misses in-memory locks, as it does up to TiKV 7.5', async () => {
    const blind: RpcInterceptor = {
      name: 'no locks in scans',
      async intercept(call, next) {
        const response = await next(call);
        return call.command.name === 'KvScanLock' ? { ...(response as object), locks: [] } : response;
      },
    };
    const cluster = await clusterUnderTest();
    const client = await cluster.connect({}, { interceptors: [blind] });
    const [primary, secondary] = [cluster.key('a'), cluster.key('b')];
    const holder = await client.begin(pessimistic);
    await holder.lockKeys([primary, secondary]);
    const { lock } = await client.txn.history(secondary);
    expect(text(lock?.primary)).toBe(primary);
    expect(lock?.ttlMs).toBeGreaterThan(0n);
    expect(lock?.forUpdateTs).toBeGreaterThanOrEqual(holder.startTs);
    holder.put(secondary, 'v');
    await holder.commit();
    expect(await values(client, secondary)).toEqual(['v']);
  });

  it('for a lock wait they are omitted, and for a deadlock they come from its wait chain', async () => {
    const cluster = await clusterUnderTest();
    const client = await cluster.connect();
    const [a, b] = [cluster.key('a'), cluster.key('b')];
    const [first, second] = [await client.begin(pessimistic), await client.begin(pessimistic)];
    await first.lockKeys([a]);
    await second.lockKeys([b]);
    const waiting = first.lockKeys([b]);
    await until('the first transaction waits', async () => {
      const wait = (await client.admin.lockWaits()).find(({ startTs }) => startTs === first.startTs);
      expect(wait?.waitedMs).not.toBe(0n);
      return wait?.holderStartTs === second.startTs;
    });
    // Either transaction can be the victim. Its rollback lets the other one continue.
    const settle = async (txn: typeof first, locking: Promise<unknown>) => {
      const keys = await locking.then(
        () => [],
        (error: DeadlockError) => [[text(error.lockKey), text(error.deadlockKey)]],
      );
      await txn.rollback();
      return keys;
    };
    const victims = (await Promise.all([settle(first, waiting), settle(second, second.lockKeys([a]))])).flat();
    expect(victims.length).toBeGreaterThan(0);
    for (const keys of victims) expect(keys.toSorted((x = '', y = '') => x.localeCompare(y))).toEqual([a, b]);
  });

  it('for a wait behind shared locks, lockWaits() names each holder', async () => {
    const cluster = await clusterUnderTest({ needs: ['shared locks'] });
    const client = await cluster.connect();
    const key = cluster.key('shared');
    const holders = [await client.begin(pessimistic), await client.begin(pessimistic)];
    for (const [i, holder] of holders.entries()) {
      await holder.lockKeys([cluster.key(`own${i}`)]);
      await holder.lockKeys([key], { shared: true });
    }
    const waiter = await client.begin(pessimistic);
    const waiting = waiter.lockKeys([key]);
    let seen: bigint[] = [];
    await until('the writer waits', async () => {
      const waits = (await client.admin.lockWaits()).filter(({ startTs }) => startTs === waiter.startTs);
      seen = waits.map(({ holderStartTs }) => holderStartTs);
      return seen.length > 0;
    });
    expect(new Set(seen)).toEqual(new Set(holders.map(({ startTs }) => startTs)));
    for (const holder of holders) await holder.rollback();
    await waiting;
    await waiter.rollback();
  });
});

describe('admin', () => {
  it('lists regions during splits, and the new ones right after each', async () => {
    const cluster = await clusterUnderTest();
    const { admin } = await cluster.connect();
    const list = async () => (await admin.regions({ prefix: cluster.prefix })).map(({ startKey }) => text(startKey));
    const splitting = new AbortController();
    const listing = (async () => {
      while (!splitting.signal.aborted) await list();
    })();
    const splits = (async () => {
      for (let i = 0; i < 5; i += 1) {
        const keys = [cluster.key(`${i}/a`), cluster.key(`${i}/b`)];
        await admin.splitRegions(keys, { scatter: false });
        expect(await list()).toEqual(expect.arrayContaining(keys));
      }
    })().finally(() => splitting.abort());
    await Promise.all([splits, listing]);
  });

  it('destroys a range right after an async commit to it', async () => {
    const cluster = await clusterUnderTest();
    const client = await cluster.connect({ txn: { onePhaseCommit: false } });
    for (let round = 0; round < 10; round += 1) {
      // The primary is destroyed. The key outside the range must not depend on it any more.
      const [inside, outside] = [cluster.key(`${round}/a`), cluster.key(`${round}/z`)];
      await put(client, { [inside]: 'v', [outside]: 'v' });
      await client.admin.unsafeDestroyRange({ start: inside, end: cluster.key(`${round}/b`) });
      await client.txn.backgroundIdle();
      expect(await values(client, inside, outside)).toEqual([undefined, 'v']);
    }
  });
});

describe('transactions', () => {
  it('never make a store allocate memory for a huge scan limit', async () => {
    const limits: number[] = [];
    const recorder: RpcInterceptor = {
      name: 'recorder',
      intercept(call, next) {
        if (call.command.name.startsWith('KvScan')) limits.push((call.request as kvrpcpb.ScanRequest).limit);
        return next(call);
      },
    };
    const cluster = await clusterUnderTest();
    const client = await cluster.connect({ txn: { maxScanLimit: 2 ** 32 - 1 } }, { interceptors: [recorder] });
    const range = { prefix: cluster.prefix };
    await put(client, { [cluster.key('k')]: 'v' });
    expect(await (await client.snapshot()).scan(range, { keyOnly: true })).toHaveLength(1);
    expect(await client.txn.locks(range)).toEqual([]);
    expect(Math.max(...limits)).toBe(65_536);
  });

  it('that are pipelined insert a key after their own flushed delete', async () => {
    const cluster = await clusterUnderTest({ needs: ['pipelined transactions'] });
    const client = await cluster.connect();
    const [again, gone, there] = [cluster.key('a'), cluster.key('c'), cluster.key('b')];
    await put(client, { [again]: 'old', [gone]: 'old', [there]: 'old' });
    const deleteBoth = async () => {
      const txn = await client.beginPipelined({ flushKeys: 2, flushBytes: 1 });
      await Promise.all([txn.delete(again), txn.delete(gone)]);
      await until('the deletes are flushed', () => txn.bufferedBytes === 0);
      return txn;
    };

    const failing = await deleteBoth();
    await failing.insert(there, 'new');
    await expect(failing.commit()).rejects.toMatchObject({ code: 'KEY_EXISTS' });
    await client.txn.backgroundIdle();

    const txn = await deleteBoth();
    await Promise.all([txn.insert(gone, 'new'), txn.delete(gone), txn.insert(again, 'new')]);
    await txn.commit();
    expect(await values(client, again, gone, there)).toEqual(['new', undefined, 'old']);
  });
});
