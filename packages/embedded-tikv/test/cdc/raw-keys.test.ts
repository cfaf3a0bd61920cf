import { encodeBytes } from '@tikv-client/codec';
import { cdcpb, commands, kvrpcpb } from '@tikv-client/kvproto';
import type { Command, DeepPartial } from '@tikv-client/kvproto';
import { afterEach, expect, test } from 'vitest';
import type { EmbeddedClusterOptions } from '../../src/index.js';
import { TxnClient, utf8 } from '../txn/txn-client.js';
import { FeedProbe } from './feed-probe.js';

/** `own` builds a raw key in keyspace 1. `foreign` is the prefix of the raw keys in keyspace 0. */
const own = (key: string): string => `r\0\0\u0001${key}`;
const foreign = 'r\0\0\0';
const second = 1000n << 18n;

let txn: TxnClient;
afterEach(() => txn.close());

async function start(options: EmbeddedClusterOptions = {}): Promise<void> {
  txn = await TxnClient.start({ apiVersion: 2, ...options });
  await txn.sim.clock.advance(5000);
}

function call<Req extends { readonly context: kvrpcpb.Context | undefined }, Res>(
  command: Command<Req, Res>,
  request: DeepPartial<Req>,
): Promise<Res> {
  return txn.call(command, own('a'), { ...request, context: { apiVersion: kvrpcpb.APIVersion.V2 } });
}

const put = (key: string, value: string, ttl = 0n) =>
  call(commands.RawPut, { key: utf8(key), value: utf8(value), ttl });
const remove = (key: string) => call(commands.RawDelete, { key: utf8(key) });

/** Registers the keys from `a` to `m` of keyspace 1. */
function register(checkpointTs = 0n): FeedProbe {
  const region = txn.sim.region(own('a'));
  const range = { startKey: encodeBytes(utf8(own('a'))), endKey: encodeBytes(utf8(own('m'))) };
  const kvApi = cdcpb.ChangeDataRequest_KvAPI.RawKV;
  return new FeedProbe(txn.sim, { storeId: region.leaderStoreId }).send({ ...range, kvApi, checkpointTs }, region);
}

test('the scan sends the newest version of every key of the region, deleted and expired ones included', async () => {
  await start();
  await put(`${foreign}other`, 'x');
  await put(own('a'), '0');
  await remove(own('a'));
  await put(own('a'), '1');
  await put(own('b'), '0');
  await remove(own('b'));
  await put(own('c'), 'expired', 1n);
  await put(own('z'), 'outside');
  await txn.sim.clock.advance(2000);
  const feed = register();
  expect(await feed.take()).toEqual([
    `COMMITTED PUT ${foreign}other=x`,
    `COMMITTED PUT ${own('a')}=1`,
    `COMMITTED DELETE ${own('b')}`,
    `COMMITTED PUT ${own('c')}=expired`,
    `COMMITTED PUT ${own('z')}=outside`,
    'INITIALIZED',
  ]);
  expect(feed.rows.map(({ expireTsUnixSecs }) => expireTsUnixSecs > 0n).indexOf(true)).toBe(3);
  expect(await register(feed.rows[3]?.commitTs).take()).toEqual([`COMMITTED PUT ${own('z')}=outside`, 'INITIALIZED']);
});

test('the scan of many values and tombstones is complete and in key order', async () => {
  await start({ stores: 1 });
  const keys = Array.from({ length: 4000 }, (_, i) => own(`k${String(i).padStart(4, '0')}`));
  const isDeleted = (i: number): boolean => (i < 2000 ? i % 4 > 0 : i % 4 === 0);
  await call(commands.RawBatchPut, { pairs: keys.map((key) => ({ key: utf8(key), value: utf8('1') })) });
  await call(commands.RawBatchDelete, { keys: keys.filter((_, i) => isDeleted(i)).map((key) => utf8(key)) });
  const expected = keys.map((key, i) => (isDeleted(i) ? `COMMITTED DELETE ${key}` : `COMMITTED PUT ${key}=1`));
  expect(await register().take()).toEqual([...expected, 'INITIALIZED']);
});

test('live rows stay in the range, a batch shares one timestamp, and a range deletion sends nothing', async () => {
  await start();
  const feed = register();
  await feed.take();
  await call(commands.RawBatchPut, {
    pairs: ['d', 'e', 'z'].map((key) => ({ key: utf8(own(key)), value: utf8('1') })),
  });
  await remove(own('d'));
  await call(commands.RawCompareAndSwap, { key: utf8(own('f')), value: utf8('2'), previousNotExist: true });
  await call(commands.RawDeleteRange, { startKey: utf8(own('d')), endKey: utf8(own('f')) });
  expect(await feed.take()).toEqual([
    `COMMITTED PUT ${own('d')}=1`,
    `COMMITTED PUT ${own('e')}=1`,
    `COMMITTED DELETE ${own('d')}`,
    `COMMITTED PUT ${own('f')}=2`,
  ]);
  const [, d, e, deleted] = feed.rows;
  expect([d?.startTs, e?.commitTs]).toEqual([d?.commitTs, d?.commitTs]);
  expect(deleted?.commitTs).toBeGreaterThan(d?.commitTs ?? 0n);
  expect(feed.events.at(-1)?.index).toBeGreaterThan(0n);
});

test('a write is stamped 3 s in the past, but above every resolved timestamp sent', async () => {
  await start();
  const feed = register();
  await feed.take();
  const resolved = (await feed.nextResolved()) ?? 0n;
  const before = await txn.issuedTs();
  await put(own('a'), '1');
  await feed.take();
  const commitTs = feed.rows.at(-1)?.commitTs ?? 0n;
  expect(Number(before - commitTs) / Number(second)).toBeCloseTo(3, 0);
  expect(commitTs).toBeGreaterThan(resolved);
  expect(resolved).toBeGreaterThan(before - 4n * second);
});

test('a write that is not applied yet holds the resolved timestamp back', async () => {
  await start({ cdcResolvedTsIntervalMs: 5, replicationDelay: { minMs: 20, maxMs: 20 } });
  const feed = register();
  await feed.take();
  await put(own('a'), '1');
  await feed.take();
  const commitTs = feed.rows.at(-1)?.commitTs ?? 0n;
  const passedAt = feed.messages.findIndex(({ resolvedTs }) => (resolvedTs?.ts ?? 0n) >= commitTs);
  expect(passedAt).toBeGreaterThan(feed.messages.findLastIndex(({ events }) => events.length > 0));
});

test('timestamps keep rising while the leader moves back and forth', async () => {
  await start();
  const { id, storeIds } = txn.sim.region(own('a'));
  const stamps: bigint[] = [];
  for (const storeId of [...storeIds, ...storeIds]) {
    txn.sim.cluster.transferLeader(id, storeId);
    for (let i = 0; i < 5; i += 1) await put(own('a'), `${i}`);
    const feed = register();
    await feed.take();
    stamps.push(feed.rows[0]?.commitTs ?? 0n);
  }
  expect(stamps).toEqual([...new Set(stamps)].sort((a, b) => Number(a - b)));
});

test('garbage collection removes tombstones', async () => {
  await start({ gcLifeTimeMs: 5000 });
  await put(own('a'), '1');
  await remove(own('b'));
  await txn.sim.clock.advance(8000);
  expect(await register().take()).toEqual([`COMMITTED PUT ${own('a')}=1`, 'INITIALIZED']);
});
