import { systemClock } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { connect, startCluster } from '../hostile/on-sockets.js';
import { Simulated, textOf } from '../hostile/simulated.js';

/** Unsorted keys over the whole key space. */
function scattered(count: number): Uint8Array[] {
  return Array.from({ length: count }, (_, i) => {
    const key = Buffer.alloc(8);
    key.writeUInt32BE(Math.imul(i, 0x9e3779b1) >>> 0);
    key.writeUInt32BE(i, 4);
    return key;
  });
}

describe('batches', () => {
  test.each([1024, 1025, 100_000])(
    '%i keys across regions that split and move their leaders meanwhile',
    async (count) => {
      const cluster = await startCluster({ regions: 4 });
      const client = await connect(cluster);
      const keys = scattered(count);
      let going = true;
      let splits = 0;
      const storm = async (): Promise<void> => {
        for (let i = 1; going && i < 12; i++) {
          await cluster.splitRegion(Uint8Array.of((i * 97) % 256, 77));
          splits += 1;
          for (const { id, leaderStoreId, storeIds } of cluster.regions().slice(i % 3, (i % 3) + 2)) {
            const target = storeIds.find((one) => one !== leaderStoreId);
            if (target !== undefined) cluster.transferLeader(id, target);
          }
          await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
        }
      };
      const stormed = storm();
      await client.raw.batchPut(keys.map((key, i) => ({ key, value: `v${i}` })));
      const values = await client.raw.batchGet(keys);
      going = false;
      await stormed;
      expect(splits).toBeGreaterThan(0);
      expect(values.length).toBe(count);
      expect(values.findIndex((value, i) => textOf(value) !== `v${i}`)).toBe(-1);
      await client.raw.batchDelete(keys);
      expect(await client.raw.scan({}, { limit: 1 })).toEqual([]);
    },
  );

  test('large values: 7 MiB each, and more of them in one call than fit into one message', async () => {
    const cluster = await startCluster({ regions: 2 });
    const client = await connect(cluster);
    const value = (i: number): Uint8Array => new Uint8Array(7 * 1024 * 1024).fill(i + 1);
    const keys = [0, 1, 2, 3].map((i) => Uint8Array.of(i * 60, 1));
    await client.raw.batchPut(keys.map((key, i) => ({ key, value: value(i) })));
    const read = await client.raw.batchGet(keys);
    read.forEach((bytes, i) => expect(Buffer.compare(bytes ?? new Uint8Array(0), value(i))).toBe(0));
    const scanned = await client.raw.scan({});
    expect(scanned.map((pair) => pair.value.length)).toEqual([1, 1, 1, 1].map(() => 7 * 1024 * 1024));
  });

  test('a store that reports overload gets the requests of several event-loop iterations in one frame', async () => {
    const sim = await Simulated.start({ stores: 1 });
    sim.cluster.setStoreLoad(1n, 201);
    const client = await sim.client({ rpc: { maxBatchWaitMs: 20, batchWaitSize: 4 } });
    const frames = (): number => client.debugSnapshot().stores.stores[0]?.connections[0]?.framesSent ?? 0;
    const framesForFour = async (): Promise<number> => {
      const before = frames();
      const reads: Promise<unknown>[] = [];
      for (let i = 0; i < 4; i += 1) {
        reads.push(client.raw.get('k'));
        await new Promise<void>((resolve) => sim.clock.nextTurn(resolve));
      }
      await Promise.all(reads);
      return frames() - before;
    };
    await sim.run(client.raw.put('k', 'v'));
    expect(await sim.run(framesForFour())).toBe(1);
    sim.cluster.setStoreLoad(1n, 0);
    await sim.run(client.raw.get('k'));
    expect(await sim.run(framesForFour())).toBeGreaterThan(1);
  });
});
