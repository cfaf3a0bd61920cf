import { kvrpcpb } from '@tikv-client/kvproto';
import type { HeldLock, TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import { failure, put, text, withTxn } from './txn-setup.js';

const long = 'x'.repeat(300);

describe('the history of a key', () => {
  test("has every version with its value, newest first, and the key's lock", async () =>
    withTxn(async ({ client, other }) => {
      expect(await client.txn.history('k')).toEqual({ lock: undefined, versions: [] });
      for (const value of ['short', long]) await put(client, { k: value });
      const deleting = await client.begin();
      deleting.delete('k');
      const { commitTs } = await deleting.commit();
      const holder = await other.begin({ mode: 'pessimistic' });
      await holder.lockKeys(['k']);
      const { lock, versions } = await client.txn.history('k');
      expect(versions.map(({ kind, value }) => [kind, text(value)])).toEqual([
        ['delete', undefined],
        ['put', long],
        ['put', 'short'],
      ]);
      expect(versions[0]).toMatchObject({ startTs: deleting.startTs, commitTs });
      expect(lock).toMatchObject({ kind: 'pessimistic', startTs: holder.startTs, asyncCommit: false });
      expect(text(lock?.primary)).toBe('k');
      await holder.rollback();
    }));

  test('is owned by the caller, can be serialized as JSON, and requires a valid key', async () =>
    withTxn(async ({ client }) => {
      await put(client, { k: 'value' });
      const { versions } = await client.txn.history('k');
      versions[0]?.value?.fill(0);
      expect(text((await client.txn.history('k')).versions[0]?.value)).toBe('value');
      expect(JSON.stringify(versions)).toContain(`"startTs":"${versions[0]?.startTs}"`);
      expect((await failure(client.txn.history(''))).code).toBe('INVALID_ARGUMENT');
    }));
});

describe('the locks of a range', () => {
  const shown = (locks: readonly HeldLock[]): string[] => locks.map(({ key, kind }) => `${text(key)} ${kind}`);

  test('are those currently held, in region order, and are not resolved', async () =>
    withTxn(async ({ client, other, setup }) => {
      expect(await client.txn.locks()).toEqual([]);
      const first = await other.begin({ mode: 'pessimistic' });
      await first.lockKeys(['a2', 'a1', 'c1']);
      const dead = await other.begin();
      dead.put('b1', '1');
      dead.delete('b2');
      await setup.dieAfterPrewrite(dead);
      const all = ['a1 pessimistic', 'a2 pessimistic', 'b1 put', 'b2 delete', 'c1 pessimistic'];
      expect(shown(await client.txn.locks())).toEqual(all);
      expect(shown(await client.txn.locks({ start: 'a2', end: 'b2' }))).toEqual(all.slice(1, 3));
      expect(shown(await client.txn.locks({}, { limit: 3 }))).toEqual(all.slice(0, 3));
      expect(shown(await client.txn.locks({}, { maxTs: first.startTs }))).toEqual(
        all.filter((one) => one.endsWith('pessimistic')),
      );
      const [lock] = await client.txn.locks();
      expect(lock).toMatchObject({ startTs: first.startTs, asyncCommit: false });
      // The primary is the first of the locked keys in key order.
      expect([text(lock?.primary), lock?.ttlMs !== undefined && lock.ttlMs > 0n]).toEqual(['a1', true]);
      expect(setup.locks().toSorted()).toEqual(['a1', 'a2', 'b1', 'b2', 'c1']);
      await first.rollback();
    }));

  test('are all reported if a key has more shared locks than a store returns at a time', async () =>
    withTxn(async ({ client, setup }) => {
      const key = Buffer.from('k');
      setup.respond = ({ command, request }) => {
        if (command.name !== 'KvScanLock') return undefined;
        const { limit, startKey } = request as kvrpcpb.ScanLockRequest;
        if (Buffer.compare(startKey, key) > 0) return kvrpcpb.ScanLockResponse.fromPartial({});
        const sharing = Array.from({ length: Math.min(limit, 3000) }, (_, i) => ({ lockVersion: BigInt(i + 1) }));
        const lock = { key, lockType: kvrpcpb.Op.SharedLock, sharedLockInfos: sharing };
        return kvrpcpb.ScanLockResponse.fromPartial({ locks: [lock] });
      };
      expect(await client.txn.locks({ start: 'k', end: 'l' })).toHaveLength(3000);
      expect(await client.txn.locks({ start: 'k', end: 'l' }, { limit: 5 })).toHaveLength(5);
    }));

  test('are read in pages of 65,536, and a shared key at the end of a page keeps all its holders', async () =>
    withTxn(
      async ({ client, setup }) => {
        const singles = Array.from({ length: 65_534 }, (_, i) =>
          kvrpcpb.LockInfo.fromPartial({ key: Buffer.from(`k${100_000 + i}`), lockVersion: 1n }),
        );
        setup.respond = ({ command, request }) => {
          if (command.name !== 'KvScanLock') return undefined;
          const { limit, startKey } = request as kvrpcpb.ScanLockRequest;
          const before = singles.filter(({ key }) => Buffer.compare(key, startKey) >= 0);
          const sharedLockInfos = [1n, 2n, 3n].slice(0, limit - before.length).map((lockVersion) => ({ lockVersion }));
          const shared = kvrpcpb.LockInfo.fromPartial({ key: Buffer.from('kz'), sharedLockInfos });
          return { ...kvrpcpb.ScanLockResponse.fromPartial({}), locks: [...before, shared] };
        };
        expect(await client.txn.locks({ start: 'k', end: 'l' })).toHaveLength(65_537);
        expect(setup.requests<kvrpcpb.ScanLockRequest>('KvScanLock').map(({ limit }) => limit)).toEqual([
          65_536, 65_536,
        ]);
      },
      { txn: { maxScanLimit: 1_000_000 } },
    ));

  test('are scanned up to the current timestamp at most, so that later commits are not pushed into the future', async () =>
    withTxn(
      async ({ client, setup }) => {
        const ahead = (await client.pd.getTimestamp()) + (50_000n << 18n);
        expect(await client.txn.locks({}, { maxTs: ahead })).toEqual([]);
        await client.txn.resolveLocks({}, ahead);
        const requested = setup.requests<kvrpcpb.ScanLockRequest>('KvScanLock');
        const now = await client.pd.getTimestamp();
        expect(requested.map(({ maxVersion }) => maxVersion < now)).toEqual(requested.map(() => true));
        const txn = await client.begin();
        txn.put('a1', '1');
        expect(await txn.commit()).toMatchObject({ mode: '1pc' });
      },
      { txn: { onePhaseCommit: true } },
    ));

  test('are scanned again where a commit was in flight', async () =>
    withTxn(async ({ client, setup }) => {
      let requested = 0;
      setup.respond = ({ command }) => {
        if (command.name !== 'KvScanLock' || (requested += 1) > 2) return undefined;
        const locked = { key: Buffer.from('k'), primaryLock: Buffer.from('k'), lockVersion: 5n, useAsyncCommit: true };
        return kvrpcpb.ScanLockResponse.fromPartial({ error: { locked } });
      };
      expect(await client.txn.locks({ start: 'k', end: 'l' })).toEqual([]);
      expect(requested).toBe(3);
      expect(await failure(client.txn.locks({}, { limit: 0 }))).toMatchObject({ field: 'limit' });
      expect(await failure(client.txn.locks({}, { maxTs: 0n }))).toMatchObject({ field: 'maxTs' });
    }));

  test.each<[string, (client: TikvClient) => Promise<unknown>]>([
    ['resolved', async (client) => client.txn.resolveLocks({ start: 'k', end: 'l' }, await client.pd.getTimestamp())],
    ['collected', async (client) => client.txn.collectGarbage(client.pd, await client.pd.getTimestamp())],
  ])('are %s although a commit is in flight', async (_what, work) =>
    withTxn(async ({ client, setup }) => {
      const dead = await ForeignTxn.begin(setup, client, 'k1');
      await dead.prewrite({ k1: 'never' });
      let requested = 0;
      setup.respond = ({ command }) => {
        if (command.name !== 'KvScanLock' || (requested += 1) > 2) return undefined;
        const locked = {
          key: Buffer.from('k2'),
          primaryLock: Buffer.from('k2'),
          lockVersion: 5n,
          useAsyncCommit: true,
        };
        return kvrpcpb.ScanLockResponse.fromPartial({ error: { locked } });
      };
      expect(await work(client)).toMatchObject({ locks: 1 });
      expect(setup.locks()).toEqual([]);
    }),
  );
});
