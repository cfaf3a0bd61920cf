import { expect, it } from 'vitest';
import { decodeLogRow } from '../../../packages/etcd-tikv/src/format/log-row.js';
import { until } from '../../tikv/real-cluster/cluster-under-test.js';
import { StoreUnderTest } from './store-under-test.js';
import type { StoreKind } from './store-under-test.js';
import { pairsAt, WrittenHistory } from './written-history.js';

const kinds: readonly StoreKind[] = [
  { apiVersion: 'v1', regions: 'one' },
  { apiVersion: 'v2', regions: 'many' },
  { apiVersion: 'v2', regions: 'one', keyspace: { gc_management_type: 'keyspace_level' } },
];

it.each(kinds)(
  'garbage collection stops at the GC barrier, and an etcd compaction advances the barrier: %j',
  async (kind) => {
    const store = await StoreUnderTest.create(kind);
    const { layout, tikv } = store;
    const { etcd } = await store.start();
    const history = new WrittenHistory();
    const collect = async (): Promise<bigint> => {
      const { safePoint, blockedBy } = await tikv.admin.collectGarbage(await tikv.pd.getTimestamp(), {
        allKeyspaces: true,
      });
      expect(blockedBy).toBeDefined();
      await tikv.admin.compact({ prefix: layout.prefix });
      return safePoint;
    };
    const readLog = async (): Promise<ReturnType<typeof decodeLogRow>[]> => {
      using snapshot = await tikv.snapshot();
      return (await snapshot.scan({ prefix: layout.log.keyOf('') })).map(({ value }) => decodeLogRow(value));
    };
    const expectHistoryFrom = async (oldest: number): Promise<void> => {
      const { etcd: cold } = await store.start();
      for (let at = oldest; at <= history.revision; at += 1) expect(await pairsAt(cold, at)).toEqual(history.at(at));
    };
    const versionsOfKey = async (): Promise<number> => (await tikv.txn.history(layout.keys.keyOf('a'))).versions.length;

    await history.write(etcd, 6);
    const log = await readLog();
    const versions = await versionsOfKey();
    expect(await collect()).toBeLessThanOrEqual(log[0]!.baseTs);
    await expectHistoryFrom(1);

    // The compaction falls inside a batch, so a read at it needs the snapshot from before that batch.
    const { baseTs, baseRevision } = log.findLast(({ changes }) => changes.length > 1)!;
    await etcd.compact(BigInt(baseRevision + 1));
    // The log is trimmed after the barrier has moved.
    await until('the log is trimmed', async () => (await readLog())[0]!.baseTs === baseTs);
    expect(await collect()).toBe(baseTs);
    expect(await versionsOfKey()).toBeLessThan(versions);
    await expectHistoryFrom(baseRevision + 1);
    await expect(pairsAt(etcd, baseRevision)).rejects.toMatchObject({ kind: 'compacted' });
  },
);

it.each(kinds)('a sequencer compacts history that was collected without a barrier: %j', async (kind) => {
  const store = await StoreUnderTest.create(kind);
  const { layout, tikv } = store;
  const first = await store.start();
  const history = new WrittenHistory();
  await history.write(first.etcd, 3);
  await first.frontEnd.close();
  await tikv.admin.unprotectHistory(`etcd-tikv-${layout.name}`);
  const target = await tikv.pd.getTimestamp();
  expect(await tikv.admin.collectGarbage(target, { allKeyspaces: true })).toMatchObject({ safePoint: target });
  await tikv.admin.compact({ prefix: layout.prefix });

  const { etcd } = await store.start();
  expect(await pairsAt(etcd)).toEqual(history.at(history.revision));
  await expect(pairsAt(etcd, history.revision - 1)).rejects.toMatchObject({ kind: 'compacted' });
  await history.write(etcd, 1);
  expect(await pairsAt(etcd)).toEqual(history.at(history.revision));
});
