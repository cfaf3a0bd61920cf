import { encodeBytes } from '@tikv-client/codec';
import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { TikvClient, Transaction } from 'tikv-client';
import { KeyExistsError, UndeterminedError } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import type { TxnSetup } from './txn-setup.js';
import { failure, put, text, values, withTxn } from './txn-setup.js';

// Known and potential bugs of async and one-phase commit in TiKV, TiDB and client-go.

const byLocks = { txn: { asyncCommit: true } };
const inOnePhase = { txn: { onePhaseCommit: true } };
const usual = { txn: { asyncCommit: true, onePhaseCommit: true } };
const everything = { start: 'a', end: 'd' };

async function written(
  client: TikvClient,
  mode: 'optimistic' | 'pessimistic',
  ...keys: string[]
): Promise<Transaction> {
  const txn = await client.begin({ mode });
  for (const key of keys) txn.put(key, 'new');
  return txn;
}

/** The commit timestamps of all writes to a key. */
function commitsOf(cluster: EmbeddedCluster, key: string): bigint[] {
  return cluster.mvcc(key).writes.flatMap(({ record, commitTs }) => (record.kind === 'put' ? [commitTs] : []));
}

async function nothingLeft(setup: TxnSetup, ...clients: readonly TikvClient[]): Promise<void> {
  for (const client of clients) await client.txn.backgroundIdle();
  expect(setup.locks()).toEqual([]);
}

describe('async-commit locks that other transactions find', () => {
  test.each([
    ['committed', 'new'],
    ['rolled back', 'old'],
  ])(
    'only one of two secondaries in a region is locked: a pessimistic transaction resolves it as %s and gets the key (pingcap/tidb#59494)',
    async (_, value) =>
      withTxn(async ({ setup, client, other }) => {
        await put(client, { a1: 'old', b1: 'old', b2: 'old' });
        const txn = await ForeignTxn.begin(setup, client, 'a1');
        const secondaries = ['b1', 'b2'].map((key) => Buffer.from(key));
        if (value === 'new') {
          const commitTs = await txn.prewriteAsync({ a1: 'new', b1: 'new', b2: 'new' });
          expect(await txn.commit(['b1'], commitTs)).toBeUndefined();
        } else {
          await txn.prewrite({ a1: 'new' }, { useAsyncCommit: true, secondaries });
          await txn.prewrite({ b2: 'new' }, { useAsyncCommit: true });
        }
        await setup.sleep(4000);
        const locking = await other.begin({ mode: 'pessimistic' });
        expect(text(await locking.getForUpdate('b2'))).toBe(value);
        await locking.rollback();
        expect(await values(client, 'a1', 'b1', 'b2')).toEqual([value, value, value]);
        await nothingLeft(setup, client, other);
      }),
  );

  test('their regions split and merge between the prewrite and the status check', async () =>
    withTxn(async ({ setup, cluster, client, other }) => {
      const txn = await ForeignTxn.begin(setup, client, 'a3');
      const commitTs = await txn.prewriteAsync({ a1: 'new', a3: 'new', a5: 'new', b1: 'new' });
      await values(other, 'c1');
      for (const boundary of ['a2', 'a4']) await cluster.splitRegion(encodeBytes(Buffer.from(boundary)));
      await cluster.mergeRegions(regionOf(cluster, 'b1').id, regionOf(cluster, 'a5').id);
      await setup.sleep(4000);
      expect(await values(other, 'a5', 'b1', 'a1', 'a3')).toEqual(['new', 'new', 'new', 'new']);
      expect(['a1', 'a3', 'a5', 'b1'].map((key) => commitsOf(cluster, key))).toEqual(Array(4).fill([commitTs]));
      await nothingLeft(setup, other);
    }));

  test('their client is alive: a resolver that assumes it dead decides, and the client gets the same outcome (pingcap/tidb#33641)', async () => {
    for (const isDecided of [true, false]) {
      await withTxn(async ({ setup, cluster, client, other }) => {
        await put(client, { a1: 'old', b1: 'old' });
        const txn = await written(client, 'optimistic', 'a1', 'b1');
        // Either the response or the request is delayed beyond the locks' TTL.
        const on = isDecided ? 'reply' : 'request';
        const storeId = regionOf(cluster, 'b1').leaderStoreId;
        cluster.addFault({ method: 'KvPrewrite', storeId, on, action: 'delay', delayMs: 6000, times: 1 });
        const commit = txn.commit().then(
          ({ commitTs }) => commitTs,
          () => undefined,
        );
        await setup.sleep(4000);
        const wanted = isDecided ? 'new' : 'old';
        expect(await values(other, 'a1', 'b1')).toEqual([wanted, wanted]);
        const commitTs = await commit;
        expect([commitTs !== undefined, txn.state]).toEqual([isDecided, isDecided ? 'committed' : 'rolledBack']);
        if (isDecided) expect(commitsOf(cluster, 'b1')[0]).toBe(commitTs);
        expect(await values(other, 'a1', 'b1')).toEqual([wanted, wanted]);
        await nothingLeft(setup, client, other);
      }, byLocks);
    }
  });
});

