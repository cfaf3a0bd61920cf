import { kvMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method } from '@tikv-client/etcd-proto';
import { callMethod, createGrpcTransport, StatusCode } from '@tikv-client/transport';
import { createHash } from 'node:crypto';
import { mkdtemp, open, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { needEngine } from '../../../etcd-server/test/engines.js';
import { createEtcdCluster } from '../../src/index.js';
import { openRocksDb } from '../../src/engine/open-engine.js';

function call<Req, Res>(endpoint: string, method: Method<Req, Res>, fields: DeepPartial<Req>): Promise<Res> {
  const channel = createGrpcTransport().open(endpoint);
  const request = method.request.fromPartial(fields);
  return callMethod(channel, method, request, { deadline: Infinity }).finally(() => channel.close());
}

async function damageTables(folder: string): Promise<void> {
  for (const name of (await readdir(folder)).filter((file) => file.endsWith('.sst'))) {
    const table = await open(join(folder, name), 'r+');
    await table.write('damage', (await table.stat()).size >> 1);
    await table.close();
  }
}

test('a damaged RocksDB table stops its member, and only that one', async (context) => {
  needEngine('rocksdb', context);
  const folder = await mkdtemp(join(tmpdir(), 'damaged-member-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const deps = { openEngine: (member: string) => openRocksDb(join(folder, member)) };
  await using cluster = await createEtcdCluster({ members: 3 }, deps);
  await cluster.transferLeader('etcd-1');
  const [healthy, damaged] = cluster.endpoints as [string, string];
  const key = Buffer.from('key');
  const incompressible = createHash('shake256', { outputLength: 100_000 }).digest();
  await call(damaged, kvMethods.Put, { key, value: incompressible });
  await call(damaged, maintenanceMethods.Defragment, {});
  await damageTables(join(folder, 'etcd-2'));

  await expect(call(damaged, maintenanceMethods.HashKV, {})).rejects.toMatchObject({
    status: { code: StatusCode.UNAVAILABLE, message: expect.stringMatching(/checksum mismatch.*\.sst/) },
  });
  for (const probe of ['health', 'livez', 'readyz']) {
    expect((await fetch(`http://${damaged}/${probe}`)).status).toBe(503);
  }
  await call(healthy, kvMethods.Put, { key });
  expect((await call(healthy, maintenanceMethods.Alarm, {})).alarms).toEqual([]);
  await expect(cluster.restartMember('etcd-2')).rejects.toThrow('Replace this member');
});
