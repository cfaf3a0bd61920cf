import { metrics, trace } from '@opentelemetry/api';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createEtcdClient } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { createPdClient } from '@tikv-client/pd-client';
import { InvalidArgumentError, createTikvClient, json, tuple } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';
import { withTxn } from '../txn/txn-setup.js';

const key = Buffer.from('k');

/** Every call to PD, with its options as the last argument. */
const pdCalls: Readonly<Record<string, (pd: TikvClient['pd'], options: never) => Promise<unknown>>> = {
  getTimestamp: (pd, options) => pd.getTimestamp(options),
  getTimestamps: (pd, options) => pd.getTimestamps(2, options),
  getRegion: (pd, options) => pd.getRegion(key, options),
  getPrevRegion: (pd, options) => pd.getPrevRegion(key, options),
  getRegionById: (pd, options) => pd.getRegionById(1n, options),
  scanRegions: (pd, options) => pd.scanRegions(key, key, 1, options),
  batchScanRegions: (pd, options) => pd.batchScanRegions([], 1, options),
  getStore: (pd, options) => pd.getStore(1n, options),
  getAllStores: (pd, options) => pd.getAllStores(options),
  getGcSafePoint: (pd, options) => pd.getGcSafePoint(options),
  updateGcSafePoint: (pd, options) => pd.updateGcSafePoint(1n, options),
  updateServiceGcSafePoint: (pd, options) =>
    pd.updateServiceGcSafePoint({ serviceId: 'backup', ttlSeconds: 1n, safePoint: 1n }, options),
  getGcState: (pd, options) => pd.getGcState(undefined, options),
  advanceTxnSafePoint: (pd, options) => pd.advanceTxnSafePoint(1n, undefined, options),
  advanceGcSafePoint: (pd, options) => pd.advanceGcSafePoint(1n, undefined, options),
  getMinTimestamp: (pd, options) => pd.getMinTimestamp(options),
  getExternalTimestamp: (pd, options) => pd.getExternalTimestamp(options),
  setExternalTimestamp: (pd, options) => pd.setExternalTimestamp(1n, options),
  'gcBarriers.list': (pd, options) => pd.gcBarriers.list({}, options),
  'keyspaces.list': (pd, options) => pd.keyspaces.list(0, 0, options),
  'operations.operator': (pd, options) => pd.operations.operator(1n, options),
  members: (pd, options) => pd.members(options),
};

