import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcCall, RpcInterceptor, TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { clusterUnderTest } from './cluster-under-test.js';

const rounds = 10;
const twoPhases = { asyncCommit: false, onePhaseCommit: false } as const;

/** Holds the next request of a command back until `release` is called. */
function holdNext(command: string) {
  let next: { readonly arrive: () => void; readonly released: Promise<void> } | undefined;
  const interceptor: RpcInterceptor = {
    name: 'hold',
    async intercept(call, send) {
      const held = call.command.name === command ? next : undefined;
      if (held !== undefined) next = undefined;
      held?.arrive();
      await held?.released;
      return send(call);
    },
  };
  const arm = () => {
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    const arrived = new Promise<void>((arrive) => (next = { arrive, released }));
    return { arrived, release };
  };
  return { interceptor, arm };
}

async function write(client: TikvClient, key: string, value: string): Promise<void> {
  await client.runTransaction(async (txn) => Promise.resolve(txn.put(key, value)));
}

async function read(client: TikvClient, key: string): Promise<string | undefined> {
  const value = await (await client.snapshot()).get(key);
  return value === undefined ? undefined : Buffer.from(value).toString();
}

describe('no request raises max_ts above the timestamps that PD has issued', () => {
  test('a snapshot with stalenessMs: 0 neither overtakes PD nor hides a commit', async () => {
    const cluster = await clusterUnderTest();
    const client = await cluster.connect();
    for (let round = 0; round < rounds; round += 1) {
      const txn = await client.begin();
      // This takes local time, during which PD's physical time usually does not advance.
      for (let i = 0; i < 5; i += 1) await txn.get(cluster.key(`${round}/${i}`));
      const snapshot = await client.snapshot({ stalenessMs: 0 });
      await snapshot.get(cluster.key('other'));
      expect(snapshot.timestamp).toBeLessThan(await client.pd.getTimestamp());
      txn.put(cluster.key('k'), `${round}`);
      await txn.commit();
      expect(await read(client, cluster.key('k'))).toBe(`${round}`);
    }
  });

  test('a snapshot with stalenessMs: 0 reads past a live lock', async () => {
    const cluster = await clusterUnderTest();
    const commits = holdNext('KvCommit');
    const writer = await cluster.connect({ txn: twoPhases }, { interceptors: [commits.interceptor] });
    const reader = await cluster.connect();
    for (let round = 0; round < rounds; round += 1) {
      await reader.snapshot();
      const { arrived, release } = commits.arm();
      const writing = write(writer, cluster.key(`${round}`), 'v');
      await arrived;
      expect(await (await reader.snapshot({ stalenessMs: 0 })).get(cluster.key(`${round}`))).toBeUndefined();
      release();
      await writing;
    }
  });

  test("a lock taken after a fair lock's conflict hides no commit of another client", async () => {
    const cluster = await clusterUnderTest();
    const prewrites = holdNext('KvPrewrite');
    const slow = await cluster.connect({}, { interceptors: [prewrites.interceptor] });
    const other = await cluster.connect();
    for (let round = 0; round < rounds; round += 1) {
      const locker = await other.begin({ mode: 'pessimistic' });
      const { arrived, release } = prewrites.arm();
      const writing = write(slow, cluster.key('x'), `${round}`);
      await arrived;
      await write(other, cluster.key('a'), 'v');
      await locker.getForUpdate(cluster.key('a'));
      await locker.getForUpdate(cluster.key('b'));
      release();
      await writing;
      expect(await read(slow, cluster.key('x'))).toBe(`${round}`);
      await locker.rollback();
    }
  });

  test.each([
    ['two phases', twoPhases],
    ['causal consistency', { causalConsistency: true }],
  ])("a commit with %s after a fair lock's conflict succeeds and is visible", async (_, options) => {
    const cluster = await clusterUnderTest();
    const client = await cluster.connect();
    for (let round = 0; round < rounds; round += 1) {
      const [first, primary] = [cluster.key(`a${round}`), cluster.key(`z${round}`)];
      const txn = await client.begin({ mode: 'pessimistic', ...options });
      await txn.getForUpdate(primary);
      await write(client, first, 'theirs');
      await txn.getForUpdate(first);
      txn.put(first, 'ours');
      txn.put(primary, 'ours');
      await txn.commit();
      expect(await read(client, first)).toBe('ours');
    }
  });

  test("a caller's future timestamp reaches no store", async () => {
    const cluster = await clusterUnderTest();
    const sent: RpcCall[] = [];
    const tap: RpcInterceptor = { name: 'tap', intercept: async (call, next) => (sent.push(call), next(call)) };
    const client = await cluster.connect({}, { interceptors: [tap] });
    const future = (await client.pd.getTimestamp()) + (20_000n << 18n);
    const rejected = { code: 'FUTURE_TIMESTAMP', timestamp: future };
    await expect(client.txn.getOutcome({ primary: cluster.key('k'), startTs: future })).rejects.toMatchObject(rejected);
    await expect(client.snapshot({ timestamp: future })).rejects.toMatchObject(rejected);
    await expect(client.begin({ startTs: future })).rejects.toMatchObject(rejected);
    expect(sent).toEqual([]);
    await client.txn.locks({ prefix: cluster.prefix }, { maxTs: future });
    await client.txn.resolveLocks({ prefix: cluster.prefix }, future);
    const now = await client.pd.getTimestamp();
    const scans = sent.filter(({ command }) => command.name === 'KvScanLock');
    expect(scans.length).toBeGreaterThanOrEqual(2);
    for (const { request } of scans) expect((request as kvrpcpb.ScanLockRequest).maxVersion).toBeLessThan(now);
  });

  test("another client's lock with a future start timestamp is reported, not checked", async () => {
    const cluster = await clusterUnderTest();
    const key = new Uint8Array(Buffer.from(cluster.key('k')));
    const sent: string[] = [];
    let lockVersion = 0n;
    const foreignLock: RpcInterceptor = {
      name: 'foreign lock',
      async intercept(call, next) {
        sent.push(call.command.name);
        if (call.command.name !== 'KvPessimisticLock') return next(call);
        const locked = { key, primaryLock: key, lockVersion, lockTtl: 3000n };
        return call.command.response.fromPartial({ errors: [{ locked }] });
      },
    };
    const client = await cluster.connect({}, { interceptors: [foreignLock] });
    const txn = await client.begin({ mode: 'pessimistic' });
    lockVersion = txn.startTs + (3_600_000n << 18n);
    await expect(txn.lockKeys([key])).rejects.toMatchObject({ code: 'FUTURE_TIMESTAMP', timestamp: lockVersion });
    expect(sent).not.toContain('KvCheckTxnStatus');
  });
});

