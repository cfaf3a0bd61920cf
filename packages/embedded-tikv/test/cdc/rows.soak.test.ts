import { encodeBytes } from '@tikv-client/codec';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { afterEach, describe, expect, test } from 'vitest';
import type { EmbeddedClusterOptions } from '../../src/index.js';
import { TxnClient, utf8 } from '../txn/txn-client.js';
import { FeedProbe } from './feed-probe.js';

const { Put, Del, Lock } = kvrpcpb.Op;
const long = 'x'.repeat(256);
const encoded = (key: string): Uint8Array => encodeBytes(utf8(key));
const mutation = (op: kvrpcpb.Op, key: string, value = '') => ({ op, key: utf8(key), value: utf8(value) });

let txn: TxnClient;
afterEach(() => txn.close());

/** Starts a cluster with `a=a0` and `b=b0`, and a feed that is initialized after them. */
async function start(options: EmbeddedClusterOptions = {}): Promise<FeedProbe> {
  txn = await TxnClient.start({ stores: 1, ...options });
  await txn.put({ a: 'a0', b: 'b0' }, 10n, 11n);
  const feed = new FeedProbe(txn.sim).send({ checkpointTs: 11n });
  expect(await feed.take()).toEqual(['INITIALIZED']);
  return feed;
}

const rollBack = (key: string, startVersion: bigint) =>
  txn.call(commands.KvBatchRollback, key, { keys: [utf8(key)], startVersion });

describe('the incremental scan', () => {
  test('sends changes above the checkpoint and all data locks, by key and newest first, with old values', async () => {
    await start();
    await txn.put({ a: 'a1' }, 20n, 21n);
    await txn.put({ a: 'a2', c: long }, 30n, 31n);
    await txn.prewrite({ b: '' }, 40n, { mutations: [mutation(Del, 'b'), mutation(Lock, 'f')] });
    await txn.commit(['b', 'f'], 40n, 41n);
    await rollBack('a', 45n);
    await txn.prewrite({ a: 'a3' }, 50n);
    await txn.prewrite({ d: long }, 5n);
    await txn.lock(['e'], 60n);
    const feed = new FeedProbe(txn.sim).send({ checkpointTs: 11n });
    expect(await feed.take()).toEqual([
      'PREWRITE PUT a=a3 was a2',
      'COMMITTED PUT a=a2 was a1',
      'COMMITTED PUT a=a1 was a0',
      'COMMITTED DELETE b was b0',
      'COMMITTED PUT c=(256 bytes)',
      'PREWRITE PUT d=(256 bytes)',
      'INITIALIZED',
    ]);
    expect(feed.rows.slice(0, 2)).toMatchObject([
      { startTs: 50n, commitTs: 0n },
      { startTs: 30n, commitTs: 31n },
    ]);
  });

  test('sends a large region completely, in events of about 32 KiB', async () => {
    await start();
    const keys = Array.from({ length: 3000 }, (_, i) => `k${String(i).padStart(4, '0')}`);
    const values = (value: string, of: string[]) => Object.fromEntries(of.map((key) => [key, value]));
    await txn.put(values('1', keys.slice(0, 2000)), 20n, 21n);
    await txn.prewrite(values('2', keys.slice(500)), 30n);
    const feed = new FeedProbe(txn.sim).send({ checkpointTs: 11n });
    const expected = keys.flatMap((key, i) => [
      ...(i >= 500 ? [`PREWRITE PUT ${key}=2${i < 2000 ? ' was 1' : ''}`] : []),
      ...(i < 2000 ? [`COMMITTED PUT ${key}=1`] : []),
    ]);
    expect(await feed.take()).toEqual([...expected, 'INITIALIZED']);
    expect(feed.events).toHaveLength(6);
  });

  test('is overtaken by live rows, so a commit can arrive before its prewrite', async () => {
    await start();
    await txn.prewrite({ a: 'a1' }, 20n);
    const feed = new FeedProbe(txn.sim).send({ checkpointTs: 11n });
    await txn.sim.clock.advance(3);
    await txn.commit(['a'], 20n, 21n);
    expect(await feed.take()).toEqual(['COMMIT PUT a=a1', 'PREWRITE PUT a=a1 was a0', 'INITIALIZED']);
  });

  test('repeats a change that is applied between the registration and the snapshot', async () => {
    await start();
    await txn.prewrite({ a: 'a1' }, 20n);
    const feed = new FeedProbe(txn.sim).send({ checkpointTs: 11n });
    await txn.sim.clock.advance(1);
    await txn.commit(['a'], 20n, 21n);
    expect(await feed.take()).toEqual(['COMMIT PUT a=a1', 'COMMITTED PUT a=a1 was a0', 'INITIALIZED']);
  });

  test('silently omits what garbage collection has removed', async () => {
    await start({ gcLifeTimeMs: 1000, heartbeatMs: 100 });
    await txn.put({ a: 'a1' }, 20n, 21n);
    await txn.put({ a: 'a2' }, 30n, 31n);
    await txn.prewrite({ b: '' }, 40n, { mutations: [mutation(Del, 'b')] });
    await txn.commit(['b'], 40n, 41n);
    await txn.sim.clock.advance(2000);
    const feed = new FeedProbe(txn.sim).send({ checkpointTs: 11n });
    expect(await feed.take()).toEqual(['COMMITTED PUT a=a2', 'INITIALIZED']);
  });
});

