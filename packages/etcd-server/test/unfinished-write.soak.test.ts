import type { MemoryEngine, WriteBatch } from '@tikv-client/engine';
import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import type { Command } from '../src/store/command.js';
import { AsyncEngine } from './async-engine.js';
import { newEngine, anonymous, StoreDriver } from './store-driver.js';

/** An engine that fails, as in a crash, after writing `batches` batches. */
class CrashingEngine extends AsyncEngine {
  #left: number;

  constructor(engine: MemoryEngine, batches: number) {
    super(engine);
    this.#left = batches;
  }

  override async write(batch: WriteBatch): Promise<void> {
    if (this.#left === 0) throw new Error('the power is gone');
    this.#left -= 1;
    await super.write(batch);
  }
}

const put = (key: string): rpc.PutRequest =>
  rpc.PutRequest.fromPartial({ key: Buffer.from(key), value: Buffer.from('v'), lease: 7n });
const everything = rpc.RangeRequest.fromPartial({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), countOnly: true });
const puts = Array.from({ length: 12_000 }, (_, place) => ({
  request: { $case: 'requestPut' as const, requestPut: put(`k${place}`) },
}));
const large: Command = { kind: 'txn', request: rpc.TxnRequest.fromPartial({ success: puts }), caller: anonymous };
/** The lease and the first key are one batch each. */
const earlierBatches = 2;
const granted = { ID: 7n, TTL: 60n };

test.each([0, 1, 2])('a large write that crashes after %i of its 3 parts is discarded', async (parts) => {
  const engine = newEngine();
  const crashing = await StoreDriver.open(new CrashingEngine(engine, earlierBatches + parts));
  await crashing.apply('leaseGrant', granted);
  await crashing.apply('put', put('before'));
  await expect(crashing.applyAll([large])).rejects.toThrow('the power is gone');

  const { store } = await StoreDriver.open(engine);
  expect([store.appliedIndex, store.state.keys.revision]).toEqual([2n, 2]);
  expect((await store.range(everything)).count).toBe(1n);
  expect(store.state.leases.keysOf(7n)).toHaveLength(1);

  // The log is replayed from the applied index.
  const again = await StoreDriver.open(engine);
  await again.applyAll([large]);
  const whole = await StoreDriver.open();
  await whole.apply('leaseGrant', granted);
  await whole.apply('put', put('before'));
  await whole.applyAll([large]);
  expect(await again.store.hashKeys(0n)).toEqual(await whole.store.hashKeys(0n));
});

test('no snapshot can be taken after the engine has failed in the middle of a large write', async () => {
  const failing = await StoreDriver.open(new CrashingEngine(newEngine(), earlierBatches + 1));
  await failing.apply('leaseGrant', granted);
  await failing.apply('put', put('before'));
  await expect(failing.applyAll([large])).rejects.toThrow('the power is gone');
  await expect(failing.store.takeSnapshot()).rejects.toThrow('the power is gone');
});
