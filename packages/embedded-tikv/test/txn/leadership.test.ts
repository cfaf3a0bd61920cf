import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import type { EmbeddedClusterOptions, SeededBugs } from '../../src/index.js';
import { TxnClient, utf8 } from './txn-client.js';

const { DO_PESSIMISTIC_CHECK } = kvrpcpb.PrewriteRequest_PessimisticAction;

/** A cluster for one test, closed after it. */
async function withCluster(
  run: (txn: TxnClient) => Promise<void>,
  options: EmbeddedClusterOptions = {},
  seededBugs: SeededBugs = {},
): Promise<void> {
  const txn = await TxnClient.start(options, seededBugs);
  try {
    await run(txn);
  } finally {
    await txn.close();
  }
}

async function transfer(txn: TxnClient, key: string): Promise<void> {
  const region = txn.sim.region(key);
  const to = region.storeIds.find((id) => id !== region.leaderStoreId) ?? 0n;
  txn.sim.cluster.transferLeader(region.id, to);
  await txn.sim.clock.advance(50);
  expect(txn.sim.region(key).leaderStoreId).toBe(to);
}

/** Stops the leader's store, waits for a new leader, and returns the id of the stopped store. */
async function crash(txn: TxnClient, key: string): Promise<bigint> {
  const old = txn.sim.region(key).leaderStoreId ?? 0n;
  await txn.sim.run(txn.sim.cluster.stopStore(old));
  await txn.sim.clock.advance(1000);
  expect(txn.sim.region(key).leaderStoreId).not.toBe(old);
  return old;
}

