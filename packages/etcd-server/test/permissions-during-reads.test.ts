import {
  authMethods,
  authpb,
  etcdserverpb as rpc,
  kvMethods,
  leaseMethods,
  maintenanceMethods,
} from '@tikv-client/etcd-proto';
import type { Metadata } from '@tikv-client/transport';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { command } from '../src/server/served-member.js';
import { ServedStore } from './served-store.js';

const key = Buffer.from('secret');
let served: ServedStore;

beforeEach(async () => {
  served = await ServedStore.start();
  await served.call(leaseMethods.LeaseGrant, { ID: 1n, TTL: 1000n });
  await served.call(authMethods.UserAdd, { name: 'root', password: 'secret' });
  await served.call(authMethods.UserGrantRole, { user: 'root', role: 'root' });
});
afterEach(() => served.close());

/** Makes the next call of a method wait while a key is written and authentication is enabled. */
function secureDuring<Name extends string>(object: Record<Name, (...args: never[]) => unknown>, name: Name): void {
  const original = object[name];
  object[name] = async (...args) => {
    object[name] = original;
    const put = rpc.PutRequest.fromPartial({ key, lease: 1n });
    await served.applyBatch([command('put', put), command('authEnable', {})]);
    return original.apply(object, args);
  };
}

test('a range that waits until authentication is on is rejected', async () => {
  secureDuring(served.store, 'rangeRecords');
  await expect(served.call(kvMethods.Range, { key })).rejects.toThrow('user name is empty');
});

test.each([
  ['keys', 'rangePart', false],
  ['count', 'rangeRecords', true],
] as const)('a range stream that waits until authentication is on gets no %s', async (_, read, countOnly) => {
  secureDuring(served.store, read);
  const stream = served.open(kvMethods.RangeStream);
  stream.send({ key, countOnly });
  expect([(await stream.end()).message, stream.waiting]).toEqual(['etcdserver: user name is empty', 0]);
});

test("a lease's keys are authorized after the member has caught up", async () => {
  secureDuring(served.backend, 'linearize');
  await expect(served.call(leaseMethods.LeaseTimeToLive, { ID: 1n, keys: true })).rejects.toThrow('user name is empty');
});

test('a key that is attached to a lease while the member catches up needs a permission too', async () => {
  await served.call(authMethods.UserAdd, { name: 'app', password: 'secret' });
  await served.call(authMethods.AuthEnable, {});
  const login = async (name: string): Promise<Metadata> => [
    ['token', (await served.call(authMethods.Authenticate, { name, password: 'secret' })).token],
  ];
  const [root, app] = [await login('root'), await login('app')];
  served.backend.linearize = async () => void (await served.begin(kvMethods.Put, { key, lease: 1n }, root));
  const listing = served.call(leaseMethods.LeaseTimeToLive, { ID: 1n, keys: true }, app);
  await expect(listing).rejects.toThrow('permission denied');
});

test('a snapshot that is taken after authentication was enabled is closed, and not sent', async () => {
  const { store } = served;
  const [take, close] = [store.takeSnapshot.bind(store), vi.fn<() => void>()];
  store.takeSnapshot = async () => {
    const snapshot = await take();
    return { ...snapshot, close: close.mockImplementation(() => snapshot.close()) };
  };
  secureDuring(store, 'takeSnapshot');
  const stream = served.open(maintenanceMethods.Snapshot);
  stream.send({});
  expect([(await stream.end()).message, stream.waiting]).toEqual(['etcdserver: user name is empty', 0]);
  expect(close).toHaveBeenCalledOnce();
});

test.each([
  ['READ', ['fulfilled', 'rejected']],
  ['WRITE', ['rejected', 'fulfilled']],
  ['READWRITE', ['fulfilled', 'fulfilled']],
] as const)('with a %s permission, a range and a put are %j', async (type, expected) => {
  const user = { name: 'app', password: 'secret' };
  const perm = { permType: authpb.Permission_Type[type], key, rangeEnd: new Uint8Array(0) };
  await served.call(authMethods.UserAdd, user);
  await served.call(authMethods.RoleAdd, { name: 'app' });
  await served.call(authMethods.RoleGrantPermission, { name: 'app', perm });
  await served.call(authMethods.UserGrantRole, { user: 'app', role: 'app' });
  await served.call(authMethods.AuthEnable, {});
  const app: Metadata = [['token', (await served.call(authMethods.Authenticate, user)).token]];
  const [range] = await Promise.allSettled([served.call(kvMethods.Range, { key }, app)]);
  const [put] = await Promise.allSettled([served.call(kvMethods.Put, { key }, app)]);
  expect([range.status, put.status]).toEqual(expected);
});
