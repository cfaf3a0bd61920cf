import { encodeBytes, keyspaceEnd } from '@tikv-client/codec';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { Command, DeepPartial } from '@tikv-client/kvproto';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { checkTxnKeyMode } from '../src/command/admission.js';
import type { Rejection } from '../src/command/rejection.js';
import type { StorageMode } from '../src/store/storage-mode.js';
import { crc64 } from '../src/command/raw/crc64.js';
import { boundaryOf } from '../src/region/split-region.js';
import { SimCluster, textOf, utf8 } from './sim-cluster.js';

let sim: SimCluster;
beforeAll(async () => {
  sim = await SimCluster.start({ apiVersion: 2 });
});
afterAll(async () => sim.close());
beforeEach(async () => {
  await call(commands.RawDeleteRange, { startKey: v2(''), endKey: v2('', 1) });
});

const apiVersion = kvrpcpb.APIVersion.V2;
/** PD gives each keyspace separate regions. Requests here go to the region of keyspace 0's raw keys. */
const inKeyspace0 = 'r\0\0\0a';
const v2 = (key: string, keyspace = 0): Uint8Array => Buffer.concat([Uint8Array.of(0x72, 0, 0, keyspace), utf8(key)]);
const userKey = (key: Uint8Array): string => textOf(key.subarray(4));

function call<Req, Res>(
  command: Command<Req, Res>,
  request: DeepPartial<Req>,
  on = sim,
  part: Partial<kvrpcpb.Context> = {},
): Promise<Res> {
  const context = on.context(inKeyspace0, undefined, { apiVersion, ...part });
  return on.call(command, context.peer?.storeId ?? 0n, { ...(request as object), context } as DeepPartial<Req>);
}

async function fill(...keys: string[]): Promise<void> {
  const pairs = keys.map((key) => ({ key: v2(key), value: utf8(`${key}!`) }));
  expect(await call(commands.RawBatchPut, { pairs })).toMatchObject({ error: '', regionError: undefined });
}

