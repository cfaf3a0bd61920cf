import { describe, expect, it } from 'vitest';
import { put, text, values } from '../txn/txn-setup.js';
import { clusterUnderTest } from './cluster-under-test.js';

describe('a client with cached routes', () => {
  it('commits across a split and a leader transfer', async () => {
    const cluster = await clusterUnderTest({ stores: 3 });
    const [client, operator] = [await cluster.connect(), await cluster.connect()];
    const [left, right] = [cluster.key('a'), cluster.key('z')];
    await put(client, { [left]: '1', [right]: '1' });
    await cluster.split(operator, cluster.key('m'));
    await cluster.transferLeader(operator, right);
    await put(client, { [left]: '2', [right]: '2' });
    expect(await values(operator, left, right)).toEqual(['2', '2']);
  });

  it.each(['stopStore', 'pauseStore'] as const)('reads an acknowledged write after %s of the leader', async (fault) => {
    const cluster = await clusterUnderTest({ data: 'raw', stores: 3 });
    const client = await cluster.connect({ timeoutMs: 50_000 });
    const key = cluster.key('k');
    await client.raw.put(key, 'v');
    const leader = await cluster.leaderOf(client, key);
    await cluster[fault](leader);
    expect(text(await client.raw.get(key))).toBe('v');
    await (fault === 'stopStore' ? cluster.startStore(leader) : cluster.resumeStore(leader));
    await cluster.transferLeader(client, key, leader);
    expect(text(await client.raw.get(key))).toBe('v');
  });

  it('keeps the keys of two keyspaces apart', async () => {
    const cluster = await clusterUnderTest({ apiVersion: 'v2' });
    const first = await cluster.connect({ keyspace: await cluster.createKeyspace() });
    const second = await cluster.connect({ keyspace: await cluster.createKeyspace() });
    await put(first, { k: 'first' });
    expect([await values(first, 'k'), await values(second, 'k')]).toEqual([['first'], [undefined]]);
  });
});
