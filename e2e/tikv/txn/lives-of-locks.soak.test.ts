import { encodeBytes } from '@tikv-client/codec';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import { failure, values, withTxn } from './txn-setup.js';
import type { Started, TxnSetup } from './txn-setup.js';

const pessimistic = { mode: 'pessimistic' } as const;
const longTimeout = { timeoutMs: 60_000 };

/** Makes stores reject a command as busy for `ms`. With `region`, only that region does. */
function busy(setup: TxnSetup, command: string, ms: number, region?: bigint): void {
  const end = setup.sim.clock.monotonic() + ms;
  const serverIsBusy = { reason: 'scheduler is busy', backoffMs: 0n, estimatedWaitMs: 0 };
  setup.respond = ({ command: { name }, target }) =>
    name === command && setup.sim.clock.monotonic() < end && (region === undefined || region === target.regionId)
      ? { regionError: { message: '', serverIsBusy } }
      : undefined;
}

/** Asserts that another client cannot lock the key immediately. */
async function expectLocked({ other }: Started, key: string): Promise<void> {
  const rival = await other.begin(pessimistic);
  expect(await failure(rival.lockKeys([key], { noWait: true }))).toMatchObject({ code: 'KEY_LOCKED' });
  await rival.rollback();
}

describe("a lock's TTL counts from when it is written, even if the store was busy for longer than the TTL", () => {
  test('a pessimistic lock', async () =>
    withTxn(async (started) => {
      const { setup, client } = started;
      const txn = await client.begin(pessimistic);
      busy(setup, 'KvPessimisticLock', 15_000);
      await txn.lockKeys(['a1']);
      await expectLocked(started, 'a1');
      txn.put('a1', 'mine');
      await txn.commit();
    }, longTimeout));

  test('the primary of an open transaction', async () =>
    withTxn(async (started) => {
      const { setup, client } = started;
      const txn = await client.begin(pessimistic);
      await txn.lockKeys(['a1']);
      // The next heartbeat gets through when the lock is about to expire.
      busy(setup, 'KvTxnHeartBeat', 6000);
      await setup.sleep(13_000);
      await expectLocked(started, 'a1');
      await txn.rollback();
    }, longTimeout));

  test('the locks of a commit', async () =>
    withTxn(async ({ setup, client, other }) => {
      const txn = await client.begin();
      txn.put('a1', 'mine');
      busy(setup, 'KvPrewrite', 8000);
      setup.hold = async ({ command }) => {
        if (command.name !== 'KvCommit') return;
        setup.hold = undefined;
        expect(await values(other, 'a1')).toEqual([undefined]);
      };
      await txn.commit();
    }, longTimeout));

  test('the locks of a large transaction', async () =>
    withTxn(async ({ setup, client, other }) => {
      const txn = await client.beginPipelined({ flushKeys: 1, flushBytes: 1 });
      busy(setup, 'KvFlush', 25_000);
      await txn.put('a1', 'mine');
      await setup.until(() => setup.locks().length > 0, 60_000);
      expect(await values(other, 'a1')).toEqual([undefined]);
      await txn.commit();
    }, longTimeout));
});

describe('while a call waits for one of its keys', () => {
  test.each([
    ['in another region', 'b1'],
    ['in the same region, which was split meanwhile', 'a5'],
  ])('%s, the first one stays locked', async (_where, last) =>
    withTxn(async (started) => {
      const { setup, client, other, cluster } = started;
      const holder = await other.begin(pessimistic);
      await holder.lockKeys([last]);
      const txn = await client.begin(pessimistic);
      await txn.get('a1');
      if (last === 'a5') await cluster.splitRegion(encodeBytes(Buffer.from('a3')));
      const locking = txn.lockKeys(['a1', last], longTimeout);
      await setup.sleep(25_000);
      await expectLocked(started, 'a1');
      await holder.rollback();
      await locking;
      txn.put('a1', 'mine');
      await txn.commit();
    }, longTimeout),
  );

  test('the key that it has already locked is released when the wait fails, and the heartbeat stops', async () =>
    withTxn(async ({ setup, client, other }) => {
      const holder = await other.begin(pessimistic);
      await holder.lockKeys(['b1']);
      const txn = await client.begin(pessimistic);
      expect(await failure(txn.lockKeys(['a1', 'b1'], { waitTimeoutMs: 15_000 }))).toMatchObject({
        code: 'KEY_LOCKED',
      });
      await client.txn.backgroundIdle();
      expect(setup.locks()).toEqual(['b1']);
      expect(client.txn.debugSnapshot().heartbeats).toBe(0);
      await holder.rollback();
    }, longTimeout));
});