describe('raw commands under API v2 (§6.4, §6.5)', () => {
  test('put, get, batch get, delete', async () => {
    await fill('a', 'b');
    expect(textOf((await call(commands.RawGet, { key: v2('a') })).value)).toBe('a!');
    expect(await call(commands.RawGet, { key: v2('c') })).toMatchObject({ notFound: true, error: '' });
    const { pairs } = await call(commands.RawBatchGet, { keys: [v2('b'), v2('x'), v2('a')] });
    expect(pairs.map(({ key, value }) => `${userKey(key)}=${textOf(value)}`)).toEqual(['b=b!', 'a=a!']);
    await call(commands.RawDelete, { key: v2('a') });
    await call(commands.RawBatchDelete, { keys: [v2('b')] });
    expect((await call(commands.RawBatchGet, { keys: [v2('a'), v2('b')] })).pairs).toEqual([]);
  });

  test('a range error reports the range as given in the request', async () => {
    const bounds = { startKey: utf8('xb'), endKey: utf8(''), reverse: true, limit: 1, version: 5n };
    const { error } = await call(commands.KvScan, bounds);
    expect(error?.abort).toContain(
      `range: (Some("${Buffer.from(encodeBytes(utf8('xb')))
        .toString('hex')
        .toUpperCase()}"), None)`,
    );
  });

  test('an empty key list is accepted; a key outside the region is a region error, except in RawBatchGet, where its pair has the error', async () => {
    expect(await call(commands.RawBatchGet, {})).toEqual({ regionError: undefined, pairs: [] });
    const halves = await SimCluster.start({ apiVersion: 2 });
    await halves.run(halves.cluster.splitRegion(encodeBytes(v2('m'))));
    const key = v2('z');
    const context = halves.context('a', undefined, { apiVersion });
    const to = context.peer?.storeId ?? 0n;
    const replies = [
      await halves.call(commands.RawGet, to, { context, key }),
      await halves.call(commands.RawGetKeyTTL, to, { context, key }),
      await halves.call(commands.RawCompareAndSwap, to, { context, key, previousNotExist: true }),
    ];
    for (const { regionError, error } of replies) {
      expect([regionError?.keyNotInRegion?.regionId, error]).toEqual([context.regionId, '']);
    }
    const { regionError, pairs } = await halves.call(commands.RawBatchGet, to, { context, keys: [key] });
    expect([regionError, pairs.map(({ error }) => error?.abort)]).toEqual([
      undefined,
      [expect.stringContaining('not in')],
    ]);
    await halves.close();
  });

  test('an empty value is a value, and values may end in any byte', async () => {
    for (const value of [utf8(''), Uint8Array.of(0), Uint8Array.of(1), Buffer.alloc(9, 1)]) {
      await call(commands.RawPut, { key: v2('k'), value });
      const reply = await call(commands.RawGet, { key: v2('k') });
      expect(reply).toMatchObject({ notFound: false, error: '' });
      expect(Buffer.from(reply.value).equals(Buffer.from(value))).toBe(true);
    }
  });

  test('RawGetKeyTTL takes a deleted key, but not an expired one, for a key without expiry', async () => {
    const key = v2('k');
    expect((await call(commands.RawGetKeyTTL, { key })).notFound).toBe(true);
    await call(commands.RawDelete, { key });
    expect(await call(commands.RawGetKeyTTL, { key })).toMatchObject({ ttl: 0n, notFound: false });
    await call(commands.RawPut, { key, value: utf8('v'), ttl: 1n });
    await sim.clock.advance(1_001);
    expect((await call(commands.RawGetKeyTTL, { key })).notFound).toBe(true);
  });

  test('TTL is always on; a put without one removes it', async () => {
    await call(commands.RawPut, { key: v2('k'), value: utf8('v'), ttl: 10n });
    expect(await call(commands.RawGetKeyTTL, { key: v2('k') })).toMatchObject({ ttl: 10n, notFound: false });
    await sim.clock.advance(9_000);
    expect((await call(commands.RawGetKeyTTL, { key: v2('k') })).ttl).toBe(1n);
    await call(commands.RawPut, { key: v2('k'), value: utf8('v') });
    expect(await call(commands.RawGetKeyTTL, { key: v2('k') })).toMatchObject({ ttl: 0n, notFound: false });
    await call(commands.RawPut, { key: v2('k'), value: utf8('v'), ttl: 1n });
    await sim.clock.advance(1_001);
    expect((await call(commands.RawGet, { key: v2('k') })).notFound).toBe(true);
    expect((await call(commands.RawScan, { startKey: v2(''), endKey: v2('', 1), limit: 9 })).kvs).toEqual([]);
  });

  test('scans in both directions stay in their keyspace and return user keys of any length in order', async () => {
    const long = ['a', 'a\0', 'aaaaaaaa', 'aaaaaaaab', 'b', 'longer than eight bytes'];
    await fill(...long);
    const range = { startKey: v2(''), endKey: v2('', 1) };
    const forward = await call(commands.RawScan, { ...range, limit: 99 });
    expect(forward.kvs.map(({ key }) => userKey(key))).toEqual(long);
    const backward = await call(commands.RawScan, {
      startKey: range.endKey,
      endKey: v2('a\0'),
      limit: 99,
      reverse: true,
    });
    expect(backward.kvs.map(({ key }) => userKey(key))).toEqual(long.slice(1).reverse());
    const batch = await call(commands.RawBatchScan, {
      ranges: [
        { startKey: v2(''), endKey: v2('b') },
        { startKey: v2('b'), endKey: v2('', 1) },
      ],
      eachLimit: 2,
    });
    expect(batch.kvs.map(({ key }) => userKey(key))).toEqual(['a', 'a\0', 'b', 'longer than eight bytes']);
  });

  test('compare-and-swap, and a checksum over keys with their prefix', async () => {
    const swap = { key: v2('k'), value: utf8('1'), previousNotExist: true };
    expect(await call(commands.RawCompareAndSwap, swap)).toMatchObject({ succeed: true, previousNotExist: true });
    const again = await call(commands.RawCompareAndSwap, { ...swap, value: utf8('2') });
    expect(again).toMatchObject({ succeed: false, previousNotExist: false });
    expect(textOf(again.previousValue)).toBe('1');
    const removal = { key: v2('k'), previousValue: utf8('1'), delete: true };
    await fill('a', 'b');
    const sum = await call(commands.RawChecksum, { ranges: [{ startKey: v2('a'), endKey: v2('c') }] });
    expect(sum).toMatchObject({
      checksum: crc64(v2('a'), utf8('a!')) ^ crc64(v2('b'), utf8('b!')),
      totalKvs: 2n,
      totalBytes: 2n * (4n + 1n + 2n),
    });
    expect((await call(commands.RawCompareAndSwap, removal)).succeed).toBe(true);
    expect((await call(commands.RawGet, { key: v2('k') })).notFound).toBe(true);
  });

  test('a request that names a column family is rejected as deprecated', async () => {
    const text = 'cf is deprecated in API V2, cf name: default';
    expect((await call(commands.RawPut, { key: v2('k'), cf: 'default' })).error).toBe(text);
    expect((await call(commands.RawGet, { key: v2('k'), cf: 'default' })).error).toBe(text);
  });

  const mismatch = 'Key mode mismatched with the request mode, cmd:';
  test.each<[title: string, start: string, end: string, reverse: boolean, rejection: string]>([
    ['both bounds raw', 'ra', 'rb', false, ''],
    ['to the end of raw keys', 'ra', 's', false, ''],
    ['no end', 'ra', '', false, `(Some("7261"), None)`],
    ['no start', '', 'rb', false, `(None, Some("7262"))`],
    ['beyond', 'ra', 'sa', false, `(Some("7261"), Some("7361"))`],
    ['transactional', 'xa', 'xb', false, `(Some("7861"), Some("7862"))`],
    ['reverse', 'rb', 'ra', true, ''],
    ['reverse from s', 's', 'ra', true, `(Some("73"), Some("7261"))`],
    ['reverse without a lower bound', 'rb', '', true, `(Some("7262"), None)`],
  ])('the key mode check of a raw range: %s', async (_title, startKey, endKey, reverse, rejection) => {
    const bounds = { startKey: utf8(startKey), endKey: utf8(endKey) };
    const { kvs } = await call(commands.RawScan, { ...bounds, limit: 1, reverse });
    const abort = kvs[0]?.error?.abort ?? '';
    if (rejection === '') expect(abort).toBe('');
    else {
      expect(abort).toContain(`InvalidKeyRangeMode { cmd: raw_scan, storage_api_version: V2, range: ${rejection}`);
      const { error } = await call(commands.RawDeleteRange, bounds);
      expect(error).toBe(`${mismatch} raw_delete_range, storage: V2, range: ${rejection}`);
    }
  });

  test('keys that are not raw are rejected, including the empty key', async () => {
    const get = async (key: string): Promise<string> => (await call(commands.RawGet, { key: utf8(key) })).error;
    expect(await get('x1')).toBe(`${mismatch} raw_get, storage: V2, key: 7831`);
    expect(await get('')).toBe(`${mismatch} raw_get, storage: V2, key: `);
    expect((await call(commands.RawGet, { key: v2('k') }, sim, { apiVersion: kvrpcpb.APIVersion.V1 })).error).toContain(
      'cmd: raw_get, storage: V2, request: V1',
    );
  });
});

