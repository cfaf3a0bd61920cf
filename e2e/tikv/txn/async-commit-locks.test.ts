import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import type { TxnSetup } from './txn-setup.js';
import { put, text, values, withTxn } from './txn-setup.js';

const newest = 2n ** 64n - 1n;

/**
 * Both keys hold `old`. A transaction then prewrites `new` for both, each with async commit or with a fallback to 2PC.
 */
async function fallenBack(
  setup: TxnSetup,
  client: TikvClient,
  which: { readonly primary: boolean; readonly secondary: boolean },
): Promise<ForeignTxn> {
  await put(client, { a: 'old', b: 'old' });
  const txn = await ForeignTxn.begin(setup, client, 'a');
  const secondaries = [Buffer.from('b')];
  // Below the transaction's `min_commit_ts`, so that the store falls back to two-phase locks.
  const tooLow = { maxCommitTs: 1n };
  await txn.prewrite({ a: 'new' }, { useAsyncCommit: true, secondaries, ...(which.primary ? tooLow : {}) });
  await txn.prewrite({ b: 'new' }, { useAsyncCommit: true, ...(which.secondary ? tooLow : {}) });
  const async = setup.cluster.locks().map(({ lock }) => lock.useAsyncCommit);
  expect(async).toEqual([!which.primary, !which.secondary]);
  return txn;
}

async function noLocksLeft(setup: TxnSetup, client: TikvClient): Promise<void> {
  await client.txn.backgroundIdle();
  expect(setup.locks()).toEqual([]);
}

describe('client-go: integration_tests/async_commit_test.go', () => {
  test('TestRepeatableRead: a transaction that commits after a read commits above it', async () =>
    withTxn(async ({ setup, client, other }) => {
      await put(client, { a: 'old' });
      const txn = await ForeignTxn.begin(setup, client, 'a');
      const reader = await other.begin();
      expect(text(await reader.get('a'))).toBe('old');
      const commitTs = await txn.prewriteAsync({ a: 'new', b: 'new' });
      expect(commitTs).toBeGreaterThan(reader.startTs);
      expect(await txn.commit(['a', 'b'], commitTs)).toBeUndefined();
      const again = await other.snapshot({ timestamp: reader.startTs });
      expect((await again.batchGet(['a', 'b'])).map(text)).toEqual(['old', undefined]);
      expect(await values(other, 'a', 'b')).toEqual(['new', 'new']);
      await reader.rollback();
    }));

  test.each([
    ['the primary', { primary: true, secondary: false }],
    ['the secondary', { primary: false, secondary: true }],
    ['both', { primary: true, secondary: true }],
  ])(
    'TestResolveTxnFallbackFromAsyncCommit: %s fell back to two-phase commit, so nothing was committed',
    async (_, which) => {
      for (const order of [
        ['a', 'b'],
        ['b', 'a'],
      ]) {
        await withTxn(async ({ setup, client }) => {
          await fallenBack(setup, client, which);
          await setup.sleep(4000);
          for (const key of order) expect(await values(client, key)).toEqual(['old']);
          await client.txn.resolveLocks({}, await client.pd.getTimestamp());
          expect(setup.locks()).toEqual([]);
        });
      }
    },
  );

  test('TestPessimisticTxnResolveAsyncCommitLock: a prewrite blocked by an async-commit lock waits until it expires', async () =>
    withTxn(async ({ setup, client }) => {
      const foreign = await ForeignTxn.begin(setup, client, 'k');
      const commitTs = await foreign.prewriteAsync({ k: 'foreign' });
      const txn = await client.begin({ mode: 'pessimistic' });
      await txn.lockKeys(['k1']);
      txn.put('k', 'own');
      const began = setup.sim.clock.monotonic();
      await txn.commit();
      expect(setup.sim.clock.monotonic() - began).toBeGreaterThan(2000);
      // The other transaction was committed first, by async commit recovery.
      expect(text(await (await client.snapshot({ timestamp: commitTs })).get('k'))).toBe('foreign');
      expect(await values(client, 'k')).toEqual(['own']);
      await noLocksLeft(setup, client);
    }));

  test('TestRollbackAsyncCommitEnforcesFallback: a late prewrite is rejected or falls back to two-phase commit', async () =>
    withTxn(async ({ setup, client }) => {
      const txn = await ForeignTxn.begin(setup, client, 'a');
      const maxCommitTs = txn.startTs + (1500n << 18n);
      const secondaries = [Buffer.from('b'), Buffer.from('c')];
      await txn.prewrite({ a: 'new' }, { useAsyncCommit: true, secondaries, lockTtl: 1000n, maxCommitTs });
      await setup.sleep(2000);
      // This read of a key that is not locked yet raises `max_ts`, which pushes any async commit above `maxCommitTs`.
      expect(await values(client, 'b')).toEqual([undefined]);
      const [late] = await txn.prewrite({ b: 'new' }, { useAsyncCommit: true, maxCommitTs });
      expect(late).toMatchObject({ errors: [], minCommitTs: 0n });
      expect(await values(client, 'a', 'b', 'c')).toEqual([undefined, undefined, undefined]);
      const [later] = await txn.prewrite({ c: 'new' }, { useAsyncCommit: true, maxCommitTs });
      expect(later?.errors[0]?.conflict).toMatchObject({ startTs: txn.startTs });
      await client.txn.resolveLocks({}, await client.pd.getTimestamp());
      expect(setup.locks()).toEqual([]);
    }));
});