describe('max_ts (§2.5, §3.6, §4.8.2)', () => {
  const onePc = { tryOnePc: true } as const;

  test('a read of any key pushes async and one-phase commits of the store above itself', () =>
    withCluster(async (txn) => {
      const [now, later] = [txn.ts(), await txn.issuedTs(100)];
      await txn.get('other', later);
      expect((await txn.prewrite({ a: '1' }, now, onePc)).onePcCommitTs).toBe(later + 1n);
      const async = await txn.prewrite({ b: '1' }, now, { useAsyncCommit: true });
      expect(async.minCommitTs).toBe(later + 1n);
      // Above the client's `max_commit_ts`, so the store writes an ordinary lock and returns no error.
      const capped = await txn.prewrite({ c: '1' }, now, { ...onePc, maxCommitTs: later });
      expect(capped).toMatchObject({ errors: [], onePcCommitTs: 0n, minCommitTs: 0n });
      expect(txn.sim.cluster.locks().map(({ key }) => Buffer.from(key).toString())).toEqual(['b', 'c']);
    }));

  test.each<readonly [string, (txn: TxnClient, ts: bigint) => Promise<unknown>]>([
    ['KvBatchGet', (txn, version) => txn.call(commands.KvBatchGet, 'x', { keys: [utf8('x')], version })],
    ['KvScan', (txn, version) => txn.call(commands.KvScan, 'x', { limit: 1, version })],
    ['KvScanLock', (txn, maxVersion) => txn.call(commands.KvScanLock, 'x', { maxVersion })],
    ['KvBufferBatchGet', (txn, version) => txn.call(commands.KvBufferBatchGet, 'x', { keys: [utf8('x')], version })],
    [
      'KvCheckTxnStatus',
      (txn, callerStartTs) =>
        txn.call(commands.KvCheckTxnStatus, 'x', { primaryKey: utf8('x'), lockTs: 1n, callerStartTs }),
    ],
    [
      'KvCheckSecondaryLocks',
      (txn, startVersion) => txn.call(commands.KvCheckSecondaryLocks, 'x', { keys: [utf8('x')], startVersion }),
    ],
    ['KvCleanup', (txn, startVersion) => txn.call(commands.KvCleanup, 'x', { key: utf8('x'), startVersion })],
    ['KvPessimisticLock with values', (txn, ts) => txn.lock(['x'], ts, { returnValues: true })],
    [
      'KvPrewrite of an insert',
      (txn, ts) =>
        txn.prewrite({}, ts, { mutations: [{ op: kvrpcpb.Op.Insert, key: utf8('x') }], primaryLock: utf8('x') }),
    ],
  ])('%s raises max_ts', (_name, read) =>
    withCluster(async (txn) => {
      const [now, later] = [txn.ts(), await txn.issuedTs(100)];
      await read(txn, later);
      expect((await txn.prewrite({ a: '1' }, now, onePc)).onePcCommitTs).toBe(later + 1n);
    }),
  );

  test.each<readonly [string, (txn: TxnClient, ts: bigint) => Promise<unknown>]>([
    ['a read of the newest version', (txn) => txn.get('x', (1n << 64n) - 1n)],
    ['KvPessimisticLock without values', (txn, ts) => txn.lock(['x'], ts)],
    ['KvCommit', (txn, ts) => txn.commit(['x'], 5n, ts)],
    [
      'KvTxnHeartBeat',
      (txn, ts) => txn.call(commands.KvTxnHeartBeat, 'x', { primaryLock: utf8('x'), startVersion: ts }),
    ],
    ['KvBatchRollback', (txn, ts) => txn.call(commands.KvBatchRollback, 'x', { keys: [utf8('x')], startVersion: ts })],
  ])('%s does not raise max_ts', (_name, command) =>
    withCluster(async (txn) => {
      const [now, later] = [txn.ts(), txn.ts(50)];
      await command(txn, later);
      const { onePcCommitTs } = await txn.prewrite({ a: '1' }, now, onePc);
      expect(onePcCommitTs).toBeGreaterThan(now);
      expect(onePcCommitTs).toBeLessThan(later);
    }),
  );

  test('a new leader rejects async and one-phase commits until it has a timestamp from PD, and serves everything else', () =>
    withCluster(async (txn) => {
      txn.sim.cluster.setPdLeaderless(true);
      await transfer(txn, 'a');
      const now = txn.ts();
      expect((await txn.prewrite({ a: '1' }, now, onePc)).regionError?.maxTimestampNotSynced).toBeDefined();
      const async = await txn.prewrite({ a: '1' }, now, { useAsyncCommit: true });
      expect(async.regionError?.maxTimestampNotSynced).toBeDefined();
      expect((await txn.prewrite({ b: '1' }, now)).errors).toEqual([]);
      expect(await txn.read('a', now)).toBeUndefined();
      txn.sim.cluster.setPdLeaderless(false);
      await txn.sim.clock.advance(50);
      const { onePcCommitTs, regionError } = await txn.prewrite({ a: '1' }, now, onePc);
      expect([regionError, onePcCommitTs > now]).toEqual([undefined, true]);
    }));

  test('the new leader commits above the reads that the old leader served', () =>
    withCluster(async (txn) => {
      await txn.sim.clock.advance(100);
      const read = txn.ts();
      await txn.get('a', read);
      await crash(txn, 'a');
      const { onePcCommitTs } = await txn.prewrite({ a: '1' }, read - 5n, onePc);
      expect(onePcCommitTs).toBeGreaterThan(read);
    }));

  test('after a split, the region that keeps its id accepts a one-phase commit without syncing max_ts with PD again', () =>
    withCluster(async (txn) => {
      txn.sim.cluster.setPdLeaderless(true);
      expect(await txn.sim.run(txn.sim.cluster.splitRegion('m'))).toHaveLength(1);
      expect((await txn.prewrite({ x: '1' }, txn.ts(), onePc)).regionError).toBeUndefined();
    }));
});

describe('locks of in-flight async and one-phase commits (§2.5)', () => {
  const slow = { replicationDelay: { minMs: 20, maxMs: 20 } } as const;

  async function inFlight(txn: TxnClient): Promise<{ readonly reply: Promise<kvrpcpb.PrewriteResponse> }> {
    await txn.sim.clock.advance(200);
    const reply = txn.send(commands.KvPrewrite, 'a', {
      mutations: [{ key: utf8('a'), value: utf8('1') }],
      primaryLock: utf8('a'),
      startVersion: await txn.issuedTs(),
      lockTtl: 3000n,
      tryOnePc: true,
    });
    await txn.sim.clock.advance(10);
    return { reply };
  }

  test('block only reads of their keys, until they are applied', () =>
    withCluster(async (txn) => {
      const { reply } = await inFlight(txn);
      const version = await txn.issuedTs();
      const blocked = [
        (await txn.get('a', version)).error?.locked,
        (await txn.call(commands.KvBatchGet, 'a', { keys: [utf8('b'), utf8('a')], version })).error?.locked,
        (await txn.call(commands.KvScan, 'a', { limit: 9, version })).error?.locked,
        (await txn.call(commands.KvScanLock, 'a', { maxVersion: version })).error?.locked,
      ];
      expect(blocked.map((lock) => lock?.useAsyncCommit ?? 'not blocked')).not.toContain('not blocked');
      expect((await txn.get('b', version)).notFound).toBe(true);
      // A read with an earlier timestamp is not blocked.
      expect((await txn.get('a', version - (1n << 30n))).error).toBeUndefined();
      await txn.sim.run(reply);
      expect(await txn.read('a', txn.ts(100))).toBe('1');
    }, slow));

  test('if a seeded bug ignores them, a read misses a write with a lower commit timestamp', () =>
    withCluster(
      async (txn) => {
        const { reply } = await inFlight(txn);
        const version = txn.ts(5);
        expect((await txn.get('a', version)).notFound).toBe(true);
        const { onePcCommitTs } = await txn.sim.run(reply);
        expect(onePcCommitTs).toBeLessThan(version);
      },
      slow,
      { guardedLocksIgnored: true },
    ));
});

