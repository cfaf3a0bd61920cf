import { expect, test } from 'vitest';
import { put, withTxn } from '../txn/txn-setup.js';
import type { Started } from '../txn/txn-setup.js';
import { nextChanges } from './follower.js';

const orders = 50;

/** Writes orders and their index entries beside a feed of the orders, and returns its warnings about the index's keys. */
async function warningsOfIndexedWrites({ client, other, setup }: Started): Promise<string[]> {
  await using feed = await client.txn.watch({ prefix: 'order/' });
  for (let n = 0; n < orders; n += 1) {
    await put(other, { [`order/${n}`]: 'v', [`ref/${n}`]: 'v' });
    await setup.sleep(100);
  }
  expect(await nextChanges(feed, orders)).toHaveLength(orders);
  return setup.warnings.filter((warning) => warning.includes("keys that begin with 'r'"));
}

test('a feed that unwatched r keys stall names the cause, and catches up afterwards', () =>
  withTxn(async (started) => expect(await warningsOfIndexedWrites(started)).not.toEqual([])));

test('r keys in separate regions do not disturb a feed', () =>
  withTxn(async (started) => {
    await started.client.admin.splitRegions(['r', 's']);
    expect(await warningsOfIndexedWrites(started)).toEqual([]);
  }));
