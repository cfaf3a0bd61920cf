import { PdError } from '@tikv-client/errors';
import { metapb, pdMethods } from '@tikv-client/kvproto';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { createPdClient } from '../src/index.js';
import type { RegionInfo } from '../src/index.js';
import { createWorld } from './harness.js';
import type { World } from './harness.js';

const key = (text: string): Uint8Array => new TextEncoder().encode(text);
const range = (start: string, end: string) => ({ startKey: key(start), endKey: key(end) });
const ids = (regions: readonly (RegionInfo | undefined)[]) => regions.map((region) => region?.meta.id);

async function splitWorld(): Promise<World> {
  const world = await createWorld();
  world.pd.regions = [
    { id: 2n, start: '', end: 'd', leader: 3n },
    { id: 4n, start: 'd', end: 'm', leader: 5n },
    { id: 6n, start: 'm', end: 't' },
    { id: 8n, start: 't', end: '', leader: 9n },
  ];
  return world;
}

describe('regions', () => {
  test('client-go: internal/locate/region_cache_test.go > TestLocateRegionByIDFromPD: by key, before a key, by id', async () => {
    const { connect, run } = await splitWorld();
    const client = await connect();
    expect(ids(await run(Promise.all(['', 'c', 'd', 'z'].map((k) => client.getRegion(key(k))))))).toEqual([
      2n,
      2n,
      4n,
      8n,
    ]);
    expect(ids(await run(Promise.all(['c', 'd', 'z'].map((k) => client.getPrevRegion(key(k))))))).toEqual([
      undefined,
      2n,
      6n,
    ]);
    expect(ids(await run(Promise.all([4n, 99n].map((id) => client.getRegionById(id)))))).toEqual([4n, undefined]);
    client.close();
  });

  test('carry leader, down and pending peers; a missing leader is undefined', async () => {
    const { connect, run } = await splitWorld();
    const client = await connect();
    const region = await run(client.getRegion(key('e')));
    expect(region).toMatchObject({
      leader: { id: 5n, storeId: 1n },
      downPeers: [{ id: 9n }],
      pendingPeers: [{ id: 8n }],
    });
    expect(region?.buckets).toBeUndefined();
    expect((await run(client.getRegion(key('n'))))?.leader).toBeUndefined();
    client.close();
  });

  test('REGION_NOT_FOUND in the header resolves to undefined', async () => {
    const { pd, connect, run } = await splitWorld();
    const client = await connect();
    pd.headerErrors.set('GetRegion', { type: 6, message: 'region not found' });
    expect(await run(client.getRegion(key('e')))).toBeUndefined();
    client.close();
  });

  test('client-go: internal/locate/region_cache_test.go > TestLoadRegionsWithLeader: the leader serves a lookup that a follower rejects', async () => {
    const { pd, connect, run } = await splitWorld();
    const client = await connect({ followerReads: true });
    const found = await run(Promise.all(Array.from({ length: 6 }, () => client.getRegion(key('c')))));
    expect(ids(found.flatMap((region) => region ?? []))).toEqual([2n, 2n, 2n, 2n, 2n, 2n]);
    const asked = pd.calls.filter(({ method }) => method === 'GetRegion').map(({ member }) => member);
    expect(new Set(asked).size).toBeGreaterThan(1);
    client.close();
  });

  test('scan and batch scan', async () => {
    const { connect, run } = await splitWorld();
    const client = await connect();
    expect(ids(await run(client.scanRegions(key('c'), key(''), 3)))).toEqual([2n, 4n, 6n]);
    expect(ids(await run(client.scanRegions(key('e'), key('m'), 100)))).toEqual([4n]);
    const ranges = [range('a', 'b'), range('c', 'e'), range('n', '')];
    expect(ids(await run(client.batchScanRegions(ranges, 100)))).toEqual([2n, 4n, 6n, 8n]);
    client.close();
  });

  test('client-go: internal/locate/region_cache_test.go > TestBatchScanRegionsFallback: on a PD without BatchScanRegions, ranges are scanned one by one, and the batch call is not tried again', async () => {
    const { pd, connect, run } = await splitWorld();
    const client = await connect();
    pd.failures.set('BatchScanRegions', new StatusError(StatusCode.UNIMPLEMENTED, 'unknown method BatchScanRegions'));
    const ranges = [range('a', 'b'), range('c', 'e'), range('n', '')];
    expect(ids(await run(client.batchScanRegions(ranges, 100)))).toEqual([2n, 4n, 6n, 8n]);
    expect(ids(await run(client.batchScanRegions(ranges, 3)))).toEqual([2n, 4n, 6n]);
    expect(pd.count('BatchScanRegions')).toBe(1);
    client.close();
  });

  test('on a PD without BatchScanRegions, a region that two ranges share counts once towards the limit', async () => {
    const { pd, connect, run } = await splitWorld();
    const client = await connect();
    pd.failures.set('BatchScanRegions', new StatusError(StatusCode.UNIMPLEMENTED, 'unknown method BatchScanRegions'));
    const ranges = [range('a', 'b'), range('c', 'n'), range('u', '')];
    expect(ids(await run(client.batchScanRegions(ranges, 3)))).toEqual([2n, 4n, 6n]);
    expect(ids(await run(client.batchScanRegions([range('a', 'b'), range('e', '')], 2)))).toEqual([2n, 4n]);
    client.close();
  });

  test('NOT_BOOTSTRAPPED is waited out', async () => {
    const { pd, clock, connect, run } = await splitWorld();
    const client = await connect();
    pd.headerErrors.set('GetRegion', { type: 2, message: 'cluster is not bootstrapped' });
    clock.setTimer(2_000, () => pd.headerErrors.clear());
    expect((await run(client.getRegion(key('e'))))?.meta.id).toBe(4n);
    client.close();
  });
});

