import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TxnClient, utf8 } from './txn/txn-client.js';

const minute = 60_000;

let txn: TxnClient;
beforeEach(async () => {
  txn = await TxnClient.start({ stores: 1 });
});
afterEach(() => txn.close());

/** A timestamp on the cluster's clock, `ms` from now. */
const at = (ms = 0): bigint => BigInt(txn.sim.clock.now() + ms) << 18n;

async function commit(key: string, startVersion: bigint): Promise<void> {
  await prewrite(key, startVersion);
  const committed = await txn.call(commands.KvCommit, key, {
    keys: [utf8(key)],
    startVersion,
    commitVersion: startVersion + 1n,
  });
  expect(committed.error).toBeUndefined();
}

async function prewrite(key: string, startVersion: bigint): Promise<void> {
  const mutations = [{ op: kvrpcpb.Op.Put, key: utf8(key), value: utf8('v') }];
  const request = { mutations, primaryLock: utf8(key), startVersion, lockTtl: 3000n };
  expect((await txn.call(commands.KvPrewrite, key, request)).errors).toEqual([]);
}

/** Locks `count` keys starting at `a0`, in one transaction. */
async function prewriteMany(count: number, startVersion: bigint): Promise<void> {
  const keys = Array.from({ length: count }, (_, i) => utf8(`a${i}`));
  const mutations = keys.map((key) => ({ op: kvrpcpb.Op.Put, key, value: utf8('v') }));
  const request = { mutations, primaryLock: utf8('a0'), startVersion, lockTtl: 3000n };
  expect((await txn.call(commands.KvPrewrite, 'a0', request)).errors).toEqual([]);
}

const versions = (key: string): number => txn.sim.cluster.mvcc(key).writes.length;

describe('old versions', () => {
  test('can be read for three minutes, and are then removed', async () => {
    for (let i = 0; i < 5; i += 1) await commit('k', at(i));
    await txn.sim.clock.advance(2.9 * minute);
    expect(versions('k')).toBe(5);
    await commit('k', at());
    await txn.sim.clock.advance(minute);
    // The newest version below the safe point stays, because reads at the safe point need it.
    expect(versions('k')).toBe(2);
    await txn.sim.clock.advance(3 * minute);
    expect(versions('k')).toBe(1);
  });

  test('are kept while an older lock exists', async () => {
    await prewrite('locked', at());
    await txn.sim.clock.advance(10);
    for (let i = 0; i < 3; i += 1) await commit('k', at(i));
    await txn.sim.clock.advance(30 * minute);
    expect(versions('k')).toBe(3);
    const [found] = txn.sim.cluster.locks();
    const startVersion = found?.lock.startTs ?? 0n;
    await txn.call(commands.KvCommit, 'locked', { keys: [utf8('locked')], startVersion, commitVersion: at() });
    await txn.sim.clock.advance(5 * minute);
    expect(versions('k')).toBe(1);
  });

  test('are kept for one old lock that sorts after thousands of recent ones', async () => {
    await prewrite('z', at());
    await txn.sim.clock.advance(10);
    for (let i = 0; i < 3; i += 1) await commit('k', at(i));
    await txn.sim.clock.advance(3 * minute);
    await prewriteMany(10_000, at());
    await txn.sim.clock.advance(minute);
    expect(versions('k')).toBe(3);
    const [old] = txn.sim.cluster.locks().slice(-1);
    await txn.call(commands.KvCommit, 'z', {
      keys: [utf8('z')],
      startVersion: old?.lock.startTs ?? 0n,
      commitVersion: at(),
    });
    await txn.sim.clock.advance(minute);
    expect(versions('k')).toBe(1);
  });

  test('are removed promptly, however many recent locks there are', async () => {
    const { sim } = txn;
    txn = await TxnClient.start({ stores: 1, gcLifeTimeMs: 10_000 });
    await sim.close();
    for (let i = 0; i < 3; i += 1) await commit('k', at(i));
    await txn.sim.clock.advance(10);
    await prewriteMany(20_000, at());
    // GC starts on the heartbeats to PD, every 10 s. At the second one, the versions are older than the GC lifetime.
    await txn.sim.clock.advance(22_000);
    expect(versions('k')).toBe(1);
  });

  test('are all kept with an infinite GC lifetime', async () => {
    const keeping = await TxnClient.start({ stores: 1, gcLifeTimeMs: Infinity });
    const before = txn;
    txn = keeping;
    for (let i = 0; i < 3; i += 1) await commit('k', at(i));
    await keeping.sim.clock.advance(60 * minute);
    expect(versions('k')).toBe(3);
    txn = before;
    await keeping.close();
  });
});
