import { expect, test } from 'vitest';
import { LockHolders } from './lock-holders.js';
import { WaitQueue } from './wait-queue.js';
import type { Waiter } from './wait-queue.js';

type Named = Waiter & { readonly name: string };

const waiter = (name: string, startTs?: bigint): Named => ({ name, units: 1, startTs });

function drain(queue: WaitQueue<Named>): string {
  let order = '';
  for (let next = queue.next; next !== undefined; next = queue.next) {
    order += next.name;
    queue.serve(next);
  }
  return order;
}

test('waiters can be removed from the front, the middle and the end', () => {
  const queue = new WaitQueue<Named>();
  const waiters = ['a', 'b', 'c', 'd', 'e'].map((name) => waiter(name));
  for (const one of waiters) queue.add(one, 'new');
  const removed = waiters.filter((_, index) => index % 2 === 0);
  expect([...removed, ...removed].map((one) => queue.remove(one))).toEqual([true, true, true, false, false, false]);
  queue.add(waiter('f'), 'new');
  expect(queue.units).toBe(3);
  expect(drain(queue)).toBe('bdf');
});

test('the waiters of a transaction that has started move ahead of new work', () => {
  const queue = new WaitQueue<Named>();
  for (const one of [waiter('a'), waiter('b', 7n), waiter('c', 8n), waiter('d', 7n)]) queue.add(one, 'new');
  queue.promote(7n);
  expect(drain(queue)).toBe('bdac');
});

test('new work gets a tenth of the units while started work waits', () => {
  const queue = new WaitQueue<Named>();
  for (let i = 0; i < 200; i += 1) {
    queue.add(waiter('n'), 'new');
    queue.add(waiter('s'), 'started');
  }
  expect(drain(queue).slice(0, 105).replaceAll('s', '')).toHaveLength(10);
});

test('LockHolders forgets inactive transactions and keeps active ones', () => {
  const holders = new LockHolders();
  for (let startTs = 2n; startTs < 50_000n; startTs += 1n) {
    holders.add(startTs);
    if (startTs % 10_000n === 0n) holders.add(1n);
  }
  expect([1n, 2n, 49_999n].map((startTs) => holders.has(startTs))).toEqual([true, false, true]);
});
