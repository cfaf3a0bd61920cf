import type { TikvClient, Transaction } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import { failure, put, text, timed, values, withTxn } from './txn-setup.js';
import type { Started } from './txn-setup.js';

const withSerializable = (body: (started: Started) => Promise<void>) =>
  withTxn(body, { txn: { isolation: 'serializable' } });
const all = <T>(length: number, call: (at: number) => Promise<T>) =>
  Promise.all(Array.from({ length }, (_, at) => call(at)));

function book(client: TikvClient, guest: number, think?: () => Promise<unknown>) {
  return client.runTransaction(async (txn) => {
    await txn.prefix('a/').count();
    await think?.();
    txn.put(`a/${guest}`, 'booked');
  });
}

describe('callers that contend for a range', () => {
  test('all commit, with a few requests each', async () =>
    withSerializable(async ({ client, other, setup }) => {
      await all(40, (guest) => book(guest % 2 === 0 ? client : other, guest));
      expect(setup.sent.length / 40).toBeLessThan(30);
    }));

  test('write no lock once they are doomed', async () =>
    withSerializable(async ({ client, setup }) => {
      const rival = await ForeignTxn.begin(setup, client, 'a/rival');
      await rival.prewrite({ 'a/rival': '1' });
      const txn = await client.begin();
      txn.put('a/mine', String(await txn.prefix('a/').count()));
      await rival.commit(['a/rival'], await client.pd.getTimestamp());
      expect(await failure(txn.commit())).toMatchObject({ reason: 'changed' });
      expect(setup.prewrites()).toEqual([]);
    }));

  test.for<[string, (txn: Transaction, guest: number) => void]>([
    ['leave', () => undefined],
    ['join a waiting list', (txn, guest) => txn.put(`b/${guest}`, 'waiting')],
  ])('do not run one at a time if the room is full and they %s', async ([, whenFull]) =>
    withSerializable(async ({ client, setup }) => {
      const calls = all(20, (guest) =>
        client.runTransaction(async (txn) => {
          const count = await txn.prefix('a/').count();
          await setup.sleep(100);
          if (count === 0) txn.put(`a/${guest}`, 'booked');
          else whenFull(txn, guest);
        }),
      );
      expect((await timed(setup, calls))[1]).toBeLessThan(1000);
    }),
  );

  test.for([
    ['only read it', 'b/'],
    ['count it and update their rows', 'a/'],
  ])('do not take turns if they %s', async ([, prefix]) =>
    withSerializable(async ({ client, other, setup }) => {
      await all(20, (at) => put(other, { [`a/${at}`]: 'old' }));
      const calls = all(20, (at) =>
        client.runTransaction(async (txn) => {
          txn.put(`${prefix}${at}`, String(await txn.prefix('a/').count()));
          await setup.sleep(100);
        }),
      );
      await setup.sleep(50);
      await put(other, { 'a/new': '1' });
      expect((await timed(setup, calls))[1]).toBeLessThan(500);
    }),
  );

  test('wait only briefly for a callback that awaits them in its turn', async () =>
    withSerializable(async ({ client, other, setup }) => {
      let runs = 0;
      let nestedMs = Infinity;
      await book(client, 100, async () => {
        runs += 1;
        if (runs === 1) await book(other, 101);
        if (runs === 2)
          [, nestedMs] = await timed(
            setup,
            all(3, (guest) => book(client, guest)),
          );
      });
      expect(nestedMs).toBeGreaterThan(200);
      expect(nestedMs).toBeLessThan(400);
    }));
});

describe('the validation of a count', () => {
  test.for([
    { rival: 'updates a key', key: 'a/1', isDeleted: false, state: 'committed' },
    { rival: 'inserts a key', key: 'a/2', isDeleted: false, state: 'rolledBack' },
    { rival: 'inserts a deleted key again', key: 'a/1', isDeleted: true, state: 'rolledBack' },
  ])('ends $state while a newer transaction $rival', async ({ key, isDeleted, state }) =>
    withSerializable(async ({ client, setup }) => {
      await put(client, { 'a/1': 'old' });
      const txn = await client.begin();
      txn.put('b', String(await txn.prefix('a/').count()));
      if (isDeleted) await client.runTransaction(async (deleting) => deleting.delete(key));
      await (await ForeignTxn.begin(setup, client, key)).prewriteAsync({ [key]: 'new' });
      await txn.commit().catch(() => undefined);
      expect(txn.state).toBe(state);
    }),
  );

  test('does not pass the lock of a delete', async () =>
    withSerializable(async ({ client, other, setup }) => {
      await put(client, { 'a/1': 'old' });
      const [txn, rival] = [await client.begin(), await other.begin()];
      txn.put('b', String(await txn.prefix('a/').count()));
      await rival.get('c');
      rival.delete('a/1');
      await setup.dieAfterPrewrite(rival);
      expect(await failure(txn.commit())).toMatchObject({ reason: 'locked' });
    }));

  test('passes an update whose lock is still being replicated', async () =>
    withTxn(
      async ({ client, setup }) => {
        await put(client, { 'a/1': 'old' });
        const txn = await client.begin({ isolation: 'serializable' });
        txn.put('b', String(await txn.prefix('a/').count()));
        const rival = await ForeignTxn.begin(setup, client, 'a/1');
        await Promise.all([txn.commit(), setup.sleep(40).then(() => rival.prewriteAsync({ 'a/1': 'new' }))]);
        expect(setup.requests('KvScan').length).toBeGreaterThan(2);
      },
      {},
      { replicationDelay: { minMs: 50, maxMs: 50 } },
    ));
});

