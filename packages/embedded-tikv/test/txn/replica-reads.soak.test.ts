import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { SeededRandom } from '@tikv-client/runtime';
import { afterEach, describe, expect, test } from 'vitest';
import type { EmbeddedClusterOptions, SeededBugs } from '../../src/index.js';
import { TxnClient, textOf, utf8 } from './txn-client.js';

let txn: TxnClient;
afterEach(() => txn.close());

async function start(options: EmbeddedClusterOptions = {}, seededBugs: SeededBugs = {}): Promise<void> {
  txn = await TxnClient.start(options, seededBugs);
}

type Part = Partial<kvrpcpb.Context>;

const leaderOf = (key: string): bigint => txn.sim.region(key).leaderStoreId ?? 0n;
const followersOf = (key: string): bigint[] => txn.sim.region(key).storeIds.filter((id) => id !== leaderOf(key));

/** Sends a read to one replica. The caller must run the clock. */
function sendGet(key: string, version: bigint, storeId: bigint, part: Part = { replicaRead: true }) {
  const context = txn.sim.context(key, storeId, part);
  return txn.sim.send(commands.KvGet, storeId, { context, key: utf8(key), version }, 10_000);
}

const get = (key: string, version: bigint, storeId: bigint, part?: Part): Promise<kvrpcpb.GetResponse> =>
  txn.sim.run(sendGet(key, version, storeId, part));

const safeTs = async (storeId: bigint, keyRange?: kvrpcpb.KeyRange): Promise<bigint> =>
  (await txn.sim.call(commands.GetStoreSafeTS, storeId, { keyRange })).safeTs;

describe('transactional replica reads (§2.6)', () => {
  test('get, batch get and scan return earlier commits on every replica', async () => {
    await start({ replicationDelay: { minMs: 20, maxMs: 20 } });
    await txn.put({ a: '1', b: '2' }, 10n, 20n);
    for (const id of [...followersOf('a'), leaderOf('a')]) {
      expect(textOf((await get('a', 30n, id)).value)).toBe('1');
      const context = txn.sim.context('a', id, { replicaRead: true });
      const batch = { context, keys: [utf8('a'), utf8('b')], version: 30n };
      const scan = { context, limit: 10, version: 30n };
      expect((await txn.sim.call(commands.KvBatchGet, id, batch)).pairs.map(({ value }) => textOf(value))).toEqual([
        '1',
        '2',
      ]);
      expect((await txn.sim.call(commands.KvScan, id, scan)).pairs.map(({ value }) => textOf(value))).toEqual([
        '1',
        '2',
      ]);
    }
  });

  test('a lock blocks a replica read like a leader read, even a primary lock for a read of the newest version', async () => {
    await start();
    await txn.prewrite({ a: '1' }, 10n);
    const [one = 0n] = followersOf('a');
    expect((await get('a', 20n, one)).error?.locked?.lockVersion).toBe(10n);
    expect((await get('a', 2n ** 64n - 1n, one)).error?.locked?.lockVersion).toBe(10n);
  });

  test('the leader allows no commit below a replica read', async () => {
    for (const wrong of [false, true]) {
      await start({}, { maxTsNotRaisedByRead: wrong });
      const [one = 0n] = followersOf('a');
      const [now, later] = [txn.ts(), txn.ts(50)];
      await get('a', later, one);
      const { onePcCommitTs } = await txn.prewrite({ a: '1' }, now, { tryOnePc: true });
      expect(onePcCommitTs > later).toBe(!wrong);
      if (!wrong) await txn.close();
    }
  });

  test('an in-flight write with a commit timestamp below the read blocks it, even if the reader lists it as resolved', async () => {
    await start({ replicationDelay: { minMs: 40, maxMs: 40 } });
    await txn.sim.clock.advance(200);
    const [one = 0n] = followersOf('a');
    const begin = txn.ts();
    const writing = txn.send(commands.KvPrewrite, 'a', {
      mutations: [{ op: kvrpcpb.Op.Put, key: utf8('a'), value: utf8('1') }],
      primaryLock: utf8('a'),
      startVersion: begin,
      lockTtl: 3000n,
      tryOnePc: true,
    });
    await txn.sim.clock.advance(5);
    const version = txn.ts(50);
    const met = await get('a', version, one, { replicaRead: true, resolvedLocks: [begin] });
    expect(met.error?.locked?.lockVersion).toBe(begin);
    const context = txn.sim.context('a', one, { replicaRead: true });
    const keys = [utf8('a')];
    expect((await txn.sim.call(commands.KvBatchGet, one, { context, keys, version })).error?.locked).toBeDefined();
    // A read that cannot see the write does not wait for it.
    expect((await get('a', begin - 1n, one)).notFound).toBe(true);
    await txn.sim.run(writing);
    expect(textOf((await get('a', version, one)).value)).toBe('1');
  });
});

