import { createHash } from 'node:crypto';
import { authMethods, kvMethods, leaseMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { encodeEntry, EtcdDatabase } from '@tikv-client/etcd-server/internal/snapshot';
import type { StoredPair } from '@tikv-client/etcd-server/internal/snapshot';
import { encodeRecord } from '@tikv-client/etcd-server/internal/state';
import { StatusCode } from '@tikv-client/transport';
import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { Layout } from '../src/format/layout.js';
import type { TikvAccess } from '../src/read/tikv-access.js';
import { checkSnapshot, restoreStore } from '../src/snapshot/restore-store.js';
import type { Restored, RestoreOptions, RestoreProgress } from '../src/snapshot/restore-store.js';
import type { SnapshotPairs } from '../src/snapshot/restored-rows.js';
import { bytes, everything, isPd, text, under, World } from './world.js';
import type { Node } from './world.js';

/** Calls `Snapshot`, and returns the message with which it fails before any data is sent. */
async function refusal(world: World, node: Node): Promise<string | undefined> {
  const stream = node.open(maintenanceMethods.Snapshot);
  stream.send({});
  await world.until(() => stream.ended);
  expect(stream.responses).toHaveLength(0);
  return stream.ended?.message;
}

/** Calls `Snapshot`, verifies the checksum, and opens the database. */
async function saveDatabase(world: World, node: Node): Promise<EtcdDatabase> {
  const stream = node.open(maintenanceMethods.Snapshot);
  stream.send({});
  await world.until(() => stream.ended);
  expect(stream.ended).toMatchObject({ code: StatusCode.OK });
  const file = Buffer.concat(stream.responses.map(({ blob }) => blob));
  expect(file.subarray(-32)).toEqual(createHash('sha256').update(file.subarray(0, -32)).digest());
  return EtcdDatabase.open(async (at, length) => file.subarray(at, at + length));
}

async function save(world: World, node: Node): Promise<SnapshotPairs> {
  const database = await saveDatabase(world, node);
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
    return encodeEntry({ family: 'key', main: at + 2, sub: 0, tombstone: false, record: encodeRecord(fields) });
  });
  const status = { appliedIndex: 0n, revision: puts.length + 1, compactRevision: -1 };
  return async function* () {
    yield records;
    yield [encodeEntry({ family: 'lease', lease: { id: 1n, ttl: 1000n, remainingTtl: 0n } })];
    yield [encodeEntry({ family: 'meta', status })];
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
    // Each restore generates a token secret, so a token is valid in only one of the three stores.
    await restore(world, tikv.txn, await save(world, b), { clusterId, store: 'twin' });
    const twin = await world.start('twin', { store: 'twin', mustExist: true });
    for (const { metadata } of [b, copy]) {
      twin.metadata = metadata;
      await expect(twin.get('z')).rejects.toThrow('invalid auth token');
    }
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
    const { head } = await restore(world, (await world.tikv()).txn, await save(world, await world.start('a')));
    expect(head).toMatchObject({ revision: 1, compactRevision: -1, bytes: 0 });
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
    const local = { layout: new Layout('copy', 7275), openScratchFile: () => expect.unreachable() };
    await expect(checkSnapshot(local, pairs, { maxCommandBytes: 1024 })).rejects.toThrow(/8000.*\n.*large.*\n.*lease/);
  }));

test('a check accepts what is exactly at the limits, and names at most ten problems', async () => {
  const layout = new Layout('copy', 7275);
  const check = (pairs: SnapshotPairs, bump = 0): Promise<unknown> =>
    checkSnapshot({ layout, openScratchFile: () => expect.unreachable() }, pairs, { maxCommandBytes: 1026, bump });
  const longest = 'k'.repeat(layout.maxKeyBytes);
  const largest = snapshotOf([longest, 'v'], ['large', 'v'.repeat(5 * 2 ** 20)], ['a', 'v', 1n], ['b', 'v', 1n]);
  expect(await check(largest)).toMatchObject({ keyCount: 4, leaseCount: 1, orphanCount: 0, alarmCount: 0 });
  expect(await check(snapshotOf(), 2 ** 52 - 1)).toMatchObject({ revision: 2 ** 52 });
  await expect(check(snapshotOf(), 2 ** 52)).rejects.toThrow('the limit is 2^52');
  const tooLong = (length: number): SnapshotPairs =>
    snapshotOf(...Array.from({ length }, (_, at) => [longest + at, 'v'] as const));
  await expect(check(tooLong(10))).rejects.toThrow(/written:(\n {2}the key "k{80}"\.{3} .*){10}$/);
  await expect(check(tooLong(12))).rejects.toThrow(/written:(\n {2}the key .*){10}\n {2}and 2 more$/);
});

test('a key whose lease is not in the snapshot is restored without one', () =>
  World.run(async (world) => {
    const restored = await restore(world, (await world.tikv()).txn, snapshotOf(['k', 'v', 2n]));
    const { kvs } = await (await world.start('a', { store: 'copy' })).call(kvMethods.Range, everything);
    expect([restored.orphanCount, text(kvs[0]?.value), kvs[0]?.lease]).toEqual([1, 'v', 0n]);
  }));

