import { etcdserverpb as rpc, kvMethods } from '@tikv-client/etcd-proto';
import { MemoryDisk, systemClock } from '@tikv-client/runtime';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { createEtcdCluster } from '../../src/index.js';
import { needEngine } from '../../../etcd-server/test/engines.js';

const key = Buffer.from('key');

test('a cluster on RocksDB needs only the engine option, and keeps its keys across a restart', async (context) => {
  needEngine('rocksdb', context);
  await using cluster = await createEtcdCluster({ engine: 'rocksdb' });
  const call = <Request, Response>(
    method: Parameters<typeof callMethod<Request, Response>>[1],
    request: Request,
  ): Promise<Response> => {
    const channel = createGrpcTransport().open(cluster.endpoints[0]!);
    const options = { deadline: systemClock.monotonic() + 20_000 };
    return callMethod(channel, method, request, options).finally(() => channel.close());
  };
  await call(kvMethods.Put, rpc.PutRequest.fromPartial({ key, value: Buffer.from('value') }));
  await cluster.restartMember('etcd-1');
  const { kvs } = await call(kvMethods.Range, rpc.RangeRequest.fromPartial({ key }));
  expect(Buffer.from(kvs[0]!.value).toString()).toBe('value');
});

test('an unknown engine is rejected, and so is RocksDB with createDisk but without openEngine', async () => {
  await expect(createEtcdCluster({ engine: 'leveldb' as never })).rejects.toMatchObject({ field: 'engine' });
  const createDisk = (): MemoryDisk => new MemoryDisk();
  await expect(createEtcdCluster({ engine: 'rocksdb' }, { createDisk })).rejects.toMatchObject({ field: 'openEngine' });
});
