import { resource_manager } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { clusterUnderTest, until } from './cluster-under-test.js';

const needs = ['resource groups'] as const;

/** Unique on a cluster that tests share, and within PD's limit of 32 bytes. */
function groupName({ prefix }: { readonly prefix: string }): string {
  return `g${prefix.replaceAll(/[^a-z0-9]/gi, '').slice(-24)}`;
}

describe('resource groups', () => {
  test('the first group of a keyspace can be created and used', async () => {
    const cluster = await clusterUnderTest({ apiVersion: 'v2', needs });
    const name = groupName(cluster);
    const keyspace = await cluster.createKeyspace();
    const client = await cluster.connect({ keyspace, resourceGroup: name, resourceControl: true });
    const groups = client.pd.resourceGroups;
    const scope = { keyspaceId: client.keyspace?.id };
    expect(await groups.get(name, scope)).toBeUndefined();
    await expect(groups.remove(name, scope)).rejects.toMatchObject({ kind: 'entryNotFound' });
    await groups.put({ name, unitsPerSecond: 2000 }, scope);
    expect(await groups.get(name, scope)).toMatchObject({ name, unitsPerSecond: 2000 });
    await client.raw.put('k', 'v');
    expect(client.debugSnapshot().resourceGroups?.[name]?.writeUnits).toBeGreaterThan(
      cluster.release.has('batch costs in request units') ? 1.7 : 1,
    );
  });

  test('a missing group is reported, and PD has unit costs', async () => {
    const cluster = await clusterUnderTest({ needs });
    const name = groupName(cluster);
    const client = await cluster.connect({ resourceGroup: name, resourceControl: true });
    await expect((await client.snapshot()).get(cluster.key('a'))).rejects.toMatchObject({ kind: 'entryNotFound' });
    const read = cluster.release.has('batch costs in request units') ? 1 / 8 : 1 / 4;
    expect(await client.pd.resourceGroups.unitCosts()).toMatchObject({ read, write: 1, writeByte: 1 / 1024 });
  });

  test('a report of consumption that would crash PD is rejected', async () => {
    const { pd } = await (await clusterUnderTest({ needs })).connect();
    const acquire = (used: Partial<resource_manager.Consumption>, units = 1) =>
      pd.resourceGroups.acquireTokens(
        [{ group: 'default', units, used: resource_manager.Consumption.fromPartial(used) }],
        { clientId: 1n, periodMs: 5000 },
      );
    const rejected = (field: string) => ({ code: 'INVALID_ARGUMENT', field: `requests[0].${field}` });
    await expect(acquire({ totalCpuTimeMs: 1, sqlLayerCpuTimeMs: 2 })).rejects.toMatchObject(
      rejected('used.sqlLayerCpuTimeMs'),
    );
    await expect(acquire({ kvReadRpcCount: -1 })).rejects.toMatchObject(rejected('used.kvReadRpcCount'));
    await expect(acquire({}, NaN)).rejects.toMatchObject(rejected('units'));
    expect(await acquire({ totalCpuTimeMs: 2, sqlLayerCpuTimeMs: 2 })).toMatchObject([{ group: 'default' }]);
  });

  test('commits behind a backlog of several seconds all succeed', async () => {
    const cluster = await clusterUnderTest({ needs });
    const name = groupName(cluster);
    const other = await cluster.connect();
    await other.pd.resourceGroups.put({ name, unitsPerSecond: 50 });
    const options = { resourceGroup: name, resourceControl: true, timeoutMs: 50_000 };
    const client = await cluster.connect(options);
    let written = 0;
    const commit = async (): Promise<void> => {
      const txn = await client.begin();
      txn.put(cluster.key(`row/${(written += 1)}`), 'x');
      await txn.commit();
    };
    await commit();
    const state = { done: false };
    const count = Math.ceil(250 / (client.debugSnapshot().resourceGroups?.[name]?.writeUnits ?? 1));
    const commits = Promise.all(Array.from({ length: count }, commit)).finally(() => (state.done = true));
    // Reads keep the store's `max_ts` current.
    const reads = until('the commits are done', async () => {
      await (await other.snapshot()).get(cluster.key('elsewhere'));
      return state.done;
    });
    await Promise.all([commits, reads]);
    // The commit mode and the length of the waits depend on the machine's speed, so only tests on a simulated clock assert them.
    const keys = Array.from({ length: written }, (_, i) => cluster.key(`row/${i + 1}`));
    expect(await (await other.snapshot()).batchGet(keys)).not.toContain(undefined);
    expect(client.debugSnapshot().resourceGroups?.[name]?.waitedMs).toBeGreaterThan(0);
  });
});