test('a restore reports its steps, and stops when it is aborted', () =>
  World.run(async (world) => {
    const { txn } = await world.tikv();
    const pairs = snapshotOf(['a', 'v'], ['a', 'v'], ['b', 'v']);
    const stopping = new AbortController();
    const abort = ({ step }: RestoreProgress): void => {
      if (step === 'write') stopping.abort(new Error('aborted'));
    };
    await expect(restore(world, txn, pairs, { signal: stopping.signal, onProgress: abort })).rejects.toThrow('aborted');
    await (await world.tikv()).runTransaction(async (write) => write.put('etcd/copy/kleft', 'over'));
    const last = new Map<string, RestoreProgress>();
    const { head } = await restore(world, txn, pairs, { onProgress: (progress) => last.set(progress.step, progress) });
    expect([...last.values()]).toStrictEqual([
      { step: 'read', count: 3 },
      { step: 'check', count: 2 },
      { step: 'clear', count: 1 },
      { step: 'write', count: 2, total: 2 },
    ]);
    expect(head).toMatchObject({ revision: 4, compactRevision: 4, epoch: 0n });
  }));

test.each([
  ['4,096 rows', 4100, 1, [4096, 5]],
  ['2 MiB', 5, 900_000, [2, 2, 2]],
  ['one larger row', 2, 2_200_000, [1, 1, 1]],
])('a transaction of a restore has at most %s', (_, length, valueBytes, expected) =>
  World.run(async (world) => {
    const { txn } = await world.tikv();
    const counts: number[] = [];
    const counting: TikvAccess = {
      snapshot: (options) => txn.snapshot(options),
      async begin(options) {
        const opened = await txn.begin(options);
        const [put, at] = [opened.put.bind(opened), counts.push(0) - 1];
        opened.put = (...args) => {
          counts[at]! += 1;
          return put(...args);
        };
        return opened;
      },
    };
    const value = 'v'.repeat(valueBytes);
    await restore(world, counting, snapshotOf(...Array.from({ length }, (_key, at) => [`k${at}`, value] as const)));
    // These transactions write the keys and the lease. Each also writes the restore's marker.
    expect(counts.slice(3, -2).map((count) => count - 1)).toEqual(expected);
  }),
);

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

test.each([3, 4, 5, 6].flatMap((stop) => [3, 6].map((laterStop) => [stop, laterStop])))(
  'a restore that resumes at transaction %i fails while a later one is before its transaction %i',
  (stop, laterStop) =>
    World.run(async (world) => {
      const { txn } = await world.tikv();
      /** Starts a restore, and waits until it pauses before a transaction. Returns a function that completes it. */
      const pausedBefore = async (nth: number, pairs: SnapshotPairs): Promise<() => Promise<Restored>> => {
        let count = 0;
        let resume: (() => void) | undefined;
        const pausing: TikvAccess = {
          snapshot: (options) => txn.snapshot(options),
          async begin(options) {
            if (++count === nth) await new Promise<void>((resolve) => (resume = resolve));
            return txn.begin(options);
          },
        };
        const restored = restore(world, pausing, pairs);
        await world.until(() => resume);
        return () => {
          resume!();
          return restored;
        };
      };
      const first = await pausedBefore(stop, snapshotOf(['first/1', 'v', 1n], ['first/2', 'v']));
      const later = await pausedBefore(laterStop, snapshotOf(['second', 'v']));
      await expect(first()).rejects.toThrow('another restore');
      await expect(world.open('early', { store: 'copy' })).rejects.toMatchObject({ code: 'incomplete' });
      await later();
      expect(await keysOf(await world.start('a', { store: 'copy' }))).toEqual(['second']);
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
    const slow = world.cluster.addFault({ method: 'KvScan', on: 'request', action: 'delay', delayMs: 1000 });
    heal();
    await world.until(async () => (await holdsOf(tikv)) === 4);
    slow.remove();
    const fault = world.cluster.addFault({ method: 'KvScan', on: 'request', action: 'drop' });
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
    expect(await refusal(world, a)).toContain('the store is damaged');
  }));

test('a store that was deleted is not saved', () =>
  World.run(async (world) => {
    const [, b, tikv] = [await world.start('a'), await world.start('b'), await world.tikv()];
    // The follower notices nothing until its stream has been silent for some seconds.
    world.stall((from, to) => from === 'a' || (from === 'b' && to === 'a:2380'));
    await tikv.runTransaction(async (txn) => {
      for (const { key } of await txn.scan({ prefix: 'etcd/' })) txn.delete(key);
    });
    expect(await refusal(world, b)).toContain('"default" was deleted or restored');
    await restore(world, tikv.txn, snapshotOf(['k', 'v']), { store: 'default' });
    expect(await refusal(world, b)).toContain('"default" was deleted or restored');
  }));

