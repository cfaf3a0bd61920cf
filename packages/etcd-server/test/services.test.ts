// @module-tag slow
import {
  authMethods,
  electionMethods,
  etcdserverpb,
  kvMethods,
  leaseMethods,
  lockMethods,
  maintenanceMethods,
  watchMethods,
} from '@tikv-client/etcd-proto';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { everyEngine, needEngine } from './engines.js';
import { command } from '../src/server/served-member.js';
import { anonymous } from '../src/store/auth/auth-table.js';
import type { Caller } from '../src/store/auth/auth-table.js';
import { encodeCommand } from '../src/store/command.js';
import { ServedStore } from './served-store.js';

describe.each(everyEngine)('on %s', (engine) => {
  const sample = { tags: engine === 'memory' ? ['quick'] : [] };
  let served: ServedStore;

  beforeEach(async (context) => {
    needEngine(engine, context);
    served = await ServedStore.start({}, engine);
  });

  afterEach(() => served?.close());

  test('a lease that is not renewed expires, and its keys are deleted in one revision', sample, async () => {
    const { ID, TTL } = await served.call(leaseMethods.LeaseGrant, { TTL: 1n });
    expect(TTL).toBe(2n);
    for (const key of ['b', 'a']) await served.call(kvMethods.Put, { key: bytes(key), value: bytes('1'), lease: ID });
    const watch = served.open(watchMethods.Watch);
    watch.send({ requestUnion: { $case: 'createRequest', createRequest: { key: bytes('a'), rangeEnd: bytes('c') } } });
    await watch.next();
    const begun = served.clock.monotonic();
    const { events } = await watch.next();
    expect(events.map(({ type, kv }) => [type, text(kv?.key), kv?.modRevision])).toEqual([
      [1, 'a', 4n],
      [1, 'b', 4n],
    ]);
    expect(served.clock.monotonic() - begun).toBeLessThan(2_600);
    expect((await served.call(leaseMethods.LeaseTimeToLive, { ID })).TTL).toBe(-1n);
  });

  test('a renewed lease does not expire', async () => {
    const { ID } = await served.call(leaseMethods.LeaseGrant, { TTL: 5n });
    const renewals = served.open(leaseMethods.LeaseKeepAlive);
    for (let count = 0; count < 5; count += 1) {
      await served.clock.advance(3_000);
      renewals.send({ ID });
      expect((await renewals.next()).TTL).toBe(5n);
    }
    expect((await served.call(leaseMethods.LeaseTimeToLive, { ID })).TTL).toBeGreaterThan(3n);
  });

  test('a deposed leader revokes no lease, and the next leader restarts the TTL', async () => {
    const { ID } = await served.call(leaseMethods.LeaseGrant, { TTL: 5n });
    await served.call(kvMethods.Put, { key: bytes('a'), value: bytes('1'), lease: ID });
    await served.clock.advance(4_900);
    served.backend.setLeading(false);
    await served.clock.advance(20_000);
    expect(served.store.state.leases.get(ID)).toBeDefined();
    served.backend.setLeading(true);
    await served.clock.advance(4_000);
    expect((await served.call(kvMethods.Range, { key: bytes('a') })).count).toBe(1n);
    await served.clock.advance(3_000);
    expect((await served.call(kvMethods.Range, { key: bytes('a') })).count).toBe(0n);
  });

  test("the next leader continues from a lease's checkpoint", async () => {
    await served.close();
    served = await ServedStore.start({ leaseCheckpointIntervalMs: 10_000 }, engine);
    for (const ID of [1n, 2n]) await served.call(leaseMethods.LeaseGrant, { TTL: 60n, ID });
    await served.clock.advance(45_000);
    const renewals = served.open(leaseMethods.LeaseKeepAlive);
    renewals.send({ ID: 2n });
    await renewals.next();
    served.backend.setLeading(false);
    served.backend.setLeading(true);
    await served.clock.settle();
    const left = async (ID: bigint) => Number((await served.call(leaseMethods.LeaseTimeToLive, { ID })).TTL);
    expect(await left(1n)).toBeLessThan(30);
    expect(await left(2n)).toBeGreaterThan(55);
  });

  test('a lock goes to the longest waiter, and never to one whose lease has expired', sample, async () => {
    const leases = [71n, 72n, 73n];
    for (const ID of leases) await served.call(leaseMethods.LeaseGrant, { TTL: 1_000n, ID });
    const name = bytes('lock');
    const { key } = await served.call(lockMethods.Lock, { name, lease: 71n });
    expect(text(key)).toBe('lock/47');
    const second = served.begin(lockMethods.Lock, { name, lease: 72n });
    const third = served.begin(lockMethods.Lock, { name, lease: 73n });
    const claims = { key: name, rangeEnd: bytes('lock0') };
    await served.clock.runUntil(() => served.store.state.leases.get(73n)?.keys.size === 1);
    await served.call(leaseMethods.LeaseRevoke, { ID: 72n });
    await expect(served.clock.runUntil(second)).rejects.toThrow('mutex: session is expired');
    expect((await served.call(kvMethods.Range, claims)).count).toBe(2n);
    await served.call(lockMethods.Unlock, { key });
    expect(text((await served.clock.runUntil(third))?.key)).toBe('lock/49');
  });

  test('an election observer sees every leader and every value', async () => {
    await served.call(leaseMethods.LeaseGrant, { TTL: 100n, ID: 5n });
    const observed = served.open(electionMethods.Observe);
    observed.send({ name: bytes('e') });
    const { leader } = await served.call(electionMethods.Campaign, {
      name: bytes('e'),
      lease: 5n,
      value: bytes('one'),
    });
    expect(text((await observed.next()).kv?.value)).toBe('one');
    await served.call(electionMethods.Proclaim, { leader, value: bytes('two') });
    expect(text((await observed.next()).kv?.value)).toBe('two');
  });

  // etcd-io/etcd#22167: the writes of nested transactions were not counted.
  test('a full store rejects writes until space is freed', sample, async () => {
    await served.close();
    served = await ServedStore.start({ quotaBytes: 40_960 }, engine);
    const value = new Uint8Array(5_000);
    for (const key of ['a', 'b', 'c']) await served.call(kvMethods.Put, { key: bytes(key), value });
    const nested = { success: [{ request: { $case: 'requestPut', requestPut: { key: bytes('d'), value } } }] } as const;
    const tooMuch = served.call(kvMethods.Txn, {
      success: [{ request: { $case: 'requestTxn', requestTxn: nested } }],
    });
    await expect(tooMuch).rejects.toThrow('etcdserver: mvcc: database space exceeded');
    await expect(served.call(kvMethods.Put, { key: bytes('e') })).rejects.toThrow('database space exceeded');
    const { revision } = (await served.call(kvMethods.DeleteRange, { key: bytes('a'), rangeEnd: bytes('z') })).header!;
    await served.call(kvMethods.Compact, { revision, physical: true });
    await served.call(maintenanceMethods.Defragment, {});
    const { alarms } = await served.call(maintenanceMethods.Alarm, {});
    expect(alarms).toHaveLength(1);
    await served.call(maintenanceMethods.Alarm, { ...alarms[0], action: 2 });
    await served.call(kvMethods.Put, { key: bytes('e'), value });
  });

  test('a replay of writes and their compaction does not count against the quota', async () => {
    await served.close();
    served = await ServedStore.start({ quotaBytes: 40_960 }, engine);
    const put = etcdserverpb.PutRequest.fromPartial({ key: bytes('a'), value: new Uint8Array(5_000) });
    const puts = Array.from({ length: 20 }, () => command('put', put));
    const compaction = command('compact', etcdserverpb.CompactionRequest.fromPartial({ revision: 21n }));
    const sizeDuringReplay = served.applyBatch([...puts, compaction]).then(() => served.store.bytes);
    expect(await served.clock.runUntil(sizeDuringReplay)).toBeGreaterThan(100_000);
    await served.call(kvMethods.Put, put);
    expect((await served.call(maintenanceMethods.Alarm, {})).alarms).toEqual([]);
  });

  test('a store that members with larger quotas have filled raises the NOSPACE alarm (kubernetes-retired/etcdadm#383)', async () => {
    await served.close();
    served = await ServedStore.start({ quotaBytes: 40_960 }, engine);
    const putElsewhere = (size: number): Promise<unknown> => {
      const request = etcdserverpb.PutRequest.fromPartial({ key: bytes('a'), value: new Uint8Array(size) });
      const data = encodeCommand({ kind: 'put', request, caller: anonymous });
      return served.clock.runUntil(served.backend.propose(data));
    };
    await putElsewhere(5_000);
    expect((await served.call(maintenanceMethods.Alarm, {})).alarms).toEqual([]);
    await putElsewhere(40_000);
    const { alarms } = await served.call(maintenanceMethods.Alarm, {});
    expect(alarms).toEqual([{ memberID: 1n, alarm: etcdserverpb.AlarmType.NOSPACE }]);
    // Writes that free space must not raise the alarm again.
    await served.call(maintenanceMethods.Alarm, { ...alarms[0], action: 2 });
    await served.call(kvMethods.DeleteRange, { key: bytes('a') });
    expect((await served.call(maintenanceMethods.Alarm, {})).alarms).toEqual([]);
  });

  test('a watch delivers the events of many large writes completely and in order', sample, async () => {
    const watch = served.open(watchMethods.Watch);
    watch.send({ requestUnion: { $case: 'createRequest', createRequest: { key: bytes('k'), startRevision: 1n } } });
    await watch.next();
    const value = new Uint8Array(100_000);
    for (let count = 0; count < 60; count += 1) await served.call(kvMethods.Put, { key: bytes('k'), value });
    const seen: bigint[] = [];
    while (seen.length < 60) for (const { kv } of (await watch.next()).events) seen.push(kv!.modRevision);
    expect(seen).toEqual(Array.from({ length: 60 }, (_, place) => BigInt(place + 2)));
  });

  test('500 watches are cancelled in one tick on a busy prefix, and the next one works (etcd-io/etcd#18879, #21065)', async () => {
    const watch = served.open(watchMethods.Watch);
    const createRequest = { key: bytes('p/'), rangeEnd: bytes('p0') };
    for (let count = 0; count < 500; count += 1)
      watch.send({ requestUnion: { $case: 'createRequest', createRequest } });
    const puts = Array.from({ length: 20 }, () =>
      served.begin(kvMethods.Put, { key: bytes('p/a'), value: bytes('x') }),
    );
    for (let watchId = 0n; watchId < 500n; watchId += 1n) {
      watch.send({ requestUnion: { $case: 'cancelRequest', cancelRequest: { watchId } } });
    }
    await served.clock.runUntil(Promise.all(puts));
    watch.send({ requestUnion: { $case: 'createRequest', createRequest: { key: bytes('new'), watchId: 1000n } } });
    const begun = served.clock.monotonic();
    await served.call(kvMethods.Put, { key: bytes('new'), value: bytes('1') });
    for (let response = await watch.next(); response.watchId !== 1000n || response.created;)
      response = await watch.next();
    expect(served.clock.monotonic() - begun).toBeLessThan(1_000);
  });

  test('a watch that matches no event still gets its progress notification (etcd-io/etcd#17507)', async () => {
    for (let count = 0; count < 100; count += 1) await served.call(kvMethods.Put, { key: bytes('a/1') });
    const quiet = { key: bytes('b/'), rangeEnd: bytes('b0'), startRevision: 2n };
    const hidden = { key: bytes('a/'), rangeEnd: bytes('a0'), startRevision: 2n, filters: [0] };
    for (const createRequest of [quiet, hidden]) {
      const watch = served.open(watchMethods.Watch);
      watch.send({ requestUnion: { $case: 'createRequest', createRequest } });
      watch.send({ requestUnion: { $case: 'progressRequest', progressRequest: {} } });
      expect(await watch.next()).toMatchObject({ created: true });
      expect(await watch.next()).toMatchObject({ watchId: -1n, events: [], header: { revision: 101n } });
    }
  });

  test('an idle watch gets periodic progress notifications only if it has asked for them', async () => {
    const watch = served.open(watchMethods.Watch);
    for (const progressNotify of [false, true]) {
      watch.send({ requestUnion: { $case: 'createRequest', createRequest: { key: bytes('idle'), progressNotify } } });
      await watch.next();
    }
    await served.call(kvMethods.Put, { key: bytes('other') });
    await served.clock.advance(11 * 60_000);
    expect(await watch.next()).toMatchObject({ watchId: 1n, events: [], header: { revision: 2n } });
  });

  test('a stream that requires a leader fails when there is none for too long', async () => {
    const patient = served.open(watchMethods.Watch);
    const strict = served.open(watchMethods.Watch, [['hasleader', 'true']]);
    for (const stream of [patient, strict]) {
      stream.send({ requestUnion: { $case: 'createRequest', createRequest: { key: bytes('k') } } });
      await stream.next();
    }
    served.backend.setLeading(false);
    expect(await strict.end()).toMatchObject({ code: 14, message: 'etcdserver: no leader' });
    expect(patient.ended).toBeUndefined();
  });

  test('a member whose disk has failed ends its streams, because it applies no more changes', async () => {
    const watch = served.open(watchMethods.Watch);
    watch.send({ requestUnion: { $case: 'createRequest', createRequest: { key: bytes('k') } } });
    await watch.next();
    served.backend.fail(new Error('no space left'));
    const reason = { code: 14, message: 'etcdserver: the member has failed: no space left' };
    expect(await watch.end()).toMatchObject(reason);
    expect(await served.open(watchMethods.Watch).end()).toMatchObject(reason);
  });

  test('a downgrade must target the previous minor version, and blocks other downgrades until it is cancelled', async () => {
    const { DowngradeRequest_DowngradeAction: Action } = etcdserverpb;
    const send = (action: etcdserverpb.DowngradeRequest_DowngradeAction, version = '') =>
      served.call(maintenanceMethods.Downgrade, { action, version });
    expect(await send(Action.VALIDATE, '3.6')).toMatchObject({ version: '3.7' });
    await expect(send(Action.VALIDATE, '3.5.0')).rejects.toThrow('invalid downgrade target version');
    await expect(send(Action.ENABLE, 'old')).rejects.toThrow('wrong downgrade target version format');
    expect(await send(Action.ENABLE, '3.6.2')).toMatchObject({ version: '3.7' });
    const under = { storageVersion: '3.6.0', downgradeInfo: { enabled: true, targetVersion: '3.6.0' } };
    expect(await served.call(maintenanceMethods.Status, {})).toMatchObject(under);
    await expect(send(Action.ENABLE, '3.5')).rejects.toThrow('cluster has a downgrade job in progress');
    expect(await send(Action.CANCEL)).toMatchObject({ version: '3.6' });
    expect(await send(Action.CANCEL)).toMatchObject({ version: '3.7' });
    const over = { storageVersion: '3.7.0', downgradeInfo: { enabled: false, targetVersion: '' } };
    expect(await served.call(maintenanceMethods.Status, {})).toMatchObject(over);
  });

  test('tokens expire when unused, and are revoked by a password change', sample, async () => {
    await served.call(authMethods.UserAdd, { name: 'root', password: 'secret' });
    await served.call(authMethods.UserGrantRole, { user: 'root', role: 'root' });
    await served.call(authMethods.AuthEnable, {});
    const login = async (password: string): Promise<[[string, string]]> => {
      const { token } = await served.call(authMethods.Authenticate, { name: 'root', password });
      return [['token', token]];
    };
    const token = await login('secret');
    await served.clock.advance(290_000);
    await served.call(kvMethods.Put, { key: bytes('a') }, token);
    await served.clock.advance(290_000);
    await served.call(kvMethods.Put, { key: bytes('a') }, token);
    await served.clock.advance(301_000);
    await expect(served.call(kvMethods.Put, { key: bytes('a') }, token)).rejects.toThrow('invalid auth token');
    const other = await login('secret');
    await served.call(authMethods.UserChangePassword, { name: 'root', password: 'new' }, other);
    await expect(served.call(kvMethods.Put, { key: bytes('a') }, other)).rejects.toThrow('invalid auth token');
    await expect(login('secret')).rejects.toThrow('authentication failed, invalid user ID or password');
  });

  test('a lock waiter gets the lock even after its token has expired (etcd-io/etcd#14850)', async () => {
    await served.call(authMethods.UserAdd, { name: 'root', password: 'secret' });
    await served.call(authMethods.UserGrantRole, { user: 'root', role: 'root' });
    await served.call(authMethods.AuthEnable, {});
    const login = async (): Promise<[[string, string]]> => {
      const { token } = await served.call(authMethods.Authenticate, { name: 'root', password: 'secret' });
      return [['token', token]];
    };
    const early = await login();
    for (const ID of [71n, 72n]) await served.call(leaseMethods.LeaseGrant, { TTL: 1_000n, ID }, early);
    const name = bytes('lock');
    const { key } = await served.call(lockMethods.Lock, { name, lease: 71n }, early);
    const second = served.begin(lockMethods.Lock, { name, lease: 72n }, early, 600_000);
    await served.clock.advance(301_000);
    await served.call(lockMethods.Unlock, { key }, await login());
    expect(text((await served.clock.runUntil(second))?.key)).toBe('lock/48');
  });

  test('a signed token from before a password change cannot take a lock or win an election', async () => {
    const readable = {
      sign: ({ user, authRevision }: Caller) => Promise.resolve(`${user}/${authRevision}`),
      verify(token: string) {
        const [user = '', authRevision] = token.split('/');
        return Promise.resolve({ user, authRevision: Number(authRevision) });
      },
    };
    const signing = await ServedStore.start({}, engine, readable);
    await signing.call(authMethods.UserAdd, { name: 'root', password: 'secret' });
    await signing.call(authMethods.UserGrantRole, { user: 'root', role: 'root' });
    await signing.call(authMethods.AuthEnable, {});
    const { token } = await signing.call(authMethods.Authenticate, { name: 'root', password: 'secret' });
    const stolen = [['token', token]] as const;
    await signing.call(authMethods.UserChangePassword, { name: 'root', password: 'new' }, stolen);
    const name = bytes('n');
    for (const send of [
      () => signing.call(kvMethods.Put, { key: name }, stolen),
      () => signing.call(lockMethods.Lock, { name }, stolen),
      () => signing.call(electionMethods.Campaign, { name }, stolen),
    ]) {
      await expect(send()).rejects.toThrow('revision of auth store is old');
    }
    await signing.close();
  });

  test('a lock waiter is unaffected by compactions', async () => {
    const name = bytes('lock');
    await served.call(lockMethods.Lock, { name });
    const rejected: unknown[] = [];
    for (let round = 0; round < 40; round += 1) {
      served.begin(lockMethods.Lock, { name }, undefined, 1e9).catch((error: unknown) => rejected.push(error));
      // The compaction comes at another step of the call each time.
      for (let step = 0; step < round % 7; step += 1) await Promise.resolve();
      const put = served.begin(kvMethods.Put, { key: bytes('x') });
      const revision = BigInt(served.store.state.keys.revision + 1 + (round % 3));
      const compacted = served.begin(kvMethods.Compact, { revision }).catch(() => undefined);
      await served.clock.runUntil(Promise.all([put, compacted]));
    }
    await served.clock.advance(1_000);
    expect(rejected).toEqual([]);
  });

  test('restoring a snapshot revokes all tokens, because passwords may have changed (etcd-io/etcd#13883)', async () => {
    const ahead = await ServedStore.start({}, engine);
    for (const member of [served, ahead]) {
      await member.call(authMethods.UserAdd, { name: 'root', password: 'secret' });
      await member.call(authMethods.UserGrantRole, { user: 'root', role: 'root' });
      await member.call(authMethods.AuthEnable, {});
    }
    const login = async (member: ServedStore, password: string): Promise<[[string, string]]> => {
      const { token } = await member.call(authMethods.Authenticate, { name: 'root', password });
      return [['token', token]];
    };
    const old = await login(served, 'secret');
    await served.call(kvMethods.Put, { key: bytes('a') }, old);
    const change = { name: 'root', password: 'new' };
    await ahead.call(authMethods.UserChangePassword, change, await login(ahead, 'secret'));
    const { index, chunks } = ahead.store.snapshot();
    // Read the snapshot under the clock of `ahead`, because the clock of `served` would not wait for that disk.
    const parts: Uint8Array[] = [];
    const read = async (): Promise<void> => {
      for await (const chunk of chunks) parts.push(chunk);
    };
    await ahead.clock.runUntil(read());
    async function* again(): AsyncGenerator<Uint8Array> {
      yield* parts;
    }
    await served.clock.runUntil(served.store.restore(index, again()));
    await expect(served.call(kvMethods.Put, { key: bytes('a') }, old)).rejects.toThrow('invalid auth token');
    await served.call(kvMethods.Put, { key: bytes('a') }, await login(served, 'new'));
    await ahead.close();
  });

  test('a hashed password must be valid base64', async () => {
    await served.call(authMethods.UserAdd, { name: 'alice', password: 'p' });
    const change = { name: 'alice', hashedPassword: '***' };
    await expect(served.call(authMethods.UserChangePassword, change)).rejects.toThrow('auth: authentication failed');
    await served.call(authMethods.UserChangePassword, { ...change, hashedPassword: 'JDJhJDA0' });
  });
});

function bytes(value: string): Uint8Array {
  return Buffer.from(value);
}

function text(value: Uint8Array | undefined): string {
  return Buffer.from(value ?? []).toString();
}
