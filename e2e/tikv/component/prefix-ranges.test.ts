import { expect, test } from 'vitest';
import { text, withTxn } from '../txn/txn-setup.js';

const latin1 = (key: string): Uint8Array => Buffer.from(key, 'latin1');
const namesOf = (found: readonly { readonly key: Uint8Array }[]): string[] =>
  found.map(({ key }) => Buffer.from(key).toString('latin1'));

// The range of the prefix ends at `b`, as no byte is above 0xff.
const prefix = latin1('a\xff');
const within = ['a\xff', 'a\xff\0', 'a\xff\xff\xff'];
const around = ['a', 'a\xfe\xff', 'b'];

test('raw data takes a prefix wherever it takes a range', async () =>
  withTxn(async ({ client: { raw } }) => {
    await raw.batchPut([...within, ...around].map((key) => ({ key: latin1(key), value: 'v' })));
    expect(namesOf(await raw.scan({ prefix }))).toEqual(within);
    expect(namesOf(await raw.reverseScan({ prefix }, { limit: 2 }))).toEqual(within.toReversed().slice(0, 2));
    const [found] = await raw.batchScan([{ prefix }]);
    expect(namesOf(found ?? [])).toEqual(within);
    const walked: string[] = [];
    for await (const pair of raw.scanIterator({ prefix })) walked.push(...namesOf([pair]));
    expect(walked).toEqual(within);
    expect((await raw.checksum({ prefix })).totalKvs).toBe(3n);
    await raw.deleteRange({ prefix });
    expect(namesOf(await raw.scan({ prefix: '' }))).toEqual(around);
  }));

test('transactions, snapshots, and lock and region administration take a prefix too', async () =>
  withTxn(async ({ client }) => {
    await client.runTransaction(async (txn) => {
      for (const key of [...within, ...around]) txn.put(latin1(key), 'v');
    });
    const holder = await client.begin({ mode: 'pessimistic' });
    await holder.lockKeys(['a', 'b', 'b1', 'c']);
    expect(namesOf(await client.txn.locks({ prefix: 'b' }))).toEqual(['b', 'b1']);
    expect(namesOf(await holder.scan({ prefix }))).toEqual(within);
    await holder.rollback();
    expect(namesOf(await (await client.snapshot()).reverseScan({ prefix }))).toEqual(within.toReversed());
    const touched = await client.admin.regions({ prefix: 'b' });
    expect(touched.map(({ startKey }) => text(startKey))).toEqual(['b']);
    await client.txn.deleteRange({ prefix });
    expect(namesOf(await (await client.snapshot()).scan({ prefix: '' }))).toEqual(around);
  }));