describe('a read that is in flight at the commit', () => {
  const pointReads: [string, (txn: Transaction) => Promise<unknown>][] = [
    ['get', (txn) => txn.get('b')],
    ['batchGet', (txn) => txn.batchGet(['b', 'c'])],
    ['get of a view', (txn) => txn.prefix('b').get('')],
    ['batchGet of a view', (txn) => txn.prefix('b').batchGet([''])],
  ];
  const abandonable: typeof pointReads = [
    ...pointReads,
    ['count', (txn) => txn.prefix('b').count()],
    ['scan of a view', (txn) => txn.prefix('b').scan()],
  ];
  const reads: typeof pointReads = [
    ...abandonable,
    ['scan', (txn) => txn.scan({ prefix: 'b' })],
    ['iterator', (txn) => txn.scanIterator({ prefix: 'b' }).next()],
    ['getForUpdate', (txn) => txn.getForUpdate('b')],
  ];

  test.for(pointReads)('delivers a value that only its own transaction has changed: %s', async ([, read]) =>
    withSerializable(async ({ client }) => {
      await put(client, { b: 'old' });
      for (const key of ['a', 'b']) {
        const txn = await client.begin();
        const reading = read(txn);
        txn.put(key, 'new');
        const [value] = await Promise.all([reading, txn.commit()]);
        expect(text([value].flat()[0] as Uint8Array)).toBe('old');
      }
    }),
  );

  test.for(reads)('delivers no outdated result, and does not affect the commit: %s', async ([, read]) =>
    withSerializable(async ({ client, setup }) => {
      setup.hold = ({ command }) => (command.access === 'read' ? setup.sleep(200) : undefined);
      for (const b of ['inserted', 'updated']) {
        const txn = await client.begin();
        await put(client, { b });
        const error = failure(read(txn));
        txn.put('a', '1');
        expect((await timed(setup, txn.commit()))[1]).toBeLessThan(50);
        expect((await error).code).toBe('INVALID_ARGUMENT');
      }
    }),
  );

  // Vitest fails the run on an unhandled rejection.
  test.for(abandonable)('may be abandoned: %s', async ([, read]) =>
    withSerializable(async ({ client, setup }) => {
      const txn = await client.begin();
      await put(client, { b: '1' });
      void read(txn);
      txn.put('a', '1');
      await txn.commit();
      await setup.sleep(100);
      expect(await values(client, 'a')).toEqual(['1']);
    }),
  );

  test('delivers its value after a failed commit, but not after an undetermined one', async () =>
    withSerializable(async ({ client, setup }) => {
      const [failing, undetermined] = [await client.begin(), await client.begin()];
      await put(client, { a: '1' });
      failing.put('a', '2');
      undetermined.put('c', '2');
      const late = Promise.allSettled([failing.get('b'), undetermined.get('b')]);
      await Promise.all([failure(failing.commit()), setup.dieAfterPrewrite(undetermined)]);
      expect((await late).map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
    }));

  test('delivers its value if it needs no validation', async () =>
    withSerializable(async ({ client, setup }) => {
      setup.hold = ({ command }) => (command.access === 'read' ? setup.sleep(1500) : undefined);
      const [reader, writer] = [await client.begin(), await client.begin()];
      writer.put('a', '1');
      const late = Promise.all([reader.get('b'), writer.get('b', { validate: false })]);
      expect((await timed(setup, Promise.all([reader.commit(), writer.commit()])))[1]).toBeLessThan(50);
      expect(await late).toEqual([undefined, undefined]);
    }));
});
