import { InvalidArgumentError, UndeterminedError } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { kvMethods, watchMethods } from '@tikv-client/etcd-proto';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';

let etcd: EtcdUnderTest;
let client: EtcdClient;
beforeEach(async () => {
  etcd = await startEtcd(3);
  client = etcd.client();
});
afterEach(() => etcd.close());
const key = Uint8Array.of(1);

test('call returns the protobuf response of a unary RPC, and rejects a stream', async () => {
  const { header } = await etcd.run(client.call(kvMethods.Put, { key, value: key }));
  expect((await etcd.run(client.call(kvMethods.Range, { key }))).kvs).toMatchObject([
    { modRevision: header?.revision },
  ]);
  await expect(client.call(watchMethods.Watch, {})).rejects.toBeInstanceOf(InvalidArgumentError);
});

test.each([false, true])('call with idempotent: %s is sent again only if that is true', async (idempotent) => {
  await etcd.run(client.get(key));
  etcd.cutOff({ members: client.endpoints.slice(0, 1), oneWay: 'answers' });
  const outcome = await etcd.run(
    client.call(kvMethods.Range, { key }, { idempotent }).catch((error: unknown) => error),
  );
  expect(outcome instanceof UndeterminedError).toBe(!idempotent);
});
