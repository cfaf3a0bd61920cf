import { encodeBytes } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { failure, put, text, values, withTxn } from './txn-setup.js';

interface RangeRequest {
  readonly startKey: Uint8Array;
  readonly endKey: Uint8Array;
}

const letters = Array.from('abcdefghij');
/** All regions, as pairs of boundaries. */
const regions: readonly (readonly [string, string])[] = ['', ...letters].map((start, i) => [start, letters[i] ?? '']);
const ranges: readonly (readonly [start: string, end: string, parts: readonly (readonly [string, string])[]])[] = [
  ['', '', regions],
  ['', 'b', regions.slice(0, 2)],
  ['b', '', regions.slice(2)],
  ['b', 'i', regions.slice(2, 9)],
  ['a', 'd', regions.slice(1, 4)],
  [
    'a0',
    'd0',
    [
      ['a0', 'b'],
      ['b', 'c'],
      ['c', 'd'],
      ['d', 'd0'],
    ],
  ],
  ['a1', 'a2', [['a1', 'a2']]],
  ['a', 'a', []],
  ['a3', 'a3', []],
];

describe('client-go: integration_tests/delete_range_test.go', () => {
  test('TestDeleteRange: keys in the range are deleted, the rest stay, and the regions are counted', async () =>
    withTxn(async ({ client, cluster }) => {
      await cluster.splitRegion(encodeBytes(Buffer.from('d')));
      const keys = Array.from('abcd').flatMap((letter) => Array.from('0123456789', (digit) => `${letter}${digit}`));
      await put(client, Object.fromEntries(keys.map((key) => [key, key])));
      let left = keys;
      for (const [start, end, count] of [
        ['b', 'c0', 2],
        ['d0', 'd0', 0],
        ['d00', 'd10', 1],
        ['c5', 'd5', 2],
        ['a', 'z', 4],
        ['', '', 5],
      ] as const) {
        expect(await client.txn.deleteRange({ start, end })).toBe(count);
        left = left.filter((key) => key < start || (end !== '' && key >= end));
        const snapshot = await client.snapshot();
        expect((await snapshot.scan({ start: 'a', end: '' })).map(({ key }) => text(key))).toEqual(left);
      }
      expect(left).toEqual([]);
    }));
});

describe('client-go: integration_tests/range_task_test.go', () => {
  test('TestRangeTask: a range is processed region by region, cut at their boundaries', async () =>
    withTxn(async ({ client, cluster, setup }) => {
      for (const letter of letters.slice(3)) await cluster.splitRegion(encodeBytes(Buffer.from(letter)));
      for (const [start, end, parts] of ranges) {
        setup.sent.length = 0;
        expect(await client.txn.deleteRange({ start, end })).toBe(parts.length);
        // Attempts at regions that had been split meanwhile did nothing.
        const requested = setup.requests<RangeRequest>('KvDeleteRange').map(boundariesOf);
        expect([...new Set(requested.map(String))].filter((part) => parts.map(String).includes(part))).toEqual(
          parts.map(String),
        );
        setup.sent.length = 0;
        expect(await client.txn.resolveLocks({ start, end }, 1n)).toEqual({ regions: parts.length, locks: 0 });
        expect(setup.requests<RangeRequest>('KvScanLock').map(boundariesOf)).toEqual(parts);
      }
    }));

  test('TestRangeTaskError: deleteRange stops at the first region that fails, and later regions are untouched', async () =>
    withTxn(async ({ client, cluster, setup }) => {
      for (const letter of letters.slice(3)) await cluster.splitRegion(encodeBytes(Buffer.from(letter)));
      expect(await client.txn.deleteRange({ start: '', end: '' })).toBe(11);
      for (const [start, end, parts] of ranges) {
        for (const [index, part] of parts.entries()) {
          setup.sent.length = 0;
          setup.respond = ({ command, request }) =>
            command.name === 'KvDeleteRange' && String(boundariesOf(request as RangeRequest)) === String(part)
              ? kvrpcpb.DeleteRangeResponse.fromPartial({ error: 'test error' })
              : undefined;
          expect(await failure(client.txn.deleteRange({ start, end }))).toMatchObject({ code: 'SERVER' });
          expect(setup.requests<RangeRequest>('KvDeleteRange').map(boundariesOf)).toEqual(parts.slice(0, index + 1));
        }
      }
    }));
});

describe('client-go: integration_tests/safepoint_test.go', () => {
  test('TestSafePoint: a transaction that the safe point has passed can no longer read', async () =>
    withTxn(async ({ client, other, setup }) => {
      const keys = Array.from({ length: 10 }, (_, i) => `abc${i}`);
      await put(client, Object.fromEntries(keys.map((key) => [key, 'value'])));
      const txn = await client.begin();
      const writer = await client.begin();
      expect(text(await txn.get('abc0'))).toBe('value');
      const safePoint = await other.pd.getTimestamp();
      expect((await other.pd.advanceTxnSafePoint(safePoint)).newTxnSafePoint).toBe(safePoint);
      // Clients poll the safe point in the background every ten seconds.
      await setup.sleep(11_000);
      await client.begin().then(async (fresh) => fresh.get('abc1'));
      await client.txn.backgroundIdle();
      const rejected = { code: 'TXN_ABORTED_BY_GC', startTs: txn.startTs, safePoint };
      expect(await failure(txn.get('abc1'))).toMatchObject(rejected);
      expect(await failure(txn.batchGet(keys))).toMatchObject(rejected);
      expect(await failure(txn.scan({ start: 'a', end: 'b' }))).toMatchObject(rejected);
      expect(await failure(writer.get('abc1'))).toMatchObject({ ...rejected, startTs: writer.startTs });
      const fresh = await client.begin();
      expect(text(await fresh.get('abc1'))).toBe('value');
    }));
});

