import { bigint, json, tuple } from '@tikv-client/etcd-client';
import type { EtcdClient, Isolation, RunTransactionOptions, SoftwareTransaction } from '@tikv-client/etcd-client';
import { kvMethods } from '@tikv-client/etcd-proto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';
import { until } from './until.js';

let etcd: EtcdUnderTest;
let client: EtcdClient;
let other: EtcdClient;
beforeAll(async () => {
  etcd = await startEtcd();
  [client, other] = [etcd.client(), etcd.client({}, 'other')];
});
afterAll(() => etcd.close());

/** A test whose whole body runs on the cluster's clock. */
const inTime =
  <Args extends unknown[]>(body: (...args: Args) => Promise<void>) =>
  (...args: Args) =>
    etcd.run(body(...args));

async function contents(prefix: string): Promise<Record<string, string>> {
  const { kvs } = await client.namespace(prefix).range({ prefix: '' });
  return Object.fromEntries(kvs.map((kv) => [kv.keyText, kv.text]));
}

describe('runTransaction', () => {
  test(
    'loses no update among concurrent transfers, and readers see the same total',
    inTime(async () => {
      const layout = { key: tuple('integer'), value: bigint() };
      const transfer = (from: number) => async (txn: SoftwareTransaction) => {
        const accounts = txn.prefix('bank/', layout);
        const [source = 0n, target = 0n] = await accounts.batchGet([[from], [2]]);
        accounts.put([from], source - 1n);
        accounts.put([2], target + 1n);
      };
      const total = async (txn: SoftwareTransaction) => {
        const balances = await txn.prefix('bank/', layout).batchGet([[0], [1], [2]]);
        return balances.reduce<bigint>((sum, balance = 0n) => sum + balance, 0n);
      };
      const work = async (one: EtcdClient, index: number): Promise<void> => {
        for (let round = 0; round < 5; round += 1) {
          await one.runTransaction(transfer(index % 2), { timeoutMs: 60_000 });
          expect(await one.runTransaction(total, { maxRetries: 0 })).toBe(0n);
        }
      };
      await Promise.all([client, other, client, other].map(work));
      expect(await client.prefix('bank/', layout).batchGet([[0], [1], [2]])).toEqual([-10n, -10n, 20n]);
    }),
  );

  test.each<[Isolation, changed: string, runs: number, firstSeen: string | undefined]>([
    ['serializable', 'early', 2, undefined],
    ['serializable', 'late', 2, undefined],
    ['serializable', 'written', 1, undefined],
    ['serializableSnapshot', 'written', 2, undefined],
    ['serializableSnapshot', 'deleted/1', 2, undefined],
    ['serializableSnapshot', 'unrelated', 1, undefined],
    ['repeatableReads', 'early', 2, undefined],
    ['repeatableReads', 'late', 1, 'new'],
    ['readCommitted', 'early', 1, undefined],
  ])(
    'at the level %s, with a concurrent write of the key %s, runs %i times',
    inTime(async (isolation, changed, runs, firstSeen) => {
      const keys = client.namespace(`${isolation}-${changed}:`);
      const seen: (string | undefined)[] = [];
      const fn = async (txn: SoftwareTransaction): Promise<number> => {
        const early = await txn.get('early');
        if (seen.length === 0) await keys.put(changed, 'new');
        expect(await txn.get('early')).toEqual(early);
        seen.push((await txn.get('late'))?.text);
        txn.put('written', 'mine');
        txn.delete({ prefix: 'deleted/' });
        return seen.length;
      };
      expect([await keys.runTransaction(fn, { isolation }), seen[0]]).toEqual([runs, firstSeen]);
      expect((await keys.get('written'))?.text).toBe('mine');
    }),
  );

  test.each<[RunTransactionOptions, runs: number]>([
    [{}, 1],
    [{ validateReads: true }, 2],
    [{ isolation: 'repeatableReads' }, 2],
    [{ isolation: 'readCommitted', validateReads: true }, 1],
  ])(
    'without writes and with the options %j, runs %i times if a key that it read changes',
    inTime(async (options, expected) => {
      let runs = 0;
      await client.runTransaction(async (txn) => {
        runs += 1;
        await txn.get('only-read');
        if (runs === 1) await other.put('only-read', 'new');
      }, options);
      expect(runs).toBe(expected);
    }),
  );

  test(
    'requests concurrent first reads at one revision',
    inTime(async () => {
      const requested: bigint[] = [];
      const recorded = etcd.client({}, 'client', (inner) => ({
        open(address, options) {
          const channel = inner.open(address, options);
          const unary = channel.unary.bind(channel);
          channel.unary = (path, request, limits, done) => {
            const range = path === kvMethods.Range.path ? kvMethods.Range.request.decode(request) : undefined;
            // Health checks only count.
            if (range?.countOnly === false) requested.push(range.revision);
            return unary(path, request, limits, done);
          };
          return channel;
        },
      }));
      const { revision } = await client.put('x', '');
      await recorded.runTransaction((txn) => Promise.all(['x', 'y', 'z', 'x'].map((key) => txn.get(key))));
      expect(requested).toEqual([0n, revision, revision]);
    }),
  );

  test(
    'reads its own writes, and commits puts inside a deleted range at one revision',
    inTime(async () => {
      const keys = client.namespace('own/');
      for (const key of ['a', 'b', 'c']) await keys.put(key, 'old');
      const { id } = await client.leases.grantExpiring(60);
      const { revision } = await client.put('own0', 'outside');
      await keys.runTransaction(async (txn) => {
        (await txn.get('a'))?.value.fill(0);
        expect((await txn.get('a'))?.text).toBe('old');
        txn.put('d', 'dropped');
        txn.delete({ prefix: '' });
        txn.put('b', 'new', { lease: id });
        expect([await txn.get('a'), await txn.get('b')]).toMatchObject([undefined, { text: 'new', lease: id }]);
      });
      expect(await contents('own')).toEqual({ '/b': 'new', '0': 'outside' });
      expect(await keys.get('b')).toMatchObject({ lease: id, modRevision: revision + 1n });
    }),
  );

  test(
    'writes nothing if the callback throws, and rejects later use of the transaction',
    inTime(async () => {
      let leaked!: SoftwareTransaction;
      const failing = client.runTransaction((txn) => {
        leaked = txn;
        txn.put('thrown', '1');
        throw new Error('mine');
      });
      await expect(failing).rejects.toThrow('mine');
      expect(await client.get('thrown')).toBeUndefined();
      expect(() => leaked.put('thrown', '2')).toThrow('closed');
      expect(() => leaked.delete('thrown')).toThrow('closed');
      await expect(leaked.get('thrown')).rejects.toThrow('closed');
    }),
  );

  test(
    'gives up after maxRetries or at its timeout, and names the conflict',
    inTime(async () => {
      let runs = 0;
      const conflicting = async (txn: SoftwareTransaction): Promise<void> => {
        runs += 1;
        await txn.get('hot');
        await other.put('hot', 'theirs');
        txn.put('hot', 'mine');
        if (runs > 4) await new Promise(() => {});
      };
      await expect(client.runTransaction(conflicting, { maxRetries: 2 })).rejects.toMatchObject({ kind: 'conflict' });
      expect(runs).toBe(3);
      await expect(client.runTransaction(conflicting, { timeoutMs: 3_000 })).rejects.toMatchObject({
        name: 'DeadlineExceededError',
        cause: { kind: 'conflict' },
      });
      expect((await client.get('hot'))?.text).toBe('theirs');
    }),
  );

  test(
    'aborts the signal of its callback when the client is closed',
    inTime(async () => {
      const closing = etcd.client();
      let given: AbortSignal | undefined;
      const running = closing.runTransaction((_, signal) => new Promise(() => (given = signal)));
      closing.close();
      await expect(running).rejects.toMatchObject({ name: 'ClosedError' });
      expect(given?.aborted).toBe(true);
    }),
  );

  test.each(['throws', 'catches'])(
    'starts again if its snapshot is compacted and the callback %s the error',
    inTime(async (reaction) => {
      let runs = 0;
      const text = await client.runTransaction(async (txn) => {
        runs += 1;
        await txn.get('first');
        if (runs === 1) await other.compact((await other.put('second', reaction)).revision);
        const reading = txn.get('second');
        return (await (reaction === 'catches' ? reading.catch(() => undefined) : reading))?.text;
      });
      expect([runs, text]).toEqual([2, reaction]);
    }),
  );

  test(
    'does not repeat a commit whose response is lost',
    inTime(async () => {
      let runs = 0;
      const increment = async (txn: SoftwareTransaction): Promise<void> => {
        runs += 1;
        txn.put('once', `${(await txn.get('once'))?.text ?? ''}+`);
        etcd.cutOff({ host: 'far', oneWay: 'answers' });
      };
      const outcome = etcd
        .client({}, 'far')
        .runTransaction(increment)
        .catch((error: unknown) => error);
      await until(etcd.clock, async () => (await client.get('once')) !== undefined);
      etcd.breakConnections('far');
      etcd.heal();
      expect(await outcome).toMatchObject({ name: 'UndeterminedError' });
      expect([runs, (await client.get('once'))?.text]).toEqual([1, '+']);
    }),
  );

  test.each<[string, (txn: SoftwareTransaction) => unknown, object?]>([
    ['fn', 1 as never],
    ['isolation', () => {}, { isolation: 'snapshot' }],
    ['maxRetries', () => {}, { maxRetries: -1 }],
    ['validateReads', () => {}, { validateReads: 1 }],
    ['retries', () => {}, { retries: 1 }],
    ['key', (txn) => txn.get({ prefix: 'a' } as never)],
    ['previous', (txn) => txn.put('a', '', { previous: true } as never)],
    ['scan', (txn) => (txn.prefix('a/', json()) as unknown as { scan(): unknown }).scan()],
  ])('rejects an invalid %s', async (name, fn, options) => {
    await expect(etcd.run(client.runTransaction(fn, options))).rejects.toMatchObject({
      name: 'InvalidArgumentError',
      message: expect.stringContaining(name),
    });
  });
});

