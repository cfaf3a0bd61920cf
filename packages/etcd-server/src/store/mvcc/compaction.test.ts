import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { expect, test, vi } from 'vitest';
import { newEngine, StoreDriver } from '../../../test/store-driver.js';

const put = (driver: StoreDriver, key: string, bytes = 100) =>
  driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from(key), value: Buffer.alloc(bytes) }));
const compact = (driver: StoreDriver) =>
  driver.apply('compact', { revision: BigInt(driver.store.state.keys.revision), physical: false });
const turn = () => new Promise<void>((resolve) => systemClock.nextTurn(resolve));

/** Starts to compact 600 records of 10 keys. Each step seems to take 1 ms, and only `wake` ends a sleep. */
async function sleepingCompaction() {
  const timers = new Set<() => void>();
  let now = 0;
  const clock: Clock = {
    ...systemClock,
    monotonic: () => (now += 1),
    setTimer(_ms, fire) {
      timers.add(fire);
      return { cancel: () => void timers.delete(fire), unref: () => undefined };
    },
  };
  const engine = newEngine();
  const driver = await StoreDriver.open(engine, clock);
  for (let index = 0; index < 600; index += 1) await put(driver, `k${index % 10}`);
  await compact(driver);
  await turn();
  expect(timers.size).toBe(1);
  const wake = (): Promise<void> => {
    for (const fire of timers) fire();
    timers.clear();
    return turn();
  };
  return { driver, timers, wake, records: () => engine.countKeys({}, 'key') };
}

test('a compaction that nothing waits for sleeps between short steps', async () => {
  const { driver, timers, wake, records } = await sleepingCompaction();
  await put(driver, 'other');
  while (timers.size > 0) {
    const before = records();
    await wake();
    expect(before - records()).toBeLessThanOrEqual(128);
  }
  expect(records()).toBe(11);
});

test.each<[string, (driver: StoreDriver) => Promise<unknown>]>([
  ['a caller', ({ store }) => store.compacted()],
  ['a hash', ({ store }) => store.hashKeys(0n)],
  ['the next compaction', (driver) => put(driver, 'k0').then(() => compact(driver))],
  [
    'a write at the memory budget',
    (driver) => {
      driver.store.throttleWhen(() => true);
      return put(driver, 'k0');
    },
  ],
])('a compaction stops sleeping when %s waits for it', async (_name, wait) => {
  const { driver, records } = await sleepingCompaction();
  await wait(driver);
  await vi.waitFor(() => expect(records()).toBeLessThanOrEqual(11));
});

test('a compaction stops sleeping when writes outrun it', async () => {
  const { driver, wake, records } = await sleepingCompaction();
  await put(driver, 'large', 10_000);
  await wake();
  await vi.waitFor(() => expect(records()).toBe(11));
});

test('a sleeping compaction delays neither a snapshot nor closing', async () => {
  const { driver, timers } = await sleepingCompaction();
  const { store } = driver;
  await store.restore(store.appliedIndex, store.snapshot().chunks);
  await vi.waitFor(() => expect(timers.size).toBe(1));
  await store.close();
  await turn();
  expect(timers.size).toBe(0);
});

test('a crash at any step of a compaction brings no deleted key back', async () => {
  const engine = newEngine();
  const driver = await StoreDriver.open(engine);
  // The index is scanned in key order, which here finds the newest records first.
  for (let index = 999; index > 400; index -= 1) await put(driver, `k${index}`);
  await driver.apply('deleteRange', { key: Buffer.from('k'), rangeEnd: Buffer.from('l'), prevKv: false });
  await put(driver, 'kept');
  const crashes: (typeof engine)[] = [];
  const write = engine.write.bind(engine);
  engine.write = (batch) => {
    write(batch);
    crashes.push(engine.clone());
  };
  await compact(driver);
  await driver.store.compacted();
  expect(crashes.length).toBeGreaterThan(5);
  for (const crashed of crashes) {
    const { store } = await StoreDriver.open(crashed);
    await store.compacted();
    expect([store.countKeys(), store.state.keys.records.bytes]).toEqual([1, driver.store.state.keys.records.bytes]);
  }
});
