import { tikvVersions } from '@tikv-client/embedded-tikv';
import type { TikvVersion } from '@tikv-client/embedded-tikv';
import { kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { failure, put, text, values } from '../txn/txn-setup.js';
import type { Started } from '../txn/txn-setup.js';
import { isSince, onVersion } from './on-version.js';

const pessimistic = { mode: 'pessimistic' } as const;
const unimplemented = { name: 'PdError', kind: 'unimplemented' };

/** A feature without a fallback. `use` asserts that it works; before `since` it must reject with `error`. */
interface Feature {
  readonly name: string;
  readonly since: TikvVersion;
  readonly error: object;
  use(started: Started): Promise<void>;
}

const features: readonly Feature[] = [
  {
    name: 'resource groups',
    since: '7.1',
    error: unimplemented,
    async use({ client: { pd } }) {
      expect((await pd.resourceGroups.list()).map(({ name }) => name)).toEqual(['default']);
      expect(await pd.resourceGroups.get('none')).toBeUndefined();
    },
  },
  {
    name: 'resource control',
    since: '7.1',
    error: unimplemented,
    async use({ setup }) {
      const client = await setup.connect('metered', { resourceControl: true, resourceGroup: 'default' });
      await put(client, { a1: '1' });
      expect(await values(client, 'a1')).toEqual(['1']);
    },
  },
  {
    name: 'listing keyspaces',
    since: '7.5',
    error: unimplemented,
    async use({ client }) {
      expect(await client.pd.keyspaces.list()).toMatchObject([{ name: 'DEFAULT' }]);
    },
  },
  {
    name: 'pipelined transactions',
    since: '8.1',
    error: { name: 'InvalidArgumentError', message: expect.stringContaining('pipelined transactions') },
    async use({ client }) {
      const txn = await client.beginPipelined({ flushKeys: 1, flushBytes: 1 });
      for (const key of ['a1', 'b1', 'c1']) await txn.put(key, key);
      await txn.commit();
      expect(await values(client, 'a1', 'b1', 'c1')).toEqual(['a1', 'b1', 'c1']);
    },
  },
  {
    name: 'shared locks',
    since: '8.5',
    error: { name: 'InvalidArgumentError', message: expect.stringContaining('shared locks') },
    async use({ client, other }) {
      await using first = await client.begin(pessimistic);
      await using second = await other.begin(pessimistic);
      await first.lockKeys(['a1']);
      await second.lockKeys(['a2']);
      await first.lockKeys(['b1'], { shared: true });
      await second.lockKeys(['b1'], { shared: true, noWait: true });
    },
  },
  {
    name: 'commit timestamps in reads',
    since: '8.5',
    error: { name: 'ServerError' },
    async use({ client }) {
      const txn = await client.begin();
      txn.put('a1', '1');
      const { commitTs } = await txn.commit();
      expect(await (await client.snapshot()).getWithCommitTs('a1')).toMatchObject({ commitTs });
    },
  },
  {
    name: 'GC barriers',
    since: 'main',
    error: unimplemented,
    async use({ client: { pd } }) {
      expect(await pd.gcBarriers.list()).toEqual([]);
    },
  },
  {
    name: 'loading a keyspace by id',
    since: '7.5',
    error: unimplemented,
    async use({ client }) {
      expect(await client.pd.keyspaces.byId(1)).toBeUndefined();
    },
  },
];

describe.each(tikvVersions)('newer features: TiKV %s', (version) => {
  test.each(features.filter(({ since }) => isSince(version, since)))('supports $name', (feature) =>
    onVersion(version, (started) => feature.use(started)),
  );

  test.each(features.filter(({ since }) => !isSince(version, since)))('rejects $name at once', (feature) =>
    onVersion(version, async (started) => {
      const { error, tookMs } = await started.setup.sim.outcome(() => feature.use(started));
      expect(error).toMatchObject(feature.error);
      expect(tookMs).toBeLessThan(100);
    }),
  );

  test('a waiter gets the newest value, with a fair lock only after 7.1', () =>
    onVersion(version, async ({ setup, client, other }) => {
      const holder = await other.begin(pessimistic);
      await holder.lockKeys(['a1']);
      await using waiter = await client.begin(pessimistic);
      const read = waiter.getForUpdate('a1');
      await setup.sleep(20);
      holder.put('a1', 'new');
      await holder.commit();
      expect(text(await read)).toBe('new');
      const isFair = setup
        .requests<kvrpcpb.PessimisticLockRequest>('KvPessimisticLock')
        .some(({ wakeUpMode }) => wakeUpMode === kvrpcpb.PessimisticLockWakeUpMode.WakeUpModeForceLock);
      expect(isFair).toBe(isSince(version, '7.5'));
    }));

  test("a dead transaction's locks are rolled back, region-wide only after 7.5", () =>
    onVersion(version, async ({ setup, client, other }) => {
      const dead = await other.begin(pessimistic);
      for (const key of ['a1', 'a2', 'a3']) await dead.lockKeys([key]);
      setup.hold = ({ command }) => (command.name === 'KvTxnHeartBeat' ? new Promise(() => {}) : undefined);
      await setup.sleep(11_000);
      await using txn = await client.begin(pessimistic);
      await txn.lockKeys(['a2']);
      const rollbacks = setup.requests<kvrpcpb.PessimisticRollbackRequest>('KVPessimisticRollback');
      expect(rollbacks.map(({ keys }) => keys.length)).toEqual(isSince(version, '8.1') ? [1, 0] : [1]);
      await txn.lockKeys(['a3']);
    }));

  test('an update is not lost when an in-memory lock is lost with its store', () =>
    onVersion(version, async ({ client, other, cluster }) => {
      const txn = await client.begin(pessimistic);
      await txn.getForUpdate('a1');
      await Promise.all(cluster.stores.map(({ id }) => cluster.restartStore(id)));
      await put(other, { a1: 'other' });
      txn.put('a1', 'based on a stale read');
      await failure(txn.commit());
      expect(await values(other, 'a1')).toEqual(['other']);
    }));

  test('PD calls that older versions lack fall back', () =>
    onVersion(
      version,
      async ({ client: { pd } }) => {
        const before = await pd.getTimestamp();
        expect(await pd.getMinTimestamp()).toBeGreaterThan(before);
        const everything = { startKey: new Uint8Array(0), endKey: new Uint8Array(0) };
        expect(await pd.batchScanRegions([everything], 10)).toHaveLength(4);
        expect(await pd.advanceTxnSafePoint(before)).toMatchObject({ newTxnSafePoint: before });
      },
      {},
      { pds: 3 },
    ));
});
