import type { MemoryEngine } from '@tikv-client/engine';
import { etcdserverpb as rpc, kvMethods } from '@tikv-client/etcd-proto';
import { systemClock as clock } from '@tikv-client/runtime';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { memoryReport } from '../src/cli/memory-report.js';
import { checkSnapshot } from '../src/database/check-snapshot.js';
import { EtcdStore } from '../src/store/etcd-store.js';
import type { MemoryEstimate } from '../src/store/memory-estimate.js';
import type { StoredPair } from '../src/store/store-snapshot.js';
import { AsyncEngine } from './async-engine.js';
import { ServedStore } from './served-store.js';
import { anonymous, newEngine, StoreDriver } from './store-driver.js';

const mib = 1024 * 1024;
const { signal } = new AbortController();
const puts = 6_000;
let data: MemoryEngine;
let source: EtcdStore;
let estimate: MemoryEstimate;

// Keys with one revision and with many, small and large values, and keys that gain a lease, lose it or are deleted.
beforeAll(async () => {
  data = newEngine();
  const driver = await StoreDriver.open(data);
  await driver.apply('leaseGrant', { ID: 1n, TTL: 100n });
  const requests = Array.from({ length: puts }, (_, at) =>
    rpc.PutRequest.fromPartial({
      key: Buffer.from(`key/${at % 2 === 0 ? at : at % 701}`),
      value: new Uint8Array(at % 100 === 0 ? 5_000 : 10),
      lease: at % 3 === 0 ? 1n : 0n,
    }),
  );
  await driver.applyAll(requests.map((request) => ({ kind: 'put', request, caller: anonymous })));
  await driver.apply('deleteRange', { key: Buffer.from('key/1'), rangeEnd: Buffer.from('key/2'), prevKv: false });
  source = driver.store;
  estimate = await checkSnapshot(await source.takeSnapshot(), clock, signal);
});

test.each(['inMemory', 'onDisk'] as const)('the estimate %s is what a store counts after loading', async (kind) => {
  const store = await EtcdStore.open({ clock, engine: kind === 'onDisk' ? new AsyncEngine(newEngine()) : newEngine() });
  await store.restore(1n, source.snapshot().chunks);
  const { heapBytes, externalBytes, liveKeys } = store.memory;
  expect(estimate[kind].liveKeys).toBe(liveKeys);
  // The engine still counts the status that the restore has replaced.
  expect(Math.abs(estimate[kind].heapBytes - heapBytes)).toBeLessThan(100);
  expect(Math.abs(estimate[kind].externalBytes - externalBytes - 21 * data.countKeys({}, 'key'))).toBeLessThan(100);
});

test('a member with the printed limits accepts a write', async () => {
  const [, memory, heap] = /--engine=memory: (\d+) MiB.*=(\d+)/.exec(memoryReport(estimate))!.map(Number);
  const limits = { heapLimitBytes: heap! * mib, memoryLimitBytes: memory! * mib };
  const served = await ServedStore.start(limits, data.clone());
  onTestFinished(() => served.close());
  await served.call(kvMethods.Put, { key: Buffer.from('first') });
  expect(served.warnings).toEqual([]);
  expect(memoryReport(estimate, limits)).not.toContain('Warning');
});

test('the report names the engines for which the limits are too low', () => {
  const onDisk = { heapBytes: 100 * mib, externalBytes: 0, liveKeys: 1 };
  const inMemory = { ...onDisk, externalBytes: 300 * mib };
  const report = memoryReport({ inMemory, onDisk }, { heapLimitBytes: 512 * mib, memoryLimitBytes: 1024 * mib });
  expect(report.trimEnd().split('\n').slice(1)).toEqual([
    '  --engine=memory: 1196 MiB of memory, and a heap of NODE_OPTIONS=--max-old-space-size=300',
    '  --engine=rocksdb: 396 MiB of memory, and a heap of NODE_OPTIONS=--max-old-space-size=300',
    'Warning: this process has 1024 MiB of memory and a heap of 512 MiB, which is too little for --engine=memory.',
  ]);
});

test('a member that starts above its budget warns before the first write', async () => {
  const served = await ServedStore.start({ heapLimitBytes: 4 * mib }, data.clone());
  onTestFinished(() => served.close());
  expect(served.warnings).toMatchObject([{ fields: { remedy: expect.stringContaining('--max-old-space-size') } }]);
});

test('data that does not fit in the heap is refused with the remedy, and the old state stays', async () => {
  const remedy = 'raise --max-old-space-size';
  const { heapBytes } = estimate.inMemory;
  await expect(EtcdStore.open({ clock, engine: data.clone(), maxHeapBytes: heapBytes / 2 })).rejects.toThrow(remedy);
  const store = await EtcdStore.open({ clock, engine: data.clone(), maxHeapBytes: 1.5 * heapBytes });
  // A snapshot is loaded beside the current state.
  await expect(store.restore(1n, source.snapshot().chunks)).rejects.toThrow(remedy);
  expect(await store.hashKeys(0n)).toEqual(await source.hashKeys(0n));
});

test('the memory engine stops reading a snapshot that outgrows the heap', async () => {
  const engine = newEngine();
  const store = await EtcdStore.open({ clock, engine, maxHeapBytes: 1_000 });
  await expect(store.restore(1n, source.snapshot().chunks)).rejects.toThrow('does not fit');
  expect(engine.countKeys({}, 'key-2')).toBe(0);
});

test('the check rejects a user that cannot be loaded', async () => {
  async function* pairs(): AsyncGenerator<readonly StoredPair[]> {
    yield [{ family: 'auth', key: Buffer.from('uann'), value: Uint8Array.of(0x0a, 0x7f) }];
  }
  await expect(checkSnapshot({ pairs }, clock, signal)).rejects.toBeInstanceOf(Error);
});
