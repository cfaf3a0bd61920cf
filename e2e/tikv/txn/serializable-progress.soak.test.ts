import type { kvrpcpb } from '@tikv-client/kvproto';
import type { TikvClient, Transaction } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import { failure, put, timed, values, withTxn } from './txn-setup.js';

const serializable = { isolation: 'serializable' } as const;

/** Begins a transaction that has scanned everything and written `keys`. */
async function scanned(client: TikvClient, ...keys: string[]): Promise<Transaction> {
  const txn = await client.begin(serializable);
  await txn.scan({ start: 'a' });
  for (const key of keys) txn.put(key, String(txn.startTs));
  return txn;
}

describe('serializable contenders', () => {
  test.for<[string, (at: number) => string[]]>([
    ['different keys', (at) => [`a${at}`]],
    ['the same keys in three regions', () => ['a', 'b', 'c']],
    ['a shared primary key', (at) => ['a', `b${at}`]],
  ])('exactly one commits, without a timeout, if they write %s', async ([, keysOf]) =>
    withTxn(async ({ client, setup }) => {
      setup.hold = () => setup.sleep(setup.sim.random.next() * 10);
      for (let round = 0; round < 10; round += 1) {
        const all = await Promise.all([0, 1, 2].map((at) => scanned(client, ...keysOf(at))));
        const [, ms] = await timed(setup, Promise.allSettled(all.map((txn) => txn.commit())));
        expect(all.map(({ state }) => state).sort()).toEqual(['committed', 'rolledBack', 'rolledBack']);
        expect(ms).toBeLessThan(500);
        await client.txn.backgroundIdle();
        expect(setup.locks()).toEqual([]);
      }
    }),
  );

  test('a scan checks only the newest contender while it waits for it, and then all the others', async () =>
    withTxn(async ({ client, setup }) => {
      const keys = ['a1', 'a3', 'a2'];
      const rivals: ForeignTxn[] = [];
      for (const key of keys) {
        rivals.push(await ForeignTxn.begin(setup, client, key));
        await rivals.at(-1)!.prewrite({ [key]: '1' }, { minCommitTs: 0n });
      }
      const checked = () =>
        new Set(setup.requests<kvrpcpb.CheckTxnStatusRequest>('KvCheckTxnStatus').map(({ lockTs }) => lockTs));
      const scan = (await client.begin(serializable)).scan({ start: 'a' });
      await setup.sleep(200);
      expect(checked()).toEqual(new Set([rivals.at(-1)!.startTs]));
      expect(await scan).toEqual([]);
      expect(checked().size).toBe(keys.length);
    }));
});

describe('a validation', () => {
  test('gives way at once to a newer async commit that waits for its lock', async () =>
    withTxn(async ({ client, other, setup }) => {
      const txn = await scanned(client, 'a');
      const rival = await other.begin({ asyncCommit: true, causalConsistency: true });
      for (const key of ['a', 'b']) rival.put(key, 'rival');
      setup.hold = ({ command }) => (command.name === 'KvScan' ? setup.sleep(50) : undefined);
      const failing = timed(setup, failure(txn.commit()));
      await setup.until(() => setup.locks().length > 0);
      await rival.commit();
      const [error, ms] = await failing;
      expect(error).toMatchObject({ reason: 'locked' });
      expect(ms).toBeLessThan(100);
    }));

  test('is not repeated for plain readers, which wait about as long as it takes', async () =>
    withTxn(async ({ client, other, setup }) => {
      const txn = await scanned(client, 'a');
      setup.hold = ({ command }) => (command.name === 'KvScan' ? setup.sleep(50) : undefined);
      const committing = txn.commit();
      await setup.until(() => setup.locks().length > 0);
      const [seen, ms] = await timed(setup, values(other, 'a'));
      await committing;
      expect([seen, setup.requests('KvCommit').length]).toEqual([[String(txn.startTs)], 1]);
      expect(ms).toBeLessThan(150);
    }));

  test('is repeated if a store demands a later commit timestamp', async () =>
    withTxn(async ({ client, other, setup }) => {
      const txn = await scanned(client, 'a');
      setup.respond = ({ command, request }) => {
        if (command.name !== 'KvCommit') return undefined;
        setup.respond = undefined;
        const { commitVersion } = request as kvrpcpb.CommitRequest;
        const commitTsExpired = { attemptedCommitTs: commitVersion, minCommitTs: commitVersion + 1n };
        return put(other, { b: '1' }).then(() => ({ error: { commitTsExpired } }));
      };
      expect(await failure(txn.commit())).toMatchObject({ reason: 'changed' });
    }));

  test('passes older long transactions, which then commit after it', async () =>
    withTxn(async ({ client, other, setup }) => {
      const pessimistic = await other.begin({ mode: 'pessimistic' });
      await pessimistic.lockKeys(['c']);
      const pipelined = await other.beginPipelined({ flushKeys: 1, flushBytes: 1 });
      await pipelined.put('b', '1');
      await setup.until(() => setup.locks().length === 2);
      const { commitTs = 0n } = await (await scanned(client, 'a')).commit();
      expect((await pipelined.commit()).commitTs).toBeGreaterThan(commitTs);
    }));

  test('waits for an async commit, and sees its write', async () =>
    withTxn(async ({ client, setup }) => {
      const foreign = await ForeignTxn.begin(setup, client, 'b');
      const txn = await scanned(client, 'a');
      const commitTs = await foreign.prewriteAsync({ b: '1' });
      const error = failure(txn.commit());
      await setup.sleep(200);
      await foreign.commit(['b'], commitTs);
      expect(await error).toMatchObject({ reason: 'changed' });
    }));

  test.for([
    { name: 'an async commit', primary: 'b', fields: { useAsyncCommit: true } },
    { name: 'a validator', primary: 'b', fields: { minCommitTs: 0n } },
    { name: 'a commit without its primary lock', primary: 'c', fields: {} },
  ])('gives up at the lock of $name whose client has died, and a retry commits', async ({ primary, fields }) =>
    withTxn(async ({ client, setup }) => {
      const foreign = await ForeignTxn.begin(setup, client, primary);
      const txn = await scanned(client, 'a');
      await foreign.prewrite({ b: '1' }, fields);
      const [error, ms] = await timed(setup, failure(txn.commit()));
      expect(error).toMatchObject({ code: 'KEY_READ_CONFLICT', reason: 'locked' });
      expect(ms).toBeCloseTo(500, -2);
      await client.txn.backgroundIdle();
      expect(setup.locks()).toEqual(['b']);
      expect((await (await scanned(client, 'a')).commit()).mode).toBe('2pc');
    }),
  );

  test('does not stop runTransaction from overwriting the key of a dead validator', async () =>
    withTxn(async ({ client, other, setup }) => {
      await setup.dieAfterPrewrite(await scanned(other, 'a'));
      await client.runTransaction((txn) => txn.get('b').then(() => txn.put('a', 'mine')), serializable);
      expect(await values(client, 'a')).toEqual(['mine']);
    }));

  test('that times out is a rollback, not an undetermined commit', async () =>
    withTxn(async ({ client, cluster, setup }) => {
      const txn = await scanned(client, 'a');
      cluster.addFault({ method: 'KvScan', on: 'reply', action: 'drop' });
      expect((await failure(txn.commit({ timeoutMs: 1000 }))).code).toBe('DEADLINE_EXCEEDED');
      await client.txn.backgroundIdle();
      expect([txn.state, setup.locks()]).toEqual(['rolledBack', []]);
    }));
});