describe('client-go: integration_tests/async_commit_fail_test.go', () => {
  test('TestPointGetWithAsyncCommit: a read of the newest version cannot ignore an async-commit lock, and pushes nothing', async () =>
    withTxn(async ({ setup, client, other }) => {
      await put(client, { a: 'old', b: 'old' });
      const txn = await ForeignTxn.begin(setup, client, 'a');
      const before = await client.snapshot({ timestamp: newest });
      expect(text(await before.get('a'))).toBe('old');
      const commitTs = await txn.prewriteAsync({ a: 'new', b: 'new' });
      expect(commitTs).toBe(txn.startTs + 1n);
      const snapshot = await client.snapshot({ timestamp: newest });
      expect(text(await snapshot.get('a'))).toBe('new');
      expect(text(await snapshot.get('b'))).toBe('new');
      expect(await client.txn.getOutcome({ primary: 'a', startTs: txn.startTs })).toEqual({
        kind: 'committed',
        commitTs,
      });
      expect(await values(other, 'a', 'b')).toEqual(['new', 'new']);
      await noLocksLeft(setup, client);
    }));
});

describe('client-go: integration_tests/1pc_test.go', () => {
  test('Test1PCIsolation: a one-phase commit after a read commits above it', async () =>
    withTxn(async ({ setup, client, other }) => {
      await put(client, { a: 'old' });
      const txn = await ForeignTxn.begin(setup, client, 'a');
      const reader = await other.begin();
      expect(text(await reader.get('a'))).toBe('old');
      const [reply] = await txn.prewrite({ a: 'new', a1: 'new' }, { tryOnePc: true });
      const commitTs = reply?.onePcCommitTs ?? 0n;
      expect(commitTs).toBeGreaterThan(reader.startTs);
      expect(setup.locks()).toEqual([]);
      expect(text(await reader.get('a'))).toBe('old');
      expect((await reader.batchGet(['a', 'a1'])).map(text)).toEqual(['old', undefined]);
      await reader.rollback();
      for (const [timestamp, wanted] of [
        [commitTs, ['new', 'new']],
        [commitTs - 1n, ['old', undefined]],
      ] as const) {
        const snapshot = await client.snapshot({ timestamp });
        expect((await snapshot.batchGet(['a', 'a1'])).map(text)).toEqual(wanted);
      }
    }));
});

describe('client-go: integration_tests/lock_test.go', () => {
  test('TestResolveTxnFallenBackFromAsyncCommit: a writer rolls back an expired transaction that fell back to two-phase commit', async () =>
    withTxn(async ({ setup, client }) => {
      await fallenBack(setup, client, { primary: false, secondary: true });
      const began = setup.sim.clock.monotonic();
      await client.runTransaction(async (txn) => {
        txn.put('a', 'own');
        return Promise.resolve();
      });
      expect(setup.sim.clock.monotonic() - began).toBeGreaterThan(2000);
      expect(await values(client, 'a', 'b')).toEqual(['own', 'old']);
    }));

  test('testLockSuite.TestBatchResolveLocks: GC resolves even unexpired locks: two-phase locks are rolled back, and async commits are committed', async () =>
    withTxn(async ({ setup, client }) => {
      const first = await ForeignTxn.begin(setup, client, 'a1');
      await first.prewrite({ a1: 'v', b2: 'v' }, { lockTtl: 20_000n });
      const second = await ForeignTxn.begin(setup, client, 'a3');
      const commitTs = await second.prewriteAsync({ a3: 'v', b4: 'v' }, { lockTtl: 20_000n });
      const began = setup.sim.clock.monotonic();
      await client.txn.resolveLocks({}, await client.pd.getTimestamp());
      expect(setup.sim.clock.monotonic() - began).toBeLessThan(1000);
      expect(setup.locks()).toEqual([]);
      expect(await values(client, 'a1', 'b2', 'a3', 'b4')).toEqual([undefined, undefined, 'v', 'v']);
      expect(await client.txn.getOutcome({ primary: 'a3', startTs: second.startTs })).toEqual({
        kind: 'committed',
        commitTs,
      });
    }));
});
