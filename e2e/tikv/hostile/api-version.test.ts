import { ConfigError, createTikvClient } from 'tikv-client';
import type { TikvClientDeps } from 'tikv-client';
import { expect, onTestFinished, test } from 'vitest';
import { Simulated } from './simulated.js';

test('the API version is detected although the status ports drop packets and a store is cut off', async () => {
  const simulated = await Simulated.start({ apiVersion: 'v2' });
  const { cluster, clock, network } = simulated;
  cluster.partitionStore(1n);
  const http: TikvClientDeps['http'] = (_url, signal) => clock.sleep(60_000, signal).then(() => '');
  const deps = { clock, transport: network.from('client'), http };
  const client = await simulated.run(createTikvClient({ pd: cluster.pdEndpoints }, deps));
  onTestFinished(() => simulated.run(client.close()));
  expect(client.apiVersion).toBe('v2');
});

/** A client that connects while the only store is down, and a write that an API v2 store would treat as TiDB's. */
async function connectEarly(apiVersion: 'v1' | 'v2') {
  const simulated = await Simulated.start({ stores: 1, apiVersion });
  await simulated.run(simulated.cluster.stopStore(1n));
  const client = await simulated.client({ versionCheckTimeoutMs: 2000 });
  await simulated.run(simulated.cluster.startStore(1n));
  const write = () => simulated.run(client.runTransaction(async (txn) => txn.put('tenant/1', 'x')));
  return { simulated, write };
}

test('a client that connected before its stores works on an API v1 cluster, after one check', async () => {
  const { simulated, write } = await connectEarly('v1');
  await write();
  const checks = simulated.tap.count('RawChecksum');
  await write();
  expect([simulated.tap.count('RawChecksum'), simulated.tap.count('KvPrewrite') >= 2]).toEqual([checks, true]);
});

test("a wrong apiVersion 'v1' that no store could check at first writes nothing", async () => {
  const simulated = await Simulated.start({ stores: 1, apiVersion: 'v2' });
  const { cluster, clock, network } = simulated;
  await simulated.run(cluster.stopStore(1n));
  const deps = { clock, transport: network.from('client'), http: () => Promise.reject(new Error('refused')) };
  const client = await simulated.run(createTikvClient({ pd: cluster.pdEndpoints, apiVersion: 'v1' }, deps));
  onTestFinished(() => simulated.run(client.close()));
  await simulated.run(cluster.startStore(1n));
  const write = simulated.run(client.runTransaction(async (txn) => txn.put('tenant/1', 'x')));
  await expect(write).rejects.toThrow("the cluster runs 'v2'");
});

test.each(['v1ttl', 'v2'] as const)(
  'a client that assumes API v1 destroys no range under API %s',
  async (apiVersion) => {
    const simulated = await Simulated.start({ stores: 1, apiVersion });
    const client = await simulated.client();
    const destroyed = simulated.run(client.admin.unsafeDestroyRange({ start: 'a', end: 'z' }));
    await expect(destroyed).rejects.toMatchObject({ code: 'CONFIG', field: 'apiVersion' });
    expect(simulated.tap.count('UnsafeDestroyRange')).toBe(0);
    expect([client.apiVersion, await simulated.run(client.admin.detectApiVersion())]).toEqual(['v1', apiVersion]);
  },
);

test('a client that connected before its stores writes nothing to an API v2 cluster', async () => {
  const { simulated, write } = await connectEarly('v2');
  await expect(write()).rejects.toThrow(ConfigError);
  await expect(write()).rejects.toThrow("the cluster runs 'v2'");
  expect(simulated.tap.count('KvPrewrite')).toBe(0);
});