const storageErrorOf = (rejection: Rejection | undefined) =>
  rejection?.by === 'storage' ? rejection.error : undefined;

describe('transactional key modes (§6.5)', () => {
  const hex = (key: string): string =>
    Buffer.from(encodeBytes(utf8(key)))
      .toString('hex')
      .toUpperCase();
  test.each<[mode: StorageMode, version: number, keys: string[], rejection: RegExp | undefined]>([
    ['V1', 0, ['a', ''], undefined],
    ['V1', 2, ['xa'], /^Api version .* cmd: prewrite, storage: V1, request: V2$/],
    ['V1ttl', 0, ['a'], /^Api version .* cmd: prewrite, storage: V1ttl, request: V1$/],
    ['V2', 0, ['m1', 't1'], undefined],
    ['V2', 0, ['x1'], new RegExp(`^Key mode mismatched .* cmd: prewrite, storage: V2, key: ${hex('x1')}$`)],
    ['V2', 2, ['x1', 'x'], undefined],
    ['V2', 2, ['x1', 't1'], new RegExp(`key: ${hex('t1')}$`)],
    ['V2', 2, ['r1'], /^Key mode mismatched/],
    ['V2', 2, [''], /^Key mode mismatched/],
    ['V2', 1, ['x1'], /^Api version .* storage: V2, request: V1ttl$/],
  ])('%s, request version %i, keys %j', (mode, version, keys, rejection) => {
    const rejected = checkTxnKeyMode(mode, version, { keys: keys.map(utf8) }, 'prewrite');
    if (rejection === undefined) expect(rejected).toBeUndefined();
    else expect(storageErrorOf(rejected)?.display).toMatch(rejection);
  });

  test.each<[version: number, start: string, end: string, ok: boolean]>([
    [2, 'xa', 'xb', true],
    [2, 'x', 'y', false],
    [2, 'xa', '', false],
    [2, '', 'xa', false],
    [2, 'ra', 'rb', false],
    [0, 'ta', 'tb', true],
    [0, 'ma', 'tb', false],
    [0, 'xa', 'xb', false],
  ])('V2, request version %i, range %s to %s', (version, start, end, ok) => {
    const rejected = checkTxnKeyMode('V2', version, { start: utf8(start), end: utf8(end) }, 'scan');
    expect(rejected === undefined).toBe(ok);
    if (!ok) expect(storageErrorOf(rejected)?.debug).toContain('InvalidKeyRangeMode { cmd: scan');
  });
});

