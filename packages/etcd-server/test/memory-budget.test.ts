import { createMemoryEngine } from '@tikv-client/engine';
import type { OrderedEngine } from '@tikv-client/engine';
import { etcdserverpb as rpc, kvMethods, leaseMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { memoryBudget, memoryNeeded } from '../src/server/memory-budget.js';
import { engineFamilies } from '../src/store/store-space.js';
import { everyEngine, needEngine } from './engines.js';
import { ServedStore } from './served-store.js';

const kib = 1024;
const bytes = (text: string): Uint8Array => Buffer.from(text);
const noSpace = 'database space exceeded';
/** A limit whose budget is 64 KiB. */
const small = 512 * kib;

let served: ServedStore;

async function start(...settings: Parameters<typeof ServedStore.start>): Promise<void> {
  served = await ServedStore.start(...settings);
  onTestFinished(() => served.close());
}

const put = (key: string, valueBytes = 1, lease = 0n) =>
  served.call(kvMethods.Put, { key: bytes(key), value: new Uint8Array(valueBytes), lease });
const hasAlarm = (): boolean => served.store.state.alarms.has(rpc.AlarmType.NOSPACE);
const disarm = () =>
  served.call(maintenanceMethods.Alarm, {
    action: rpc.AlarmRequest_AlarmAction.DEACTIVATE,
    memberID: 1n,
    alarm: rpc.AlarmType.NOSPACE,
  });

/** Writes until a write is rejected for lack of space, and returns the number of writes before it. */
async function fill(write: (count: number) => Promise<unknown>): Promise<number> {
  let count = 0;
  const filling = async (): Promise<void> => {
    for (; count < 2_000; count += 1) await write(count);
  };
  await expect(filling()).rejects.toThrow(noSpace);
  return count;
}

async function deleteAndCompact(): Promise<void> {
  const { header } = await served.call(kvMethods.DeleteRange, { key: bytes('\0'), rangeEnd: bytes('\0') });
  await served.call(kvMethods.Compact, { revision: header!.revision, physical: true });
}

test.for(everyEngine)('small keys on %s raise NOSPACE at the heap budget, and it recovers', async (engine, context) => {
  needEngine(engine, context);
  await start({ heapLimitBytes: small }, engine);
  // Most of the budget is the reserve for deleting the keys.
  const count = await fill((number) => put(`key-${number}`));
  expect(count).toBeGreaterThan(80);
  expect(count).toBeLessThan(100);
  await expect(put('another')).rejects.toThrow(noSpace);
  expect(hasAlarm()).toBe(true);
  expect(served.warnings).toEqual([
    {
      message: 'raising NOSPACE: the data has reached its share of the JavaScript heap',
      fields: expect.objectContaining({
        'budget-bytes': 64 * kib,
        remedy: expect.stringContaining('--max-old-space-size'),
      }),
    },
  ]);
  await deleteAndCompact();
  await disarm();
  await put('again');
  expect(hasAlarm()).toBe(false);
});

test('a store that only the tombstones of its last revision fill takes the write that frees them', async () => {
  await start({ heapLimitBytes: small });
  await fill((number) => put(`${number}`.padStart(600, '0')));
  await deleteAndCompact();
  await disarm();
  const { header } = await put('advances');
  await expect(put('second')).rejects.toThrow(noSpace);
  await served.call(kvMethods.Compact, { revision: header!.revision, physical: true });
  await disarm();
  await put('again');
  expect(hasAlarm()).toBe(false);
});

test('revisions of one key count', async () => {
  await start({ heapLimitBytes: small });
  expect(await fill(() => put('key'))).toBeGreaterThan(200);
});

test('leases count, and so do their keys until they are detached', async () => {
  await start({ heapLimitBytes: small });
  const { leases } = served.store.state;
  const { ID } = await served.call(leaseMethods.LeaseGrant, { TTL: 1000n });
  const withoutKeys = leases.heapBytes;
  for (const key of ['moved', 'deleted']) await put(key.repeat(100), 1, ID);
  expect(leases.heapBytes).toBeGreaterThan(withoutKeys + 1_200);
  await put('moved'.repeat(100));
  await deleteAndCompact();
  expect(leases.heapBytes).toBe(withoutKeys);
  await fill(() => served.call(leaseMethods.LeaseGrant, { TTL: 1000n }));
});

test('values in the memory engine count against the memory limit, and not against the heap', async () => {
  await start({ heapLimitBytes: 4 * small, memoryLimitBytes: 16 * small });
  expect(await fill((number) => put(`key-${number}`, 100 * kib))).toBe(5);
  expect(served.warnings).toMatchObject([{ message: expect.stringContaining('share of the memory limit') }]);
  await deleteAndCompact();
  await disarm();
  await put('again', 100 * kib);
});

test.for(['put', 'leaseGrant'] as const)(
  'a member applies %s entries above its budget, and then proposes the alarm',
  async (kind) => {
    await start({ heapLimitBytes: small });
    const requestOf = (number: number) =>
      kind === 'put'
        ? rpc.PutRequest.fromPartial({ key: bytes(`key-${number}`) })
        : { ID: BigInt(number + 1), TTL: 1000n };
    const commands = Array.from({ length: 500 }, (_, number) => ({ kind, request: requestOf(number) }));
    await served.clock.runUntil(served.applyBatch(commands));
    expect(served.store.countKeys() + served.store.state.leases.size).toBe(500);
    await served.clock.runUntil(hasAlarm, { limitMs: 10_000 });
    expect(served.warnings).toHaveLength(1);
  },
);

test('a write waits for a running compaction instead of raising the alarm again', async () => {
  const engine = createMemoryEngine({ families: engineFamilies, packValues: true });
  const write = engine.write.bind(engine);
  vi.spyOn(engine as OrderedEngine, 'write').mockImplementation((batch) => {
    const isCompaction = batch.operations.every(({ kind }) => kind === 'delete');
    return isCompaction ? served.clock.sleep(1_000).then(() => write(batch)) : write(batch);
  });
  await start({ memoryLimitBytes: 16 * small }, engine);
  await fill(() => put('key', 100 * kib));
  const revision = BigInt(served.store.state.keys.revision);
  const alarm = { action: rpc.AlarmRequest_AlarmAction.DEACTIVATE, memberID: 1n, alarm: rpc.AlarmType.NOSPACE };
  const freeing = served.applyBatch([
    { kind: 'compact', request: { revision, physical: false } },
    { kind: 'alarm', request: alarm },
  ]);
  await Promise.all([freeing, put('key', 100 * kib)]);
  expect(hasAlarm()).toBe(false);
});

test('a member that replays its log waits for compactions instead of accumulating their history', async () => {
  await start({ memoryLimitBytes: 16 * small });
  const request = rpc.PutRequest.fromPartial({ key: bytes('key'), value: new Uint8Array(100 * kib) });
  const replay: Promise<unknown>[] = [];
  let peakBytes = 0;
  for (let round = 1; round <= 10; round += 1) {
    const puts = Array.from({ length: 4 }, () => ({ kind: 'put', request }) as const);
    const compact = { kind: 'compact', request: { revision: BigInt(1 + 4 * round), physical: false } } as const;
    const applied = served.applyBatch([...puts, compact]);
    replay.push(applied.then(() => (peakBytes = Math.max(peakBytes, served.store.memory.externalBytes))));
  }
  await served.clock.runUntil(Promise.all(replay));
  expect(peakBytes).toBeLessThan(1024 * kib);
});

test('a snapshot that is being restored does not count', async () => {
  await start();
  await put('key', 100 * kib);
  const { store } = served;
  const before = store.memory;
  const { index, chunks } = store.snapshot();
  async function* observed(): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      yield chunk;
      expect(store.memory).toEqual(before);
    }
  }
  await served.clock.runUntil(store.restore(index, observed()));
  expect(store.memory.externalBytes).toBe(before.externalBytes);
  expect(memoryNeeded(store.memory).process).toBeGreaterThan(200 * kib);
});

test('the space quota is logged as the cause too', async () => {
  await start({ quotaBytes: 64 * kib });
  await expect(put('key', 64 * kib)).rejects.toThrow(noSpace);
  expect(served.warnings).toMatchObject([{ fields: { remedy: expect.stringContaining('--quota-backend-bytes') } }]);
});

test("the budget of the manifests' limits leaves a quarter, and what an empty server takes", () => {
  const mib = 1024 * kib;
  const budget = memoryBudget({ heapLimitBytes: 1024 * mib, memoryLimitBytes: 2048 * mib });
  expect(budget).toEqual({ heap: 744 * mib, process: 1440 * mib });
});
