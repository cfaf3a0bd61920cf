import { InvalidArgumentError, KeyExistsError, text as textCodec } from 'tikv-client';
import type { PipelinedTransaction, TxnPair } from 'tikv-client';
import { describe, expect, it } from 'vitest';
import { text, values } from '../txn/txn-setup.js';
import { clusterUnderTest, until } from './cluster-under-test.js';
import type { ClusterKind } from './cluster-under-test.js';

async function start(apiVersion: 'v1' | 'v2' = 'v1', needs: ClusterKind['needs'] = []) {
  const cluster = await clusterUnderTest({ apiVersion, needs });
  const client = await cluster.connect({ txn: { allowEmptyValues: true } });
  const [a = '', b = '', c = '', d = ''] = ['a', 'b', 'c', 'd'].map((name) => cluster.key(name));
  return { cluster, client, a, b, c, d, range: { prefix: cluster.prefix } };
}

const entries = (pairs: readonly TxnPair[]): unknown[] => pairs.map(({ key, value }) => [text(key), text(value)]);

const flushed = (txn: PipelinedTransaction): Promise<void> =>
  until('the writes are flushed', () => txn.bufferedBytes === 0);

describe('empty transactional values', () => {
  it.each([
    ['1pc', {}],
    ['async', { onePhaseCommit: false }],
    ['2pc', { onePhaseCommit: false, asyncCommit: false }],
  ])('are stored by a %s commit, and every read finds them', async (_, options) => {
    const { cluster, client, a, b, c, range } = await start();
    const txn = await client.begin(options);
    txn.put(a, '');
    txn.insert(b, new Uint8Array(0));
    const { commitTs } = await txn.commit();

    const snapshot = await client.snapshot();
    // The second round reads the snapshot's cache.
    for (let round = 0; round < 2; round += 1) {
      expect(text(await snapshot.get(a))).toBe('');
      expect((await snapshot.batchGet([b, c])).map(text)).toEqual(['', undefined]);
    }
    expect(await snapshot.get(cluster.key('other'))).toBeUndefined();
    expect(await snapshot.prefix(cluster.prefix, textCodec()).get('a')).toBe('');
    expect(entries(await snapshot.scan(range))).toEqual([a, b].map((key) => [key, '']));
    await client.txn.backgroundIdle();
    expect((await client.txn.history(a)).versions).toMatchObject([{ commitTs, value: new Uint8Array(0) }]);
  });

  it('differ from deletes in the write buffer', async () => {
    const { client, a, b, c, range } = await start();
    await client.runTransaction(async (txn) => [a, b].forEach((key) => txn.put(key, 'old')));
    const txn = await client.begin();
    txn.put(a, '');
    txn.delete(b);
    txn.insert(c, '');
    const checkpoint = txn.checkpoint();
    txn.delete(a);
    txn.put(b, '');
    txn.revertToCheckpoint(checkpoint);

    expect(() => txn.insert(a, 'again')).toThrow(KeyExistsError);
    expect(text(await txn.get(a))).toBe('');
    expect((await txn.batchGet([a, b, c])).map(text)).toEqual(['', undefined, '']);
    expect(entries(await txn.reverseScan(range))).toEqual([c, a].map((key) => [key, '']));
    await txn.commit();
    expect(await values(client, a, b, c)).toEqual(['', undefined, '']);
  });

  it.each(['optimistic', 'pessimistic'] as const)(
    'exist for the locks and inserts of an %s transaction',
    async (mode) => {
      const { client, a, b, c, d } = await start();
      await client.runTransaction(async (txn) => [a, b].forEach((key) => txn.put(key, '')));
      const txn = await client.begin({ mode });
      // A single-key lock request uses fair locking, whose response has a different format.
      expect(text(await txn.getForUpdate(a))).toBe('');
      expect((await txn.batchGetForUpdate([b, c])).map(text)).toEqual(['', undefined]);
      txn.put(d, '');
      txn.delete(a);
      expect((await txn.batchGetForUpdate([a, d])).map(text)).toEqual([undefined, '']);
      await txn.rollback();

      const inserting = client.runTransaction(async (other) => other.insert(a, 'new'), { mode });
      await expect(inserting).rejects.toThrow(KeyExistsError);
    },
  );

  it('are listed by a scan that meets their locks', async () => {
    const { cluster, client, a, b, range } = await start();
    const writer = await cluster.connect(
      { txn: { allowEmptyValues: true, onePhaseCommit: false } },
      {
        interceptors: [
          {
            name: 'leave-locks',
            intercept: (call, next) =>
              call.command.name === 'KvCommit' ? Promise.reject(new Error('not sent')) : next(call),
          },
        ],
      },
    );
    await writer.runTransaction(async (txn) => [a, b].forEach((key) => txn.put(key, '')));
    expect(entries(await (await client.snapshot()).scan(range))).toEqual([a, b].map((key) => [key, '']));
  });

  it.each(['v1', 'v2'] as const)('differ from deletes after a pipelined flush under API %s', async (apiVersion) => {
    const { client, a, b, c, d } = await start(apiVersion, ['pipelined transactions']);
    await client.runTransaction(async (txn) => [a, b, c, d].forEach((key) => txn.put(key, 'old')));
    const txn = await client.beginPipelined({ flushKeys: 1, flushBytes: 1 });
    // Interleaved, so that the key ranges of the empty values and of the deletes overlap.
    await Promise.all([txn.put(a, ''), txn.delete(b), txn.put(c, ''), txn.delete(d)]);
    const expected = ['', undefined, '', undefined];
    expect((await txn.batchGet([a, b, c, d])).map(text)).toEqual(expected);
    await flushed(txn);
    expect((await txn.batchGet([a, b, c, d])).map(text)).toEqual(expected);
    await txn.insert(b, '');
    await txn.commit();
    expect(await values(client, a, b, c, d)).toEqual(['', '', '', undefined]);
  });

  it('reject an insert after a pipelined flush', async () => {
    const { client, a, b, c } = await start('v1', ['pipelined transactions']);
    await client.runTransaction(async (txn) => txn.put(b, 'old'));
    const txn = await client.beginPipelined({ flushKeys: 1, flushBytes: 1 });
    await Promise.all([txn.delete(a), txn.put(b, ''), txn.delete(c)]);
    await flushed(txn);
    await txn.insert(b, 'new');
    await expect(txn.commit()).rejects.toThrow(KeyExistsError);
  });

  it('without txn.allowEmptyValues cannot be written, and point reads report them as absent', async () => {
    const { cluster, client, a, range } = await start();
    await client.runTransaction(async (txn) => txn.put(a, ''));
    await client.txn.backgroundIdle();
    const plain = await cluster.connect();
    const txn = await plain.begin({ mode: 'pessimistic' });
    expect(() => txn.put(a, '')).toThrow(InvalidArgumentError);
    expect(() => txn.put(a, '')).toThrow('txn.allowEmptyValues');
    expect([await txn.get(a), await values(plain, a), await txn.getForUpdate(a)]).toEqual([
      undefined,
      [undefined],
      undefined,
    ]);
    expect(entries(await txn.scan(range))).toEqual([[a, '']]);
    await txn.rollback();
  });
});
