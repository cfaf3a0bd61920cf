import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { anonymous, StoreDriver } from '../../../test/store-driver.js';
import type { Command } from '../command.js';
import { keyToString } from '../key-string.js';

test('revoking a lease with very many keys deletes them in key order', async () => {
  const driver = await StoreDriver.open();
  await driver.apply('leaseGrant', { ID: 7n, TTL: 60n });
  const names = Array.from({ length: 12_000 }, (_, place) => `k${String((place * 7_919) % 12_000).padStart(5, '0')}`);
  const put = (name: string): Command => ({
    kind: 'put',
    request: rpc.PutRequest.fromPartial({ key: Buffer.from(name), lease: 7n }),
    caller: anonymous,
  });
  await driver.applyAll(names.map(put));
  const deleted: string[] = [];
  driver.store.observe({
    changed: (_revision, changes) => deleted.push(...changes.map(({ key }) => key)),
    compacted: () => undefined,
    leaseGranted: () => undefined,
    leaseRevoked: () => undefined,
    revoked: () => undefined,
    assigned: () => undefined,
    restored: () => undefined,
  });
  await driver.apply('leaseRevoke', { ID: 7n });
  expect(deleted).toEqual(names.toSorted().map((name) => keyToString(Buffer.from(name))));
});