describe('stores', () => {
  test('a known store is returned, and unknown, tombstone and removed stores are not', async () => {
    const { pd, connect, run } = await createWorld();
    const client = await connect();
    pd.stores.set(2n, { id: 2n, state: metapb.StoreState.Tombstone });
    pd.stores.set(3n, { id: 3n, nodeState: metapb.NodeState.Removed });
    expect(await run(client.getStore(1n))).toMatchObject({ id: 1n, address: 'store-1:20160' });
    expect(await run(client.getStore(2n))).toBeUndefined();
    expect(await run(client.getStore(3n))).toBeUndefined();
    expect((await run(client.getAllStores())).map(({ id }) => id)).toEqual([1n]);
    expect(await run(client.getStore(99n))).toBeUndefined();
    client.close();
  });
});

describe('garbage collection', () => {
  test('safe points and states', async () => {
    const { connect, run } = await createWorld();
    const client = await connect();
    expect(await run(client.updateGcSafePoint(5n))).toBe(5n);
    expect(await run(client.getGcSafePoint())).toBe(4n);
    expect(await run(client.updateServiceGcSafePoint({ serviceId: 's', ttlSeconds: 60n, safePoint: 9n }))).toBe(9n);
    expect(await run(client.getGcState())).toMatchObject({
      txnSafePoint: 5n,
      keyspaceScope: { keyspace: { $case: 'keyspaceId', keyspaceId: 0xffff_ffff } },
    });
    expect(await run(client.advanceTxnSafePoint(8n, 3))).toMatchObject({ oldTxnSafePoint: 1n, newTxnSafePoint: 8n });
    expect(await run(client.advanceGcSafePoint(8n, 3))).toBe(8n);
    client.close();
  });

  test.each([
    [9n, { oldTxnSafePoint: 4n, newTxnSafePoint: 9n, blockerDescription: '' }],
    [6n, { oldTxnSafePoint: 4n, newTxnSafePoint: 6n, blockerDescription: 'service backup' }],
    // A safe point never moves back.
    [3n, { oldTxnSafePoint: 4n, newTxnSafePoint: 4n, blockerDescription: 'service backup' }],
  ])('a PD without GC states treats the collector as a service: the lowest safe point is %s', async (least, told) => {
    const { pd, connect, run } = await createWorld();
    const client = await connect();
    pd.leastService = { serviceId: 'backup', safePoint: least };
    pd.failures.set('AdvanceTxnSafePoint', new StatusError(StatusCode.UNIMPLEMENTED, 'unknown method'));
    expect(await run(client.advanceTxnSafePoint(9n))).toEqual(told);
    // Such a PD does not support keyspace-level garbage collection.
    await expect(run(client.advanceTxnSafePoint(9n, 3))).rejects.toMatchObject({ kind: 'unimplemented' });
    client.close();
  });

  test('an unimplemented call fails immediately', async () => {
    const { pd, connect, run } = await createWorld();
    const client = await connect();
    pd.failures.set('GetGCState', new StatusError(StatusCode.UNIMPLEMENTED, 'unknown method'));
    const failure = run(client.getGcState());
    await expect(failure).rejects.toThrow(PdError);
    await expect(failure).rejects.toMatchObject({ kind: 'unimplemented' });
    client.close();
  });
});

