import { inspect } from 'node:util';
import { ReadConflictError } from 'tikv-client';
import type { Transaction } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import { failure, put, text, values, withTxn } from './txn-setup.js';

const serializable = { isolation: 'serializable' } as const;
const range = { start: 'a1', end: 'b5' };

async function take(pairs: AsyncIterable<unknown>, count = Infinity): Promise<void> {
  let left = count;
  for await (const _pair of pairs) if (--left === 0) break;
}

describe('the reads that a serializable transaction protects', () => {
  /** `+` adds a key, `~` changes its value, and `-` deletes it. A region begins at `b`, and a page has two pairs. */
  const changes = ['+a0', '+a1', '~a2', '+a3', '-a4', '+b1', '-b2', '+b3', '+b5'];
  const whole = '+a1 ~a2 +a3 -a4 +b1 -b2 +b3';
  const reads: [name: string, read: (txn: Transaction) => Promise<unknown>, conflicts: string][] = [
    ['get', (txn) => txn.get('a2').then((value) => value?.fill(0)), '~a2'],
    ['get of an absent key', (txn) => txn.get('a3'), '+a3'],
    ['batchGet', (txn) => txn.batchGet(['a4', 'b1']), '-a4 +b1'],
    ['scan', async (txn) => (await txn.scan(range)).map(({ key, value }) => [key.fill(0), value.fill(0)]), whole],
    ['reverseScan', (txn) => txn.reverseScan(range), whole],
    ['reverseScan from an open end', (txn) => txn.reverseScan({ start: 'b3' }), '+b3 +b5'],
    ['scan to its limit', (txn) => txn.scan(range, { limit: 3 }), '+a1 ~a2 +a3 -a4 +b1 -b2'],
    ['reverseScan to its limit', (txn) => txn.reverseScan(range, { limit: 1 }), '-b2 +b3'],
    ['keyOnly', (txn) => txn.scan(range, { keyOnly: true }), '+a1 +a3 -a4 +b1 -b2 +b3'],
    ['whole iterator', (txn) => take(txn.scanIterator(range)), whole],
    ['iterator left early', (txn) => take(txn.scanIterator(range), 1), '+a1 ~a2'],
    ['iterator left open', (txn) => txn.scanIterator(range).next(), '+a1 ~a2'],
    ['reverse iterator left early', (txn) => take(txn.reverseScanIterator(range), 2), '-a4 +b1 -b2 +b3'],
    ['count of a view', (txn) => txn.prefix('a').count(), '+a0 +a1 +a3 -a4'],
    ['lock only if it exists', (txn) => txn.lockKeys(['a3'], { returnValues: true, lockOnlyIfExists: true }), '+a3'],
    [
      'exempt reads',
      async (txn) => {
        const [view, exempt] = [txn.prefix('a'), { validate: false }];
        await Promise.all([
          view.get('2', exempt),
          view.batchGet(['3'], exempt),
          view.count(exempt),
          txn.scan({}, exempt),
        ]);
      },
      '',
    ],
    [
      'read whose write is reverted',
      async (txn) => {
        const checkpoint = txn.checkpoint();
        txn.put('a2', (await txn.get('a2')) ?? '');
        txn.revertToCheckpoint(checkpoint);
      },
      '~a2',
    ],
    ['scan after an exempt scan', (txn) => txn.scan(range, { validate: false }).then(() => txn.scan(range)), whole],
    [
      'scan that ends at an own write',
      async (txn) => {
        txn.put('a00', 'own');
        await txn.scan({ prefix: 'a' }, { limit: 1 });
      },
      '+a0',
    ],
    [
      'longer scan after one that ended at an own write',
      async (txn) => {
        txn.put('a01', 'own');
        for (const limit of [1, 2]) await txn.scan({ start: 'a000', end: 'b' }, { limit });
      },
      '+a1 ~a2',
    ],
  ];

  test.for(reads)('%s', async ([, read, expected]) =>
    withTxn(
      async ({ client, other }) => {
        const conflicts: string[] = [];
        for (const change of changes) {
          await other.runTransaction(async (txn) => {
            await txn.prefix('a').deleteAll();
            for (const key of ['b1', 'b3', 'b5']) txn.delete(key);
            for (const key of ['a2', 'a4', 'b2']) txn.put(key, 'old');
          });
          const txn = await client.begin(serializable);
          await read(txn);
          txn.put('0', change);
          const key = change.slice(1);
          await other.runTransaction(async (rival) =>
            change.startsWith('-') ? rival.delete(key) : rival.put(key, 'new'),
          );
          await txn.commit().catch((error: unknown) => {
            if (!(error instanceof ReadConflictError)) throw error;
            expect([text(error.key), error.reason, txn.state]).toEqual([key, 'changed', 'rolledBack']);
            conflicts.push(change);
          });
        }
        expect(conflicts.join(' ')).toBe(expected);
      },
      { txn: { scanPagePairs: 2, onePhaseCommit: true } },
    ),
  );

  test('a long value is compared to its last byte', async () =>
    withTxn(async ({ client, other }) => {
      const long = 'x'.repeat(5000);
      await put(other, { a: `${long}1` });
      const [first, second] = [await client.begin(serializable), await client.begin(serializable)];
      for (const txn of [first, second]) await txn.get('a').then(() => txn.put(`b${txn.startTs}`, '1'));
      await first.commit();
      await put(other, { a: `${long}2` });
      expect(await failure(second.commit())).toBeInstanceOf(ReadConflictError);
    }));

  test('an insert that is deleted again has read its key', async () =>
    withTxn(async ({ client, other, setup }) => {
      const txn = await client.begin(serializable);
      txn.insert('a', '1');
      txn.delete('a');
      txn.put('b', '1');
      setup.hold = () => {
        if (setup.prewrites().length < 2) return undefined;
        setup.hold = undefined;
        return setup.sleep(50).then(() => put(other, { a: 'late' }));
      };
      expect(await failure(txn.commit())).toBeInstanceOf(ReadConflictError);
    }));

  test.for(['value', ''])('a lock that the first read skipped counts once it is committed: %j', async (value) =>
    withTxn(async ({ client, setup }) => {
      const foreign = await ForeignTxn.begin(setup, client, 'c');
      await foreign.prewrite({ c: '1', a1: value });
      const txn = await client.begin(serializable);
      expect(await txn.scan({ prefix: 'a' })).toEqual([]);
      await foreign.commit(['c'], await client.pd.getTimestamp());
      txn.put('b', '1');
      expect(await failure(txn.commit())).toBeInstanceOf(ReadConflictError);
    }),
  );
});

