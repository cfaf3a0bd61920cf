import { encodeBytes } from '@tikv-client/codec';
import { kvrpcpb, pdpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import { failure, put, text, values, withTxn } from './txn-setup.js';

// Situations from the bug reports of other TiKV clients.

const boundary = (key: string): Uint8Array => encodeBytes(Buffer.from(key));
const namesOf = (pairs: readonly { readonly key: Uint8Array }[]): string[] =>
  pairs.map(({ key }) => Buffer.from(key).toString());

describe('locks of crashed clients', () => {
  test('a lock whose primary was never written is skipped by reads and overwritten (tikv/client-rust#543)', async () =>
    withTxn(async ({ setup, client, other }) => {
      await put(client, { a1: 'old', c1: 'old' });
      const dead = await ForeignTxn.begin(setup, client, 'a1');
      // The primary's prewrite was lost, and the other region's was not.
      await dead.prewrite({ c1: 'new' });
      await setup.sleep(4000);
      const before = setup.sim.clock.monotonic();
      expect(await values(client, 'a1', 'c1')).toEqual(['old', 'old']);
      await put(other, { c1: 'newer' });
      expect(setup.sim.clock.monotonic() - before).toBeLessThan(500);
      expect(setup.locks()).toEqual([]);
    }));

  test('pessimistic locks, including the primary, do not survive a garbage collection (tikv/client-go#866)', async () =>
    withTxn(async ({ setup, client }) => {
      const dead = await ForeignTxn.begin(setup, client, 'a1');
      await dead.lock(['a1', 'b1', 'c1']);
      await setup.sleep(4000);
      await client.txn.collectGarbage(client.pd, await client.pd.getTimestamp());
      expect(setup.locks()).toEqual([]);
    }));

  test('a program that restarts after being killed can lock its keys again (tikv/client-rust#366)', async () =>
    withTxn(async ({ setup, client }) => {
      const dead = await ForeignTxn.begin(setup, client, 'a1');
      await dead.lock(['a1', 'b1']);
      for (let run = 0; run < 3; run += 1) {
        await client.runTransaction(
          async (txn) => {
            await txn.lockKeys(['a1', 'b1']);
            txn.put('a1', `run ${run}`);
          },
          { mode: 'pessimistic', timeoutMs: 5000 },
        );
      }
      expect(await values(client, 'a1')).toEqual(['run 2']);
    }));
});

describe('locks of live clients', () => {
  test('a lock acquired after a wait is not treated as expired (tikv/client-go#420, tikv/client-rust#328)', async () =>
    withTxn(
      async ({ setup, client, other }) => {
        const first = await client.begin({ mode: 'pessimistic' });
        await first.lockKeys(['a1']);
        const second = await other.begin({ mode: 'pessimistic' });
        const waiting = second.lockKeys(['a1'], { timeoutMs: 60_000 });
        await setup.sleep(25_000);
        await first.rollback();
        await waiting;
        const third = await client.begin({ mode: 'pessimistic' });
        expect(await failure(third.lockKeys(['a1'], { noWait: true }))).toMatchObject({ code: 'KEY_LOCKED' });
        second.put('a1', 'second');
        await second.commit();
        await third.rollback();
      },
      { timeoutMs: 60_000 },
    ));

  test('a retried statement that locks its key again keeps the lock alive (pingcap/tidb#66581)', async () =>
    withTxn(async ({ setup, client, other }) => {
      const txn = await client.begin({ mode: 'pessimistic' });
      const statement = txn.beginStatement();
      await txn.lockKeys(['a1']);
      statement.repeat();
      await txn.lockKeys(['a1']);
      await txn.lockKeys(['b1']);
      statement.end();
      await setup.sleep(40_000);
      const rival = await other.begin({ mode: 'pessimistic' });
      expect(await failure(rival.lockKeys(['a1'], { noWait: true }))).toMatchObject({ code: 'KEY_LOCKED' });
      await rival.rollback();
      txn.put('a1', 'kept');
      await txn.commit();
    }));

  test('two optimistic writers of the same keys do not wait for each other to expire (tikv/tikv#11148)', async () =>
    withTxn(async ({ setup, client, other }) => {
      const one = await client.begin();
      const two = await other.begin();
      for (const txn of [one, two]) for (const key of ['a1', 'b1']) txn.put(key, `of ${txn.startTs}`);
      // Each has locked one key when it requests the other.
      let waiting = 0;
      let go = (): void => undefined;
      const both = new Promise<void>((resolve) => (go = resolve));
      setup.hold = ({ command, request, target }) => {
        if (command.name !== 'KvPrewrite' || target === undefined) return undefined;
        const { startVersion, mutations } = request as kvrpcpb.PrewriteRequest;
        const isFirst = (startVersion === one.startTs) === (text(mutations[0]?.key) === 'a1');
        if (isFirst) return undefined;
        waiting += 1;
        if (waiting === 2) setup.sim.clock.setTimer(20, go);
        return both;
      };
      const before = setup.sim.clock.monotonic();
      const ends = await Promise.allSettled([one.commit(), two.commit()]);
      expect(ends.filter(({ status }) => status === 'fulfilled').length).toBeLessThanOrEqual(1);
      expect(setup.sim.clock.monotonic() - before).toBeLessThan(1000);
    }));

  test("a large transaction's locks block no reader (tikv/tikv#16880)", async () =>
    withTxn(async ({ setup, client, other }) => {
      await put(client, { a1: 'old', b1: 'old' });
      const large = await client.beginPipelined({ flushKeys: 1, flushBytes: 1 });
      for (const key of ['a1', 'b1', 'c1']) await large.put(key, 'new');
      await setup.until(() => setup.locks().length === 3);
      const before = setup.sim.clock.monotonic();
      expect(await values(other, 'a1', 'b1', 'c1')).toEqual(['old', 'old', undefined]);
      expect(setup.sim.clock.monotonic() - before).toBeLessThan(200);
      await large.commit();
      expect(await values(other, 'a1', 'b1', 'c1')).toEqual(['new', 'new', 'new']);
    }));

  test('a large transaction reads its own writes through splits (pingcap/tidb#52460)', async () =>
    withTxn(async ({ cluster, client }) => {
      const keys = Array.from({ length: 60 }, (_, i) => `b${String(i).padStart(2, '0')}`);
      const large = await client.beginPipelined({ flushKeys: 1, flushBytes: 1 });
      for (const [i, key] of keys.entries()) {
        await large.put(key, key);
        if (i % 10 === 5) await cluster.splitRegion(boundary(key));
        if (i % 7 === 0) expect((await large.batchGet(keys.slice(0, i + 1))).map(text)).toEqual(keys.slice(0, i + 1));
      }
      await large.commit();
      expect(await values(client, ...keys)).toEqual(keys);
    }));
});

describe('scans', () => {
  test('return all pairs in both directions while regions split and merge (tikv/client-rust#455, #436, tikv/client-java#600, #623, tikv/client-go#747)', async () =>
    withTxn(async ({ setup, cluster, client }) => {
      const keys = Array.from({ length: 50 }, (_, i) => `b${String(i).padStart(2, '0')}`);
      await client.runTransaction(async (txn) => {
        for (const key of keys) txn.put(key, key);
      });
      let over = false;
      const stir = async (): Promise<void> => {
        for (let round = 0; !over; round += 1) {
          await cluster.splitRegion(boundary(keys[(round * 17) % 50] ?? 'b')).catch(() => undefined);
          await setup.sleep(3);
          const [left, right] = cluster.regions().slice(round % 3);
          if (left !== undefined && right !== undefined) await cluster.mergeRegions(left.id, right.id);
          await setup.sleep(3);
        }
      };
      const stirring = stir();
      const range = { prefix: 'b' };
      for (let round = 0; round < 40; round += 1) {
        const snapshot = await client.snapshot({ cache: false });
        const limit = 1 + (round % 50);
        expect(namesOf(await snapshot.scan(range, { limit }))).toEqual(keys.slice(0, limit));
        expect(namesOf(await snapshot.reverseScan(range, { limit }))).toEqual(keys.toReversed().slice(0, limit));
      }
      over = true;
      await stirring;
    }));

  test('start at the last key when reversed without an upper bound (tikv/client-go#1781)', async () =>
    withTxn(async ({ client }) => {
      await put(client, { a1: 'v', z9: 'v' });
      expect(namesOf(await (await client.snapshot()).reverseScan({}))).toEqual(['z9', 'a1']);
    }));
});

describe('retried transactions', () => {
  test.each(['optimistic', 'pessimistic'] as const)(
    'succeed although many contend for one key: %s (juicedata/juicefs#2089)',
    async (mode) =>
      withTxn(async ({ client, other }) => {
        const callers = Array.from({ length: 40 }, async (_, i) =>
          (i % 2 === 0 ? client : other).runTransaction(
            async (txn) => {
              const value = await (mode === 'pessimistic' ? txn.getForUpdate('a1') : txn.get('a1'));
              txn.put('a1', String(Number(text(value) ?? 0) + 1));
            },
            { mode },
          ),
        );
        await Promise.all(callers);
        expect(await values(client, 'a1')).toEqual(['40']);
      }),
  );

  test('commit although their only store restarts while regions split (milvus-io/milvus#51425)', async () =>
    withTxn(
      async ({ setup, cluster, client }) => {
        let over = false;
        const writers = Array.from({ length: 4 }, async (_, writer) => {
          for (let n = 0; !over; n += 1) {
            const txn = await client.begin();
            for (let i = 0; i < 5; i += 1) txn.put(`b${writer}${i}`, String(n));
            await txn.commit();
            await setup.sleep(20);
          }
        });
        await setup.sleep(100);
        await cluster.splitRegion(boundary('b2'));
        await cluster.stopStore(1n);
        await setup.sleep(5000);
        await cluster.startStore(1n);
        await cluster.splitRegion(boundary('b3'));
        await setup.sleep(1000);
        over = true;
        await Promise.all(writers);
      },
      { timeoutMs: 30_000 },
      { stores: 1 },
    ));
});

describe('raw data', () => {
  test('keeps the TTL of each pair of a batch, in any region (tikv/client-rust#457)', async () =>
    withTxn(
      async ({ cluster, client }) => {
        for (const key of ['k2', 'k4', 'k6']) await cluster.splitRegion(key);
        const pairs = [1, 2, 3, 4, 5, 6, 7].map((n) => ({ key: `k${n}`, value: 'v', ttlSeconds: n * 1000 }));
        await client.raw.batchPut(pairs.toReversed());
        const left = await Promise.all(pairs.map(async ({ key }) => client.raw.getKeyTtl(key)));
        expect(left.map((seconds) => Math.ceil(Number(seconds) / 1000))).toEqual([1, 2, 3, 4, 5, 6, 7]);
      },
      { apiVersion: 'v1ttl' },
      { apiVersion: 'v1ttl' },
    ));

  test('can be written right after the client has split its region (tikv/client-java#738)', async () =>
    withTxn(async ({ client }) => {
      const key = (n: number): Uint8Array => {
        const bytes = Buffer.alloc(14);
        bytes.write('inodes');
        bytes.writeBigUInt64BE(BigInt(n), 6);
        return bytes;
      };
      await client.admin.splitRegions([key(500_000), key(800_000)], { data: 'raw' });
      await client.raw.put(key(611_224), 'hello');
      expect(text(await client.raw.get(key(611_224)))).toBe('hello');
    }));

  test('a swap whose outcome the store does not know is undetermined, and not resent (tikv/client-rust#555)', async () =>
    withTxn(
      async ({ setup, client }) => {
        const regionError = { message: '', undeterminedResult: { message: 'who knows' } };
        setup.respond = ({ command }) =>
          command.name === 'RawCompareAndSwap' ? kvrpcpb.RawCASResponse.fromPartial({ regionError }) : undefined;
        const swap = client.raw.compareAndSwap('k', { previous: undefined, value: 'v' });
        expect((await failure(swap)).code).toBe('UNDETERMINED');
        expect(setup.requests('RawCompareAndSwap').length).toBe(1);
      },
      { raw: { atomic: true } },
    ));
});

describe('stores', () => {
  test('a store that restarts serves follower reads again (tikv/client-go#841)', async () =>
    withTxn(async ({ setup, cluster, client }) => {
      await put(client, { b1: 'v' });
      const region = cluster.regions().find(({ startKey }) => Buffer.from(startKey).equals(Buffer.from(boundary('b'))));
      const followers = (region?.storeIds ?? []).filter((id) => id !== region?.leaderStoreId);
      const readers = async (): Promise<ReadonlySet<bigint>> => {
        setup.sent.length = 0;
        for (let i = 0; i < 30; i += 1) {
          const snapshot = await client.snapshot({ replicaRead: 'follower', cache: false });
          await snapshot.get('b1');
        }
        return new Set(
          setup.sent.filter(({ command }) => command.name === 'KvGet').map(({ target }) => target.storeId),
        );
      };
      expect(await readers()).toEqual(new Set(followers));
      const [down = 0n] = followers;
      await cluster.stopStore(down);
      await readers();
      expect((await readers()).has(down)).toBe(false);
      await cluster.startStore(down);
      await setup.sleep(5000);
      // The first read that notices the restart triggers a background lookup of the region.
      await readers();
      await setup.sleep(2000);
      expect(await readers()).toEqual(new Set(followers));
    }));

  test('a store that has no address yet is looked up again (tikv/client-go#1746)', async () =>
    withTxn(async ({ setup, client }) => {
      const { tap } = setup.sim;
      tap.replies.set('GetStore', (reply) => {
        const response = pdpb.GetStoreResponse.decode(reply);
        const store = response.store === undefined ? undefined : { ...response.store, address: '' };
        return pdpb.GetStoreResponse.encode({ ...response, store }).finish();
      });
      const early = await setup.connect('early');
      expect((await failure(early.raw.get('k', { timeoutMs: 1000 }))).code).toBe('DEADLINE_EXCEEDED');
      tap.replies.clear();
      expect(await early.raw.get('k', { timeoutMs: 1000 })).toBeUndefined();
      await client.raw.put('k', 'v');
    }));

  test('cancelled calls do not affect the others on their stream (tikv/client-go#2033)', async () =>
    withTxn(async ({ setup, client }) => {
      await client.raw.put('k', 'v');
      const random = setup.sim.random.fork('aborts');
      const calls = Array.from({ length: 2000 }, async (_, i) => {
        const stop = new AbortController();
        if (i % 2 === 0) setup.sim.clock.setTimer(random.next() * 4, () => stop.abort(new Error('given up')));
        return client.raw.get('k', { signal: stop.signal }).then(text, ({ message }: Error) => message);
      });
      const responses = await Promise.all(calls);
      expect(responses.filter((_, i) => i % 2 === 1)).toEqual(Array<string>(1000).fill('v'));
      expect(new Set(responses)).toEqual(new Set(['v', 'given up']));
    }));
});
