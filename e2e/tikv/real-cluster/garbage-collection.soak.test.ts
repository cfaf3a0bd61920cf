import { PdError } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { describe, expect, it, onTestFinished } from 'vitest';
import { put, values } from '../txn/txn-setup.js';
import { clusterUnderTest, skipTest, until } from './cluster-under-test.js';

const embedded = { gcLifeTimeMs: Infinity };
const ownGc = { gc_management_type: 'keyspace_level' };

async function overwrite(client: TikvClient, key: string): Promise<void> {
  for (const value of ['1', '2', '3']) await put(client, { [key]: value });
}

async function versionsOf(client: TikvClient, key: string): Promise<number> {
  return (await client.txn.history(key)).versions.length;
}

async function hasBarriers({ pd }: TikvClient): Promise<boolean> {
  try {
    await pd.gcBarriers.list();
    return true;
  } catch (error) {
    if (error instanceof PdError && error.kind === 'unimplemented') return false;
    throw error;
  }
}

describe('garbage collection', () => {
  it('followed at once by compact frees old versions', async () => {
    const cluster = await clusterUnderTest({ embedded });
    const client = await cluster.connect();
    const key = cluster.key('k');
    await overwrite(client, key);
    await client.txn.collectGarbage(client.pd, await client.pd.getTimestamp());
    await client.admin.compact({ prefix: cluster.prefix });
    expect(await versionsOf(client, key)).toBe(1);
  });

  it('of the cluster frees old versions in every keyspace, after resolving their locks', async () => {
    const cluster = await clusterUnderTest({ apiVersion: 'v2', embedded });
    const own = await cluster.connect({ keyspace: await cluster.createKeyspace(ownGc) });
    const shared = await cluster.connect({ keyspace: await cluster.createKeyspace() });
    for (const client of [own, shared]) await overwrite(client, 'k');
    const holder = await shared.begin({ mode: 'pessimistic' });
    await holder.lockKeys(['locked']);
    const target = await own.pd.getTimestamp();

    await expect(shared.txn.collectGarbage(shared.pd, target)).rejects.toThrow(/admin\.collectGarbage/);
    const result = await own.admin.collectGarbage(target, { allKeyspaces: true });
    expect(result).toMatchObject({ safePoint: target, blockedBy: undefined });
    expect(await shared.txn.locks()).toEqual([]);
    await holder.rollback();
    for (const client of [own, shared]) {
      await client.admin.compact();
      expect([await versionsOf(client, 'k'), await values(client, 'k')]).toEqual([1, ['3']]);
    }
  });

  it('of the cluster stops at the barrier of a keyspace', async () => {
    const cluster = await clusterUnderTest({ apiVersion: 'v2', embedded });
    const client = await cluster.connect({ keyspace: await cluster.createKeyspace() });
    if (!(await hasBarriers(client))) skipTest('PD up to 8.5 has no GC barriers');
    const backup = await cluster.connect({ keyspace: await cluster.createKeyspace(ownGc) });
    const scope = { keyspaceId: backup.keyspace?.id };
    const timestamp = await backup.pd.getTimestamp();
    await backup.pd.gcBarriers.set({ id: 'backup', timestamp }, scope);
    onTestFinished(async () => void (await backup.pd.gcBarriers.remove('backup', scope)));
    const { safePoint, blockedBy } = await client.admin.collectGarbage(await client.pd.getTimestamp(), {
      allKeyspaces: true,
    });
    expect(safePoint).toBe(timestamp);
    expect(blockedBy).toMatch(/^keyspace 'case\w+': .*backup/);
  });

  it.each(['8.5', 'main'] as const)('lists holds of every scope and removes them (embedded: %s)', async (version) => {
    const cluster = await clusterUnderTest({ apiVersion: 'v2', embedded: { ...embedded, version } });
    const client = await cluster.connect({ keyspace: await cluster.createKeyspace(ownGc) });
    const { admin, pd } = await cluster.connect();
    const id = `backup@${client.keyspace?.id}`;
    const timestamp = await pd.getTimestamp();
    await client.admin.protectHistory({ id: 'backup', timestamp, ttlSeconds: 600n });
    const scopes = (await hasBarriers(client)) ? ['cluster', 'global', 'keyspace'] : ['cluster'];
    if (scopes.includes('global')) await pd.gcBarriers.set({ id, timestamp }, { everywhere: true });
    const listed = async () => (await admin.holds()).filter((hold) => hold.id === id);
    expect(await listed()).toMatchObject(scopes.map((scope) => ({ scope, timestamp, isPassed: false })));
    expect(await admin.removeHold(id)).toHaveLength(scopes.length);
    expect(await listed()).toEqual([]);
  });

  it('on PD up to 8.5 passes a hold if the collector ignores it, which the client notices', async () => {
    const client = await (await clusterUnderTest({ embedded: { ...embedded, version: '8.5' } })).connect();
    if (await hasBarriers(client)) skipTest('a PD with GC barriers enforces holds');
    const { admin, pd } = client;
    const protection = { id: 'export', timestamp: await pd.getTimestamp(), ttlSeconds: 600n };
    onTestFinished(() => admin.unprotectHistory('export'));
    await admin.protectHistory(protection);
    await admin.collectGarbage(await pd.getTimestamp());
    // The blocked collection has not raised PD's minimum, so the hold can be set again.
    await admin.unprotectHistory('export');
    await admin.protectHistory(protection);

    await pd.updateGcSafePoint(await pd.getTimestamp());
    const renewal = { serviceId: 'export', safePoint: protection.timestamp, ttlSeconds: 600n };
    expect(await pd.updateServiceGcSafePoint(renewal)).toBe(protection.timestamp);
    await expect(admin.protectHistory(protection)).rejects.toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
  });

  it.each([
    ['v1', undefined],
    ['v2', {}],
    ['v2', ownGc],
  ] as const)(
    "runs by itself under API %s with keyspace config %j, and waits for another client's snapshot",
    async (apiVersion, config) => {
      const cluster = await clusterUnderTest({ apiVersion, embedded });
      const keyspace = config && (await cluster.createKeyspace(config));
      const url = `tikv://${cluster.pdEndpoints.join(',')}${keyspace === undefined ? '' : `?keyspace=${keyspace}`}`;
      const [writer, reader] = [await cluster.connect({ pd: url }), await cluster.connect({ pd: url })];
      const key = cluster.key('k');
      await overwrite(writer, key);
      const snapshot = await reader.snapshot({ cache: false });
      await put(writer, { [key]: '4' });
      const written = await writer.pd.getTimestamp();

      const options = { retentionMs: 1000, intervalMs: 100, graceMs: 0, allKeyspaces: true };
      const ofReader = await reader.startGarbageCollector(options);
      const collectors = [ofReader, await writer.startGarbageCollector(options)];
      await until('a round stops at the snapshot', () =>
        collectors.some((collector) => {
          const result = collector.status().lastResult;
          return result?.safePoint === snapshot.timestamp && result.blockedBy?.includes(ofReader.status().id);
        }),
      ).catch((cause: unknown) => {
        const states = collectors.map((collector) => {
          const { id, state, lastResult, lastError } = collector.status();
          return [id, state, lastResult?.safePoint, lastResult?.blockedBy, lastError?.message].join(' ');
        });
        throw new Error(`no round stopped at ${snapshot.timestamp}: ${states.join('; ')}`, { cause });
      });
      await writer.admin.compact({ prefix: cluster.prefix });
      expect([await versionsOf(writer, key), String(Buffer.from((await snapshot.get(key)) ?? []))]).toEqual([2, '3']);

      snapshot.release();
      await until('the safe point passes the last write', async () => (await writer.pd.getGcSafePoint()) > written);
      expect(collectors.map((collector) => collector.status().lastError)).toEqual([undefined, undefined]);
      for (const collector of collectors) await collector.close();
      await writer.admin.compact({ prefix: cluster.prefix });
      expect(await versionsOf(writer, key)).toBe(1);
      expect(await writer.admin.findTidb()).toBeUndefined();
    },
  );

  it('cannot be given a safe point that PD has not reached', async () => {
    const { pd, admin } = await (await clusterUnderTest({ embedded })).connect();
    const before = await pd.getGcSafePoint();
    const future = (await pd.getTimestamp()) + (3_600_000n << 18n);
    for (const call of [
      () => pd.advanceTxnSafePoint(future),
      () => pd.updateGcSafePoint(future),
      () => pd.updateServiceGcSafePoint({ serviceId: 'gc_worker', safePoint: future, ttlSeconds: 2n ** 63n - 1n }),
      () => admin.collectGarbage(future),
    ]) {
      await expect(call()).rejects.toMatchObject({ code: 'FUTURE_TIMESTAMP' });
    }
    expect(await pd.getGcSafePoint()).toBe(before);
  });
});
