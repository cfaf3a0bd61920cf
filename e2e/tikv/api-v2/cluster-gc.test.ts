import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { put, values } from '../txn/txn-setup.js';
import { connectV2, keyspaceApi, startV2 } from './keyspaces.js';

async function withOwnSafePoints(...names: string[]): Promise<TikvClient[]> {
  const cluster = await startV2();
  const config = { gc_management_type: 'keyspace_level' };
  for (const name of names) await keyspaceApi(cluster.pdEndpoints[0], 'POST', '', { name, config });
  return Promise.all(names.map((name) => connectV2(cluster, name)));
}

describe('admin.collectGarbage', () => {
  test('stops at a protected change feed in a keyspace with its own safe point', async () => {
    const [client] = (await withOwnSafePoints('only')) as [TikvClient];
    const scope = { keyspaceId: client.keyspace?.id };
    const feed = await client.txn.watch({}, { protect: { id: 'copy' } });
    await feed.close();
    const target = await client.pd.getTimestamp();
    expect(await client.admin.collectGarbage(target)).toMatchObject({ safePoint: feed.timestamp });
    expect(await client.pd.getGcState(scope.keyspaceId)).toMatchObject({ txnSafePoint: feed.timestamp });
    await feed.unprotect();
    expect(await client.pd.gcBarriers.list(scope)).toEqual([]);
    expect(await client.admin.collectGarbage(target)).toMatchObject({ safePoint: target });
  });

  test('does not pass another keyspace with its own safe point, until that one has collected too', async () => {
    const [one, two] = (await withOwnSafePoints('one', 'two')) as [TikvClient, TikvClient];
    const older = await two.snapshot();
    const target = await one.pd.getTimestamp();
    const blocked = await one.admin.collectGarbage(target);
    expect(blocked).toMatchObject({ safePoint: 0n, blockedBy: expect.stringMatching(/^keyspace 'two'/) as string });
    expect(await two.pd.getGcState(two.keyspace?.id)).toMatchObject({ txnSafePoint: 0n });
    expect(await older.get('k')).toBeUndefined();
    expect(await two.admin.collectGarbage(target)).toMatchObject({ safePoint: target, blockedBy: undefined });
    // A lower target changes nothing.
    expect(await two.admin.collectGarbage(target - 1n)).toMatchObject({ safePoint: target });
  });

  test("advances the cluster's safe point, which a keyspace-level collection only reports", async () => {
    const [client] = (await withOwnSafePoints('only')) as [TikvClient];
    const target = await client.pd.getTimestamp();
    const own = () => client.txn.collectGarbage(client.pd, target);
    expect(await own()).toMatchObject({ safePoint: target, clusterSafePoint: 0n });
    await client.admin.collectGarbage(target);
    expect(await own()).toMatchObject({ safePoint: target, clusterSafePoint: target });
  });

  test('on version 8.5 does not pass a keyspace that manages its own collection and has not run one', async () => {
    const cluster = await startV2({ version: '8.5', stores: 1 });
    const config = { gc_management_type: 'keyspace_level_gc' };
    await keyspaceApi(cluster.pdEndpoints[0], 'POST', '', { name: 'own', config });
    const { admin, pd } = await connectV2(cluster, 'DEFAULT');
    const target = await pd.getTimestamp();
    const blockedBy = expect.stringMatching(/^keyspace 'own'/) as string;
    expect(await admin.collectGarbage(target)).toMatchObject({ safePoint: 0n, blockedBy });
    expect(await admin.collectGarbage(target, { allKeyspaces: true })).toMatchObject({ safePoint: target });
  });

  test.each(['6.5', '8.5'] as const)('frees space and stops at a service safe point on version %s', async (version) => {
    const cluster = await startV2({ version, stores: 1 });
    const client = await connectV2(cluster, 'DEFAULT');
    for (const value of ['1', '2']) await put(client, { k: value });
    const safePoint = await client.pd.getTimestamp();
    await client.pd.updateServiceGcSafePoint({ serviceId: 'backup', safePoint, ttlSeconds: 600n });
    await put(client, { k: '3' });
    const result = await client.admin.collectGarbage(await client.pd.getTimestamp());
    expect(result).toMatchObject({ safePoint, blockedBy: expect.stringContaining('backup') as string });
    await client.admin.compact();
    expect((await client.txn.history('k')).versions).toHaveLength(2);
    expect(await values(client, 'k')).toEqual(['3']);
    const later = await connectV2(cluster, 'DEFAULT');
    await expect(later.snapshot({ timestamp: safePoint - 1n })).rejects.toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
  });
});
