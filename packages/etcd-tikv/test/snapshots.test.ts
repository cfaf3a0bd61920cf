import { createHash } from 'node:crypto';
import { authMethods, kvMethods, leaseMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import {
  encodeLease,
  encodeRecord,
  encodeStatus,
  EtcdDatabase,
  leaseKey,
  revisionKey,
  statusKey,
} from '@tikv-client/etcd-server/internal';
import type { StoredPair } from '@tikv-client/etcd-server/internal';
import { StatusCode } from '@tikv-client/transport';
import type { TikvClient } from 'tikv-client';
import { expect, test } from 'vitest';
import { Layout } from '../src/format/layout.js';
import type { TikvAccess } from '../src/read/tikv-access.js';
import { restoreStore } from '../src/snapshot/restore-store.js';
import type { Restored, RestoreOptions } from '../src/snapshot/restore-store.js';
import type { SnapshotPairs } from '../src/snapshot/restored-rows.js';
import { bytes, everything, isPd, text, under, World } from './world.js';
import type { Node } from './world.js';

/** Calls `Snapshot`, verifies the checksum, and opens the database. */
async function save(world: World, node: Node): Promise<SnapshotPairs> {
  const stream = node.open(maintenanceMethods.Snapshot);
  stream.send({});
  await world.until(() => stream.ended);
  expect(stream.ended).toMatchObject({ code: StatusCode.OK });
  const file = Buffer.concat(stream.responses.map(({ blob }) => blob));
  expect(file.subarray(-32)).toEqual(createHash('sha256').update(file.subarray(0, -32)).digest());
  const database = await EtcdDatabase.open(async (at, length) => file.subarray(at, at + length));
  return () => database.pairs();
}

function restore(
  { random }: World,
  tikv: TikvAccess,
  pairs: SnapshotPairs,
  { store = 'copy', ...options }: Partial<RestoreOptions> & { readonly store?: string } = {},
): Promise<Restored> {
  const deps = { tikv, layout: new Layout(store, 7275), random, openScratchFile: () => expect.unreachable() };
  return restoreStore(deps, pairs, { maxCommandBytes: 2 ** 26, ...options });
}

/** A snapshot with one put per revision. Only the lease 1 exists. */
function snapshotOf(...puts: (readonly [key: string, value: string, lease?: bigint])[]): SnapshotPairs {
  const records = puts.map(([key, value, lease = 0n], at): StoredPair => {
    const fields = { key: bytes(key), value: bytes(value), created: at + 2, modified: at + 2, version: 1, lease };
    return { family: 'key', key: revisionKey(at + 2, 0, false), value: encodeRecord(fields) };
  });
  const status = encodeStatus({ appliedIndex: 0n, revision: puts.length + 1, compactRevision: -1 });
  return async function* () {
    yield records;
    yield [{ family: 'lease', key: leaseKey(1n), value: encodeLease({ ttl: 1000n, remainingTtl: 0n }) }];
    yield [{ family: 'meta', key: statusKey, value: status }];
  };
}

const keysOf = async (node: Node): Promise<unknown[]> =>
  (await node.call(kvMethods.Range, everything)).kvs.map(({ key }) => text(key));

const holdsOf = async (tikv: TikvClient): Promise<number> =>
  (await tikv.admin.holds()).filter(({ id }) => id.includes('.snapshot-')).length;

test('a restored snapshot has the keys, revisions, leases, users and alarms, and the events of its last revision', () =>
  World.run(async (world) => {
    const [a, b, tikv] = [await world.start('a'), await world.start('b'), await world.tikv()];
    await a.call(leaseMethods.LeaseGrant, { ID: -7n, TTL: 1000n });
    await a.fill('leased/', 3, 'v', -7n);
    for (const key of ['z', '\0\xff', 'z', 'gone/1', 'gone/2', 'a']) await a.put(key, key === 'a' ? '' : key);
    await a.call(kvMethods.Txn, {
      success: [
        { request: { $case: 'requestPut', requestPut: { key: bytes('y') } } },
        { request: { $case: 'requestDeleteRange', requestDeleteRange: under('gone/') } },
      ],
    });
    await a.call(maintenanceMethods.Alarm, { action: 1, memberID: 5n, alarm: 1 });
    await a.call(authMethods.UserAdd, { name: 'root', password: 'secret' });
    await a.call(authMethods.RoleAdd, { name: 'root' });
    await a.call(authMethods.UserGrantRole, { user: 'root', role: 'root' });
    await a.call(authMethods.AuthEnable, {});
    const login = async (node: Node): Promise<void> => {
      await expect(node.get('z')).rejects.toThrow('user name is empty');
      const { token } = await node.call(authMethods.Authenticate, { name: 'root', password: 'secret' });
      node.metadata = [['token', token]];
    };
    await login(b);
    const { clusterId } = b.frontEnd.status;
    const restored = await restore(world, tikv.txn, await save(world, b), { clusterId });
    expect(restored).toMatchObject({ head: { revision: 9, keyCount: 7 }, leaseCount: 1, alarmCount: 1 });
    expect(await holdsOf(tikv)).toBe(0);

    const copy = await world.start('copy', { store: 'copy', mustExist: true });
    await login(copy);
    const stateOf = async (node: Node): Promise<unknown> => {
      const { header, kvs } = await node.call(kvMethods.Range, everything);
      const { grantedTTL, keys } = await node.call(leaseMethods.LeaseTimeToLive, { ID: -7n, keys: true });
      const { dbSize, errors } = await node.call(maintenanceMethods.Status, {});
      const watch = await node.watch({ ...everything, startRevision: 9n });
      await node.call(leaseMethods.LeaseRevoke, { ID: -7n });
      await world.until(() => watch.events.length === 6);
      const atNine = await node.get('leased/000001', 9n);
      return [header?.clusterId, header?.revision, kvs, grantedTTL, keys, dbSize, errors, watch.events, atNine];
    };
    expect(await stateOf(copy)).toEqual(await stateOf(b));
    await expect(copy.get('z', 8n)).rejects.toThrow('compacted');
    await copy.frontEnd.close();
    const next = await world.start('next', { store: 'copy' });
    await login(next);
    expect([await next.get('leased/000001', 9n), world.warnings]).toEqual(['v', []]);
  }));

test('an empty store is saved and restored', () =>
  World.run(async (world) => {
    await restore(world, (await world.tikv()).txn, await save(world, await world.start('a')));
    const copy = await world.start('copy', { store: 'copy', mustExist: true });
    expect([await keysOf(copy), (await copy.put('k', 'v')).header?.revision]).toEqual([[], 2n]);
  }));

test('after a revision bump, watches of the skipped revisions are cancelled as compacted, also after another save and restore', () =>
  World.run(async (world) => {
    const { txn } = await world.tikv();
    await restore(world, txn, snapshotOf(['kept', 'v']), { bump: 1000 });
    const first = await world.start('first', { store: 'copy' });
    await restore(world, txn, await save(world, first), { store: 'again' });
    for (const node of [first, await world.start('second', { store: 'again' })]) {
      await node.put('new', 'v');
      const lost = await node.watch({ ...everything, startRevision: 4n });
      const listed = await node.watch({ key: bytes(''), rangeEnd: bytes('\0'), startRevision: 1002n, prevKv: true });
      await world.until(() => lost.responses.length > 1 && listed.events.length > 0);
      expect(lost.responses[1]).toMatchObject({ canceled: true, compactRevision: 1002n });
      expect(listed.events.map(({ kv }) => [text(kv?.key), kv?.modRevision])).toEqual([['new', 1003n]]);
      expect([await node.get('kept', 1002n), await node.get('new', 1002n)]).toEqual(['v', undefined]);
    }
  }));

test('a restore names the oversized keys and leases and writes nothing', () =>
  World.run(async (world) => {
    const tikv = await world.tikv();
    const pairs = snapshotOf(
      ['\n'.padEnd(8000, 'k'), 'v'],
      ['large', 'v'.repeat(6 * 2 ** 20)],
      ['a', 'v', 1n],
      ['b', 'v', 1n],
    );
    await expect(restore(world, tikv.txn, pairs, { maxCommandBytes: 1024 })).rejects.toThrow(
      /"\\x0ak+"\.\.\. has 8000 bytes.*\n.*"large".*5 MiB\n.*2 keys of the lease 0+1 need 1026 bytes/,
    );
    expect(await (await tikv.snapshot()).scan({})).toEqual([]);
  }));

test('a key whose lease is not in the snapshot is restored without one', () =>
  World.run(async (world) => {
    const restored = await restore(world, (await world.tikv()).txn, snapshotOf(['k', 'v', 2n]));
    const { kvs } = await (await world.start('a', { store: 'copy' })).call(kvMethods.Range, everything);
    expect([restored.orphanCount, text(kvs[0]?.value), kvs[0]?.lease]).toEqual([1, 'v', 0n]);
  }));

test('a restore leaves an existing store alone', () =>
  World.run(async (world) => {
    const a = await world.start('a', { store: 'copy' });
    await expect(restore(world, (await world.tikv()).txn, snapshotOf(['k', 'v']))).rejects.toThrow('already has data');
    expect(await keysOf(a)).toEqual([]);
  }));

// The transactions check the target, claim it, clear it, write the keys, write the log, and finish.
test.each([3, 4, 5, 6])(
  'a restore that stops before transaction %i is not served, and a later one replaces it',
  (stop) =>
    World.run(async (world) => {
      const { txn } = await world.tikv();
      let count = 0;
      const interrupted: TikvAccess = {
        snapshot: (options) => txn.snapshot(options),
        async begin(options) {
          if (++count === stop) {
            await expect(world.open('early', { store: 'copy' })).rejects.toMatchObject({ code: 'incomplete' });
            await restore(world, txn, snapshotOf(['second', 'v']));
          }
          return txn.begin(options);
        },
      };
      const first = restore(world, interrupted, snapshotOf(['first/1', 'v', 1n], ['first/2', 'v']));
      await expect(first).rejects.toThrow('another restore');
      const a = await world.start('a', { store: 'copy' });
      const watch = await a.watch({ ...everything, startRevision: 2n });
      await a.put('third', 'v');
      await world.until(() => watch.events.length >= 2);
      expect(watch.events.map(({ kv }) => text(kv?.key))).toEqual(['second', 'third']);
      expect(await keysOf(a)).toEqual(['second', 'third']);
      expect((await a.call(leaseMethods.LeaseTimeToLive, { ID: 1n, keys: true })).keys).toEqual([]);
    }),
);

test('a front end that is cut off from the sequencer saves the latest state', () =>
  World.run(async (world) => {
    const [a, b] = [await world.start('a'), await world.start('b')];
    world.stall((from, to) => from === 'b' && to === 'a:2380');
    await a.put('late', 'v');
    const { head } = await restore(world, (await world.tikv()).txn, await save(world, b));
    expect(head).toMatchObject({ revision: 2, keyCount: 1 });
  }));

test('saves hold back garbage collection, are limited in number, and release everything when they fail', () =>
  World.run(async (world) => {
    const [a, tikv] = [await world.start('a'), await world.tikv()];
    await a.put('k', 'v');
    const heal = world.stall((from, to) => from === 'a' && !isPd(to));
    const streams = Array.from({ length: 5 }, () => a.open(maintenanceMethods.Snapshot));
    for (const stream of streams) stream.send({});
    await world.until(() => streams[4]!.ended);
    expect(streams[4]!.ended?.code).toBe(StatusCode.RESOURCE_EXHAUSTED);
    const fault = world.cluster.addFault({ method: 'KvScan', on: 'request', action: 'drop' });
    heal();
    await world.until(async () => (await holdsOf(tikv)) === 4);
    await world.until(() => streams.every(({ ended }) => ended));
    expect([streams[0]!.ended?.message, await holdsOf(tikv)]).toEqual(['etcdserver: request timed out', 0]);
    fault.remove();
    await save(world, a);
  }));

test('a store that has lost a row is not saved as if it were whole', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    await a.fill('k/', 2);
    await (await world.tikv()).runTransaction(async (txn) => txn.delete('etcd/default/kk/000000'));
    const stream = a.open(maintenanceMethods.Snapshot);
    stream.send({});
    await world.until(() => stream.ended);
    expect([stream.responses, stream.ended?.message]).toEqual([[], expect.stringContaining('the store is damaged')]);
  }));
