import { pdpb } from '@tikv-client/kvproto';
import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { readStoreDisk } from './store-disk.js';

test.each([
  ['100MiB', 1000n, 101n, 'normal'],
  ['100MiB', 1000n, 100n, 'almostFull'],
  ['100MiB', 1000n, 51n, 'almostFull'],
  ['100MiB', 1000n, 50n, 'alreadyFull'],
  ['1B', 1000n, 51n, 'normal'],
  ['1B', 1000n, 50n, 'almostFull'],
  ['0KiB', 1000n, 1n, 'normal'],
  ['unreachable', 20_000n, 5121n, 'normal'],
  ['unreachable', 20_000n, 5120n, 'almostFull'],
])('with reserve-space %s, a disk of %d MiB with %d MiB free is %s', async (reserve, capacity, available, usage) => {
  const clock = new SimulatedClock();
  const stats = pdpb.StoreStats.fromPartial({ capacity: capacity << 20n, available: available << 20n });
  const http = async (_url: string, signal: AbortSignal): Promise<string> => {
    if (reserve === 'unreachable') await clock.sleep(60_000, signal);
    return JSON.stringify({ storage: { 'reserve-raft-space': '1GiB', 'reserve-space': reserve } });
  };
  const access = { pd: { getStoreStats: () => Promise.resolve(stats) }, http, tls: false, clock };
  const reading = readStoreDisk(access, { id: 1n, statusAddress: 'store:1' }, { deadline: 5000, signal: undefined });
  expect(await clock.runUntil(reading)).toEqual({
    usage,
    availableBytes: stats.available,
    capacityBytes: stats.capacity,
  });
  expect(clock.monotonic()).toBeLessThanOrEqual(1000);
});