describe('the requests of a serializable commit', () => {
  test.for<[string, (txn: Transaction) => Promise<unknown>, string | undefined, string]>([
    ['read-only', (txn) => txn.scan({}), undefined, ''],
    ['read and write of one key', (txn) => txn.get('a').then(() => txn.put('a', '1')), '1pc', 'KvPrewrite'],
    [
      'locked read',
      (txn) => txn.getForUpdate('b').then(() => txn.put('a', '1')),
      'async',
      'KvPrewrite KvPrewrite KvCommit KvCommit',
    ],
    [
      'read of another key',
      (txn) => txn.get('b').then(() => txn.put('a', '1')),
      '2pc',
      'KvPrewrite KvBatchGet KvCommit',
    ],
    [
      'scan of two regions',
      (txn) => txn.scan(range).then(() => txn.put('a3', '1')),
      '2pc',
      'KvPrewrite KvScan KvScan KvCommit',
    ],
  ])('%s', async ([, work, mode, requests]) =>
    withTxn(
      async ({ client, setup }) => {
        await put(client, { a2: '1', b2: '1' });
        const txn = await client.begin();
        await work(txn);
        setup.sent.length = 0;
        const scansAt = new Set<number>();
        setup.hold = async ({ command }) => {
          if (command.name === 'KvScan') scansAt.add(setup.sim.clock.monotonic());
          await setup.sleep(10);
        };
        expect([txn.isolation, (await txn.commit()).mode]).toEqual(['serializable', mode]);
        await client.txn.backgroundIdle();
        expect(setup.sent.map(({ command }) => command.name).join(' ')).toBe(requests);
        expect(scansAt.size).toBeLessThanOrEqual(1);
      },
      { txn: { ...serializable, onePhaseCommit: true, asyncCommit: true } },
    ),
  );
});