describe('a misspelt name is rejected, not ignored', () => {
  test('in the options of PD calls', async () => {
    const client = await (await Simulated.start({ stores: 1 })).client();
    const rejected: Record<string, string> = {};
    for (const [name, call] of Object.entries(pdCalls)) {
      const error: unknown = await call(client.pd, { timeout: 5 } as never).catch((reason: unknown) => reason);
      rejected[name] = error instanceof InvalidArgumentError ? error.field : 'nothing';
    }
    expect(rejected).toEqual(Object.fromEntries(Object.keys(pdCalls).map((name) => [name, 'options.timeout'])));
  });

  test('a signal passed in place of the options is also rejected', async () => {
    const client = await (await Simulated.start({ stores: 1 })).client();
    const calls: Readonly<Record<string, (options: never) => Promise<unknown>>> = {
      ...Object.fromEntries(
        Object.entries(pdCalls).map(([name, call]) => [name, (options: never) => call(client.pd, options)]),
      ),
      health: (options) => client.health(options),
      minSafeTs: (options) => client.minSafeTs(options),
      startGarbageCollector: (options) => client.startGarbageCollector(options),
      'admin.detectApiVersion': (options) => client.admin.detectApiVersion(options),
      'admin.findTidb': (options) => client.admin.findTidb(options),
      'admin.unprotectHistory': (options) => client.admin.unprotectHistory('a', options),
      'view.scan': (options) => client.raw.prefix('p', { key: tuple('string') }).scan(options),
      'admin.lockWaits': (options) => client.admin.lockWaits(options),
      'raw.get': (options) => client.raw.get(key, options),
      runTransaction: (options) => client.runTransaction(async () => undefined, options),
      createTikvClient: (options) => createTikvClient({ pd: 'localhost:1' }, {}, options),
    };
    const rejected: Record<string, string> = {};
    for (const [name, call] of Object.entries(calls)) {
      const error: unknown = await call(new AbortController().signal as never).catch((reason: unknown) => reason);
      rejected[name] = error instanceof InvalidArgumentError ? error.field : 'nothing';
    }
    expect(rejected).toEqual(Object.fromEntries(Object.keys(calls).map((name) => [name, 'options'])));
  });

  test('in barriers and resource groups, also when options are passed in place of a scope', async () => {
    const { pd } = await (await Simulated.start({ stores: 1 })).client();
    const options = { timeoutMs: 5 } as object;
    const [barrier, group] = [
      { id: 'backup', timestamp: 1n },
      { name: 'jobs', unitsPerSecond: 5 },
    ];
    const calls: readonly [field: string, call: () => Promise<unknown>][] = [
      // Ignoring it would make the barrier permanent.
      ['barrier.ttl', async () => pd.gcBarriers.set({ ...barrier, ttl: 60n } as never)],
      ['scope.timeoutMs', async () => pd.gcBarriers.set(barrier, options)],
      ['scope.timeoutMs', async () => pd.gcBarriers.remove('backup', options)],
      ['scope.timeoutMs', async () => pd.gcBarriers.list(options)],
      ['group.burst', async () => pd.resourceGroups.put({ ...group, burst: 'unlimited' } as never)],
      ['scope.timeoutMs', async () => pd.resourceGroups.put(group, options)],
      ['scope.timeoutMs', async () => pd.resourceGroups.get('jobs', options)],
      ['scope.timeoutMs', async () => pd.resourceGroups.remove('jobs', options)],
      ['scope.timeoutMs', async () => pd.resourceGroups.list(options)],
    ];
    for (const [field, call] of calls) await expect(call()).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', field });
  });

  test('in the options of transactional writes, which take none, and of range operations', async () =>
    withTxn(async ({ client }) => {
      const ttl = [{ ttlSeconds: 60 }] as unknown as [];
      const [txn, pipelined] = [await client.begin(), await client.beginPipelined()];
      const view = txn.prefix('user/', json<string>());
      const ttlCalls: readonly (() => unknown)[] = [
        () => txn.put('k', 'v', ...ttl),
        () => txn.insert('k', 'v', ...ttl),
        () => txn.delete('k', ...ttl),
        () => view.put('k', 'v', ...ttl),
        () => view.insert('k', 'v', ...ttl),
        () => view.delete('k', ...ttl),
        async () => pipelined.put('k', 'v', ...ttl),
        async () => pipelined.insert('k', 'v', ...ttl),
        async () => pipelined.delete('k', ...ttl),
        async () => pipelined.rollback(...ttl),
        async () => client.txn.resolveLocks({}, 1n, ...ttl),
        async () => client.txn.deleteRange({ start: 'a', end: 'b' }, ...ttl),
        async () => client.txn.collectGarbage(client.pd, 1n, ...ttl),
      ];
      for (const call of ttlCalls) {
        await expect((async () => call())()).rejects.toMatchObject({ field: 'options.ttlSeconds' });
      }
      const keyOnly = { keyOnly: true } as object;
      await expect(view.scan(keyOnly)).rejects.toMatchObject({ field: 'options.keyOnly' });
      // The index and array that `forEach` passes to a callback are not mistaken for options.
      ['a', 'b'].forEach(txn.delete.bind(txn));
      expect(txn.count).toBe(2);
    }));

  test.each([
    [{ serviceId: 'backup', ttl: 60n, safePoint: 1n }, 'args.ttl'],
    [{ serviceId: 'backup', safePoint: 1n }, 'ttlSeconds'],
    [{ serviceId: 'backup', ttlSeconds: 60, safePoint: 1n }, 'ttlSeconds'],
    [{ ttlSeconds: 60n, safePoint: 1n }, 'serviceId'],
    [{ serviceId: 'backup', ttlSeconds: 60n }, 'safePoint'],
  ])('in a service safe point: %o', async (args, field) => {
    const client = await (await Simulated.start({ stores: 1 })).client();
    await expect(client.pd.updateServiceGcSafePoint(args as never)).rejects.toMatchObject({ field });
  });

  test.each<[string, (deps: never) => unknown]>([
    ['createTikvClient', (deps) => createTikvClient({ pd: 'localhost:1' }, deps)],
    ['createPdClient', (deps) => createPdClient({ endpoints: 'localhost:1' }, deps)],
    ['createEtcdClient', (deps) => createEtcdClient({ endpoints: 'localhost:1' }, deps)],
    ['createEmbeddedCluster', (deps) => createEmbeddedCluster({}, deps)],
    ['createEtcdCluster', (deps) => createEtcdCluster({}, deps)],
  ])('in the dependencies of %s', async (_name, create) => {
    const begin = async (deps: unknown): Promise<unknown> => create(deps as never);
    await expect(begin({ loger: console })).rejects.toMatchObject({ code: 'CONFIG', field: 'deps.loger' });
    await expect(begin(null)).rejects.toMatchObject({ code: 'CONFIG', field: 'deps' });
  });

  test.each<[string, Readonly<Record<string, unknown>>]>([
    ['a level for a logger', { logger: 'info' }],
    ['the API of OpenTelemetry for a tracer', { tracer: trace }],
    ['the API of OpenTelemetry for a meter', { meter: metrics }],
    ['a function for an interceptor', { interceptors: [async () => undefined] }],
    ['one interceptor for a list', { interceptors: { name: 'count', intercept: async () => undefined } }],
  ])('%s is rejected immediately', async (_name, deps) => {
    await expect(createTikvClient({ pd: 'localhost:1' }, deps)).rejects.toMatchObject({
      code: 'CONFIG',
      field: `deps.${Object.keys(deps)[0]}`,
    });
  });

  test.each<[string, () => unknown]>([
    ['createTikvClient', () => createTikvClient({ pd: 'localhost:1', logger: console } as never)],
    ['createEtcdClient', () => createEtcdClient({ endpoints: 'localhost:1', logger: console } as never)],
  ])(
    'a dependency of %s that is passed as an option gets an error that names its proper place',
    async (_name, create) => {
      const begin = async (): Promise<unknown> => create();
      await expect(begin()).rejects.toThrow(
        'logger: is not an option: pass it in the second argument, as { logger: … }',
      );
    },
  );
});
