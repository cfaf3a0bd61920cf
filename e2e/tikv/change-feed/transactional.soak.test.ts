import { encodeBytes } from '@tikv-client/codec';
import { StatusCode } from '@tikv-client/transport';
import { json, tuple } from 'tikv-client';
import type { ChangeFeed } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from '../txn/foreign-txn.js';
import { failure, put, withTxn } from '../txn/txn-setup.js';
import type { Started } from '../txn/txn-setup.js';
import { catchUp, describeChange, nextBatch, nextChanges, rollBackWithoutRecord } from './follower.js';

const range = { start: 'a', end: 'd' };
const small = { bufferBytes: 64 * 1024 };

async function drain(feed: ChangeFeed): Promise<void> {
  for await (const _batch of feed);
}

/** Writes 30 values of 10 KB, and returns them as `key=value`, the format of `describeChange`. */
async function writeMuch({ other }: Started): Promise<string[]> {
  const written: string[] = [];
  for (let i = 0; i < 30; i += 1) {
    const [key, value] = [`${'cab'[i % 3]}${i}`, `${i}`.padEnd(10_000, '.')];
    await put(other, { [key]: value });
    written.push(`${key}=${value}`);
  }
  return written;
}

describe('a transactional feed', () => {
  test('delivers a transaction in one batch, with its timestamps and old values, as soon as it is resolved', () =>
    withTxn(async ({ client, other, setup }) => {
      await put(other, { a: 'old' });
      const feed = await client.txn.watch(range);
      await setup.sleep(5000);
      const txn = await other.begin();
      txn.put('c', 'new');
      txn.delete('a');
      const { commitTs } = await txn.commit();
      const committedAt = setup.sim.clock.monotonic();
      const { changes, timestamp } = await nextBatch(feed);
      expect(setup.sim.clock.monotonic() - committedAt).toBeLessThan(1100);
      const [startTs, encode] = [txn.startTs, (value: string) => new TextEncoder().encode(value)];
      expect(changes).toEqual([
        { type: 'delete', key: encode('a'), previous: encode('old'), commitTs, startTs },
        { type: 'put', key: encode('c'), value: encode('new'), previous: undefined, commitTs, startTs },
      ]);
      expect([feed.timestamp, timestamp >= (commitTs ?? 0n)]).toEqual([timestamp, true]);
    }));

  test('delivers the last values of a pipelined transaction', () =>
    withTxn(async ({ client, other, setup }) => {
      const feed = await client.txn.watch(range, { progress: true });
      const txn = await other.beginPipelined({ flushKeys: 1, flushBytes: 1 });
      for (const value of ['1', '2', '3']) {
        await txn.put('a', value.repeat(300));
        await txn.put('b', value);
        await setup.sleep(100);
      }
      await txn.delete('b');
      expect(txn.flushes).toBeGreaterThanOrEqual(3);
      await txn.commit();
      expect(await catchUp(feed, client)).toEqual([`a=${'3'.repeat(300)}`, 'b deleted']);
    }));

  test('delivers empty values, also one that replaces a flushed value, and reports them as absent in previous', () =>
    withTxn(
      async ({ client, other, setup }) => {
        const after = await client.pd.getTimestamp();
        const live = await client.txn.watch(range);
        await put(other, { a: '' });
        await other.runTransaction(async (txn) => txn.put('a', ''), { onePhaseCommit: true });
        const txn = await other.beginPipelined({ flushKeys: 1, flushBytes: 1 });
        for (const value of ['x'.repeat(300), '']) {
          await txn.put('a', value);
          await setup.sleep(100);
        }
        await txn.commit();
        const empty = { type: 'put', value: new Uint8Array(0), previous: undefined };
        for (const feed of [live, await client.txn.watch(range, { after })]) {
          expect(await nextChanges(feed, 3)).toMatchObject([empty, empty, empty]);
        }
      },
      { txn: { allowEmptyValues: true } },
    ));

  test.each(['onePhaseCommit', 'asyncCommit'])(
    'delivers a later %s with causalConsistency of a transaction that began before the feed',
    (protocol) =>
      withTxn(async ({ client, other, cluster, setup }) => {
        cluster.transferLeader(cluster.regions()[3]?.id ?? 0n, 2n);
        await setup.sleep(1500);
        const txn = await other.begin({ causalConsistency: true, [protocol]: true });
        txn.put('c', '1');
        const feed = await client.txn.watch(range, { progress: true });
        await txn.commit();
        expect(await catchUp(feed, client)).toEqual(['c=1']);
      }),
  );

  test('starts once the stores have resolved past its start if it cannot raise their max_ts', () =>
    withTxn(async ({ client, other, cluster }) => {
      cluster.addFault({ method: 'KvScanLock', on: 'request', action: 'drop' });
      const txn = await other.begin({ causalConsistency: true, onePhaseCommit: true });
      txn.put('c', '1');
      const feed = await client.txn.watch(range, { progress: true });
      await txn.commit();
      expect(await catchUp(feed, client)).toEqual(['c=1']);
    }));

  test('does not buffer previous values that are not wanted', () =>
    withTxn(async ({ client, other }) => {
      await put(other, { a: 'x'.repeat(40_000), b: 'x'.repeat(40_000) });
      const after = await client.pd.getTimestamp();
      const options = { ...small, previous: false };
      const live = await client.txn.watch(range, options);
      await put(other, { a: '1', b: '1' });
      for (const feed of [live, await client.txn.watch(range, { ...options, after })]) {
        expect((await nextBatch(feed)).changes.map(({ previous }) => previous)).toEqual([undefined, undefined]);
      }
    }));

  test('protects the acknowledged position, however far the consumer has read ahead', () =>
    withTxn(async ({ client, other, setup }) => {
      const feed = await client.txn.watch(range, { protect: { id: 'copy', autoAcknowledge: false } });
      const [older, saved] = [await nextBatch(feed), await nextBatch(feed)];
      await put(other, { a: '1' });
      await nextChanges(feed, 1);
      await nextBatch(feed);
      feed.acknowledge(saved.position);
      feed.acknowledge(older.timestamp);
      expect(() => feed.acknowledge(feed.timestamp + 1n)).toThrow('a delivered batch');
      await setup.sleep(11_000);
      await feed.close();
      await other.admin.collectGarbage(await other.pd.getTimestamp());
      expect(await other.pd.getGcSafePoint()).toBe(saved.timestamp);
      const resumed = await client.txn.watch(range, { after: saved.position, progress: true });
      expect([resumed.position, await catchUp(resumed, client)]).toEqual([saved.position, ['a=1']]);
    }));

  test('registers more regions than it lets a store scan at once', () =>
    withTxn(
      async ({ client, other, cluster }) => {
        for (let i = 10; i < 60; i += 1) await cluster.splitRegion(encodeBytes(Buffer.from(`a${i}`)));
        const feed = await client.txn.watch({ prefix: 'a' }, { progress: true });
        await put(other, { a10: '1', a59: '2' });
        expect(await catchUp(feed, client)).toEqual(['a10=1', 'a59=2']);
        expect(feed.debugSnapshot()).toMatchObject({ regions: 51, registrations: 51, streams: 1 });
      },
      {},
      { stores: 1 },
    ));

  test('closes its streams while the consumer is stalled, and loses nothing', () =>
    withTxn(async (started) => {
      const { client, setup } = started;
      const feed = await client.txn.watch(range, { ...small, progress: true });
      const written = await writeMuch(started);
      await setup.sleep(2000);
      const { bufferedBytes, ...stalled } = feed.debugSnapshot();
      expect(stalled).toMatchObject({ paused: true, streams: 0 });
      expect(bufferedBytes).toBeLessThanOrEqual(small.bufferBytes);
      await setup.sleep(60_000);
      expect(feed.debugSnapshot().registrations).toBe(stalled.registrations);
      expect(await catchUp(feed, client)).toEqual(written);
    }));

  test('catches up on more history than its buffer holds', () =>
    withTxn(async (started) => {
      const after = await started.client.pd.getTimestamp();
      const written = await writeMuch(started);
      const feed = await started.client.txn.watch(range, { ...small, after, progress: true });
      expect(await catchUp(feed, started.client)).toEqual(written);
    }));

  test('fails on a transaction that is larger than its buffer, and can be resumed with a larger one', () =>
    withTxn(async ({ client, other }) => {
      const feed = await client.txn.watch(range, small);
      await put(other, { a: 'x'.repeat(40_000), b: 'x'.repeat(40_000) });
      expect(await failure(drain(feed))).toMatchObject({ code: 'TOO_LARGE', limit: small.bufferBytes });
      const resumed = await client.txn.watch(range, { after: feed.timestamp });
      expect((await nextBatch(resumed)).changes).toHaveLength(2);
    }));

  test('can start despite the locks of a transaction that is larger than its buffer, once they have expired', () =>
    withTxn(async ({ client, other, setup }) => {
      const dead = await ForeignTxn.begin(setup, other, 'a1');
      await dead.prewrite({ a1: 'x'.repeat(40_000), a2: 'x'.repeat(40_000) }, { lockTtl: 10_000n });
      await setup.sleep(5000);
      const options = { ...small, progress: true };
      expect(await failure(client.txn.watch(range, options))).toMatchObject({ code: 'TOO_LARGE' });
      await setup.sleep(10_000);
      const feed = await client.txn.watch(range, options);
      await put(other, { a1: '1' });
      expect(await catchUp(feed, client)).toEqual(['a1=1']);
    }));

  test('fails if garbage collection passes it while it is paused', () =>
    withTxn(async (started) => {
      const { client, other, setup } = started;
      const feed = await client.txn.watch(range, small);
      const written = await writeMuch(started);
      await setup.sleep(2000);
      await other.admin.collectGarbage(await other.pd.getTimestamp());
      const { changes } = await nextBatch(feed);
      expect(changes.map(describeChange)).toEqual(written.slice(0, changes.length));
      expect(await failure(nextBatch(feed))).toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
    }));

  test('renews its protection, which expires after the feed has ended', () =>
    withTxn(async ({ client, other, setup }) => {
      const collect = async (): Promise<bigint> => {
        await other.admin.collectGarbage(await other.pd.getTimestamp());
        return other.pd.getGcSafePoint();
      };
      const feed = await client.txn.watch(range, { protect: { id: 'copy', ttlSeconds: 6n } });
      const start = feed.timestamp;
      await setup.sleep(20_000);
      expect(await collect()).toBe(start);
      // An idle range yields empty batches, so the protection advances.
      const finished = await nextBatch(feed);
      await nextBatch(feed);
      await setup.sleep(3000);
      expect([finished.changes, await collect()]).toEqual([[], finished.timestamp]);
      await feed.close();
      await setup.sleep(8000);
      expect(await collect()).toBeGreaterThan(feed.timestamp);
    }));

  test.each(['partitionStore', 'stopStore'] as const)('moves to the new leaders after %s', (fault) =>
    withTxn(async ({ client, other, cluster, setup }) => {
      const feed = await client.txn.watch(range, { progress: true });
      await cluster[fault](cluster.regions()[1]?.leaderStoreId ?? 0n);
      await setup.sleep(5000);
      await put(other, { a: '1' });
      expect(await catchUp(feed, client)).toEqual(['a=1']);
    }),
  );

  test('retries all regions of a stopped store together, and continues when it is back', () =>
    withTxn(
      async ({ other, cluster, setup }) => {
        for (let i = 10; i < 40; i += 1) await cluster.splitRegion(encodeBytes(Buffer.from(`a${i}`)));
        let connections = 0;
        const addressMap = (address: string): undefined => {
          if (address.startsWith('store')) connections += 1;
        };
        const client = await setup.connect('counted', { addressMap });
        const feed = await client.txn.watch(range, { progress: true });
        await cluster.stopStore(1n);
        await setup.sleep(20_000);
        expect(connections).toBeLessThan(60);
        await cluster.startStore(1n);
        await put(other, { a20: '1' });
        expect(await catchUp(feed, client)).toEqual(['a20=1']);
      },
      {},
      { stores: 1 },
    ));

  test('continues after an addressMap function has failed for a while', () =>
    withTxn(async ({ other, setup }) => {
      let isBroken = true;
      const addressMap = (address: string): undefined => {
        if (isBroken && address.startsWith('store')) throw new Error('no route yet');
      };
      const client = await setup.connect('mapped', { addressMap });
      setup.sim.clock.setTimer(2000, () => (isBroken = false));
      const feed = await client.txn.watch(range, { progress: true });
      await put(other, { a: '1' });
      expect(await catchUp(feed, client)).toEqual(['a=1']);
    }));

  test('outlasts an outage of PD during a split', () =>
    withTxn(async ({ client, other, cluster, setup }) => {
      const feed = await client.txn.watch(range, { progress: true });
      await put(other, { a9: '1' });
      await cluster.splitRegion(encodeBytes(Buffer.from('a5')));
      cluster.setPdLeaderless(true);
      await setup.sleep(30_000);
      cluster.setPdLeaderless(false);
      expect(await catchUp(feed, client)).toEqual(['a9=1']);
      expect(setup.warnings).toContain('change feed could not query PD');
    }));

  test('advances past locks that a range deletion has removed', () =>
    withTxn(async ({ client, other, setup }) => {
      const feed = await client.txn.watch(range, { progress: true });
      await (await ForeignTxn.begin(setup, other, 'a1')).prewrite({ a1: '1', a2: '2' });
      await other.txn.deleteRange({ start: 'a', end: 'b' });
      await put(other, { c: '1' });
      expect(await catchUp(feed, client)).toEqual(['c=1']);
      expect([feed.debugSnapshot().bufferedBytes, setup.warnings]).toEqual([0, []]);
    }));

  test('registers again if a vanished lock outside its range holds it back', () =>
    withTxn(async ({ client, other, setup }) => {
      // If the range has no end, the store does not filter by it, so locks outside it hold the feed back.
      const feed = await client.txn.watch({ start: 'x' }, { progress: true });
      await rollBackWithoutRecord(other, 'w1', 'w2', 'a');
      await put(other, { x: '1' });
      expect(await catchUp(feed, client)).toEqual(['x=1']);
      expect(setup.warnings).toEqual(['change feed reopens a stream']);
    }));

  test('warns about a long transaction, and waits for it without scanning again', () =>
    withTxn(async ({ client, other, setup }) => {
      const feed = await client.txn.watch(range, { progress: true });
      const { registrations } = feed.debugSnapshot();
      const long = await ForeignTxn.begin(setup, other, 'a1');
      await long.prewrite({ a1: '1', a2: '2' }, { lockTtl: 600_000n });
      await setup.sleep(70_000);
      expect(await long.commit(['a1', 'a2'], await other.pd.getTimestamp())).toBeUndefined();
      expect(await catchUp(feed, client)).toEqual(['a1=1', 'a2=2']);
      expect(new Set(setup.warnings)).toEqual(new Set(['change feed is held back']));
      expect(feed.debugSnapshot().registrations).toBe(registrations);
    }));

  test('reports why it could not start', () =>
    withTxn(async ({ client, cluster }) => {
      for (const { id } of cluster.stores) await cluster.stopStore(id);
      const error = await failure(client.txn.watch(range, { timeoutMs: 3000 }));
      expect(error).toMatchObject({ code: 'DEADLINE_EXCEEDED' });
      expect(error.message).toMatch(/the stream to .* ended: connection refused.*0 of 3 regions registered/);
      expect(client.debugSnapshot().feeds).toEqual([]);
    }));

  test('fails on a store without the CDC service', () =>
    withTxn(async ({ client, cluster }) => {
      cluster.addFault({ method: 'EventFeed', on: 'request', action: 'error', code: StatusCode.UNIMPLEMENTED });
      expect((await failure(client.txn.watch(range))).message).toMatch(/does not serve change data capture/);
    }));
});