describe('a commit that takes longer than the TTL of its locks', () => {
  /** Reads and writes by another client during the commit, any of which could roll back its locks. */
  async function meddle({ setup, other }: Started, key: string): Promise<void> {
    const rival = await other.begin(pessimistic);
    expect(await values(other, key)).toEqual([undefined]);
    expect(await failure(rival.lockKeys([key], { noWait: true }))).toMatchObject({ code: 'KEY_LOCKED' });
    await rival.rollback();
    expect(setup.locks()).toContain(key);
  }

  test.each([
    ['a store is busy with other keys of it', 'KvPrewrite'],
    ['the store of its primary is busy', 'KvCommit'],
  ])('because %s', async (_why, command) =>
    withTxn(async (started) => {
      const { setup, client, cluster } = started;
      const txn = await client.begin();
      for (const key of ['a1', 'b1']) txn.put(key, 'mine');
      const last = cluster
        .regions()
        .find(({ startKey }) => Buffer.compare(startKey, encodeBytes(Buffer.from('b'))) === 0);
      busy(setup, command, 9000, command === 'KvPrewrite' ? last?.id : undefined);
      const committing = txn.commit();
      await setup.sleep(7000);
      await meddle(started, 'a1');
      await committing;
      expect(await values(client, 'a1', 'b1')).toEqual(['mine', 'mine']);
    }, longTimeout),
  );

  test('because the placement driver has no leader', async () =>
    withTxn(async (started) => {
      const { setup, client, cluster } = started;
      const txn = await client.begin();
      txn.put('a1', 'mine');
      setup.hold = async ({ command }) => {
        if (command.name !== 'KvPrewrite') return;
        setup.hold = undefined;
        cluster.setPdLeaderless(true);
      };
      const committing = txn.commit();
      await setup.sleep(8000);
      const [lock] = cluster.locks();
      expect(Number(lock?.lock.ttlMs)).toBeGreaterThan(8000);
      cluster.setPdLeaderless(false);
      await committing;
    }, longTimeout));

  test.each([false, true])(
    'keeps them no longer than its own timeout, whatever it waits for (one-phase: %s)',
    async (onePhaseCommit) =>
      withTxn(
        async ({ client, other }) => {
          const txn = await client.begin();
          txn.put('a1', 'mine');
          const checkSchema = async (): Promise<void> => new Promise(() => undefined);
          const error = await failure(txn.commit({ timeoutMs: 5000, checkSchema }));
          expect([error.code, error.message]).toEqual(['DEADLINE_EXCEEDED', expect.stringContaining('checkSchema')]);
          expect([txn.state, client.txn.debugSnapshot().heartbeats]).toEqual(['rolledBack', 0]);
          await client.txn.backgroundIdle();
          const next = await other.begin(pessimistic);
          await next.lockKeys(['a1'], { noWait: true });
          await next.rollback();
        },
        { ...longTimeout, txn: { onePhaseCommit } },
      ),
  );

  test('does not block a transaction that it waits for', async () =>
    withTxn(async ({ setup, client, other }) => {
      const older = await other.begin(pessimistic);
      await older.lockKeys(['b1']);
      const newer = await client.begin();
      for (const key of ['a1', 'b1']) newer.put(key, 'newer');
      const committing = failure(newer.commit());
      await setup.sleep(100);
      const before = setup.sim.clock.monotonic();
      await older.lockKeys(['a1']);
      expect(setup.sim.clock.monotonic() - before).toBeLessThan(5000);
      await older.rollback();
      expect((await committing).code).toMatch('KEY_');
    }, longTimeout));
});

test('locks of a killed process cost one wait per region, not per key', async () =>
  withTxn(async ({ setup, client }) => {
    const dead = await ForeignTxn.begin(setup, client, 'a1');
    const keys = ['a', 'b', 'c'].flatMap((letter) => Array.from({ length: 10 }, (_, i) => `${letter}${i}`));
    await dead.lock(keys);
    await setup.sleep(5000);
    const before = setup.sim.clock.monotonic();
    const txn = await client.begin(pessimistic);
    for (const key of keys.toReversed()) await txn.lockKeys([key]);
    // Stores wait for a second before they report a key's holder.
    expect(setup.sim.clock.monotonic() - before).toBeLessThan(4000);
    await txn.rollback();
  }));
