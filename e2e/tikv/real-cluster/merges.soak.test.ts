import { describe, expect, it } from 'vitest';
import { catchUp } from '../change-feed/follower.js';
import { put } from '../txn/txn-setup.js';
import { clusterUnderTest } from './cluster-under-test.js';

const embedded = { cdcResolvedTsIntervalMs: 20, tickMs: 20 };

describe('region merges', () => {
  it('fail no commit, keep a pessimistic lock, and leave a feed exact', async () => {
    const cluster = await clusterUnderTest({ stores: 3, embedded });
    const [client, writer] = [await cluster.connect(), await cluster.connect({ timeoutMs: 60_000 })];
    const [a, b, c, locked] = [cluster.key('a'), cluster.key('b'), cluster.key('c'), cluster.key('a-locked')];
    await cluster.split(client, a, b, c, cluster.key('d'));
    await cluster.transferLeader(client, b);
    const feed = await client.txn.watch({ prefix: cluster.prefix }, { progress: true });
    await using holder = await client.begin({ mode: 'pessimistic' });
    await holder.lockKeys([locked]);
    const expected: string[] = [];
    const write = async (): Promise<void> => {
      const value = String(expected.length);
      await put(writer, { [a]: value, [b]: value, [c]: value });
      expected.push(...[a, b, c].map((key) => `${key}=${value}`));
    };
    await write();
    for (const source of [a, c]) {
      const merge = { isDone: false };
      const keepWriting = async (): Promise<void> => {
        while (!merge.isDone) await write();
        await write();
      };
      await Promise.all([cluster.merge(client, source, b).finally(() => (merge.isDone = true)), keepWriting()]);
    }
    expect(await client.txn.locks({ prefix: locked })).toMatchObject([{ startTs: holder.startTs }]);
    holder.put(locked, 'held');
    await holder.commit();
    expect(await catchUp(feed, client)).toEqual([...expected, `${locked}=held`]);
  });

  it('make a raw scan with outdated regions neither skip nor repeat a key', async () => {
    const cluster = await clusterUnderTest({ data: 'raw', embedded });
    const [admin, client] = [await cluster.connect(), await cluster.connect()];
    const keys = [cluster.key('a'), cluster.key('b'), cluster.key('c')] as const;
    await cluster.split(admin, ...keys, cluster.key('d'));
    await client.raw.batchPut(keys.map((key) => ({ key, value: 'v' })));
    for (const source of [keys[2], keys[0]]) {
      await cluster.merge(admin, source, keys[1]);
      const pairs = await client.raw.scan({ prefix: cluster.prefix }, { limit: 10 });
      expect(pairs.map(({ key }) => Buffer.from(key).toString())).toEqual(keys);
    }
  });
});