test('region lookups wait while the breaker is open, and resume when PD recovers', async () => {
  const { pd, clock, connect, run } = await splitWorld();
  const regionBreaker = { failurePercent: 50, windowMs: 1000, leastCalls: 4, pauseMs: 5000 };
  const client = await connect({ regionBreaker });
  pd.failures.set('GetRegion', new StatusError(StatusCode.RESOURCE_EXHAUSTED, 'too many requests'));
  const many = Array.from({ length: 20 }, () => client.getRegion(key('e'), { timeoutMs: 3000 }));
  const ended = await run(Promise.allSettled(many));
  const asked = pd.count('GetRegion');
  expect(ended.every(({ status }) => status === 'rejected')).toBe(true);
  await expect(run(client.getRegion(key('e'), { timeoutMs: 1000 }))).rejects.toThrow('are paused');
  expect(pd.count('GetRegion')).toBe(asked);
  // Other calls are not paused.
  expect(await run(client.getStore(1n))).toMatchObject({ id: 1n });
  pd.failures.clear();
  const waiting = client.getRegion(key('e'), { timeoutMs: 10_000 });
  expect((await run(waiting))?.meta.id).toBe(4n);
  expect(clock.monotonic()).toBeGreaterThan(6000);
  expect(ids(await run(Promise.all(Array.from({ length: 9 }, () => client.getRegion(key('e'))))))).toHaveLength(9);
  client.close();
});

test('a lookup that could not be sent does not block later ones', async () => {
  const { pd, clock, network, run } = await splitWorld();
  let isBroken = false;
  const transport: Transport = {
    open: (address, options) => {
      if (isBroken) throw new Error('no certificate');
      return network.open(address, options);
    },
  };
  const regionBreaker = { failurePercent: 50, windowMs: 1000, leastCalls: 4, pauseMs: 1000 };
  const made = createPdClient({ endpoints: pd.addresses, regionBreaker }, { transport, clock });
  const client = await run(made);
  pd.failures.set('GetRegion', new StatusError(StatusCode.UNAVAILABLE, 'overloaded'));
  // A failed channel is replaced, so a later lookup calls `transport.open` again.
  await run(Promise.allSettled(Array.from({ length: 20 }, () => client.getRegion(key('e'), { timeoutMs: 2000 }))));
  isBroken = true;
  await run(client.getRegion(key('e'), { timeoutMs: 20_000 }).catch(() => undefined));
  isBroken = false;
  pd.failures.clear();
  expect((await run(client.getRegion(key('e'), { timeoutMs: 20_000 })))?.meta.id).toBe(4n);
  client.close();
});

test('a batch scan requests buckets only with needBuckets', async () => {
  const { connect, run } = await splitWorld();
  const client = await connect();
  const received = vi.spyOn(pdMethods.BatchScanRegions.request, 'decode');
  onTestFinished(() => received.mockRestore());
  for (const options of [{ needBuckets: true }, {}]) await run(client.batchScanRegions([range('a', 'b')], 1, options));
  expect(received.mock.results).toMatchObject([{ value: { needBuckets: true } }, { value: { needBuckets: false } }]);
  client.close();
});
