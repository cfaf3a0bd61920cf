import { kvrpcpb } from '@tikv-client/kvproto';
import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { failure, put, text, withTxn } from './txn-setup.js';
import type { TxnSetup } from './txn-setup.js';

const pessimistic = { mode: 'pessimistic' } as const;

/** Requests sent while `work` runs, by command. */
async function sentDuring(setup: TxnSetup, work: Promise<unknown>): Promise<Map<string, number>> {
  const from = setup.sent.length;
  await work;
  const counts = new Map<string, number>();
  for (const { command } of setup.sent.slice(from)) counts.set(command.name, (counts.get(command.name) ?? 0) + 1);
  return counts;
}

describe('waiting for a lock', () => {
  test('for 50 s costs only a few requests per second', async () =>
    withTxn(
      async ({ client, other, setup }) => {
        const holder = await other.begin(pessimistic);
        await holder.lockKeys(['a']);
        const waiter = await client.begin(pessimistic);
        const waiting = failure(waiter.lockKeys(['a'], { timeoutMs: 50_000 }));
        const sent = await sentDuring(setup, waiting);
        expect(await waiting).toMatchObject({ code: 'DEADLINE_EXCEEDED' });
        expect(sent.get('KvPessimisticLock')).toBeLessThan(60);
        expect(sent.get('KvCheckTxnStatus') ?? 0).toBeLessThan(60);
        await waiter.rollback();
        await holder.rollback();
      },
      { timeoutMs: 60_000 },
      { stores: 1 },
    ));

  test('a lock in the exact millisecond of its expiry is checked once, not repeatedly', async () =>
    withTxn(async ({ client, other, setup }) => {
      const dead = await other.begin();
      dead.put('a', 'never');
      // PD's time moves in steps of 50 ms, so it reaches the exact expiry only if the TTL is a multiple of that.
      setup.hold = ({ command, request }) => {
        if (command.name === 'KvPrewrite') (request as kvrpcpb.PrewriteRequest).lockTtl = 3000n;
        return undefined;
      };
      await setup.dieAfterPrewrite(dead);
      setup.hold = undefined;
      const [lock] = setup.cluster.locks();
      if (lock === undefined) throw new Error('no lock');
      const expiry = Number(lock.lock.startTs >> 18n) + Number(lock.lock.ttlMs);
      const txn = await client.begin();
      txn.put('a', 'mine');
      // The client's newest timestamp is in that millisecond.
      let now = 0;
      while (now < expiry) {
        await setup.sleep(10);
        now = Number((await client.begin()).startTs >> 18n);
      }
      expect(now).toBe(expiry);
      const sent = await sentDuring(setup, txn.commit());
      expect(sent.get('KvPrewrite')).toBeLessThan(6);
    }));

  test('concurrent reads that find the same lock of a finished transaction do not back off', async () =>
    withTxn(async ({ client, other, setup }) => {
      await put(client, { a1: 'old', a2: 'old', a3: 'old' });
      const dead = await other.begin();
      for (const key of ['a1', 'a2', 'a3']) dead.put(key, 'never');
      await setup.dieAfterPrewrite(dead);
      await setup.sleep(5000);
      const snapshot = await client.snapshot();
      // Caches the route to the store.
      await snapshot.get('a0');
      const now = (): number => setup.sim.clock.monotonic();
      const start = now();
      const took: number[] = [];
      const read = await Promise.all(
        ['a1', 'a2', 'a3'].map(async (key) => {
          const value = await snapshot.get(key);
          took.push(now() - start);
          return value;
        }),
      );
      expect(read.map(text)).toEqual(['old', 'old', 'old']);
      expect(took).toEqual([took[0], took[0], took[0]]);
    }));
});

describe('the safe point', () => {
  test('is fetched once by reads that start together', async () =>
    withTxn(
      async ({ client, setup }) => {
        let requested = 0;
        const getGcState = client.pd.getGcState.bind(client.pd);
        client.pd.getGcState = async (...args) => {
          requested += 1;
          return getGcState(...args);
        };
        const snapshot = await client.snapshot();
        await Promise.all(Array.from({ length: 20 }, async (_, i) => snapshot.get(`a${i}`)));
        expect(requested).toBe(1);
        await setup.sleep(100_000);
        await Promise.all(Array.from({ length: 20 }, async (_, i) => snapshot.get(`b${i}`)));
        expect(requested).toBe(2);
      },
      {},
      { stores: 1 },
    ));
});

