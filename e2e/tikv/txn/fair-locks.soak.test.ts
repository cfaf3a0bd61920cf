import type { kvrpcpb } from '@tikv-client/kvproto';
import type { TikvClient, Transaction } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { failure, put, text, values, withTxn } from './txn-setup.js';
import type { TxnSetup } from './txn-setup.js';

const pessimistic = { mode: 'pessimistic' } as const;

const lockRequests = (setup: TxnSetup): kvrpcpb.PessimisticLockRequest[] =>
  setup.requests<kvrpcpb.PessimisticLockRequest>('KvPessimisticLock');

/** The locked keys with their primaries, once background work has finished. */
async function locked({ setup, client }: { setup: TxnSetup; client: TikvClient }): Promise<string[]> {
  await client.txn.backgroundIdle();
  return setup.cluster.locks().map(({ key, lock }) => `${text(key)}<${text(lock.primary)}`);
}

async function lockEach(txn: Transaction, ...keys: string[]): Promise<void> {
  for (const key of keys) await txn.lockKeys([key]);
}

describe('fair locks', () => {
  test.each([false, true])(
    'TestPessimisticLockAllowLockWithConflict: a changed key is locked immediately, with its newest value (returnValues: %s)',
    async (returnValues) =>
      withTxn(async ({ setup, client, other }) => {
        await put(client, { a1: 'old' });
        const txn = await client.begin(pessimistic);
        await put(other, { a1: 'new' });
        const [found] = await txn.lockKeys(['a1'], { returnValues });
        expect([found?.exists, text(found?.value)]).toEqual([true, returnValues ? 'new' : undefined]);
        expect(lockRequests(setup)).toHaveLength(1);
        txn.put('a1', 'mine');
        await txn.commit();
        expect(await values(other, 'a1')).toEqual(['mine']);
      }),
  );

  test('a waiter gets the key in queue order, with one request', async () =>
    withTxn(async ({ setup, client, other, cluster }) => {
      const holder = await other.begin(pessimistic);
      await holder.lockKeys(['a1']);
      const order: string[] = [];
      const take = async (name: string): Promise<void> => {
        const txn = await client.begin(pessimistic);
        const before = text(await txn.getForUpdate('a1'));
        order.push(`${name} after ${before}`);
        txn.put('a1', name);
        await txn.commit();
      };
      const first = take('first');
      await setup.sleep(20);
      const second = take('second');
      await setup.sleep(20);
      holder.put('a1', 'holder');
      await holder.commit();
      await Promise.all([first, second]);
      expect(order).toEqual(['first after holder', 'second after first']);
      expect(lockRequests(setup)).toHaveLength(3);
      await client.txn.backgroundIdle();
      expect(cluster.locks()).toEqual([]);
    }));

  test('a waiter that times out gets an error that names the holder', async () =>
    withTxn(async ({ client, other }) => {
      const holder = await other.begin(pessimistic);
      await holder.lockKeys(['a1']);
      for (const timeoutMs of [100, 1_500, 5_000]) {
        const run = client.runTransaction(async (txn) => txn.getForUpdate('a1'), { ...pessimistic, timeoutMs });
        const { code, message } = await failure(run);
        expect([code, message]).toEqual(['DEADLINE_EXCEEDED', expect.stringContaining(`lockTs ${holder.startTs}`)]);
      }
      await holder.rollback();
    }));

  test.each(['signal', 'timeoutMs'] as const)(
    'a caller that stops waiting for a key does not get it afterwards (%s)',
    async (how) =>
      withTxn(async ({ setup, client, other, cluster }) => {
        const holder = await other.begin(pessimistic);
        await holder.lockKeys(['a1']);
        const waiting = Array.from({ length: 3 }, async () => {
          const end = new AbortController();
          const limit = how === 'signal' ? { signal: end.signal } : { timeoutMs: 100 };
          const waiter = client.runTransaction(async (txn) => txn.getForUpdate('a1'), { ...pessimistic, ...limit });
          setup.sim.clock.setTimer(100, () => end.abort(new Error('enough')));
          return (await failure(waiter)).message;
        });
        expect(new Set(await Promise.all(waiting)).size).toBe(1);
        await client.txn.backgroundIdle();
        await holder.rollback();
        await setup.sleep(50);
        expect(cluster.locks()).toEqual([]);
      }),
  );

  test.each(['goes on', 'commits', 'fails to commit'] as const)(
    'a caller that stops waiting for a key and %s does not block others',
    async (how) =>
      withTxn(async ({ setup, client, other, cluster }) => {
        const holder = await other.begin(pessimistic);
        await holder.lockKeys(['a1']);
        const txn = await client.begin(pessimistic);
        await txn.lockKeys(['b1']);
        const end = new AbortController();
        setup.sim.clock.setTimer(100, () => end.abort(new Error('enough')));
        expect((await failure(txn.lockKeys(['a1'], { signal: end.signal }))).message).toBe('enough');
        if (how === 'commits') await txn.commit();
        if (how === 'fails to commit') await failure(txn.commit({ acceptCommitTs: () => false }));
        await client.txn.backgroundIdle();
        await holder.rollback();
        await setup.sleep(2500);
        expect(cluster.locks().map(({ key }) => text(key))).toEqual(how === 'goes on' ? ['b1'] : []);
        if (how !== 'goes on') return;
        await txn.lockKeys(['a1']);
        await setup.sleep(5000);
        expect(cluster.locks().map(({ key }) => text(key))).toEqual(['a1', 'b1']);
        await txn.rollback();
      }),
  );

  test('repeated lock timeouts on one key cost one KvCleanup, and a lock that is granted after them is kept', async () =>
    withTxn(async ({ setup, client, other, cluster }) => {
      const holder = await other.begin(pessimistic);
      await holder.lockKeys(['a1']);
      const tryLock = async (txn: Transaction, times: number): Promise<void> => {
        for (let i = 0; i < times; i += 1) await failure(txn.lockKeys(['a1'], { timeoutMs: 50 }));
      };
      const vain = await client.begin(pessimistic);
      await tryLock(vain, 20);
      await vain.rollback();
      expect(setup.requests('KvCleanup')).toHaveLength(1);
      const lucky = await client.begin(pessimistic);
      await tryLock(lucky, 20);
      const locking = lucky.lockKeys(['a1']);
      await setup.sleep(4000);
      await holder.rollback();
      await locking;
      await setup.sleep(20_000);
      expect(cluster.locks()).toHaveLength(1);
      await lucky.rollback();
    }));

  test('TestPrewriteCheckForUpdateTS (lock_test.go): a prewrite fails if a fair lock does not have the expected for_update_ts', async () =>
    withTxn(async ({ setup, client }) => {
      const txn = await client.begin(pessimistic);
      await txn.lockKeys(['a1']);
      await txn.lockKeys(['a2', 'a3']);
      const [request] = lockRequests(setup);
      for (const key of ['a1', 'a2', 'a3']) txn.put(key, '1');
      setup.onSend = (call) => {
        if (call.command.name !== 'KvPrewrite') return;
        const { forUpdateTsConstraints } = call.request as kvrpcpb.PrewriteRequest;
        expect(forUpdateTsConstraints).toEqual([{ index: 0, expectedForUpdateTs: request?.forUpdateTs }]);
        const [constraint] = forUpdateTsConstraints as { expectedForUpdateTs: bigint }[];
        if (constraint !== undefined) constraint.expectedForUpdateTs += 1n;
      };
      expect((await failure(txn.commit())).message).toContain('PessimisticLockNotFound');
      expect(txn.state).toBe('rolledBack');
    }));
});