describe('requests that were executed and are then retried', () => {
  test.each(['optimistic', 'pessimistic'] as const)(
    '%s transactions that others have committed meanwhile are not written twice (pingcap/tidb#26359, tikv/tikv#12615)',
    async (mode) => {
      for (const isTooLate of [false, true]) {
        await withTxn(async ({ setup, cluster, client, other }) => {
          const txn = await written(client, mode, 'a1', 'b1');
          const fault = cluster.addFault({ method: 'KvPrewrite', on: 'reply', action: 'drop' });
          const commit = txn.commit();
          await setup.until(() => setup.locks().length === 2);
          await other.txn.resolveLocks(everything, await other.pd.getTimestamp());
          expect(setup.locks()).toEqual([]);
          if (isTooLate) {
            // Reads after its `max_commit_ts` has passed.
            await setup.sleep(2500);
            expect(await values(other, 'a1', 'b1')).toEqual(['new', 'new']);
          }
          fault.remove();
          const { commitTs } = await commit;
          expect([commitsOf(cluster, 'a1'), commitsOf(cluster, 'b1')]).toEqual([[commitTs], [commitTs]]);
          await nothingLeft(setup, client, other);
        }, byLocks);
      }
    },
  );

  test.each([
    ['one phase', inOnePhase],
    ['one phase or locks', usual],
  ])('commit by %s: the response is lost and the region splits, and the retry finds the commit', async (_, options) =>
    withTxn(async ({ setup, cluster, client, other }) => {
      const txn = await written(client, 'optimistic', 'a1', 'a3');
      const fault = cluster.addFault({ method: 'KvPrewrite', on: 'reply', action: 'drop', times: 1 });
      const commit = txn.commit();
      await setup.until(() => fault.taken > 0);
      await cluster.splitRegion(encodeBytes(Buffer.from('a2')));
      await put(other, { a3: 'newer' });
      const { commitTs = 0n } = await commit;
      expect(commitsOf(cluster, 'a1')).toEqual([commitTs]);
      expect(commitsOf(cluster, 'a3')).toHaveLength(2);
      expect(await values(other, 'a1', 'a3')).toEqual(['new', 'newer']);
      await nothingLeft(setup, client, other);
    }, options),
  );

  test.each([
    ['two phases', {}, 'KvCommit'],
    ['locks', byLocks, 'KvPrewrite'],
    ['one phase', inOnePhase, 'KvPrewrite'],
  ])(
    'commit by %s: an abort between two attempts leaves the outcome undetermined (tikv/client-go#2062)',
    async (_, options, method) =>
      withTxn(async ({ setup, cluster, client, other }) => {
        const txn = await written(client, 'optimistic', 'a1');
        const lost = cluster.addFault({ method, on: 'reply', action: 'drop', times: 1 });
        const end = new AbortController();
        const commit = failure(txn.commit({ signal: end.signal }));
        await setup.until(() => lost.taken > 0);
        for (const { id: storeId } of cluster.stores)
          cluster.addFault({ method, storeId, on: 'request', action: 'error' });
        await setup.sleep(3000);
        end.abort(new Error('enough'));
        expect(await commit).toBeInstanceOf(UndeterminedError);
        expect(await txn.outcome()).toMatchObject({ kind: 'committed' });
        expect(await values(other, 'a1')).toEqual(['new']);
      }, options),
  );
});