describe('live rows', () => {
  test('a one-phase commit sends complete rows', async () => {
    const feed = await start();
    const mutations = [mutation(Put, 'a', long), mutation(Del, 'b')];
    const { onePcCommitTs } = await txn.prewrite({ a: '' }, 20n, { mutations, tryOnePc: true });
    expect(await feed.take()).toEqual(['COMMITTED PUT a=(256 bytes) was a0', 'COMMITTED DELETE b was b0']);
    expect(feed.rows.at(-1)).toMatchObject({ startTs: 20n, commitTs: onePcCommitTs });
  });

  test('a commit has no old value and no value above 255 bytes, and the checkpoint does not filter it', async () => {
    const feed = await start();
    await txn.put({ a: long.slice(1), f: long }, 20n, 21n);
    await txn.put({ g: 'early' }, 2n, 3n);
    expect(await feed.take()).toEqual([
      'PREWRITE PUT a=(255 bytes) was a0',
      'PREWRITE PUT f=(256 bytes)',
      'COMMIT PUT a=(255 bytes)',
      'COMMIT PUT f',
      'PREWRITE PUT g=early',
      'COMMIT PUT g=early',
    ]);
  });

  test.each([
    ['main', ['UNKNOWN']],
    ['8.1', []],
  ] as const)('on %s, a key that is only locked sends %j', async (version, rows) => {
    const feed = await start({ version, maxMemoryLockBytes: 0 });
    await txn.lock(['c'], 15n);
    await txn.call(commands.KVPessimisticRollback, 'c', { keys: [utf8('c')], startVersion: 15n, forUpdateTs: 15n });
    await txn.prewrite({ b: '' }, 20n, { mutations: [mutation(Lock, 'b')] });
    expect(await feed.take()).toEqual([]);
    await txn.commit(['b'], 20n, 21n);
    expect(await feed.take()).toEqual(rows);
  });

  test('a rollback is sent with or without a prewrite, and has the value "p" if it is protected', async () => {
    const feed = await start();
    await txn.prewrite({ g: 'g1', h: 'h1' }, 20n);
    await feed.take();
    await rollBack('g', 20n);
    await rollBack('h', 20n);
    await txn.call(commands.KvCleanup, 'i', { key: utf8('i'), startVersion: 30n });
    expect(await feed.take()).toEqual(['ROLLBACK g=p', 'ROLLBACK h', 'ROLLBACK i=p']);
  });

  test('a rollback that is recorded in an existing commit record does not repeat the commit', async () => {
    const feed = await start();
    await txn.call(commands.KvCleanup, 'a', { key: utf8('a'), startVersion: 11n });
    expect(await feed.take()).toEqual(['ROLLBACK a']);
    expect(feed.rows.at(-1)).toMatchObject({ startTs: 11n, commitTs: 0n });
  });

  test('a heartbeat repeats the prewrite of a short value, and not of a long one', async () => {
    const feed = await start();
    await txn.prewrite({ d: 'd1' }, 20n);
    await txn.prewrite({ e: long }, 30n);
    await feed.take();
    await txn.call(commands.KvTxnHeartBeat, 'd', { primaryLock: utf8('d'), startVersion: 20n, adviseLockTtl: 9000n });
    await txn.call(commands.KvTxnHeartBeat, 'e', { primaryLock: utf8('e'), startVersion: 30n, adviseLockTtl: 9000n });
    expect(await feed.take()).toEqual(['PREWRITE PUT d=d1']);
  });

  test('each flush of a pipelined transaction sends a prewrite without a generation', async () => {
    const feed = await start();
    for (const [i, value] of [long, 'two'].entries()) {
      const flush = { mutations: [mutation(Put, 'p', value)], primaryKey: utf8('p'), startTs: 20n, lockTtl: 3000n };
      await txn.call(commands.KvFlush, 'p', { ...flush, generation: BigInt(i + 1) });
    }
    await txn.commit(['p'], 20n, 30n);
    expect(await feed.take()).toEqual(['PREWRITE PUT p=(256 bytes)', 'PREWRITE PUT p=two', 'COMMIT PUT p=two']);
    expect(feed.rows.filter(({ generation }) => generation !== 0n)).toEqual([]);
  });

  test('a range deletion sends nothing', async () => {
    const feed = await start();
    await txn.call(commands.KvDeleteRange, 'a', { startKey: utf8('a'), endKey: utf8('c') });
    expect(await txn.read('a', 20n)).toBeUndefined();
    expect(await feed.take()).toEqual([]);
  });

  test('rows of an import are always dropped, and replicated rows are dropped if filter_loop is set', async () => {
    const all = await start();
    const filtered = new FeedProbe(txn.sim).send({ checkpointTs: 11n, filterLoop: true });
    await filtered.take();
    await txn.prewrite({ c: 'replicated' }, 20n, { tryOnePc: true, context: { txnSource: 1n } });
    await txn.prewrite({ d: 'imported' }, 30n, { tryOnePc: true, context: { txnSource: 256n } });
    expect(await all.take()).toEqual(['COMMITTED PUT c=replicated']);
    expect(await filtered.take()).toEqual([]);
    const scanned = new FeedProbe(txn.sim).send({ checkpointTs: 11n });
    expect(await scanned.take()).toEqual(['COMMITTED PUT c=replicated', 'INITIALIZED']);
  });

  test('under API v1, a write to a key that begins with r ends the registration, while the scan delivers it', async () => {
    const feed = await start();
    await txn.put({ row: '1' }, 20n, 21n);
    expect(await feed.take()).toEqual(['regionNotFound']);
    expect(await feed.send({ checkpointTs: 11n }).take()).toEqual(['COMMITTED PUT row=1', 'INITIALIZED']);
  });

  test.each([
    ['main', 'short', true],
    ['main', 'a-longer-key', false],
    ['7.5', 'a-longer-key', true],
  ] as const)('on %s under API v1, a raw write to %s is a panic: %s', async (version, key, panics) => {
    const feed = await start({ version });
    await txn.sim.put(key, 'v');
    expect(await feed.take()).toEqual(panics ? [] : ['UNKNOWN =v']);
    expect(feed.status?.code).toBe(panics ? 14 : undefined);
    expect(txn.sim.cluster.violations().map(({ kind }) => kind)).toEqual(panics ? ['panic'] : []);
  });
});

