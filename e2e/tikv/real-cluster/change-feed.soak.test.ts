import { text as textCodec } from 'tikv-client';
import { describe, expect, it } from 'vitest';
import { catchUp, describeChange, nextChanges, rollBackWithoutRecord } from '../change-feed/follower.js';
import { Mirror } from '../change-feed/mirror.js';
import { failure, put } from '../txn/txn-setup.js';
import { clusterUnderTest, until } from './cluster-under-test.js';

const embedded = { cdcResolvedTsIntervalMs: 20, rawTimestampLagMs: 60, tickMs: 20, electionTimeoutMs: 100 };

describe('a change feed', () => {
  it(
    'delivers every commit once across a split, a leader transfer and a killed store',
    { timeout: 180_000 },
    async () => {
      const cluster = await clusterUnderTest({ stores: 3, embedded });
      const [client, writer] = [await cluster.connect(), await cluster.connect({ timeoutMs: 60_000 })];
      const [left, right] = [cluster.key('a'), cluster.key('z')];
      const feed = await client.txn.watch({ prefix: cluster.prefix }, { progress: true });
      const expected: string[] = [];
      const write = async (): Promise<void> => {
        const value = `${expected.length}`.padEnd(expected.length % 4 === 0 ? 300 : 1, '.');
        await put(writer, { [left]: value, [right]: value });
        expected.push(`${left}=${value}`, `${right}=${value}`);
      };
      await write();
      await Promise.all([write(), cluster.split(client, cluster.key('m'))]);
      const [, leader] = await Promise.all([write(), cluster.transferLeader(client, right)]);
      const seen = await catchUp(feed, client);
      await write();
      await cluster.stopStore(leader);
      await write();
      seen.push(...(await catchUp(feed, client)));
      await cluster.startStore(leader);
      await cluster.transferLeader(client, right, leader);
      await write();
      expect([...seen, ...(await catchUp(feed, client))]).toEqual(expected);
    },
  );

  it('delivers a commit with causalConsistency, and an empty value that replaces a long one', async () => {
    const cluster = await clusterUnderTest({ embedded });
    const client = await cluster.connect({ txn: { allowEmptyValues: true } });
    const key = cluster.key('a');
    const txn = await client.begin({ causalConsistency: true });
    txn.put(key, 'x'.repeat(300));
    const feed = await client.txn.watch({ prefix: cluster.prefix }, { progress: true });
    await txn.commit();
    await client.runTransaction(async (other) => other.put(key, ''), { onePhaseCommit: false, asyncCommit: false });
    expect(await catchUp(feed, client)).toEqual([`${key}=${'x'.repeat(300)}`, `${key}=`]);
  });

  it(
    "keeps a consumer's copy exact across a split, a restart, a large commit and an interrupted copy",
    { timeout: 120_000 },
    async () => {
      const cluster = await clusterUnderTest({ embedded });
      const client = await cluster.connect();
      const mirror = new Mirror({ prefix: cluster.prefix });
      const [a, b, z] = [cluster.key('a'), cluster.key('b'), cluster.key('z')];
      await put(client, { [a]: '1', [z]: '1' });
      await mirror.sync(client, {}, async () => {
        await cluster.split(client, cluster.key('m'));
        await put(client, { [b]: '2', [z]: '2' });
      });
      await client.runTransaction(async (txn) => txn.delete(a));
      await mirror.sync(client);
      await put(client, { [b]: 'x'.repeat(40_000), [z]: 'x'.repeat(40_000) });
      const crash = new Error('crash');
      mirror.afterStep = (step) => (step === 'clear' ? Promise.reject(crash) : undefined);
      expect(await failure(mirror.follow(client, { bufferBytes: 64 * 1024 }))).toBe(crash);
      mirror.afterStep = undefined;
      await mirror.sync(client);
      expect(mirror.copyReasons).toEqual(['start', 'commitTooLarge', 'interruptedCopy']);
      expect([...mirror.copy.keys()]).toEqual([b, z]);
    },
  );

  it('pauses for a stalled consumer and catches up', async () => {
    const cluster = await clusterUnderTest({ embedded });
    const client = await cluster.connect();
    const feed = await client.txn.watch({ prefix: cluster.prefix }, { bufferBytes: 64 * 1024, progress: true });
    const pairs = Array.from({ length: 20 }, (_, i) => [cluster.key(`${99 - i}`), 'x'.repeat(10_000)] as const);
    for (const [key, value] of pairs) await put(client, { [key]: value });
    await until('the feed has paused', () => feed.debugSnapshot().paused);
    expect(await catchUp(feed, client)).toEqual(pairs.map((pair) => pair.join('=')));
  });

  it(
    'advances past a rollback that leaves no record, even while another feed watches the region',
    { timeout: 120_000 },
    async () => {
      const cluster = await clusterUnderTest({ embedded });
      const client = await cluster.connect();
      await cluster.split(client, cluster.key('m'));
      const watch = () => client.txn.watch({ prefix: cluster.prefix }, { progress: true });
      const feeds = [await watch(), await watch()];
      await rollBackWithoutRecord(client, cluster.key('a'), cluster.key('b'), cluster.key('z'));
      for (const feed of feeds) {
        expect(await catchUp(feed, client)).toEqual([`${cluster.key('b')}=first`, `${cluster.key('z')}=second`]);
        // Before 8.5 the resolved timestamp passes the lock at once, and the feed checks its prewrites every 30 s.
        await until('the feed has dropped the prewrite', () => feed.debugSnapshot().bufferedBytes === 0);
      }
    },
  );

  it("sees only its keyspace's transactions, also keys that begin with r", async () => {
    const cluster = await clusterUnderTest({ apiVersion: 'v2', embedded });
    const client = await cluster.connect({ keyspace: await cluster.createKeyspace() });
    const otherKeyspace = await cluster.connect({ keyspace: await cluster.createKeyspace() });
    const { timestamp: after } = await client.snapshot();
    await put(client, { row: 'scanned' });
    await put(otherKeyspace, { row: 'foreign' });
    const feed = await client.txn.watch({}, { after, protect: { id: 'test', ttlSeconds: 60n } });
    await put(otherKeyspace, { row: 'foreign' });
    await put(client, { row: 'live' });
    expect(await catchUp(feed, client)).toEqual(['row=scanned', 'row=live']);
    await feed.unprotect();
  });

  it('delivers every raw write made after it has started, and the newest of each key when it resumes', async () => {
    const cluster = await clusterUnderTest({ data: 'raw', apiVersion: 'v2', embedded });
    const hasKeyspaces = cluster.release.has('creation of keyspaces');
    const client = await cluster.connect({ keyspace: hasKeyspaces ? await cluster.createKeyspace() : undefined });
    const otherKeyspace = hasKeyspaces
      ? await cluster.connect({ keyspace: await cluster.createKeyspace() })
      : undefined;
    const feed = await client.raw.watch({ prefix: 'k/' }, { progress: true });
    const after = feed.timestamp;
    await client.raw.put('k/a', '1');
    await otherKeyspace?.raw.put('k/a', 'foreign');
    await client.raw.put('other', 'outside');
    await client.raw.put('k/b', '', { ttlSeconds: 1000 });
    await client.raw.put('k/a', '2');
    await client.raw.delete('k/a');
    const changes = await nextChanges(feed, 4);
    expect(changes.map(describeChange)).toEqual(['k/a=1', 'k/b=', 'k/a=2', 'k/a deleted']);
    expect(changes.map((change) => 'expiresAtSeconds' in change)).toEqual([false, true, false, false]);
    const resumed = await client.raw.prefix('k/', textCodec()).watch({ after });
    expect(await nextChanges(resumed, 2)).toMatchObject([
      { type: 'put', key: 'b', value: '' },
      { type: 'delete', key: 'a' },
    ]);
  });
});