describe('the end of a feed', () => {
  test('close and break end the loop without an error', () =>
    withTxn(async ({ client, setup }) => {
      const waiting = await client.txn.watch(range);
      const loop = drain(waiting);
      await setup.sleep(100);
      await waiting.close();
      await loop;
      const left = await client.txn.watch(range, { progress: true });
      expect(client.debugSnapshot().feeds).toHaveLength(1);
      for await (const _batch of left) break;
      expect([client.debugSnapshot().feeds, left.debugSnapshot().streams, setup.warnings]).toEqual([[], 0, []]);
    }));

  test.each([0, 2, 5000])('an abort after %d ms throws its reason', (ms) =>
    withTxn(async ({ client, setup }) => {
      const [abort, reason] = [new AbortController(), new Error('enough')];
      setup.sim.clock.setTimer(ms, () => abort.abort(reason));
      expect(await failure(client.txn.watch(range, { signal: abort.signal }).then(drain))).toBe(reason);
      expect([client.debugSnapshot().feeds, setup.warnings]).toEqual([[], []]);
    }),
  );

  test.each([0, 2, 5000])('closing the client after %d ms throws ClosedError', (ms) =>
    withTxn(async ({ client, setup }) => {
      setup.sim.clock.setTimer(ms, () => void client.close());
      const options = { protect: { id: 'copy' } };
      expect(await failure(client.txn.watch(range, options).then(drain))).toMatchObject({ code: 'CLOSED' });
      expect(await failure(client.txn.watch(range))).toMatchObject({ code: 'CLOSED' });
      expect(setup.warnings).toEqual([]);
    }),
  );
});