describe('start_key and end_key', () => {
  const none = new Uint8Array();
  test.each([
    ['encoded bounds', 'main', encoded('b'), encoded('c'), 'b', 'b'],
    ['encoded bounds', '7.1', encoded('b'), encoded('c'), 'b', 'b'],
    ['encoded bounds', '6.5', encoded('b'), encoded('c'), 'abc', 'abc'],
    ['an open end', 'main', encoded('b'), none, 'abc', 'abc'],
    ['bounds that are not encoded', 'main', utf8('b'), utf8('c'), 'abc', 'abc'],
    ['the encoded empty key as the start', 'main', encoded(''), encoded('c'), 'ab', 'ab'],
    ['the encoded empty key as both bounds', 'main', encoded(''), encoded(''), '', 'abc'],
  ] as const)('%s on %s', async (_name, version, startKey, endKey, scanned, live) => {
    await start({ version });
    await txn.put({ c: 'c0' }, 20n, 21n);
    const feed = new FeedProbe(txn.sim).send({ startKey, endKey });
    const keys = async (): Promise<string> => (await feed.take()).map((row) => row.split(' ')[2]?.[0]).join('');
    expect(await keys()).toBe(scanned);
    await txn.prewrite({ a: '1', b: '1', c: '1' }, 30n);
    expect(await keys()).toBe(live);
  });
});
