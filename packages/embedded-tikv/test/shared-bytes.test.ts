import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { TxnClient, utf8 } from './txn/txn-client.js';

let txn: TxnClient;
beforeEach(async () => {
  txn = await TxnClient.start({ stores: 3 });
});
afterEach(() => txn.close());

/** Overwrites every byte that is reachable from `value`, and returns their number. */
function scribble(value: unknown): number {
  if (value instanceof Uint8Array) {
    value.fill(0xee);
    return value.length;
  }
  if (typeof value !== 'object' || value === null) return 0;
  return Object.values(value).reduce((sum: number, one) => sum + scribble(one), 0);
}

const text = (value: unknown): string =>
  JSON.stringify(value, (_name, one: unknown) =>
    typeof one === 'bigint' ? String(one) : one instanceof Uint8Array ? Buffer.from(one).toString('hex') : one,
  );

test('overwriting the bytes that regions(), mvcc() and locks() return, or the keys passed to splitRegion(), does not change the cluster', async () => {
  const { cluster } = txn.sim;
  const boundary = utf8('m');
  await txn.sim.run(cluster.splitRegion(boundary));
  const regionId = cluster.regions()[0]?.id ?? 0n;
  const inside = utf8('c');
  await txn.sim.run(cluster.splitRegion({ regionId, keys: [inside] }));
  scribble([boundary, inside]);

  await txn.put({ k: 'short', long: 'x'.repeat(300) }, txn.ts(), txn.ts(1));
  await txn.prewrite({ k: 'next' }, txn.ts(2), { secondaries: [utf8('other')], useAsyncCommit: true });
  await txn.lock(['p'], txn.ts(3));

  const inspect = () => [
    cluster.regions(),
    cluster.mvcc('k'),
    cluster.mvcc('long'),
    cluster.mvcc('p'),
    cluster.locks(),
  ];
  const before = text(inspect());
  expect(before).toContain(Buffer.from('m').toString('hex'));
  for (const found of inspect()) expect(scribble(found)).toBeGreaterThan(0);
  expect(text(inspect())).toBe(before);
  expect(await txn.read('long', txn.ts(5))).toBe('x'.repeat(300));
  const { error } = await txn.call(commands.KvGet, 'k', { key: utf8('k'), version: txn.ts(5) });
  expect(Buffer.from(error?.locked?.primaryLock ?? []).toString()).toBe('k');
  expect(error?.locked?.lockType).toBe(kvrpcpb.Op.Put);
});