describe('pessimistic locks in memory (§5.5)', () => {
  const inMemory = (txn: TxnClient): string[] =>
    txn.sim.cluster.locks().map(({ key, isInMemory }) => `${Buffer.from(key).toString()} ${isInMemory}`);

  test('are not in the log, and a prewrite, a heartbeat and a rollback find them', () =>
    withCluster(async (txn) => {
      await txn.lock(['a', 'b', 'c'], 10n);
      expect(inMemory(txn)).toEqual(['a true', 'b true', 'c true']);
      await txn.call(commands.KvTxnHeartBeat, 'b', { primaryLock: utf8('b'), startVersion: 10n, adviseLockTtl: 9000n });
      expect(inMemory(txn)).toEqual(['a true', 'b false', 'c true']);
      await txn.prewrite({ a: '1' }, 10n, { forUpdateTs: 10n, pessimisticActions: [DO_PESSIMISTIC_CHECK] });
      await txn.call(commands.KVPessimisticRollback, 'a', { keys: [utf8('c')], startVersion: 10n, forUpdateTs: 10n });
      expect(inMemory(txn)).toEqual(['a false', 'b false']);
    }));

  test('a leader crash loses them; the key is free, and the prewrite is amended or rejected', () =>
    withCluster(async (txn) => {
      await txn.lock(['a', 'b'], 10n);
      await crash(txn, 'a');
      expect(inMemory(txn)).toEqual([]);
      await txn.put({ b: 'other' }, 15n, 16n);
      const amended = { forUpdateTs: 10n, pessimisticActions: [DO_PESSIMISTIC_CHECK] };
      expect((await txn.prewrite({ a: '1' }, 10n, amended)).errors).toEqual([]);
      expect((await txn.prewrite({ b: '1' }, 10n, amended)).errors[0]?.abort).toContain('LockMissingAmendFail');
    }));

  test('a restart loses them', () =>
    withCluster(async (txn) => {
      await txn.lock(['a'], 10n);
      const store = txn.sim.region('a').leaderStoreId ?? 0n;
      await txn.sim.run(txn.sim.cluster.restartStore(store));
      await txn.sim.clock.advance(1000);
      expect(inMemory(txn)).toEqual([]);
    }));

  test('a leader transfer persists them first, also with delayed messages', () =>
    withCluster(
      async (txn) => {
        await txn.sim.clock.advance(100);
        await txn.lock(['a', 'b'], 10n);
        const region = txn.sim.region('a');
        txn.sim.cluster.transferLeader(region.id, region.storeIds.find((id) => id !== region.leaderStoreId) ?? 0n);
        await txn.sim.clock.advance(100);
        expect(txn.sim.region('a').leaderStoreId).not.toBe(region.leaderStoreId);
        expect(inMemory(txn)).toEqual(['a false', 'b false']);
        expect((await txn.lock(['a'], 20n)).errors[0]?.locked).toMatchObject({ lockVersion: 10n });
      },
      { replicationDelay: { minMs: 5, maxMs: 5 } },
    ));

  test('a leader transfer does not persist a lock whose removal is in flight', () =>
    withCluster(
      async (txn) => {
        await txn.sim.clock.advance(100);
        await txn.lock(['a', 'b'], 10n);
        const ended = txn.send(commands.KVPessimisticRollback, 'a', {
          keys: [utf8('a')],
          startVersion: 10n,
          forUpdateTs: 10n,
        });
        await txn.sim.clock.advance(2);
        const region = txn.sim.region('a');
        txn.sim.cluster.transferLeader(region.id, region.storeIds.find((id) => id !== region.leaderStoreId) ?? 0n);
        await txn.sim.clock.advance(100);
        expect((await txn.sim.run(ended)).regionError).toBeUndefined();
        expect(inMemory(txn)).toEqual(['b false']);
      },
      { replicationDelay: { minMs: 5, maxMs: 5 } },
    ));

  test('a split moves them to the first leader of the new region', () =>
    withCluster(async (txn) => {
      await txn.lock(['a', 'x'], 10n);
      await txn.sim.run(txn.sim.cluster.splitRegion(Buffer.from('m')));
      expect(txn.sim.cluster.regions()).toHaveLength(2);
      expect(inMemory(txn)).toEqual(['a true', 'x true']);
      expect((await txn.lock(['a'], 20n)).errors[0]?.locked).toMatchObject({ lockVersion: 10n });
      expect((await txn.lock(['x'], 20n)).errors[0]?.locked).toMatchObject({ lockVersion: 10n });
    }));

  test('a split does not revive those that a deposed leader has committed', () =>
    withCluster(async (txn) => {
      const { cluster, clock } = txn.sim;
      await txn.lock(['a'], 10n);
      cluster.deposeAfterCommit(txn.sim.region('a').leaderStoreId ?? 0n, 'regionNotFound');
      const reply = txn.send(commands.KvPrewrite, 'a', {
        mutations: [{ key: utf8('a'), value: utf8('1') }],
        pessimisticActions: [DO_PESSIMISTIC_CHECK],
        primaryLock: utf8('a'),
        startVersion: 10n,
        forUpdateTs: 10n,
        tryOnePc: true,
      });
      await clock.runUntil(() => cluster.mvcc('a').writes.length > 0);
      await txn.sim.run(cluster.splitRegion(Buffer.from('m')));
      expect((await txn.sim.run(reply)).regionError?.regionNotFound).toBeDefined();
      expect(inMemory(txn)).toEqual([]);
    }));

  test('are persisted beyond the memory limit', () =>
    withCluster(
      async (txn) => {
        await txn.lock(['a'], 10n);
        await txn.lock(['b'], 10n);
        expect(inMemory(txn)).toEqual(['a true', 'b false']);
      },
      { maxMemoryLockBytes: 150 },
    ));

  test('survive KvDeleteRange and UnsafeDestroyRange', () =>
    withCluster(async (txn) => {
      await txn.put({ a: '1', b: '2' }, 1n, 2n);
      await txn.lock(['a', 'b', 'c'], 10n);
      await txn.call(commands.KvDeleteRange, 'a', { startKey: utf8('a'), endKey: utf8('b') });
      expect([inMemory(txn), await txn.read('a', 20n), await txn.read('b', 20n)]).toEqual([
        ['a true', 'b true', 'c true'],
        undefined,
        '2',
      ]);
      for (const { id } of txn.sim.cluster.stores) {
        await txn.sim.call(commands.UnsafeDestroyRange, id, { startKey: utf8('a'), endKey: utf8('z') });
      }
      expect([inMemory(txn), await txn.read('b', 20n)]).toEqual([['a true', 'b true', 'c true'], undefined]);
    }));
});