describe('the errors of serializable transactions', () => {
  test.for(['off', 'on'] as const)('a conflict names its key and range with redactKeys %s', async (redactKeys) =>
    withTxn(
      async ({ client, other }) => {
        const txn = await client.begin(serializable);
        await txn.reverseScan({ start: 'jj' });
        txn.put('a', '1');
        await put(other, { kk: '1' });
        const error = (await failure(txn.commit())) as ReadConflictError;
        expect([error.key, error.range?.start, error.range?.end].map(text)).toEqual(['kk', 'jj', '']);
        if (redactKeys === 'off') expect(error.message).toContain('changed key 6B6B in the scanned range [6A6A, )');
        else expect(inspect(error) + JSON.stringify(error)).not.toMatch(/6A6A|6B6B|Uint8Array/);
      },
      { redactKeys },
    ),
  );

  test('too many reads fail a commit with writes, and no other', async () =>
    withTxn(
      async ({ client, setup }) => {
        const keys = Array.from({ length: 20 }, (_, at) => `a${at}`);
        expect(await client.runTransaction((txn) => txn.batchGet(keys))).toHaveLength(20);
        const error = await failure(client.runTransaction((txn) => txn.batchGet(keys).then(() => txn.put('b', '1'))));
        expect(error).toMatchObject({ code: 'TOO_LARGE', message: expect.stringContaining('txn.maxReadSetBytes') });
        expect([setup.prewrites(), await values(client, 'b')]).toEqual([[], [undefined]]);
      },
      { txn: { ...serializable, maxReadSetBytes: 1000 } },
    ));

  test('options that cannot keep the promise are rejected before anything is sent', async () =>
    withTxn(
      async ({ client, setup }) => {
        const calls = [
          client.begin({ mode: 'pessimistic' }),
          client.runTransaction((txn) => txn.get('a'), { mode: 'pessimistic' }),
          client.beginPipelined(),
          client.begin({ context: { resolvedLocks: [1n] } }),
          client.begin({ isolation: 'SI' as never }),
          client.runTransaction((txn) => txn.get('a', { validate: 0 as never })),
          setup.connect('wrong', { txn: { isolation: 'SI' as never } }),
        ];
        const fields = 'isolation isolation isolation context.resolvedLocks isolation validate txn.isolation'.split(
          ' ',
        );
        expect(await Promise.all(calls.map(failure))).toMatchObject(fields.map((field) => ({ field })));
        expect(setup.sent).toEqual([]);
        expect((await client.begin({ mode: 'pessimistic', isolation: 'snapshot' })).isolation).toBe('snapshot');
        expect((await client.beginPipelined({ isolation: 'snapshot' })).state).toBe('active');
      },
      { txn: serializable },
    ));

  test('a nested transaction that keeps changing a scanned range ends the retries', async () =>
    withTxn(async ({ client }) => {
      const call = client.runTransaction(async (txn) => {
        txn.put('b', String(await txn.prefix('a').count()));
        await put(client, { [`a${txn.startTs}`]: '1' });
      }, serializable);
      expect(await failure(call)).toMatchObject({ code: 'NESTED_TRANSACTION', runs: 3 });
    }));
});
