import type { TikvClient, Transaction } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { failure, put, text, values, withTxn } from './txn-setup.js';

/** A transaction whose insert was rejected because the key exists. */
async function withRejectedInsert(client: TikvClient): Promise<Transaction> {
  const txn = await client.begin({ mode: 'pessimistic' });
  txn.insert('k', 'mine');
  expect(await failure(txn.lockKeys(['k']))).toMatchObject({ code: 'KEY_EXISTS' });
  return txn;
}

describe('rolling back to a checkpoint', () => {
  test.each<[string, (txn: Transaction) => void]>([
    ['put', (txn) => txn.put('k', 'other')],
    ['delete', (txn) => txn.delete('k')],
    [
      'delete and another insert',
      (txn) => {
        txn.delete('k');
        txn.insert('k', 'again');
      },
    ],
  ])('after a %s, a rejected insert is restored as rejected', async (_name, write) =>
    withTxn(async ({ client }) => {
      await put(client, { k: 'theirs' });
      const txn = await withRejectedInsert(client);
      const before = txn.checkpoint();
      // Rolling back to the checkpoint works a second time too.
      for (let i = 0; i < 2; i += 1) {
        write(txn);
        txn.revertToCheckpoint(before);
      }
      expect(await failure(txn.commit())).toMatchObject({ code: 'KEY_EXISTS' });
      expect(await values(client, 'k')).toEqual(['theirs']);
    }),
  );

  test('later writes and assertions are undone, and locks stay', async () =>
    withTxn(async ({ client, setup }) => {
      await put(client, { a: 'old', b: 'old' });
      const txn = await client.begin({ mode: 'pessimistic', assertionLevel: 'strict' });
      txn.put('a', 'new');
      const before = txn.checkpoint();
      await txn.lockKeys(['b']);
      txn.put('a', 'newer');
      txn.put('b', 'new');
      txn.assertNotExists('a');
      txn.revertToCheckpoint(before);
      expect((await txn.scan({ start: '', end: '' })).map(({ value }) => text(value))).toEqual(['new', 'old']);
      expect(setup.locks()).toEqual(['b']);
      await txn.commit();
      await client.txn.backgroundIdle();
      expect(await values(client, 'a', 'b')).toEqual(['new', 'old']);
      expect(setup.locks()).toEqual([]);
    }));
});
