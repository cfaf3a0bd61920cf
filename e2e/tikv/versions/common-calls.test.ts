// @module-tag slow
import { tikvVersions } from '@tikv-client/embedded-tikv';
import { WriteConflictError } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { connectDying } from '../txn/dying-client.js';
import { failure, put, text, values } from '../txn/txn-setup.js';
import { onVersion } from './on-version.js';

const pessimistic = { mode: 'pessimistic' } as const;
const allProtocols = { txn: { asyncCommit: true, onePhaseCommit: true } };

async function increment(client: TikvClient, key: string): Promise<void> {
  await client.runTransaction(async (txn) => {
    txn.put(key, String(Number(text(await txn.getForUpdate(key)) ?? 0) + 1));
  }, pessimistic);
}

describe.each(tikvVersions)('calls that work on every version: TiKV %s', (version) => {
  test.each(['v1ttl', 'v2'] as const)(
    'raw keys under API %s',
    { tags: version.startsWith('8.5') ? ['quick'] : [] },
    (apiVersion) =>
      onVersion(
        version,
        async ({ setup, client: { raw } }) => {
          await raw.batchPut([
            { key: 'a1', value: '1' },
            { key: 'b1', value: '2' },
          ]);
          await raw.put('c1', '3', { ttlSeconds: 2 });
          expect(await raw.compareAndSwap('a1', { previous: '1', value: '4' })).toMatchObject({ swapped: true });
          const scan = async () =>
            (await raw.scan({ start: 'a', end: 'z' }, { limit: 10 })).map(({ value }) => text(value));
          expect(await scan()).toEqual(['4', '2', '3']);
          await setup.sleep(3000);
          await raw.deleteRange({ start: 'b', end: 'c' });
          expect(await scan()).toEqual(['4']);
        },
        { apiVersion, raw: { atomic: true } },
        { apiVersion },
      ),
  );

  test.each([
    ['two-phase commit', {}, {}],
    ['1PC and async commit', allProtocols, {}],
    ['API v2', { ...allProtocols, apiVersion: 'v2' }, { apiVersion: 'v2' }],
  ] as const)('optimistic transactions with %s', (_name, options, clusterOptions) =>
    onVersion(
      version,
      async ({ client, other }) => {
        await put(client, { a1: 'old' });
        const past = await other.snapshot();
        const loser = await other.begin();
        await put(client, { a1: 'new', b1: 'new', c1: 'new' });
        loser.put('b1', 'lost');
        expect(await failure(loser.commit())).toBeInstanceOf(WriteConflictError);
        expect(await values(other, 'a1', 'b1', 'c1')).toEqual(['new', 'new', 'new']);
        expect((await past.scan({ start: 'a', end: 'z' })).map(({ value }) => text(value))).toEqual(['old']);
      },
      options,
      clusterOptions,
    ),
  );

  test(
    'pessimistic increments of one key are not lost while its leader moves',
    { tags: version.startsWith('8.5') ? ['quick'] : [] },
    () =>
      onVersion(
        version,
        async ({ setup, client, other, cluster }) => {
          const moveLeaders = async (): Promise<void> => {
            for (const storeId of [2n, 3n, 1n]) {
              await setup.sleep(7);
              for (const { id } of cluster.regions()) cluster.transferLeader(id, storeId);
            }
          };
          const increments = Array.from({ length: 10 }, (_, at) => increment(at % 2 === 0 ? client : other, 'a1'));
          await Promise.all([moveLeaders(), ...increments]);
          expect(await values(client, 'a1')).toEqual(['10']);
        },
        allProtocols,
      ),
  );

  test('a deadlock fails one of its transactions', { tags: version.startsWith('8.5') ? ['quick'] : [] }, () =>
    onVersion(version, async ({ setup, client, other }) => {
      const [first, second] = [await client.begin(pessimistic), await other.begin(pessimistic)];
      await first.lockKeys(['a1']);
      await second.lockKeys(['b1']);
      const waiting = first.lockKeys(['b1']);
      await setup.sleep(20);
      expect((await failure(second.lockKeys(['a1']))).name).toBe('DeadlockError');
      await second.rollback();
      await waiting;
      await first.rollback();
    }),
  );

  test.each(['optimistic', 'pessimistic'] as const)(
    "%s writers get past a crashed client's pessimistic locks",
    (mode) =>
      onVersion(version, async ({ setup, client }) => {
        const dying = await connectDying(setup.sim, { txn: { managedLockTtlMs: 500 } });
        const dead = await dying.client.begin(pessimistic);
        await dead.lockKeys(['a1', 'b1', 'b2']);
        dying.diesAt('KvTxnHeartBeat');
        await setup.sleep(2000);
        await client.runTransaction(
          async (txn) => {
            if (mode === 'pessimistic') await txn.lockKeys(['b1', 'b2']);
            txn.put('b1', '1');
            txn.put('b2', '2');
          },
          { mode },
        );
        expect(await values(client, 'b1', 'b2')).toEqual(['1', '2']);
        expect(setup.requests('KVPessimisticRollback').length).toBeLessThan(10);
      }),
  );

  test("readers skip a crashed client's prewrites, and resolveLocks removes them", () =>
    onVersion(version, async ({ setup, client, other }) => {
      await put(client, { a1: 'old', b1: 'old' });
      const dead = await other.begin();
      dead.put('a1', 'new');
      dead.put('b1', 'new');
      await setup.dieAfterPrewrite(dead);
      expect(await values(client, 'a1', 'b1')).toEqual(['old', 'old']);
      await client.txn.resolveLocks({}, await client.pd.getTimestamp());
      expect(setup.locks()).toEqual([]);
    }));

  test('stale reads and follower reads return committed values', () =>
    onVersion(
      version,
      async ({ setup, client }) => {
        await put(client, { a1: 'old' });
        const written = await client.pd.getTimestamp();
        await setup.sleep(2000);
        await put(client, { a1: 'new' });
        expect(await client.minSafeTs()).toBeGreaterThan(written);
        const read = async (options: Parameters<TikvClient['snapshot']>[0]) =>
          text(await (await client.snapshot(options)).get('a1'));
        expect(await read({ staleRead: true, stalenessMs: 1000 })).toBe('old');
        expect(await read({ replicaRead: 'follower' })).toBe('new');
      },
      {},
      { safeTsIntervalMs: 200 },
    ));

  test('commits stay visible while PD is ahead of the clock after a leader change', () =>
    onVersion(
      version,
      async ({ setup, client, other, cluster }) => {
        cluster.transferPdLeader();
        expect(Number((await client.pd.getTimestamp()) >> 18n) - setup.sim.clock.now()).toBeGreaterThan(1000);
        for (const value of ['1', '2', '3']) {
          await setup.sleep(100);
          await (await other.snapshot({ stalenessMs: 1 })).get('a2');
          await put(client, { a1: value });
          expect(await values(other, 'a1')).toEqual([value]);
        }
      },
      allProtocols,
      { pds: 3 },
    ));

  test('regions are split, scattered and listed although PD learns of splits late', () =>
    onVersion(
      version,
      async ({ client }) => {
        await put(client, { b2: '1', b6: '2' });
        expect(await client.admin.splitRegions(['b3', 'b5'], { scatter: 'all' })).toHaveLength(2);
        const regions = await client.admin.regions({ start: 'b', end: 'c' });
        expect(regions.map(({ startKey }) => text(startKey))).toEqual(['b', 'b3', 'b5']);
        expect(await values(client, 'b2', 'b6')).toEqual(['1', '2']);
      },
      {},
      { splitReportDelayMs: 120 },
    ));

  test(
    'garbage collection stops at a service safe point, and older snapshots fail',
    { tags: version.startsWith('8.5') ? ['quick'] : [] },
    () =>
      onVersion(version, async ({ setup, client }) => {
        await put(client, { a1: 'first' });
        const first = await client.snapshot();
        await put(client, { a1: 'second' });
        const second = await client.snapshot();
        await put(client, { a1: 'third' });
        await client.pd.updateServiceGcSafePoint({
          serviceId: 'backup',
          safePoint: second.timestamp,
          ttlSeconds: 600n,
        });
        const { safePoint } = await client.txn.collectGarbage(client.pd, await client.pd.getTimestamp());
        expect(safePoint).toBe(second.timestamp);
        await setup.sleep(100_000);
        await client.admin.compact();
        expect(await failure(first.get('a1'))).toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
        expect(text(await second.get('a1'))).toBe('second');
        expect(setup.cluster.mvcc('a1').writes).toHaveLength(2);
      }),
  );
});
