import { authMethods, authpb, etcdserverpb as rpc, kvMethods, leaseMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { callMethod, MemoryNetwork } from '@tikv-client/transport';
import type { Metadata } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { createEtcdCluster } from '../../src/cluster/create-etcd-cluster.js';
import { bytes, ServedCluster } from './clients.js';

type Method<Request, Response> = Parameters<typeof callMethod<Request, Response>>[1];
type Fields<Request> = Parameters<Method<Request, unknown>['request']['fromPartial']>[0];

const rangeOf = (ends: string) => ({ key: bytes(ends[0]!), rangeEnd: bytes(ends[1]!) });

/**
 * Starts a cluster with a leased key `k`, and returns a function that tells whether a user with one permission is
 * denied a call. It uses the system clock, because passwords are hashed on other threads.
 */
async function userWith(perm: Partial<authpb.Permission>) {
  const network = new MemoryNetwork({ clock: systemClock });
  const cluster = await createEtcdCluster({ members: 1 }, { transport: network });
  const channel = network.open('etcd-1:2379');
  onTestFinished(() => {
    channel.close();
    return cluster.close();
  });
  const call = <Request, Response>(method: Method<Request, Response>, fields: Fields<Request>, metadata?: Metadata) =>
    callMethod(channel, method, method.request.fromPartial(fields), { deadline: Infinity, metadata });
  await call(leaseMethods.LeaseGrant, { ID: 1n, TTL: 1000n });
  await call(kvMethods.Put, { key: bytes('k'), lease: 1n });
  await call(authMethods.RoleAdd, { name: 'user' });
  await call(authMethods.RoleGrantPermission, { name: 'user', perm });
  for (const name of ['root', 'user']) {
    await call(authMethods.UserAdd, { name, password: 'secret' });
    await call(authMethods.UserGrantRole, { user: name, role: name });
  }
  await call(authMethods.AuthEnable, {});
  const { token } = await call(authMethods.Authenticate, { name: 'user', password: 'secret' });
  return <Request, Response>(method: Method<Request, Response>, fields: Fields<Request>): Promise<boolean> =>
    call(method, fields, [['token', token]]).then(
      () => false,
      ({ message }: Error) => message === 'etcdserver: permission denied' || expect.unreachable(message),
    );
}

test('a permission of an unknown type grants nothing', async () => {
  const key = bytes('k');
  const isDenied = await userWith({ permType: 3 as authpb.Permission_Type, key });
  expect([
    await isDenied(kvMethods.Range, { key }),
    await isDenied(kvMethods.Put, { key }),
    await isDenied(kvMethods.Txn, { success: [{ request: { $case: 'requestPut', requestPut: { key } } }] }),
    await isDenied(leaseMethods.LeaseRevoke, { ID: 1n }),
    await isDenied(kvMethods.DeleteRange, { key }),
  ]).toEqual([true, true, true, true, true]);
});

test('as in etcd, an empty or reversed range needs a permission for its start', async () => {
  const isDenied = await userWith({ permType: authpb.Permission_Type.READWRITE, ...rangeOf('bd') });
  for (const ends of ['aa', 'ba', 'bb', 'ca', 'cb', 'cc', 'da', 'dc', 'dd', 'jb']) {
    const range = rangeOf(ends);
    const found = [await isDenied(kvMethods.Range, range), await isDenied(kvMethods.DeleteRange, range)];
    const expected = !/^[bc]/.test(ends);
    expect([ends, ...found]).toEqual([ends, expected, expected]);
  }
});

test('every member applies a transaction that is nested as deep as the limit on operations allows', async () => {
  const served = await ServedCluster.start({ members: 3 });
  const requestPut = { key: bytes('k'), value: bytes('deep') };
  let txn = rpc.TxnRequest.fromPartial({ success: [{ request: { $case: 'requestPut', requestPut } }] });
  for (let depth = 0; depth < 127; depth += 1) {
    txn = { compare: [], success: [{ request: { $case: 'requestTxn', requestTxn: txn } }], failure: [] };
  }
  for (const member of [0, 1, 2]) await served.run(served.call(member, kvMethods.Txn, txn));
  expect(await served.everywhere('k')).toEqual([['k=deep'], ['k=deep'], ['k=deep']]);
  await served.close();
});
