import { clusterMethods, kvMethods, leaseMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { StatusCode } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { createEtcdFrontEnd } from '../src/index.js';
import { bytes, everything, under, World } from './world.js';

test('the longest key works with a lease, and a longer one is rejected', () =>
  World.run(async (world) => {
    const [, b] = [await world.start('a'), await world.start('b')];
    const longest = 'k'.repeat(7253);
    await b.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 100n });
    await b.put(longest, 'v', 7n);
    expect(await b.get(longest)).toBe('v');
    await expect(b.put(`${longest}k`, 'v')).rejects.toMatchObject({
      status: {
        code: StatusCode.INVALID_ARGUMENT,
        message: 'etcdserver: request is too large: a key has 7254 bytes, and TiKV allows 7253',
      },
    });
    const key = bytes(longest.repeat(2));
    expect(await b.call(kvMethods.Range, { key })).toMatchObject({ count: 0n });
    expect(await b.call(kvMethods.DeleteRange, { key })).toMatchObject({ deleted: 0n });
    expect(await b.call(kvMethods.Range, { key: bytes('k'), rangeEnd: key })).toMatchObject({ count: 1n });
  }));

test('an oversized command is rejected and has no effect, while concurrent commands succeed', () =>
  World.run(async (world) => {
    const [a, b] = [await world.start('a', { maxCommandBytes: 100_000 }), await world.start('b')];
    for (const [prefix, count] of [
      ['big/', 300],
      ['x/', 120],
      ['y/', 120],
    ] as const)
      await a.fill(prefix, count);
    const outcomes = await Promise.allSettled([
      b.put('before', 'v'),
      ...['big/', 'x/', 'y/'].map((prefix) => b.call(kvMethods.DeleteRange, under(prefix))),
      b.put('after', 'v'),
    ]);
    expect(outcomes).toMatchObject([
      { status: 'fulfilled' },
      { reason: { message: expect.stringContaining('more than 100000 bytes (--max-command-bytes)') } },
      { value: { deleted: 120n } },
      { value: { deleted: 120n } },
      { status: 'fulfilled' },
    ]);
    expect(await b.call(kvMethods.Range, { ...everything, countOnly: true })).toMatchObject({ count: 302n });
  }));

test('a range counts towards maxCommandBytes each time that a transaction reads it', () =>
  World.run(async (world) => {
    const a = await world.start('a', { maxCommandBytes: 100_000 });
    await a.fill('x/', 10, 'v'.repeat(8000));
    const put = { request: { $case: 'requestPut', requestPut: { key: bytes('k') } } } as const;
    const range = { request: { $case: 'requestRange', requestRange: under('x/') } } as const;
    expect((await a.call(kvMethods.Txn, { success: [put, range] })).succeeded).toBe(true);
    await expect(a.call(kvMethods.Txn, { success: [put, range, range] })).rejects.toThrow('--max-command-bytes');
  }));

test('a row that TiKV cannot store is rejected, while concurrent puts succeed', () =>
  World.run(async (world) => {
    const a = await world.start('a', { tikv: { pd: world.cluster.pdEndpoints, txn: { maxEntryBytes: 10_000 } } });
    const outcomes = await Promise.allSettled([a.put('a', 'v'), a.put('b', 'v'.repeat(10_000)), a.put('c', 'v')]);
    expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
    expect(await a.call(kvMethods.Range, everything)).toMatchObject({ count: 2n, header: { revision: 3n } });
  }));

test('a lease takes only as many keys as its revocation can delete, and can still be revoked after the limit is lowered', () =>
  World.run(async (world) => {
    const a = await world.start('a', { maxCommandBytes: 100 * (512 + 8) });
    await a.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 100n });
    await a.fill('k/', 100, '', 7n);
    await expect(a.put('one more', 'v', 7n)).rejects.toThrow('revoking lease 7 would need more than');
    await a.put('k/000000', 'again', 7n);
    await a.call(kvMethods.DeleteRange, { key: bytes('k/000001') });
    await a.put('one more', 'v', 7n);
    await a.frontEnd.close();
    const b = await world.start('b', { maxCommandBytes: 1024 });
    await b.call(leaseMethods.LeaseRevoke, { ID: 7n });
    expect(await b.call(kvMethods.Range, everything)).toMatchObject({ count: 0n });
    expect(await b.call(maintenanceMethods.Status, {})).toMatchObject({ dbSize: 20_480n });
  }));

test('a read is limited by the size of its result, not of its range', () =>
  World.run(async (world) => {
    const a = await world.start('a', { maxReadBytes: 800_000 });
    await a.fill('k/', 1500, 'v'.repeat(1000));
    await expect(a.call(kvMethods.Range, everything)).rejects.toThrow('(--max-read-bytes); read them in pages');
    const { kvs, count } = await a.call(kvMethods.Range, {
      ...everything,
      limit: 2n,
      keysOnly: true,
      sortTarget: 3,
      sortOrder: 2,
    });
    expect([count, ...kvs.map(({ modRevision }) => modRevision)]).toEqual([1500n, 16n, 16n]);
  }));

test('a read that does not fit the shared memory starts over in the queue, and gets the same result', () =>
  World.run(async (world) => {
    const a = await world.start('a', { services: { memoryLimitBytes: 4 * 1024 * 1024 } });
    await a.fill('k/', 300, 'v'.repeat(1000));
    const range = { request: { $case: 'requestRange', requestRange: everything } } as const;
    const { kvs } = await a.call(kvMethods.Range, everything);
    expect(kvs).toHaveLength(300);
    const { responses } = await a.call(kvMethods.Txn, { success: [range] });
    expect(responses).toMatchObject([{ response: { responseRange: { count: 300n } } }]);
  }));

test('an unsupported call is rejected with a reason', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    const unimplemented = (text: string) => ({
      status: { code: StatusCode.UNIMPLEMENTED, message: expect.stringContaining(`etcd-tikv does not serve ${text}`) },
    });
    await expect(a.call(maintenanceMethods.HashKV, {})).rejects.toMatchObject(unimplemented('hashes'));
    await expect(a.call(maintenanceMethods.Hash, {})).rejects.toMatchObject(unimplemented('hashes'));
    await expect(a.call(clusterMethods.MemberRemove, { ID: 1n })).rejects.toMatchObject(
      unimplemented('member changes'),
    );
  }));

test.each([
  [{ tikv: undefined }, 'tikv'],
  [{ stor: 'a' }, 'stor'],
  [{ store: 'a/b' }, 'store'],
  [{ peerAddresses: [] }, 'peerAddresses'],
  [{ clientAddresses: 'a:1' }, 'clientAddresses'],
  [{ peerUrl: 'a:1' }, 'peerUrl'],
  [{ retention: 5 }, 'retention'],
  [{ retention: { mode: 'periodic', ms: 0 } }, 'retention.ms'],
  [{ maxCommandBytes: 2 ** 30 }, 'maxCommandBytes'],
  [{ services: { maxRequestBytes: 2 ** 23 } }, 'services.maxRequestBytes'],
])('the options %j are rejected before anything is opened', async (options, field) => {
  const transport = { open: () => expect.unreachable() };
  const creating = createEtcdFrontEnd({ tikv: { pd: 'pd:2379' }, ...options } as never, { tikv: { transport } });
  await expect(creating).rejects.toMatchObject({ name: 'ConfigError', field });
});