describe('garbage collection up to a timestamp', () => {
  test('resolves the locks of transactions that began before it, and of none that began at or after it', async () =>
    withTxn(async ({ client, other, setup }) => {
      const keys = ['a', 'b', 'c'];
      await put(client, Object.fromEntries(keys.map((key) => [key, 'old'])));
      const [before, at, after] = [
        await client.begin({ mode: 'pessimistic' }),
        await client.begin({ mode: 'pessimistic' }),
        await client.begin({ mode: 'pessimistic' }),
      ];
      for (const [index, txn] of [before, at, after].entries()) {
        await txn.lockKeys([keys[index] ?? '']);
        txn.put(keys[index] ?? '', 'new');
      }
      // A service safe point holds the collection back to exactly the timestamp that it names.
      await other.pd.updateServiceGcSafePoint({ serviceId: 'backup', safePoint: at.startTs, ttlSeconds: 600n });
      const { safePoint, locks } = await other.txn.collectGarbage(other.pd, after.startTs);
      expect({ safePoint, locks }).toEqual({ safePoint: at.startTs, locks: 1 });
      expect(text(await at.get('c'))).toBe('old');
      expect(setup.locks()).toEqual(['b', 'c']);
      await at.commit();
      await after.commit();
      expect(await values(other, ...keys)).toEqual(['old', 'new', 'new']);
    }));

  test.each(['optimistic', 'pessimistic'] as const)(
    'an older transaction (%s) fails, because no store remembers the delete that it conflicts with',
    async (mode) =>
      withTxn(async ({ client, other, setup }) => {
        await put(other, { a: '1' });
        const txn = await client.begin({ mode });
        const read = text(await txn.get('a'));
        await other.runTransaction(async (newer) => {
          newer.delete('a');
        });
        await setup.sleep(20_000);
        await other.txn.collectGarbage(other.pd, await other.pd.getTimestamp());
        await other.admin.compact();
        txn.put('a', `${read} and 1`);
        expect(await failure(txn.commit())).toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
        expect(await values(other, 'a')).toEqual([undefined]);
        expect(setup.locks()).toEqual([]);
      }),
  );

  test('fails a batch get of a collected version, and does not cache what it read', async () =>
    withTxn(async ({ client, other, setup }) => {
      await put(client, { a: 'old' });
      const snapshot = await client.snapshot();
      await setup.sleep(1000);
      await put(other, { a: 'new' });
      await other.txn.collectGarbage(other.pd, await other.pd.getTimestamp());
      await other.admin.compact();
      // Its version is gone, which this client learns only when it fetches the safe point.
      await setup.sleep(100_000);
      for (const read of [async () => snapshot.batchGet(['a']), async () => snapshot.get('a')]) {
        expect(await failure(read())).toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
      }
    }));

  test('takes as long as its regions need, but keeps the usual timeout for an unresponsive PD', async () =>
    withTxn(async ({ client, cluster, setup }) => {
      const target = await client.pd.getTimestamp();
      // This client's calls have a timeout of 10 s.
      setup.hold = async (call) => (call.command.name === 'KvScanLock' ? setup.sleep(8000) : undefined);
      expect(await client.txn.collectGarbage(client.pd, target)).toMatchObject({ safePoint: target, regions: 4 });

      cluster.addFault({ method: 'AdvanceTxnSafePoint', on: 'request', action: 'drop' });
      const startedAt = setup.sim.clock.monotonic();
      const silent = await failure(client.txn.collectGarbage(client.pd, await client.pd.getTimestamp()));
      expect(silent).toMatchObject({ code: 'DEADLINE_EXCEEDED' });
      expect(setup.sim.clock.monotonic() - startedAt).toBeLessThan(31_000);
    }));

  test('is rejected for a future timestamp, because a safe point never moves back and nothing could be read', async () =>
    withTxn(async ({ client, other }) => {
      await put(client, { a: '1' });
      const target = (await client.pd.getTimestamp()) + (60_000n << 18n);
      const rejected = await failure(client.txn.collectGarbage(client.pd, target));
      expect(rejected).toMatchObject({ code: 'FUTURE_TIMESTAMP', timestamp: target });
      expect(await values(other, 'a')).toEqual(['1']);
    }));
});

function boundariesOf({ startKey, endKey }: RangeRequest): [string | undefined, string | undefined] {
  // For an unbounded range, stores get an end that sorts after all keys.
  return [text(startKey), endKey[0] === 0xff ? '' : text(endKey)];
}