describe('retried statements', () => {
  test.each(['end', 'cancel'] as const)(
    "TestAggressiveLocking: an attempt's locks are kept for the next one, and released if it does not request them (%s)",
    async (how) =>
      withTxn(async ({ setup, client }) => {
        const txn = await client.begin(pessimistic);
        await txn.lockKeys(['k1', 'k2']);
        const all = async (): Promise<string> => (await locked({ setup, client })).map((one) => one.slice(0, 2)).join();
        const statement = txn.beginStatement();
        await lockEach(txn, 'k2', 'k3', 'k4');
        statement.repeat();
        expect(await all()).toBe('k1,k2,k3,k4');
        const requested = lockRequests(setup).length;
        await lockEach(txn, 'k4', 'k5');
        // `k4` is still locked from the previous attempt, so only `k5` is requested.
        expect(lockRequests(setup)).toHaveLength(requested + 1);
        statement.repeat();
        expect(await all()).toBe('k1,k2,k4,k5');
        await lockEach(txn, 'k2', 'k5', 'k6');
        statement[how]();
        expect(await all()).toBe(how === 'end' ? 'k1,k2,k5,k6' : 'k1,k2');
        expect(await failure((async () => statement.repeat())())).toMatchObject({ code: 'INVALID_ARGUMENT' });
        await txn.rollback();
        expect(await all()).toBe('');
      }),
  );

  test("TestAggressiveLockingSwitchPrimary: an attempt's first key is the primary of all its locks", async () =>
    withTxn(async ({ setup, client }) => {
      const txn = await client.begin(pessimistic);
      const statement = txn.beginStatement();
      await lockEach(txn, 'k1', 'k2');
      expect(await locked({ setup, client })).toEqual(['k1<k1', 'k2<k1']);
      statement.repeat();
      await lockEach(txn, 'k1', 'k3');
      expect(await locked({ setup, client })).toEqual(['k1<k1', 'k2<k1', 'k3<k1']);
      statement.repeat();
      await lockEach(txn, 'k4', 'k5');
      expect(await locked({ setup, client })).toEqual(['k1<k1', 'k3<k1', 'k4<k4', 'k5<k4']);
      statement.repeat();
      await lockEach(txn, 'k5', 'k6');
      expect(await locked({ setup, client })).toEqual(['k4<k4', 'k5<k5', 'k6<k5']);
      statement.end();
      expect(await locked({ setup, client })).toEqual(['k5<k5', 'k6<k5']);
      txn.put('k6', '1');
      await txn.commit();
      expect(text(txn.primaryKey)).toBe('k5');
      expect(await locked({ setup, client })).toEqual([]);
    }));

  test('TestAggressiveLockingLoadValueOptionChanges: an attempt gets existence or values that the previous attempt did not request', async () =>
    withTxn(async ({ client }) => {
      await put(client, { k2: 'v2' });
      const txn = await client.begin(pessimistic);
      await txn.lockKeys(['k0']);
      const statement = txn.beginStatement();
      await lockEach(txn, 'k1', 'k2');
      statement.repeat();
      const resultOf = async (key: string, options: object): Promise<unknown> => {
        const [found] = await txn.lockKeys([key], options);
        return [found?.exists, text(found?.value)];
      };
      expect(await resultOf('k1', { checkExistence: true })).toEqual([false, undefined]);
      expect(await resultOf('k2', { checkExistence: true })).toEqual([true, undefined]);
      statement.repeat();
      expect(await resultOf('k2', { returnValues: true })).toEqual([true, 'v2']);
      statement.cancel();
      await txn.rollback();
    }));

  test('TestPessimisticLockAllowLockWithConflictError: a lock request that times out leaves nothing behind, and can succeed later', async () =>
    withTxn(async (on) => {
      const holder = await on.other.begin(pessimistic);
      await holder.lockKeys(['a1']);
      const txn = await on.client.begin(pessimistic);
      const statement = txn.beginStatement();
      expect(await failure(txn.lockKeys(['a1'], { waitTimeoutMs: 10 }))).toMatchObject({ code: 'KEY_LOCKED' });
      await holder.rollback();
      await txn.lockKeys(['a1']);
      statement.end();
      expect(await locked(on)).toEqual(['a1<a1']);
      await txn.rollback();
    }));

  test('TestAggressiveLockingInsert: absence is checked at the newest version', async () =>
    withTxn(async ({ client, other }) => {
      await put(client, { a1: 'there', a3: 'goes' });
      const txn = await client.begin(pessimistic);
      await put(other, { a2: 'comes' });
      await other.runTransaction(async (own) => Promise.resolve(own.delete('a3')));
      const statement = txn.beginStatement();
      const insert = async (key: string): Promise<unknown> => {
        const before = txn.checkpoint();
        txn.insert(key, 'mine');
        try {
          await txn.lockKeys([key]);
          return 'locked';
        } catch (error) {
          txn.revertToCheckpoint(before);
          return (error as { readonly code?: string }).code;
        }
      };
      expect(await insert('a1')).toBe('KEY_EXISTS');
      expect(await insert('a2')).toBe('KEY_EXISTS');
      expect(await insert('a3')).toBe('locked');
      expect(await insert('a4')).toBe('locked');
      statement.end();
      await txn.commit();
      expect(await values(other, 'a1', 'a2', 'a3', 'a4')).toEqual(['there', 'comes', 'mine', 'mine']);
    }));

  test('TestAggressiveLockingLockOnlyIfExists: existence is checked at the newest version', async () =>
    withTxn(async (on) => {
      const { client, other } = on;
      await put(client, { a1: 'old', a2: 'old' });
      const txn = await client.begin(pessimistic);
      await put(other, { a1: 'new' });
      await other.runTransaction(async (own) => Promise.resolve(own.delete('a2')));
      const statement = txn.beginStatement();
      const lockOptions = { returnValues: true, lockOnlyIfExists: true };
      const [there] = await txn.lockKeys(['a1'], lockOptions);
      const [gone] = await txn.lockKeys(['a2'], lockOptions);
      expect([there?.locked, text(there?.value), gone?.locked, gone?.exists]).toEqual([true, 'new', false, false]);
      statement.end();
      expect(await locked(on)).toEqual(['a1<a1']);
      await txn.rollback();
    }));

  test('TestAggressiveLockingExitIfInapplicable: a lock call with several keys also belongs to the attempt', async () =>
    withTxn(async (on) => {
      const txn = await on.client.begin(pessimistic);
      const statement = txn.beginStatement();
      await txn.lockKeys(['a1']);
      statement.repeat();
      await txn.lockKeys(['a2']);
      await txn.lockKeys(['a3', 'a4']);
      statement.end();
      expect((await locked(on)).map((lock) => lock.slice(0, 2))).toEqual(['a2', 'a3', 'a4']);
      await txn.rollback();
    }));

  test('TestAggressiveLockingResetTTLManager, TestAggressiveLockingKeepAliveAfterMultiLockKeysOperation: the current primary lock is kept alive', async () =>
    withTxn(
      async ({ setup, client }) => {
        const beats = (): string[] =>
          setup
            .requests<kvrpcpb.TxnHeartBeatRequest>('KvTxnHeartBeat')
            .map(({ primaryLock }) => text(primaryLock) ?? '');
        const txn = await client.begin(pessimistic);
        const statement = txn.beginStatement();
        await lockEach(txn, 'k1');
        await setup.sleep(1100);
        expect(beats()).toEqual(['k1']);
        statement.repeat();
        await setup.sleep(1000);
        await lockEach(txn, 'k2', 'k3');
        await setup.sleep(1100);
        expect(beats()).toEqual(['k1', 'k1', 'k2']);
        statement.cancel();
        await setup.sleep(3000);
        expect(beats()).toEqual(['k1', 'k1', 'k2']);
        expect([client.txn.debugSnapshot().heartbeats, txn.primaryKey]).toEqual([0, undefined]);
        await txn.rollback();
      },
      { txn: { managedLockTtlMs: 4000 } },
    ));

  test('statements need a pessimistic transaction, run one at a time, and must finish before the commit', async () =>
    withTxn(async ({ client }) => {
      const optimistic = await client.begin();
      expect(() => optimistic.beginStatement()).toThrow('pessimistic');
      const txn = await client.begin(pessimistic);
      const statement = txn.beginStatement();
      expect(() => txn.beginStatement()).toThrow('free of open statements (call end() or cancel() first)');
      txn.put('a', '1');
      expect((await failure(txn.commit())).message).toContain('free of open statements (call end() or cancel() first)');
      statement.end();
      await txn.commit();
    }));
});

describe('checks in the prewrite', () => {
  const unlocked = { mode: 'pessimistic', checkInPrewrite: true } as const;

  test('an unlocked key is written without a lock request, and rejected if it has changed', async () =>
    withTxn(async ({ setup, client, other }) => {
      const txn = await client.begin(unlocked);
      txn.put('a1', '1');
      txn.insert('b1', '1');
      await txn.commit();
      expect(lockRequests(setup)).toEqual([]);
      const late = await client.begin(unlocked);
      late.put('a1', 'late');
      await put(other, { a1: 'first' });
      expect(await failure(late.commit())).toMatchObject({ code: 'KEY_WRITE_CONFLICT' });
      const twice = await client.begin(unlocked);
      twice.insert('b1', '2');
      expect(await failure(twice.commit())).toMatchObject({ code: 'KEY_EXISTS' });
      expect(await values(other, 'a1', 'b1')).toEqual(['first', '1']);
    }));
});