test('a transaction that failed on an existing key stays failed, even if its client crashes immediately (pingcap/tidb#69832)', async () => {
  for (const options of [byLocks, usual]) {
    await withTxn(async ({ setup, cluster, client, other }) => {
      await put(client, { b1: 'there' });
      const txn = await written(client, 'optimistic', 'a1', 'c1');
      // The key is checked but not locked.
      txn.insert('b1', 'mine');
      txn.delete('b1');
      const fault = cluster.addFault({ method: 'KvBatchRollback', on: 'request', action: 'drop' });
      expect(await failure(txn.commit())).toBeInstanceOf(KeyExistsError);
      await setup.sleep(25_000);
      expect(await values(other, 'a1', 'b1', 'c1')).toEqual([undefined, 'there', undefined]);
      fault.remove();
      await nothingLeft(setup, client, other);
    }, options);
  }
});

test.each([
  ['request', 'rolledBack'],
  ['reply', 'committed'],
] as const)(
  'a commit that checks a key without writing it is undetermined if its prewrite %s is lost and its region splits (outcome: %s)',
  async (on, kind) =>
    withTxn(async ({ setup, cluster, client, other }) => {
      const txn = await written(client, 'optimistic', 'a1');
      txn.insert('a3', 'mine');
      txn.delete('a3');
      const fault = cluster.addFault({ method: 'KvPrewrite', on, action: 'drop', times: 1 });
      const commit = failure(txn.commit());
      await setup.until(() => fault.taken > 0);
      await cluster.splitRegion(encodeBytes(Buffer.from('a2')));
      await put(other, { a3: 'theirs' });
      expect(await commit).toBeInstanceOf(UndeterminedError);
      expect(await txn.outcome()).toMatchObject({ kind });
      expect(await values(other, 'a1', 'a3')).toEqual([kind === 'committed' ? 'new' : undefined, 'theirs']);
      await nothingLeft(setup, client, other);
    }, usual),
);

test('a pipelined transaction whose commit gets no response may be committed (pingcap/tidb#69821)', async () =>
  withTxn(async ({ setup, cluster, client, other }) => {
    const txn = await client.beginPipelined({ flushKeys: 10, flushBytes: 1, maxBufferedBytes: 10_000 });
    for (let at = 0; at < 30; at += 1) await txn.put(`${'abc'.charAt(at % 3)}${at}`, 'new');
    const fault = cluster.addFault({ method: 'KvCommit', on: 'reply', action: 'drop' });
    expect(await failure(txn.commit({ timeoutMs: 1000 }))).toBeInstanceOf(UndeterminedError);
    fault.remove();
    expect(await txn.outcome()).toMatchObject({ kind: 'committed' });
    expect(await values(other, 'a0', 'c29')).toEqual(['new', 'new']);
    await nothingLeft(setup, client, other);
  }));

test('an acknowledged commit is visible, also to a read of the newest version, before any key is committed (tikv/tikv#8589)', async () =>
  withTxn(async ({ cluster, client, other }) => {
    await put(client, { a1: 'old', b1: 'old' });
    const fault = cluster.addFault({ method: 'KvCommit', on: 'request', action: 'drop' });
    await (await written(client, 'optimistic', 'a1', 'b1')).commit();
    for (const reader of [client, other]) {
      const newest = await reader.snapshot({ timestamp: 2n ** 64n - 1n });
      expect([text(await newest.get('b1')), text(await newest.get('a1'))]).toEqual(['new', 'new']);
    }
    fault.remove();
  }, byLocks));

test.each([
  ['locks', byLocks],
  ['one phase', inOnePhase],
])(
  'commit by %s: a transaction that is too old to commit is rejected before it writes anything (pingcap/tidb#69831)',
  async (_, options) =>
    withTxn(async ({ setup, client, other }) => {
      const startTs = (await client.pd.getTimestamp()) - ((25n * 3_600_000n) << 18n);
      const txn = await client.begin({ startTs });
      txn.put('a1', 'new');
      expect((await failure(txn.commit())).code).toBe('INVALID_ARGUMENT');
      expect(txn.state).toBe('rolledBack');
      await nothingLeft(setup, client);
      expect(await values(other, 'a1')).toEqual([undefined]);
    }, options),
);

function regionOf(cluster: EmbeddedCluster, key: string): ReturnType<EmbeddedCluster['regions']>[number] {
  const at = encodeBytes(Buffer.from(key));
  const region = cluster.regions().findLast(({ startKey }) => Buffer.compare(startKey, at) <= 0);
  if (region === undefined) throw new Error(`no region has ${key}`);
  return region;
}
