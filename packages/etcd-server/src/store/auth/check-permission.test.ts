import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { authpb } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { StoreDriver } from '../../../test/store-driver.js';
import type { Command } from '../command.js';
import { Refusal } from '../etcd-errors.js';

test('entries that release 0.4 applied are still applied, but such commands are no longer proposed', async () => {
  const driver = await StoreDriver.open();
  const { auth, permission } = driver.store.state;
  const key = Buffer.from('k');
  const keyPermission = [{ permType: 3 as authpb.Permission_Type, key, rangeEnd: new Uint8Array(0) }];
  auth.setRole({ name: Buffer.from('role'), keyPermission });
  auth.setUser({ name: Buffer.from('user'), password: new Uint8Array(0), roles: ['role'], options: undefined });
  auth.enable();
  await driver.apply('leaseGrant', { ID: 1n, TTL: 10n });
  const caller = { user: 'user', authRevision: auth.revision };
  const put = rpc.PutRequest.fromPartial({ key, lease: 1n });
  const reversed = { key: Buffer.from('z'), rangeEnd: Buffer.from('a') };
  const commands: Command[] = [
    { kind: 'put', request: put, caller },
    { kind: 'txn', request: rpc.TxnRequest.fromPartial({ compare: [reversed] }), caller },
    { kind: 'leaseRevoke', request: { ID: 1n }, caller },
    { kind: 'deleteRange', request: rpc.DeleteRangeRequest.fromPartial({ key }), caller },
  ];
  for (const command of commands) {
    expect(permission.rejectionBeforeLog(command)).toMatchObject({ reason: 'permission-denied' });
    expect((await driver.applyAll([command]))[0]).not.toBeInstanceOf(Refusal);
  }
  // This member may not have applied the grant of a permission yet.
  const other = { ...put, key: Buffer.from('other') };
  expect(permission.rejectionBeforeLog({ kind: 'put', request: other, caller })).toBeUndefined();
});