describe('timestamps ahead of the placement driver', () => {
  const ahead = (ms: number, ts: bigint): bigint => ts + (BigInt(ms) << 18n);

  test('a conflict with one is waited out, not retried repeatedly', async () =>
    withTxn(async ({ client, setup }) => {
      const txn = await client.begin(pessimistic);
      const conflictCommitTs = ahead(2000, txn.startTs);
      setup.respond = ({ command, request }) => {
        if (command.name !== 'KvPessimisticLock') return undefined;
        const { forUpdateTs, startVersion: startTs } = request as kvrpcpb.PessimisticLockRequest;
        if (forUpdateTs > conflictCommitTs) return undefined;
        const conflict = { startTs, conflictTs: startTs, conflictCommitTs, key: Buffer.from('a') };
        return kvrpcpb.PessimisticLockResponse.fromPartial({ errors: [{ conflict }] });
      };
      const sent = await sentDuring(setup, txn.lockKeys(['a']));
      expect(sent.get('KvPessimisticLock')).toBe(2);
      await txn.rollback();
    }));

  test('a commit that a reader has pushed to such a timestamp waits for it, and is retried only once', async () =>
    withTxn(async ({ client, setup }) => {
      const txn = await client.begin();
      txn.put('a', '1');
      const minCommitTs = ahead(2000, txn.startTs);
      setup.respond = ({ command, request }) => {
        if (command.name !== 'KvCommit') return undefined;
        const { commitVersion, startVersion: startTs, keys } = request as kvrpcpb.CommitRequest;
        if (commitVersion >= minCommitTs) return undefined;
        const [key] = keys;
        const commitTsExpired = { startTs, attemptedCommitTs: commitVersion, minCommitTs, key };
        return kvrpcpb.CommitResponse.fromPartial({ error: { commitTsExpired } });
      };
      const sent = await sentDuring(setup, txn.commit());
      expect(sent.get('KvCommit')).toBe(2);
    }));
});

describe('a lock without heartbeats', () => {
  /** The physical time at which a lock expires. */
  const expiryOf = (setup: TxnSetup, key: string): number => {
    const found = setup.cluster.locks().find((one) => text(one.key) === key);
    if (found === undefined) throw new Error(`no lock of ${key}`);
    return Number(found.lock.startTs >> 18n) + Number(found.lock.ttlMs);
  };
  const physical = async (client: TikvClient): Promise<number> => Number((await client.pd.getTimestamp()) >> 18n);
  /** The duration of a few requests. */
  const soonMs = 100;

  test.each([
    ['the primary', 'a', 0],
    ['a key whose primary was kept alive longer', 'c', 35_000],
  ])('%s is taken over when it expires, not one store wait later', async (_name, key, aliveMs) =>
    withTxn(async ({ client, other, setup }) => {
      const holder = await other.begin(pessimistic);
      await holder.lockKeys(['a']);
      await holder.lockKeys(['c']);
      await setup.sleep(aliveMs);
      // As with a killed process, its final rollback never arrives.
      setup.onSend = ({ command }) => {
        if (command.name === 'KVPessimisticRollback') throw new Error('killed');
      };
      await other.txn.close();
      setup.onSend = undefined;
      const expiry = expiryOf(setup, 'a');
      const waiter = await client.begin(pessimistic);
      await waiter.lockKeys([key], { timeoutMs: 90_000 });
      const now = await physical(client);
      expect(now).toBeGreaterThanOrEqual(expiry);
      expect(now - expiry).toBeLessThan(soonMs);
      await waiter.rollback();
    }),
  );

  test('its outcome is reported when it expires', async () =>
    withTxn(async ({ client, other, setup }) => {
      const dead = await other.begin();
      dead.put('a', 'never');
      await setup.dieAfterPrewrite(dead);
      const expiry = expiryOf(setup, 'a');
      const { startTs, primaryKey = 'a' } = dead;
      const outcome = await client.txn.getOutcome({ primary: primaryKey, startTs }, { timeoutMs: 60_000 });
      expect(outcome).toEqual({ kind: 'rolledBack' });
      const now = await physical(client);
      expect(now).toBeGreaterThanOrEqual(expiry);
      expect(now - expiry).toBeLessThan(soonMs);
    }));
});
