import { FutureTimestampError, TooLargeError, json, tuple } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';
import { ForeignTxn } from '../txn/foreign-txn.js';
import { failure, put, withTxn } from '../txn/txn-setup.js';
import { describeChange } from './follower.js';
import { Mirror } from './mirror.js';

const range = { start: 'a', end: 'd' };
const small = { bufferBytes: 64 * 1024 };
const large = 'x'.repeat(40_000);
const crash = new Error('crash');

/** Collects garbage as far as the holds allow, and returns the safe point. */
async function collect(client: TikvClient): Promise<bigint> {
  await client.admin.collectGarbage(await client.pd.getTimestamp());
  return client.pd.getGcSafePoint();
}

/** Writes enough for a copy of two pages. */
async function fill(client: TikvClient): Promise<void> {
  await put(client, { a1: 'x'.repeat(1_100_000), b1: '1', c1: '1' });
}

describe('follow', () => {
  test('copies a range, follows it, and resumes without another copy', () =>
    withTxn(
      async ({ client, other }) => {
        const mirror = new Mirror(range);
        await put(other, { a: '1', b: '', c: '1', d: 'outside' });
        await mirror.sync(client, {}, () => put(other, { a: '', b: '2' }));
        await other.runTransaction(async (txn) => txn.delete('c'));
        await mirror.sync(client);
        expect([Object.fromEntries(mirror.copy), mirror.copyReasons]).toEqual([{ a: '', b: '2' }, ['start']]);
        expect(client.debugSnapshot().feeds).toEqual([]);
      },
      { txn: { allowEmptyValues: true } },
    ));

  test.each(['deleteRange', 'unsafeDestroyRange'] as const)(
    'keeps the keys that %s removed until it copies again',
    (call) =>
      withTxn(async ({ client, other, setup }) => {
        const mirror = new Mirror(range);
        await put(other, { a: '1', b: '1' });
        await mirror.sync(client);
        await (call === 'deleteRange' ? other.txn.deleteRange(range) : other.admin.unsafeDestroyRange(range));
        await put(other, { c: '1' });
        // `mirror.sync` would fail here, because it compares the copy with a snapshot.
        const [deletedAt, stop, keys] = [await other.pd.getTimestamp(), new AbortController(), [...mirror.copy.keys()]];
        await failure(
          client.txn.follow(range, {
            after: mirror.position,
            clear: () => keys.splice(0),
            apply: ({ changes }) => keys.push(...changes.map(describeChange)),
            save: () => undefined,
            onSynced: (timestamp) => timestamp > deletedAt && stop.abort(),
            signal: stop.signal,
          }),
        );
        expect([stop.signal.aborted, keys, setup.warnings]).toEqual([true, ['a', 'b', 'c=1'], []]);
        await mirror.sync(client, { after: undefined });
        expect([...mirror.copy.keys()]).toEqual(['c']);
      }),
  );

  test('starts after a bare timestamp without a copy', () =>
    withTxn(async ({ client, other }) => {
      const [mirror, after] = [new Mirror(range), await other.pd.getTimestamp()];
      await put(other, { a: '1' });
      await mirror.sync(client, { after });
      expect([mirror.copy.size, mirror.copyReasons]).toEqual([1, []]);
    }));

  test('copies again when garbage collection has passed its position', () =>
    withTxn(async ({ client, other }) => {
      const mirror = new Mirror(range);
      await put(other, { a: '1', b: '1' });
      await mirror.sync(client);
      await other.runTransaction(async (txn) => txn.delete('a'));
      await collect(other);
      await mirror.sync(client);
      expect([[...mirror.copy.keys()], mirror.copyReasons]).toEqual([['b'], ['start', 'historyLost']]);
    }));

  test('copies once more for a transaction that exceeds its buffer, however long that stays open', () =>
    withTxn(async ({ client, other, setup }) => {
      const mirror = new Mirror(range);
      await mirror.sync(client, small, async () => {
        const txn = await ForeignTxn.begin(setup, other, 'a1');
        await txn.prewrite({ a1: large, a2: large }, { lockTtl: 60_000n });
        await setup.sleep(20_000);
        await txn.commit(['a1', 'a2'], await other.pd.getTimestamp());
      });
      expect([mirror.copy.size, mirror.copyReasons]).toEqual([2, ['start', 'commitTooLarge']]);
    }));

  // The steps of the second copy: save, clear, two pages, save.
  test.each([1, 2, 3, 4])('starts a copy over after a crash in its step %d', (crashAt) =>
    withTxn(async ({ client, other }) => {
      const mirror = new Mirror(range);
      await fill(other);
      await mirror.sync(client);
      await put(other, { a2: large, a3: large });
      let steps = 0;
      mirror.afterStep = () => {
        steps += 1;
        if (steps === crashAt) throw crash;
      };
      expect(await failure(mirror.follow(client, small))).toBe(crash);
      // With the default buffer, resuming from the old position would succeed. The copy must restart anyway.
      await mirror.sync(client);
      expect([mirror.copy.size, mirror.copyReasons.at(-1)]).toEqual([5, 'interruptedCopy']);
    }),
  );

  test('does not call onSynced while it replays changes that were applied but whose position was not saved', () =>
    withTxn(async ({ client, other }) => {
      const mirror = new Mirror(range);
      await mirror.sync(client);
      for (const key of ['a', 'b', 'c']) await put(other, { [key]: large });
      mirror.afterStep = () => (mirror.copy.size === 3 ? Promise.reject(crash) : undefined);
      expect(await failure(mirror.follow(client))).toBe(crash);
      mirror.afterStep = undefined;
      // This buffer delivers one commit at a time.
      await mirror.sync(client, small);
      expect(mirror.copyReasons).toEqual(['start']);
    }));

  test('protects a slow copy, and removes its temporary hold', () =>
    withTxn(async ({ client, other, setup }) => {
      const mirror = new Mirror(range);
      await fill(other);
      const before = await other.pd.getTimestamp();
      mirror.afterStep = async (step) => {
        if (step !== 'clear') return;
        await put(other, { c1: '2' });
        await setup.sleep(15_000);
        await collect(other);
      };
      await mirror.sync(client);
      expect(mirror.copyReasons).toEqual(['start']);
      const now = await other.pd.getTimestamp();
      expect([(await other.pd.getGcSafePoint()) > before, (await collect(other)) > now]).toEqual([true, true]);
    }));

  test('fails if a collector that ignores holds overtakes every copy', () =>
    withTxn(
      async ({ client, other }) => {
        const mirror = new Mirror(range);
        await put(other, { a: '1' });
        mirror.afterStep = async (step) =>
          step === 'apply' && other.pd.updateGcSafePoint(await other.pd.getTimestamp());
        const onSynced = (): never => expect.unreachable('an overtaken copy may be incomplete');
        expect(await failure(mirror.follow(client, { onSynced }))).toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
        expect([mirror.copyReasons.length, mirror.position]).toEqual([3, expect.stringContaining('copying')]);
      },
      {},
      { version: '8.5' },
    ));

  test('counts only consecutive copies that were overtaken', () =>
    withTxn(
      async ({ client, other }) => {
        const mirror = new Mirror(range);
        await put(other, { a: '1' });
        const isOvertaken = (): boolean => [1, 2, 4].includes(mirror.copyReasons.length);
        mirror.afterStep = async (step) =>
          step === 'apply' && isOvertaken() && other.pd.updateGcSafePoint(await other.pd.getTimestamp());
        await mirror.sync(client, small, () => put(other, { a1: large, a2: large }));
        expect(mirror.copyReasons).toHaveLength(5);
      },
      {},
      { version: '8.5' },
    ));

  test('keeps its protection at the last saved position', () =>
    withTxn(async ({ client, other, setup }) => {
      const [mirror, protect] = [new Mirror(range), { id: 'mirror' }];
      await mirror.sync(client, { protect });
      await put(other, { a: '1' });
      const save = async (): Promise<never> => setup.sleep(15_000).then(() => Promise.reject(crash));
      expect(await failure(mirror.follow(client, { protect, save }))).toBe(crash);
      const saved = await client.txn.watch(range, { after: mirror.position });
      await saved.close();
      expect(await collect(other)).toBe(saved.timestamp);
      await mirror.sync(client, { protect });
      expect(mirror.copyReasons).toEqual(['start']);
    }));

  test('leaves its protection in place if it is given a timestamp in the future', () =>
    withTxn(async ({ client }) => {
      const [mirror, protect] = [new Mirror(range), { id: 'mirror' }];
      await mirror.sync(client, { protect });
      const held = async (): Promise<bigint[]> => (await client.admin.holds()).map(({ timestamp }) => timestamp);
      const before = await held();
      const after = 2n * (await client.pd.getTimestamp());
      expect(await failure(mirror.follow(client, { protect, after }))).toBeInstanceOf(FutureTimestampError);
      expect([before.length, await held()]).toEqual([1, before]);
    }));

  test('waits out an outage of PD at its start, and one of the stores in the middle of a copy', () =>
    withTxn(
      async ({ client, other, cluster, setup }) => {
        const mirror = new Mirror(range);
        await fill(other);
        const applied: string[] = [];
        // The copy stops at the second region.
        setup.hold = ({ command }) => {
          if (command.name !== 'KvScan' || setup.requests('KvScan').length !== 2) return undefined;
          setup.sim.clock.setTimer(25_000, () => void cluster.startStore(1n));
          return cluster.stopStore(1n);
        };
        mirror.afterStep = (step) => step === 'apply' && applied.push([...mirror.copy.keys()].join());
        cluster.setPdLeaderless(true);
        setup.sim.clock.setTimer(15_000, () => cluster.setPdLeaderless(false));
        await mirror.sync(client);
        expect([applied, mirror.copyReasons]).toEqual([['a1', 'a1,b1,c1'], ['start']]);
        expect(setup.warnings).toContain('change feed consumer waits for the cluster');
      },
      {},
      { stores: 1 },
    ));

  test("rejects with a callback's error, even a TooLargeError, which otherwise triggers a new copy", () =>
    withTxn(async ({ client }) => {
      const own = new TooLargeError({ what: 'transaction', size: 2, limit: 1 });
      expect(await failure(new Mirror(range).follow(client, { clear: () => Promise.reject(own) }))).toBe(own);
    }));

  test.each([0, 3, 5000])('rejects with ClosedError if the client closes after %d ms', (ms) =>
    withTxn(async ({ client, setup }) => {
      setup.sim.clock.setTimer(ms, () => void client.close());
      const error = await failure(client.txn.follow(range, { clear: () => undefined, apply: () => undefined }));
      expect([error.code, setup.warnings]).toEqual(['CLOSED', []]);
    }),
  );

  test('rejects the position of another cluster before it touches the copy, and so does watch', async () => {
    const mirror = new Mirror(range);
    const [old, fresh] = [await Simulated.start({ clusterId: 1n }), await Simulated.start({ clusterId: 2n })];
    await old.run(mirror.sync(await old.client()));
    const client = await fresh.client();
    mirror.afterStep = () => expect.unreachable('no callback may run');
    for (const start of [() => mirror.follow(client), () => client.txn.watch(range, { after: mirror.position })]) {
      const error = await fresh.run(failure(start()));
      expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', field: 'options.after' });
      expect(error.message).toContain('cluster 2, but it is from cluster 1');
    }
  });

  test('decodes a typed prefix, and can deliver decode errors from both the copy and the feed', () =>
    withTxn(async ({ client, other }) => {
      const codec = { key: tuple('integer'), value: json<{ total: number }>() };
      await other.runTransaction(async (txn) => {
        txn.prefix('bills/', codec).put([1], { total: 5 });
        txn.prefix('bills/', { key: codec.key }).put([2], Buffer.from('{'));
      });
      const seen: unknown[] = [];
      const bills = { prefix: 'bills/', codec };
      const clear = (): void => void seen.splice(0);
      const strict = client.txn.follow(bills, { clear, apply: ({ changes }) => seen.push(changes[0]?.value?.total) });
      expect([(await failure(strict)).name, seen]).toEqual(['DecodeError', []]);
      const lenient = client.txn.follow(bills, {
        decodeErrors: 'deliver',
        clear,
        apply: async ({ changes }) => {
          for (const change of changes) {
            seen.push([change.key?.[0], change.type === 'error' ? change.error.name : change.value?.total]);
          }
          if (seen.length > 2) throw crash;
          await other.runTransaction(async (txn) =>
            txn.prefix('bills/', { key: codec.key }).put([3], Buffer.from('}')),
          );
        },
      });
      expect(await failure(lenient)).toBe(crash);
      expect(seen).toEqual([
        [1, 5],
        [2, 'DecodeError'],
        [3, 'DecodeError'],
      ]);
    }));
});