describe('stale reads (§2.6)', () => {
  const stale = { staleRead: true };

  test('a replica serves reads up to its safe timestamp; above it the leader serves them, and followers report their safe timestamp', async () => {
    await start({ safeTsIntervalMs: 1000 });
    await txn.put({ a: '1' }, txn.ts(), txn.ts(1));
    const version = txn.ts(2);
    const [one = 0n] = followersOf('a');
    const before = await safeTs(one);
    expect(before < version).toBe(true);
    expect((await get('a', version, one, stale)).regionError?.dataIsNotReady).toEqual({
      regionId: txn.sim.region('a').id,
      peerId: txn.sim.context('a', one).peer?.id,
      safeTs: before,
    });
    expect(textOf((await get('a', version, leaderOf('a'), stale)).value)).toBe('1');
    expect((await get('a', 0n, one, stale)).regionError?.notLeader).toBeDefined();
    await txn.sim.clock.advance(1100);
    expect((await safeTs(one)) > version).toBe(true);
    for (const id of followersOf('a')) expect(textOf((await get('a', version, id, stale)).value)).toBe('1');
  });

  test('a rejected read that is far ahead makes the leader advance the safe timestamp early; one slightly ahead does not', async () => {
    await start({ safeTsIntervalMs: 60_000 });
    await txn.sim.clock.advance(150);
    const [one = 0n] = followersOf('a');
    const little = txn.ts();
    expect((await get('a', little, one, stale)).regionError?.dataIsNotReady).toBeDefined();
    await txn.sim.clock.advance(100);
    expect((await get('a', little, one, stale)).regionError?.dataIsNotReady).toBeDefined();
    const far = txn.ts();
    expect((await get('a', far, one, stale)).regionError?.dataIsNotReady).toBeDefined();
    await txn.sim.clock.advance(50);
    expect((await get('a', far, one, stale)).notFound).toBe(true);
  });

  test('a stale read that the leader serves above its safe timestamp does not keep a commit from landing below it', async () => {
    await start({ safeTsIntervalMs: 60_000 });
    const [begin, version] = [txn.ts(), await txn.issuedTs(100)];
    await get('a', version, leaderOf('a'), stale);
    const { onePcCommitTs } = await txn.prewrite({ a: '1' }, begin, { tryOnePc: true });
    expect(onePcCommitTs).toBeLessThan(version);
  });

  test('the oldest lock holds back the safe timestamp of its region and store, but not of other regions; a lock below the safe timestamp still blocks reads', async () => {
    await start({ safeTsIntervalMs: 1000, regions: 2 });
    await txn.sim.clock.advance(100);
    const locked = txn.ts();
    await txn.prewrite({ a: '1' }, locked);
    await txn.sim.clock.advance(2000);
    const [one = 0n] = followersOf('a');
    expect(await safeTs(one)).toBe(locked);
    const upper = { startKey: Uint8Array.of(0xf0), endKey: new Uint8Array() };
    expect((await safeTs(one, upper)) > locked).toBe(true);
    expect((await get('a', locked + 1n, one, stale)).regionError?.dataIsNotReady?.safeTs).toBe(locked);
    // An old transaction locks only now. Its lock is below the safe timestamp, but still blocks reads.
    const late = locked - 1n;
    await txn.prewrite({ b: '1' }, late);
    // The follower applies the lock after the next heartbeat.
    await txn.sim.clock.advance(2100);
    expect((await get('b', locked, one, stale)).error?.locked?.lockVersion).toBe(late);
    await txn.commit(['a'], locked, txn.ts(1));
    await txn.commit(['b'], late, txn.ts(1));
    await txn.sim.clock.advance(2000);
    expect((await safeTs(one)) > locked).toBe(true);
  });

  test("a restarted store has no safe timestamp until its regions' leaders announce one", async () => {
    await start({ safeTsIntervalMs: 1000 });
    await txn.sim.clock.advance(100);
    const [one = 0n] = followersOf('a');
    expect((await safeTs(one)) > 0n).toBe(true);
    await txn.sim.run(txn.sim.cluster.restartStore(one));
    expect(await safeTs(one)).toBe(0n);
    await txn.sim.clock.advance(1100);
    expect((await safeTs(one)) > 0n).toBe(true);
  });

  test.each([1, 2, 3, 4, 5])(
    'stale reads are repeatable while transactions of all kinds run and leaders move: seed %i',
    async (seed) => {
      await start({ safeTsIntervalMs: 30, replicationDelay: { minMs: 1, maxMs: 30 } });
      const random = new SeededRandom(seed);
      const { clock, cluster } = txn.sim;
      const keys = ['a', 'b', 'c', 'd'];
      const reads: { readonly key: string; readonly version: bigint; readonly value: string }[] = [];
      const writing: Promise<unknown>[] = [];
      await clock.advance(500);
      /**
       * A transaction that started some time ago, prewrites now, and commits later at a timestamp chosen in advance.
       */
      const write = async (key: string, value: string): Promise<void> => {
        const begin = txn.ts(-random.below(300));
        const commit = async (commitVersion: bigint): Promise<boolean> => {
          const request = { context: {}, keys: [utf8(key)], startVersion: begin, commitVersion };
          const reply = await txn.send(commands.KvCommit, key, request, 1000).catch(() => undefined);
          return reply !== undefined && reply.regionError === undefined;
        };
        const more = [{}, { tryOnePc: true }, { tryOnePc: true }, { useAsyncCommit: true }][random.below(4)] ?? {};
        const reply = await txn
          .send(
            commands.KvPrewrite,
            key,
            {
              mutations: [{ op: kvrpcpb.Op.Put, key: utf8(key), value: utf8(value) }],
              primaryLock: utf8(key),
              startVersion: begin,
              lockTtl: 3000n,
              ...more,
            },
            1000,
          )
          .catch(() => undefined);
        if (reply !== undefined && (reply.errors.length > 0 || reply.onePcCommitTs > 0n)) return;
        const now = txn.ts(1);
        const commitTs = reply !== undefined && reply.minCommitTs > now ? reply.minCommitTs : now;
        await clock.sleep(random.below(100));
        // Retry until the outcome is known.
        for (let tries = 0; tries < 20 && !(await commit(commitTs)); tries += 1) await clock.sleep(50);
      };
      for (let step = 0; step < 150; step += 1) {
        await clock.advance(random.below(15));
        const key = keys[random.below(keys.length)] ?? 'a';
        const stores = txn.sim.region(key).storeIds;
        const storeId = stores[random.below(stores.length)] ?? 0n;
        const kind = random.below(24);
        if (kind === 0) cluster.transferLeader(txn.sim.region(key).id, storeId);
        else if (kind < 8) writing.push(write(key, String(step)));
        else {
          const version = (await txn.issuedTs()) - (BigInt(random.below(150)) << 18n);
          const wasLeader = storeId === leaderOf(key);
          const reply = await get(key, version, storeId, stale);
          if (reply.regionError !== undefined || reply.error !== undefined) continue;
          // Above its safe timestamp a leader serves a stale read without making it repeatable.
          if (wasLeader || storeId === leaderOf(key)) continue;
          reads.push({ key, version, value: textOf(reply.value) });
        }
      }
      await txn.sim.run(Promise.all(writing));
      await clock.advance(1000);
      expect(reads.length).toBeGreaterThan(10);
      for (const { key, version, value } of reads) {
        expect([key, version, (await txn.read(key, version)) ?? '']).toEqual([key, version, value]);
      }
    },
  );
});

test('PD reports the resolved timestamps of the cluster and of stores, and 2^64 - 1 for an unknown store', async () => {
  await start({ safeTsIntervalMs: 1000 });
  await txn.sim.clock.advance(100);
  const call = async (rest = ''): Promise<bigint> => {
    const response = await txn.sim.run(
      txn.sim.network.http(txn.sim.cluster.pdEndpoints[0] ?? '', { url: `/pd/api/v1/min-resolved-ts${rest}` }),
    );
    const body = typeof response?.body === 'string' ? response.body : '';
    return BigInt(/"min_resolved_ts": (\d+)/.exec(body)?.[1] ?? '-1');
  };
  const leader = leaderOf('a');
  const first = await call();
  expect(first).toBe(await safeTs(leader));
  expect(await call(`/${leader}`)).toBe(first);
  expect(await call(`?scope=${leader}`)).toBe(first);
  expect(await call('/99')).toBe(2n ** 64n - 1n);
  const locked = txn.ts();
  await txn.prewrite({ a: '1' }, locked);
  await txn.sim.clock.advance(3000);
  expect(await call()).toBe(locked);
});