test('a collector that ignores the hold of a save is named, and the store is not called damaged', () =>
  World.run(
    async (world) => {
      const tikv = await world.tikv();
      let isSaving = false;
      // After the collection, TiKV lacks the rows that the scan would have found.
      const collected = (txn: TikvAccess): TikvAccess => ({
        begin: (options) => txn.begin(options),
        async snapshot(options) {
          const snapshot = await txn.snapshot(options);
          const scan = snapshot.scan.bind(snapshot);
          snapshot.scan = async (...args) => {
            const rows = await scan(...args);
            if (!isSaving || text(rows[0]?.key) !== 'etcd/default/kk') return rows;
            await tikv.pd.updateGcSafePoint(await tikv.pd.getTimestamp());
            return [];
          };
          return snapshot;
        },
      });
      const a = await world.start('a', {}, { seams: { tikv: collected } });
      await a.put('k', 'v');
      isSaving = true;
      expect(await refusal(world, a)).toContain("a garbage collector of TiKV ignored the snapshot's hold");
    },
    { version: '8.5', stores: 1 },
  ));

describe('a front end whose users and roles are out of date', () => {
  const login = async (node: Node, name: string): Promise<void> => {
    node.metadata = [['token', (await node.call(authMethods.Authenticate, { name, password: 'secret' })).token]];
  };
  const secure = async (a: Node): Promise<void> => {
    await a.call(authMethods.AuthEnable, {});
    await login(a, 'root');
  };
  const changes = {
    'authentication is enabled': secure,
    'the user is deleted': (a: Node) => a.call(authMethods.UserDelete, { name: 'leaver' }),
    'the role is revoked': (a: Node) => a.call(authMethods.UserRevokeRole, { name: 'leaver', role: 'root' }),
    'the password is changed': (a: Node) => a.call(authMethods.UserChangePassword, { name: 'leaver', password: 'new' }),
  };

  /** Cuts off a follower whose client may save snapshots, and then makes a change on the sequencer. */
  async function cutOff(
    world: World,
    change: (a: Node) => Promise<unknown>,
  ): Promise<{ readonly b: Node; readonly heal: () => void }> {
    const [a, b] = [await world.start('a'), await world.start('b')];
    for (const name of ['root', 'leaver']) {
      await b.call(authMethods.UserAdd, { name, password: 'secret' });
      await b.call(authMethods.UserGrantRole, { user: name, role: 'root' });
    }
    if (change !== secure) {
      await secure(a);
      await login(b, 'leaver');
    }
    const heal = world.stall((from, to) => from === 'b' && to === 'a:2380');
    await save(world, b);
    await change(a);
    return { b, heal };
  }

  test.each(Object.entries(changes))('gives no snapshot while it is cut off, if %s', (_, change) =>
    World.run(async (world) => {
      const { b } = await cutOff(world, change);
      expect(await refusal(world, b)).toContain('does not have the current users and roles');
    }),
  );

  test.each(Object.entries(changes))('catches up and then rejects the client, if %s', (_, change) =>
    World.run(async (world) => {
      const { b, heal } = await cutOff(world, change);
      world.clock.setTimer(500, heal);
      expect(await refusal(world, b)).toMatch(/user name is empty|invalid auth token|permission denied/);
    }),
  );

  test('catches up and then serves a client that is still an administrator', () =>
    World.run(async (world) => {
      const { b, heal } = await cutOff(world, (a) => a.call(authMethods.RoleAdd, { name: 'other' }));
      world.clock.setTimer(500, heal);
      expect((await saveDatabase(world, b)).term).toBe(1n);
    }));
});

test('a restore that keeps the cluster ID raises the term by a million and the bump', () =>
  World.run(async (world) => {
    await (await world.start('first')).frontEnd.close();
    const a = await world.start('a');
    const database = await saveDatabase(world, a);
    const { clusterId } = a.frontEnd.status;
    const options = { clusterId, term: database.term, bump: 500 };
    await restore(world, (await world.tikv()).txn, () => database.pairs(), options);
    const copy = await world.start('copy', { store: 'copy' });
    expect([database.term, (await copy.put('k', 'v')).header?.raftTerm]).toEqual([2n, 1_000_503n]);
  }));

test.each([[['R', 'x']], [['H', 'R', 'x']]])("a restore keeps another program's keys %j", (names) =>
  World.run(async (world) => {
    const [tikv, keys] = [await world.tikv(), names.map((name) => `etcd/copy/${name}`)];
    await tikv.runTransaction(async (txn) => keys.forEach((key) => txn.put(key, 'foreign')));
    await expect(restore(world, tikv.txn, snapshotOf(['a', '1']))).rejects.toThrow('choose another');
    expect((await (await tikv.snapshot()).batchGet(keys)).map(text)).toEqual(keys.map(() => 'foreign'));
  }),
);

test("a restore does not use TiKV's reserved disk space", () =>
  World.run(async (world) => {
    for (const { id } of world.cluster.stores) world.cluster.setStoreDisk(id, 'almostFull');
    await expect(restore(world, (await world.tikv()).txn, snapshotOf(['a', '1']))).rejects.toThrow('disk full');
  }));
