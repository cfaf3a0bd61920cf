import type { kvrpcpb } from '@tikv-client/kvproto';
import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import { failure, put, timed, values, withTxn } from './txn-setup.js';

const calls: Record<string, (client: TikvClient, keys: string[]) => Promise<unknown>> = {
  get: async (client, [key]) => (await client.snapshot()).get(key!),
  batchGet: (client, keys) => values(client, ...keys),
  scan: async (client) => (await client.snapshot()).scan({ prefix: 'b' }),
  'serializable scan': async (client) => (await client.begin({ isolation: 'serializable' })).scan({ prefix: 'b' }),
  commit: (client, keys) => client.runTransaction(async (txn) => keys.forEach((key) => txn.put(key, 'mine'))),
  lock: (client, keys) => client.runTransaction((txn) => txn.lockKeys(keys), { mode: 'pessimistic' }),
};

describe.each(Object.entries(calls))('a blocked %s', (_name, call) => {
  test.for([16, 2400])('resumes when a lock is gone after %d ms, although its primary has no record', async (heldMs) =>
    withTxn(async ({ client, setup }) => {
      const foreign = await ForeignTxn.begin(setup, client, 'a');
      await foreign.prewrite({ b: '1' }, { lockTtl: 9000n });
      const blocked = timed(setup, call(client, ['b']));
      await setup.sleep(heldMs);
      expect(setup.locks()).toEqual(['b']);
      await foreign.rollback(['b']);
      const [, ms] = await blocked;
      expect(ms).toBeLessThan(2 * heldMs + 25);
      const checks = setup.requests<kvrpcpb.CheckTxnStatusRequest>('KvCheckTxnStatus');
      expect(checks.filter(({ rollbackIfNotExist }) => rollbackIfNotExist)).toEqual([]);
    }),
  );

  test('checks a live transaction once per attempt, however many locks it has', async () =>
    withTxn(async ({ client, setup }) => {
      const keys = Array.from({ length: 100 }, (_, at) => `b${at}`);
      const foreign = await ForeignTxn.begin(setup, client, 'b0');
      await foreign.prewrite(Object.fromEntries(keys.map((key) => [key, '1'])));
      await Promise.all([call(client, keys), setup.sleep(100).then(() => foreign.rollback(keys))]);
      expect(setup.requests('KvCheckTxnStatus').length).toBeLessThan(8);
    }));
});

test('readers pass a lock soon after its delayed primary is written', async () =>
  withTxn(async ({ client, setup }) => {
    const foreign = await ForeignTxn.begin(setup, client, 'a');
    await foreign.prewrite({ b: '1' });
    const reads = Promise.all(Array.from({ length: 5 }, () => values(client, 'b')));
    await setup.sleep(1300);
    await foreign.prewrite({ a: '1' });
    expect((await timed(setup, reads))[1]).toBeLessThan(520);
  }));

describe('an optimistic commit that waits for a pessimistic transaction', () => {
  test('does not use up its retries by giving way to others', async () =>
    withTxn(
      async ({ client, other, setup }) => {
        await (await ForeignTxn.begin(setup, client, 'b')).lock(['b'], { lockTtl: 24_000n });
        const waiters: Promise<unknown>[] = [];
        await client.runTransaction(async (txn) => {
          for (const key of ['a', 'b']) txn.put(key, '1');
          waiters.push(setup.sleep(10).then(() => calls['lock']!(other, ['a'])));
        });
        expect((await Promise.all(waiters)).length).toBeLessThan(25);
      },
      { timeoutMs: 30_000 },
    ));

  test.for([false, true])('gives up if that one waits for it (async commit: %s)', async (asyncCommit) =>
    withTxn(async ({ client, other, setup }) => {
      const pessimistic = await other.begin({ mode: 'pessimistic' });
      await pessimistic.lockKeys(['b']);
      const txn = await client.begin({ asyncCommit });
      for (const key of ['a', 'b']) txn.put(key, 'optimistic');
      const error = failure(txn.commit());
      await setup.until(() => setup.locks().length === 2);
      const [, ms] = await timed(setup, pessimistic.lockKeys(['a']));
      expect(ms).toBeLessThan(100);
      expect((await error).code).toBe('KEY_WRITE_CONFLICT');
      await pessimistic.commit();
      expect(await values(client, 'a', 'b')).toEqual([undefined, undefined]);
    }),
  );

  test.for([0, 30])('lets a call for several keys pass, although it is retried at once (%d ms away)', async (delayMs) =>
    withTxn(async ({ client, other, setup }) => {
      setup.hold = () => setup.sleep(delayMs);
      const pessimistic = await other.begin({ mode: 'pessimistic' });
      await pessimistic.lockKeys(['a']);
      let conflicts = 0;
      const write = (): Promise<unknown> => put(client, { a: '1', b: '1' }).catch(() => ++conflicts < 10 && write());
      const writing = write();
      await setup.until(() => setup.locks().length === 2);
      await pessimistic.lockKeys(['b', 'c']);
      expect(conflicts).toBeLessThanOrEqual(1);
      await pessimistic.rollback();
      await writing;
    }),
  );

  test('gives up after one more backoff if it gets its first lock late', async () =>
    withTxn(async ({ client, other, setup }) => {
      const pessimistic = await other.begin({ mode: 'pessimistic' });
      await pessimistic.lockKeys(['a']);
      const foreign = await ForeignTxn.begin(setup, client, 'b');
      await foreign.prewrite({ b: '1' });
      const error = failure(put(client, { a: '1', b: '1' }));
      await setup.sleep(100);
      await foreign.rollback(['b']);
      await setup.until(() => setup.locks().length === 2);
      expect((await timed(setup, pessimistic.lockKeys(['b'])))[1]).toBeLessThan(340);
      expect((await error).code).toBe('KEY_WRITE_CONFLICT');
    }));

  test.for(['lists other waiters', 'does not respond'])('keeps waiting if its store %s', async (store) =>
    withTxn(async ({ client, cluster, other, setup }) => {
      if (store === 'does not respond') cluster.addFault({ method: 'GetLockWaitInfo', on: 'reply', action: 'drop' });
      const pessimistic = await other.begin({ mode: 'pessimistic' });
      await pessimistic.lockKeys(['a1', 'b']);
      const release = setup.sleep(800).then(() => pessimistic.rollback());
      await Promise.all([put(client, { a: '1', b: '1' }), calls['lock']!(other, ['a1']), release]);
      expect(setup.requests('GetLockWaitInfo').length).toBeGreaterThan(0);
      expect(await values(client, 'a', 'b')).toEqual(['1', '1']);
    }),
  );

  test.for([
    { keys: ['b'], maxRequests: 40 },
    { keys: ['a', 'b', 'c'], maxRequests: 50 },
  ])('sends at most $maxRequests requests for $keys in ten seconds', async ({ keys, maxRequests }) =>
    withTxn(
      async ({ client, cluster, setup }) => {
        for (const [at, { id }] of cluster.regions().entries()) cluster.transferLeader(id, cluster.stores[at % 3]!.id);
        await (await ForeignTxn.begin(setup, client, 'b')).lock(['b'], { lockTtl: 10_000n });
        await calls['commit']!(client, keys);
        expect(setup.sent.length).toBeLessThanOrEqual(maxRequests);
      },
      { timeoutMs: 30_000 },
    ),
  );
});
