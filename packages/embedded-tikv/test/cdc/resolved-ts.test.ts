import { encodeBytes } from '@tikv-client/codec';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { afterEach, expect, test } from 'vitest';
import type { EmbeddedClusterOptions } from '../../src/index.js';
import { TxnClient, utf8 } from '../txn/txn-client.js';
import { FeedProbe } from './feed-probe.js';

let txn: TxnClient;
afterEach(() => txn.close());

async function start(options: EmbeddedClusterOptions = {}): Promise<FeedProbe> {
  txn = await TxnClient.start(options);
  return new FeedProbe(txn.sim);
}

test('a resolved timestamp comes once a second, and a later one-phase commit is above it', async () => {
  const feed = (await start()).send();
  const before = await txn.issuedTs();
  await txn.sim.clock.advance(3500);
  expect(feed.resolved).toMatchObject(Array.from({ length: 3 }, () => ({ regions: [txn.sim.region('a').id] })));
  const resolved = feed.resolved.at(-1)?.ts ?? 0n;
  expect(resolved).toBeGreaterThan(before);
  expect((await txn.prewrite({ a: '1' }, before, { tryOnePc: true })).onePcCommitTs).toBeGreaterThan(resolved);
});

test('no resolved timestamp comes before INITIALIZED', async () => {
  const feed = await start({ cdcResolvedTsIntervalMs: 1 });
  await feed.send().take();
  expect(feed.messages[0]?.events).toHaveLength(1);
  expect(feed.resolved.length).toBeGreaterThan(5);
});

test('an expired put lock holds the resolved timestamp at its start timestamp, even below the checkpoint; pessimistic and Op.Lock locks do not', async () => {
  const feed = await start({ maxMemoryLockBytes: 0 });
  await txn.lock(['b'], 10n);
  await txn.prewrite({ c: '' }, 15n, { mutations: [{ op: kvrpcpb.Op.Lock, key: utf8('c') }] });
  await txn.prewrite({ a: '1' }, 20n);
  const checkpointTs = await txn.issuedTs();
  await feed.send({ checkpointTs }).take();
  expect([await feed.nextResolved(), await feed.nextResolved()]).toEqual([20n, 20n]);
  await txn.call(commands.KvBatchRollback, 'a', { keys: [utf8('a')], startVersion: 20n });
  expect(await feed.nextResolved()).toBeGreaterThan(checkpointTs);
});

test.each([
  ['8.5', false],
  ['8.1', true],
] as const)(
  'on %s, a lock outside the registered range holds the resolved timestamp back: %s',
  async (version, isHeld) => {
    const feed = await start({ version });
    await txn.prewrite({ z: '1' }, 20n);
    await feed.send({ startKey: encodeBytes(utf8('a')), endKey: encodeBytes(utf8('b')) }).take();
    expect((await feed.nextResolved()) === 20n).toBe(isHeld);
  },
);

test('a one-phase commit that is not applied yet holds the resolved timestamp back', async () => {
  const feed = await start({ cdcResolvedTsIntervalMs: 5, replicationDelay: { minMs: 20, maxMs: 20 } });
  await txn.sim.clock.advance(200);
  await feed.send().take();
  const { onePcCommitTs } = await txn.prewrite({ a: '1' }, await txn.issuedTs(), { tryOnePc: true });
  await txn.sim.clock.advance(100);
  const committedAt = feed.messages.findLastIndex(({ events }) => events.length > 0);
  const passedAt = feed.messages.findIndex(({ resolvedTs }) => (resolvedTs?.ts ?? 0n) >= onePcCommitTs);
  expect(feed.rows.at(-1)?.commitTs).toBe(onePcCommitTs);
  expect(passedAt).toBeGreaterThan(committedAt);
});

test('a leader without a quorum sends no resolved timestamp', async () => {
  const feed = await start({ electionTimeoutMs: 5000 });
  await feed.send().take();
  const { leaderStoreId, storeIds } = txn.sim.region('a');
  for (const id of storeIds) if (id !== leaderStoreId) txn.sim.cluster.partitionStore(id);
  expect(await feed.nextResolved()).toBeUndefined();
});

test('regions are reported in groups with the lowest resolved timestamp of each group, so the timestamp for a region can decrease', async () => {
  const feed = await start({ stores: 1 });
  const keys = Array.from('bcdefghij', (key) => encodeBytes(utf8(key)));
  await txn.sim.run(txn.sim.cluster.splitRegion({ regionId: txn.sim.region('a').id, keys }));
  await txn.prewrite({ a: '1' }, 20n);
  const [locked, ...others] = txn.sim.cluster.regions();
  for (const region of others) feed.send({}, region);
  await feed.take();
  expect(await feed.nextResolved()).toBeGreaterThan(20n);
  await feed.send({}, locked).take();
  await feed.nextResolved();
  const groups = feed.resolved.slice(-2).map(({ regions, ts }) => [regions.length, ts === 20n]);
  expect(groups).toEqual([
    [8, true],
    [2, false],
  ]);
});

test.each([
  ['4.0.8', true],
  ['4.0.8-rc.1', false],
  ['4.0.7', false],
  ['v6.5.0', false],
])('a consumer of version %s gets ResolvedTs messages: %s', async (ticdcVersion, isBatched) => {
  const feed = await start();
  await feed.send({ header: { ticdcVersion } }).take();
  await feed.nextResolved();
  expect(feed.resolved).toHaveLength(isBatched ? 1 : 0);
  expect(feed.events.filter(({ event }) => event?.$case === 'resolvedTs')).toHaveLength(isBatched ? 0 : 1);
});
