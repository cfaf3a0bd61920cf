import { expect, test } from 'vitest';
import { put, withTxn } from '../txn/txn-setup.js';
import type { Started } from '../txn/txn-setup.js';
import { nextChanges } from './follower.js';

const orders = 50;

/** Writes `order/` and `ref/` keys while a feed watches `order/`. Returns the warnings about keys that begin with r. */
async function warningsOfIndexedWrites({ client, other, setup }: Started): Promise<string[]> {
  await using feed = await client.txn.watch({ prefix: 'order/' });
  for (let n = 0; n < orders; n += 1) {
    await put(other, { [`order/${n}`]: 'v', [`ref/${n}`]: 'v' });
    await setup.sleep(100);
  }
  expect(await nextChanges(feed, orders)).toHaveLength(orders);
  return setup.warnings.filter((warning) => warning.includes("keys that begin with 'r'"));
}

test('a feed stalled by unwatched keys that begin with r names the cause, and catches up afterwards', () =>
  withTxn(async (started) => expect(await warningsOfIndexedWrites(started)).not.toEqual([])));

test('keys that begin with r do not disturb a feed if they are in separate regions', () =>
  withTxn(async (started) => {
    await started.client.admin.splitRegions(['r', 's']);
    expect(await warningsOfIndexedWrites(started)).toEqual([]);
  }));
