import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TxnClient, utf8 } from './txn-client.js';

let txn: TxnClient;
beforeEach(async () => {
  txn = await TxnClient.start();
});
afterEach(() => txn.close());

const call = (startTs = 0n) => txn.call(commands.ReadIndex, 'k', { startTs, ranges: [{ startKey: utf8('a') }] });

describe('ReadIndex (§6.1)', () => {
  test('returns the commit index', async () => {
    const before = (await call()).readIndex;
    await txn.put({ k: 'v' }, txn.ts(), txn.ts(1));
    // One entry for the prewrite, and one for the commit.
    expect((await call()).readIndex).toBe(before + 2n);
  });

  test('later commits are above its timestamp', async () => {
    const startTs = txn.ts(50);
    expect(await call(startTs)).toMatchObject({ regionError: undefined, locked: undefined });
    const { minCommitTs } = await txn.prewrite({ k: 'v' }, txn.ts(), { useAsyncCommit: true });
    expect(minCommitTs).toBe(startTs + 1n);
  });

  test('an in-flight commit blocks it only in its ranges', async () => {
    const slow = await TxnClient.start({ replicationDelay: { minMs: 100, maxMs: 100 } });
    await slow.sim.clock.advance(1000);
    const mutations = [{ op: kvrpcpb.Op.Put, key: utf8('k'), value: utf8('v') }];
    const request = {
      mutations,
      primaryLock: utf8('k'),
      startVersion: slow.ts(),
      lockTtl: 3000n,
      useAsyncCommit: true,
    };
    const prewriting = slow.send(commands.KvPrewrite, 'k', request);
    await slow.sim.clock.advance(10);
    const at = (startKey: string, endKey: string) =>
      slow.call(commands.ReadIndex, 'k', {
        startTs: slow.ts(50),
        ranges: [{ startKey: utf8(startKey), endKey: utf8(endKey) }],
      });
    expect(Buffer.from((await at('a', 'z')).locked?.key ?? []).toString()).toBe('k');
    expect((await at('a', 'k')).locked).toBeUndefined();
    expect((await slow.sim.run(prewriting)).errors).toEqual([]);
    expect((await at('a', 'z')).locked).toBeUndefined();
    await slow.close();
  });

  test('a follower rejects it', async () => {
    const follower = txn.sim.region('k').storeIds.find((id) => id !== txn.sim.region('k').leaderStoreId) ?? 0n;
    const reply = await txn.sim.call(commands.ReadIndex, follower, { context: txn.sim.context('k', follower) });
    expect(reply.regionError?.notLeader).toBeDefined();
  });
});
