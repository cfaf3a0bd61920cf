import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { AsyncEngine } from '../../../test/async-engine.js';
import { newEngine, StoreDriver } from '../../../test/store-driver.js';
import { Refusal } from '../etcd-errors.js';
import { RecentRecords } from './recent-records.js';

/** Counts the disk reads. */
class CountedEngine extends AsyncEngine {
  reads = 0;

  override get isPersistent(): boolean {
    return true;
  }

  override getMany(keys: readonly Uint8Array[], family?: string): Promise<(Uint8Array | undefined)[]> {
    this.reads += 1;
    return super.getMany(keys, family);
  }
}

const bytes = (text: string): Uint8Array => Buffer.from(text);
const put = (value: string): rpc.PutRequest =>
  rpc.PutRequest.fromPartial({ key: bytes('k'), value: bytes(value), prevKv: true });

async function valueOf({ store }: StoreDriver, revision = 0n): Promise<string> {
  const { kvs } = await store.range(rpc.RangeRequest.fromPartial({ key: bytes('k'), revision }));
  return kvs.map(({ value }) => Buffer.from(value).toString()).join();
}

test('recently written or read records are not fetched from disk', async () => {
  const memory = newEngine();
  const engine = new CountedEngine(memory);
  const driver = await StoreDriver.open(engine);
  const before = engine.reads;
  await driver.apply('put', put('one'));
  const { prevKv } = (await driver.apply('put', put('two'))) as rpc.PutResponse;
  expect(Buffer.from(prevKv!.value).toString()).toBe('one');
  const compare = [
    {
      key: bytes('k'),
      target: rpc.Compare_CompareTarget.VALUE,
      targetUnion: { $case: 'value', value: bytes('two') },
    } as const,
  ];
  const success = [{ request: { $case: 'requestPut', requestPut: put('three') } } as const];
  const txn = (await driver.apply('txn', rpc.TxnRequest.fromPartial({ compare, success }))) as rpc.TxnResponse;
  expect(txn.succeeded).toBe(true);
  expect([await valueOf(driver), await valueOf(driver, 2n)]).toEqual(['three', 'one']);
  expect(engine.reads - before).toBe(0);

  // Flush the background writes to the engine.
  await driver.store.persist!(0n);
  const again = new CountedEngine(memory);
  const restarted = await StoreDriver.open(again);
  const fetched: number[] = [];
  for (let read = 0; read < 3; read += 1) {
    const readsBefore = again.reads;
    expect(await valueOf(restarted)).toBe('three');
    fetched.push(again.reads - readsBefore);
  }
  expect(fetched).toEqual([1, 0, 0]);
});

test('a compacted revision is rejected, even if its record is still cached', async () => {
  const driver = await StoreDriver.open(new CountedEngine(newEngine()));
  await driver.apply('put', put('one'));
  await driver.apply('put', put('two'));
  expect(await valueOf(driver, 2n)).toBe('one');
  await driver.apply('compact', { revision: 3n, physical: true });
  await expect(valueOf(driver, 2n)).rejects.toThrow(Refusal);
});

test('restoring a snapshot discards the cached records', async () => {
  const [driver, other] = [await StoreDriver.open(new CountedEngine(newEngine())), await StoreDriver.open()];
  await driver.apply('put', put('of this history'));
  await other.apply('put', put('of another one'));
  expect(await valueOf(driver, 2n)).toBe('of this history');
  const { index, chunks } = other.store.snapshot();
  await driver.store.restore(index, chunks);
  expect(await valueOf(driver, 2n)).toBe('of another one');
});

test('records in use stay cached, and others are evicted within the budget', () => {
  const records = new RecentRecords(100_000);
  for (let main = 1; main <= 1_000; main += 1) {
    records.add({ main, sub: 0 }, Buffer.alloc(1_000, main));
    expect(records.get({ main: 1, sub: 0 })?.[999]).toBe(1);
  }
  const kept = Array.from({ length: 1_000 }, (_, place) => place + 1).filter(
    (main) => records.get({ main, sub: 0 }) !== undefined,
  );
  expect(kept).toContain(1_000);
  expect(kept.length).toBeLessThan(100);
});

test('records are copied, and keyed by both main and sub revision', () => {
  const records = new RecentRecords();
  const message = new Uint8Array(100_000).fill(7);
  records.add({ main: 5, sub: 1 }, message.subarray(10, 20));
  records.add({ main: 51, sub: 0 }, message.subarray(20, 22));
  message.fill(0);
  expect(records.get({ main: 5, sub: 1 })).toEqual(Buffer.alloc(10, 7));
  expect(records.get({ main: 51, sub: 0 })).toEqual(Buffer.alloc(2, 7));
  expect(records.get({ main: 5, sub: 0 })).toBeUndefined();
  records.add({ main: 6, sub: 0 }, message);
  expect(records.get({ main: 6, sub: 0 })).toBeUndefined();
});

test.each([1, 20, 300, 5_000])('records of %i bytes fit the budget together with their buffers and maps', (length) => {
  const budget = 1_000_000;
  const records = new RecentRecords(budget);
  const record = new Uint8Array(length);
  const newest = 30_000;
  for (let main = 1; main <= newest; main += 1) records.add({ main, sub: 0 }, record);
  const buffers = new Set<ArrayBufferLike>();
  let entries = 0;
  for (let found; (found = records.get({ main: newest - entries, sub: 0 })) !== undefined; entries += 1) {
    buffers.add(found.buffer);
  }
  const bufferBytes = [...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0);
  const minEntryBytes = 64;
  expect(entries).toBeGreaterThan(10);
  expect(bufferBytes + entries * minEntryBytes).toBeLessThanOrEqual(budget);
});
