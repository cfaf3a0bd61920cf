import type { RpcInterceptor } from 'tikv-client';
import { describe, expect, it } from 'vitest';
import { text } from '../txn/txn-setup.js';
import { clusterUnderTest } from './cluster-under-test.js';

/** Records the name of every command that is sent. */
function recorder(sent: string[]): RpcInterceptor {
  return {
    name: 'recorder',
    intercept(call, next) {
      sent.push(call.command.name);
      return next(call);
    },
  };
}

describe('raw calls that would crash a store', () => {
  it('are rejected in the column families of transactions, where harmless calls still work', async () => {
    const cluster = await clusterUnderTest({ data: 'raw' });
    const { raw } = await cluster.connect();
    const key = cluster.key('k');
    const rejected = { code: 'INVALID_ARGUMENT', field: 'columnFamily' };
    await raw.put(key, 'v');
    await expect(raw.delete(key, { columnFamily: 'lock' })).rejects.toMatchObject(rejected);
    await raw.delete(key, { columnFamily: 'write' });
    for (const columnFamily of ['lock', 'write']) {
      await expect(raw.put(key, 'P\u0001', { columnFamily })).rejects.toMatchObject(rejected);
      await raw.deleteRange({ prefix: cluster.prefix }, { columnFamily });
      expect(await raw.scan({ prefix: cluster.prefix }, { columnFamily })).toEqual([]);
    }
    expect(text(await raw.get(key))).toBe('v');
  });

  it('include getKeyTtl when the options claim TTL and the stores have none', async () => {
    const cluster = await clusterUnderTest({ data: 'raw' });
    const sent: string[] = [];
    const { raw } = await cluster.connect({ raw: { ttl: true } }, { interceptors: [recorder(sent)] });
    await expect(raw.getKeyTtl(cluster.key('k'))).rejects.toMatchObject({ code: 'CONFIG', field: 'raw.ttl' });
    expect(sent).not.toContain('RawGetKeyTTL');
  });
});

it('a priority override above 16, which would crash a store, is rejected', async () => {
  const cluster = await clusterUnderTest();
  const client = await cluster.connect();
  const withPriority = (overridePriority: bigint) => ({
    context: { resourceControlContext: { resourceGroupName: 'default', penalty: undefined, overridePriority } },
  });
  const rejected = { field: 'context.resourceControlContext.overridePriority' };
  await expect(client.snapshot(withPriority(17n))).rejects.toMatchObject(rejected);
  await expect(client.begin(withPriority(17n))).rejects.toMatchObject(rejected);
  await expect(client.beginPipelined(withPriority(17n))).rejects.toMatchObject(rejected);
  expect(await (await client.snapshot(withPriority(16n))).get(cluster.key('k'))).toBeUndefined();
});

describe('raw calls at the limits', () => {
  it.each(['v1ttl', 'v2'] as const)('getKeyTtl probes the stores once under API %s', async (apiVersion) => {
    const cluster = await clusterUnderTest({ data: 'raw', apiVersion });
    const sent: string[] = [];
    const { raw } = await cluster.connect({}, { interceptors: [recorder(sent)] });
    const key = cluster.key('k');
    await raw.put(key, 'v', { ttlSeconds: 2n ** 64n - 1n });
    expect(await raw.getKeyTtl(key)).toBeGreaterThan(2n ** 63n);
    sent.length = 0;
    expect(await raw.getKeyTtl(cluster.key('absent'))).toBeUndefined();
    expect(new Set(sent)).toEqual(new Set(['RawGetKeyTTL']));
  });

  it.each(['v1ttl', 'v2'] as const)(
    'getKeyTtl tells a deleted key from a permanent one under API %s',
    async (apiVersion) => {
      const cluster = await clusterUnderTest({ data: 'raw', apiVersion });
      const { raw } = await cluster.connect();
      const key = cluster.key('k');
      await raw.put(`${key}\0`, 'the next key');
      await raw.put(key, 'permanent');
      expect(await raw.getKeyTtl(key)).toBe(0n);
      await raw.delete(key);
      expect(await raw.getKeyTtl(key)).toBeUndefined();
    },
  );

  it('a scan whose limit exceeds 32 bits returns every pair', async () => {
    const cluster = await clusterUnderTest({ data: 'raw' });
    const { raw } = await cluster.connect({ raw: { maxScanLimit: 2 ** 32 } });
    await raw.batchPut(['a', 'b'].map((name) => ({ key: cluster.key(name), value: 'v' })));
    expect(await raw.scan({ prefix: cluster.prefix }, { keyOnly: true })).toHaveLength(2);
  });
});
