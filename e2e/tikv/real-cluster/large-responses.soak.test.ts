import { describe, expect, it } from 'vitest';
import { failure, put } from '../txn/txn-setup.js';
import { clusterUnderTest } from './cluster-under-test.js';

const mebibyte = 1024 * 1024;
const value = 'v'.repeat(mebibyte);

describe('a response above maxReceiveBytes', () => {
  it('is requested in smaller parts by batchGetForUpdate', async () => {
    const cluster = await clusterUnderTest();
    const writer = await cluster.connect();
    const keys = Array.from({ length: 8 }, (_, index) => cluster.key(`k${index}`));
    for (const key of keys) await put(writer, { [key]: value });
    const client = await cluster.connect({ channel: { maxReceiveBytes: 4 * mebibyte } });
    const txn = await client.begin({ mode: 'pessimistic' });
    expect((await txn.batchGetForUpdate(keys)).map((found) => found?.length)).toEqual(keys.map(() => mebibyte));
    for (const key of keys) txn.delete(key);
    await txn.commit();
  });

  it('fails with the remedy when one value exceeds it, and leaves no lock', async () => {
    const cluster = await clusterUnderTest();
    const writer = await cluster.connect();
    const key = cluster.key('k');
    await put(writer, { [key]: value });
    const client = await cluster.connect({ channel: { maxReceiveBytes: mebibyte / 2 } });
    const txn = await client.begin({ mode: 'pessimistic' });
    const error = await failure(txn.getForUpdate(key));
    expect(error.code).toBe('SERVER');
    expect(error.message).toContain('raise channel.maxReceiveBytes');
    await txn.rollback();
    await client.txn.backgroundIdle();
    await put(writer, { [key]: 'small' });
  });
});