test('a write whose outcome its leader cannot learn gets no response, and leaves no key latched', async () => {
  const txn = await TxnClient.start({ maxLogEntries: 2, replicationDelay: { minMs: 20, maxMs: 20 } });
  const { cluster } = txn.sim;
  const old = txn.sim.region('k').leaderStoreId ?? 0n;
  await txn.sim.clock.advance(1000);
  const mutations = [{ op: kvrpcpb.Op.Put, key: utf8('k'), value: utf8('lost') }];
  const lost = txn.send(commands.KvPrewrite, 'k', { mutations, primaryLock: utf8('k'), startVersion: 10n });
  const response = lost.then(
    (reply) => reply,
    () => 'none',
  );
  await txn.sim.clock.advance(5);
  // The write is in the leader's log and in flight to the followers when the leader is partitioned. They then advance
  // beyond their retained log.
  cluster.partitionStore(old);
  await txn.sim.clock.advance(2000);
  for (let i = 1n; i < 9n; i += 1n) await txn.put({ a: `${i}` }, i * 100n, i * 100n + 1n);
  cluster.healStore(old);
  await txn.sim.clock.advance(2000);
  expect(cluster.transferLeader(txn.sim.region('k').id, old)).toBe(true);
  await txn.sim.clock.advance(500);
  expect(txn.sim.region('k').leaderStoreId).toBe(old);
  await txn.put({ k: 'next' }, 2000n, 2001n);
  expect(await txn.read('k', 3000n)).toBe('next');
  // The old leader does not know whether the write was applied, so it must not respond.
  expect(await txn.sim.run(response)).toBe('none');
  await txn.close();
});
