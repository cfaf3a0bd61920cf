import { expect, test } from 'vitest';
import { LeaseClock } from './lease-clock.js';
import type { Lease } from './lease-table.js';

const lease = (id: bigint, ttl: bigint): Lease => ({ id, ttl, remainingTtl: 0n, keys: new Set() });

test('a process pause does not count against leases, whose renewals may be unread (etcd-io/etcd#15247)', () => {
  const clock = new LeaseClock();
  const [short, renewed, silent] = [lease(1n, 2n), lease(2n, 5n), lease(3n, 5n)];
  clock.promote([short, renewed, silent], 0, 0);
  for (let now = 500; now <= 4_000; now += 500) expect(clock.expired(now, 10)).toEqual(now === 2_000 ? [1n] : []);
  expect(clock.expired(64_000, 10)).toEqual([1n]);
  expect([short, renewed].map((one) => clock.renew(one, 64_000))).toEqual([false, true]);
  expect(clock.remainingMs(3n, 64_000)).toBe(1_000);
  expect(clock.expired(65_000, 10)).toEqual([3n]);
});

test('a leader that pauses constantly still expires leases', () => {
  const clock = new LeaseClock();
  const [silent, renewed] = [lease(1n, 5n), lease(2n, 5n)];
  clock.promote([silent, renewed], 0, 0);
  const ended: [number, bigint][] = [];
  for (let now = 1_100; now <= 11_000; now += 1_100) {
    for (const id of clock.expired(now, 10)) ended.push([now, id]);
    clock.renew(renewed, now);
  }
  expect(ended[0]).toEqual([6_600, 1n]);
  expect(ended.map(([, id]) => id)).not.toContain(2n);
});
