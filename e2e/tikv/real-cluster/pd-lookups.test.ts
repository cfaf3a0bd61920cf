import { encodeBytes } from '@tikv-client/codec';
import { describe, expect, it } from 'vitest';
import { keyspaceApi } from '../api-v2/keyspaces.js';
import { clusterUnderTest, until } from './cluster-under-test.js';

const complete = { containAllKeyRange: true };
const noKey = new Uint8Array(0);

describe('batchScanRegions', () => {
  it('lists each region once up to the limit, and rejects ranges that are out of order', async () => {
    const cluster = await clusterUnderTest();
    const client = await cluster.connect();
    await cluster.split(client, ...['a', 'c', 'e', 'g', 'i'].map((name) => cluster.key(name)));
    const boundary = (name: string) => encodeBytes(Buffer.from(cluster.key(name)));
    /** Each range is two letters, its start and its end. Resolves to the letters at which the regions start. */
    const scan = async (ranges: readonly string[], limit: number): Promise<string> => {
      const keys = ranges.map(([start = '', end = '']) => ({ startKey: boundary(start), endKey: boundary(end) }));
      const regions = await client.pd.batchScanRegions(keys, limit, complete);
      const starts = regions.map(({ meta }) => Buffer.from(meta.startKey));
      return starts.map((key) => ['a', 'c', 'e', 'g'].find((name) => key.equals(boundary(name))) ?? '?').join('');
    };
    expect(await scan([], 0)).toBe('');
    expect(await scan(['ab', 'bd', 'gh'], 0)).toBe('acg');
    expect(await scan(['ad', 'dd', 'dh'], -1)).toBe('aceg');
    expect(await scan(['aa', 'bb', 'bh'], 3)).toBe('ace');
    await expect(scan(['ad', 'cf'], 0)).rejects.toThrow('ranges overlapped');
    await expect(scan(['ef', 'ab'], 0)).rejects.toThrow('ranges overlapped');
    await expect(scan(['fe'], 0)).rejects.toThrow('start key > end key');
  });

  it('with containAllKeyRange never returns a gap during a split', async () => {
    const cluster = await clusterUnderTest({ embedded: { splitReportDelayMs: 100 } });
    const client = await cluster.connect();
    const state = { isSplit: false };
    const split = cluster.split(client, cluster.key('m')).finally(() => (state.isSplit = true));
    const scans = until('the split is reported', async () => {
      const regions = await client.pd
        .batchScanRegions([{ startKey: noKey, endKey: noKey }], 0, complete)
        .catch((error: unknown) => {
          expect(error).toMatchObject({ kind: 'regionsNotContainAllKeyRange' });
          return undefined;
        });
      if (regions === undefined) return false;
      const starts = regions.map(({ meta }) => meta.startKey);
      expect([...starts, noKey]).toEqual([noKey, ...regions.map(({ meta }) => meta.endKey)]);
      return state.isSplit;
    });
    await Promise.all([split, scans]);
  });
});

describe('keyspaces.byId', () => {
  it('finds the default keyspace, and another id is unknown or needs a newer PD', async () => {
    const cluster = await clusterUnderTest({ apiVersion: 'v2' });
    const { keyspaces } = (await cluster.connect()).pd;
    expect(await keyspaces.byId(0)).toMatchObject({ id: 0, name: 'DEFAULT' });
    const outcome = await keyspaces.byId(0xff_ff_ff).catch((error: unknown) => error);
    const tooOld = expect.objectContaining({ kind: 'unimplemented', message: expect.stringContaining('needs PD 7.5') });
    expect(outcome).toEqual(cluster.release.has('listing of keyspaces') ? undefined : tooOld);
  });

  it('finds a created keyspace in any state', async () => {
    const cluster = await clusterUnderTest({ apiVersion: 'v2', needs: ['listing of keyspaces'] });
    const { keyspaces } = (await cluster.connect()).pd;
    const names = [await cluster.createKeyspace(), await cluster.createKeyspace()];
    await keyspaceApi(cluster.pdEndpoints[0], 'PUT', `/${names[0]}/state`, { state: 'DISABLED' });
    for (const name of names) {
      const keyspace = await keyspaces.byName(name);
      expect(await keyspaces.byId(keyspace?.id ?? -1)).toEqual(keyspace);
    }
  });
});