describe('a typed view', () => {
  test(
    'returns a revision with which putIfUnchanged detects a concurrent write',
    inTime(async () => {
      const users = client.namespace('typed/').prefix('users/', json<{ age: number }>());
      expect(await users.getEntry('ada')).toBeUndefined();
      expect(await users.putIfUnchanged('ada', { age: 1 }, 0n)).toBe(true);
      expect(await users.putIfUnchanged('ada', { age: 9 }, 0n)).toBe(false);
      const { modRevision } = (await users.getEntry('ada'))!;
      expect(await users.putIfUnchanged('ada', { age: 2 }, modRevision)).toBe(true);
      expect(await users.putIfUnchanged('ada', { age: 9 }, modRevision)).toBe(false);
      const entry = await users.getEntry('ada');
      expect(entry).toMatchObject({ value: { age: 2 }, createRevision: modRevision, version: 2n, lease: 0n });
      expect(JSON.parse(JSON.stringify(entry))).toMatchObject({ value: { age: 2 }, version: '2' });
    }),
  );

  test(
    'updates atomically, and keeps the lease of the key unless another is given',
    inTime(async () => {
      const counters = client.prefix('counters/', json<number>());
      const { id } = await client.leases.grantExpiring(60);
      expect(await counters.update('a', (count = 0) => count + 1, { lease: id })).toBe(1);
      const counts = await Promise.all([1, 2, 3].map(() => counters.update('a', async (count = 0) => count + 1)));
      expect(new Set(counts)).toEqual(new Set([2, 3, 4]));
      expect(await counters.update('a', () => undefined)).toBe(4);
      expect(await counters.getEntry('a')).toMatchObject({ value: 4, version: 4n, lease: id });
      await counters.update('a', (count) => count, { lease: 0n });
      expect((await counters.getEntry('a'))?.lease).toBe(0n);
    }),
  );
});

test(
  "a key that is read and written counts once towards etcd's limit of 128 comparisons",
  inTime(async () => {
    const keys = Array.from({ length: 65 }, (_, index) => `once/${index}`);
    const update = async (txn: SoftwareTransaction): Promise<void> => {
      await Promise.all(keys.map((key) => txn.get(key)));
      for (const key of keys) txn.put(key, 'v');
    };
    await client.runTransaction(update, { isolation: 'serializableSnapshot' });
    expect(Object.keys(await contents('once/'))).toHaveLength(keys.length);
  }),
);