describe('region boundaries', () => {
  test('the cluster starts with encoded boundaries in every API version', async () => {
    for (const version of [1, 2] as const) {
      const cluster = await SimCluster.start({ apiVersion: version, regions: 4 });
      const boundaries = cluster.cluster.regions().map(({ startKey }) => Buffer.from(startKey).toString('hex'));
      const evenly = [0x40, 0x80, 0xc0].map((first) =>
        Buffer.from(encodeBytes(Uint8Array.of(first, 0))).toString('hex'),
      );
      const ofKeyspace0 = ['78000000', '78000001'].map((prefix) => `${prefix}00000000fb`);
      expect(boundaries).toEqual(['', ...evenly, ...(version === 2 ? ofKeyspace0 : [])].sort());
      await cluster.close();
    }
  });

  test('a new keyspace has its own regions by the time PD responds', async () => {
    const cluster = await SimCluster.start({ apiVersion: 2 });
    const body = utf8(JSON.stringify({ name: 'shop' }));
    const request = { url: '/pd/api/v2/keyspaces', method: 'POST', body };
    const reply = await cluster.run(cluster.network.http(cluster.cluster.pdEndpoints[0] ?? '', request));
    expect(reply).toMatchObject({ status: 200 });
    const boundaries = cluster.cluster.regions().map(({ startKey }) => Buffer.from(startKey).toString('hex'));
    expect(boundaries).toEqual(['', ...['78000000', '78000001', '78000002'].map((prefix) => `${prefix}00000000fb`)]);
    await cluster.close();
  });

  test.each([
    ['6.5', ''],
    ['7.1', 'rrxx'],
    ['8.5', 'rrxx'],
    ['main', 'xx'],
  ] as const)(
    'PD %s splits the default keyspace at keys whose first bytes (r for raw, x for txn) are "%s"',
    async (version, modes) => {
      const cluster = await SimCluster.start({ apiVersion: 2, version });
      const firstBytes = cluster.cluster.regions().map(({ startKey }) => startKey.subarray(0, 1));
      expect(Buffer.concat(firstBytes).toString()).toBe(modes);
      await cluster.close();
    },
  );

  test('SplitRegion: raw and transactional keys alike are encoded under v2', async () => {
    for (const isRawKv of [true, false]) {
      const cluster = await SimCluster.start({ apiVersion: 2, version: '8.5' });
      const splitKey = isRawKv ? v2('m') : utf8('x\0\0\0m');
      const context = cluster.context(isRawKv ? inKeyspace0 : 'x\0\0\0a', undefined, { apiVersion });
      const request = { context, splitKeys: [splitKey], isRawKv };
      const reply = await cluster.call(commands.SplitRegion, context.peer?.storeId ?? 0n, request);
      expect(reply.regionError).toBeUndefined();
      expect(reply.regions.map(({ endKey }) => Buffer.from(endKey))).toEqual([
        Buffer.from(encodeBytes(splitKey)),
        Buffer.from(encodeBytes(keyspaceEnd(splitKey.subarray(0, 4)))),
      ]);
      await cluster.close();
    }
  });

  test('a region with too many keys splits at an encoded key', async () => {
    const cluster = await SimCluster.start({ apiVersion: 2, splitKeys: 8 });
    const pairs = Array.from({ length: 10 }, (_, i) => ({ key: v2(`key-${i}`), value: utf8('v') }));
    await call(commands.RawBatchPut, { pairs }, cluster);
    await cluster.clock.advance(10);
    const regions = cluster.cluster.regions().slice(0, 2);
    expect(cluster.cluster.regions()).toHaveLength(4);
    expect(Buffer.from(regions[1]?.startKey ?? [])).toEqual(Buffer.from(encodeBytes(v2('key-5'))));
    const outside = await call(commands.RawGet, { key: v2('key-1') }, cluster, {
      regionId: regions[1]?.id ?? 0n,
      regionEpoch: regions[1]?.epoch,
      peer: { id: regions[1]?.peerIds[0] ?? 0n, storeId: regions[1]?.storeIds[0] ?? 0n, role: 0, isWitness: false },
    });
    expect(outside.error + (outside.regionError?.message ?? '')).not.toBe('');
    await cluster.close();
  });

  test('boundaryOf strips the timestamp, so that a split keeps the versions of a key together', () => {
    const key = encodeBytes(utf8('some key'));
    expect(boundaryOf(Buffer.concat([key, Buffer.alloc(8, 0xfe)]))).toEqual(Buffer.from(key));
    expect(boundaryOf(key)).toBe(key);
    const raw = utf8('seventeen bytes..');
    expect(boundaryOf(raw)).toBe(raw);
  });
});