describe("a snapshot's typed view", () => {
  const layout = { key: tuple('string', 'integer'), value: json<{ total: number }>() };

  test('continues after the snapshot, and decodes tuple keys between two bounds', () =>
    withTxn(async ({ client, other }) => {
      const write = (customer: string, total: number): Promise<void> =>
        other.runTransaction(async (txn) => txn.prefix('bills/', layout).put([customer, 1], { total }));
      await write('bob', 1);
      const bills = (await client.snapshot()).prefix('bills/', layout);
      for (const customer of ['ada', 'cy', 'bob']) await write(customer, 2);
      const bounded = await bills.watch({ start: ['b'], end: ['cy'] });
      const expected = { type: 'put', value: { total: 2 }, previous: { total: 1 } };
      expect(await nextChanges(bounded, 1)).toMatchObject([{ key: ['bob', 1], ...expected }]);
      expect(await nextChanges(await bills.prefix(['bob']).watch(), 1)).toMatchObject([{ key: [1], ...expected }]);
    }));

  test('cannot continue a snapshot that ignores locks', () =>
    withTxn(async ({ client }) => {
      const snapshot = await client.snapshot({ isolation: 'RC' });
      for (const options of [{}, { after: snapshot.timestamp }]) {
        const error = await failure(snapshot.prefix('a/').watch(options));
        expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', field: 'isolation' });
      }
      const after = await client.pd.getTimestamp();
      expect((await snapshot.prefix('a/').watch({ after })).timestamp).toBe(after);
    }));

  test('can deliver keys and values that it cannot decode as errors, and continues', () =>
    withTxn(async ({ client, other }) => {
      const feed = await (await client.snapshot()).prefix('bills/', layout).watch({ decodeErrors: 'deliver' });
      for (const value of ['{"total":1}', '{', '{"total":2}']) {
        await other.runTransaction(async (txn) =>
          txn.prefix('bills/', { key: layout.key }).put(['ada', 1], Buffer.from(value)),
        );
      }
      await put(other, { 'bills/\x02no tuple': '{}' });
      const [key, error] = [['ada', 1], { name: 'DecodeError' }];
      const encode = (value: string): Uint8Array => new TextEncoder().encode(value);
      expect(await nextChanges(feed, 4)).toMatchObject([
        { type: 'put', key, value: { total: 1 } },
        { type: 'error', key, error, previous: { total: 1 }, storedValue: encode('{') },
        { type: 'put', key, value: { total: 2 }, previous: undefined, previousError: error },
        { type: 'error', key: undefined, error, storedKey: encode('bills/\x02no tuple') },
      ]);
    }));

  test('fails before a batch with a value that it cannot decode', () =>
    withTxn(async ({ client, other }) => {
      const snapshot = await client.snapshot();
      const feed = await snapshot.prefix('a/', json()).watch();
      await put(other, { 'a/bad': '{' });
      expect(await failure(nextBatch(feed))).toMatchObject({ name: 'DecodeError', key: 'bad' });
      expect([feed.timestamp, client.debugSnapshot().feeds]).toEqual([snapshot.timestamp, []]);
    }));
});