test.each([
  { replicaRead: 'follower' },
  { replicaRead: 'mixed' },
  { replicaReadAdjuster: () => ({ replicaRead: 'follower' as const }) },
] as const)('a read of the newest value is not a replica read, despite %o', async (options) => {
  const cluster = await clusterUnderTest({ stores: 3 });
  const contexts: (kvrpcpb.Context | undefined)[] = [];
  const tap: RpcInterceptor = {
    name: 'tap',
    async intercept(call, next) {
      contexts.push((call.request as kvrpcpb.GetRequest).context);
      return next(call);
    },
  };
  const client = await cluster.connect({}, { interceptors: [tap] });
  const snapshot = await client.snapshot({ timestamp: 2n ** 64n - 1n, ...options });
  for (let i = 0; i < rounds; i += 1) await snapshot.get(cluster.key('k'));
  await snapshot.batchGet([cluster.key('k')]);
  await snapshot.scan({ prefix: cluster.prefix });
  expect(contexts.length).toBeGreaterThan(rounds);
  expect(contexts.filter((context) => context?.replicaRead !== false)).toEqual([]);
});

test.each(['optimistic', 'pessimistic'] as const)(
  'a %s transaction cannot reuse a start timestamp that has committed',
  async (mode) => {
    const cluster = await clusterUnderTest();
    const client = await cluster.connect();
    const [key, startTs] = [cluster.key('k'), await client.pd.getTimestamp()];
    const writeAt = async (value: string): Promise<unknown> => {
      await using txn = await client.begin({ mode, startTs });
      if (mode === 'pessimistic') await txn.getForUpdate(key);
      txn.put(key, value);
      return await txn.commit();
    };
    await writeAt('first');
    await expect(writeAt('second')).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', field: 'startTs' });
    expect(await read(client, key)).toBe('first');
  },
);

test('a transaction cannot commit after another has written with its start timestamp', async () => {
  const cluster = await clusterUnderTest();
  const client = await cluster.connect();
  const owner = await client.begin();
  const borrower = await client.begin({ startTs: owner.startTs });
  borrower.put(cluster.key('k'), 'first');
  await borrower.commit();
  owner.put(cluster.key('k'), 'second');
  await expect(owner.commit()).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', field: 'startTs' });
});

test('shared locks work on the main branch of TiKV', async () => {
  const cluster = await clusterUnderTest({ needs: ['shared locks'] });
  const client = await cluster.connect();
  const txn = await client.begin({ mode: 'pessimistic' });
  await txn.lockKeys([cluster.key('primary')]);
  expect(await txn.lockKeys([cluster.key('shared')], { shared: true })).toMatchObject([{ locked: true }]);
  await txn.rollback();
});