describe('max_ts (§2.5)', () => {
  test('a new leader accepts raw writes other than range deletions only after it has a timestamp from PD', async () => {
    const cluster = await SimCluster.start({ apiVersion: 2 });
    const target = cluster.region(inKeyspace0);
    const next = target.storeIds.find((id) => id !== target.leaderStoreId) ?? 0n;
    cluster.cluster.setPdLeaderless(true);
    expect(cluster.cluster.transferLeader(target.id, next)).toBe(true);
    await cluster.clock.advance(100);
    const put = await call(commands.RawPut, { key: v2('k') }, cluster);
    expect(put.regionError?.maxTimestampNotSynced).toBeDefined();
    const swap = await call(commands.RawCompareAndSwap, { key: v2('k'), previousNotExist: true }, cluster);
    expect(swap.regionError?.maxTimestampNotSynced).toBeDefined();
    expect(await call(commands.RawGet, { key: v2('k') }, cluster)).toMatchObject({
      notFound: true,
      regionError: undefined,
    });
    const range = { startKey: v2('a'), endKey: v2('b') };
    expect((await call(commands.RawDeleteRange, range, cluster)).regionError).toBeUndefined();
    cluster.cluster.setPdLeaderless(false);
    await cluster.clock.advance(1_000);
    expect((await call(commands.RawPut, { key: v2('k') }, cluster)).regionError).toBeUndefined();
    await cluster.close();
  });
});
