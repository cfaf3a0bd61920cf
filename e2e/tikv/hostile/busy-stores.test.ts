import type { RpcInterceptor } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { values, withTxn } from '../txn/txn-setup.js';
import { Simulated, expectSuccess, textOf } from './simulated.js';

const timeoutMs = 30_000;

test('a store that takes longer than the attempt timeout for every request still gets its responses through', async () =>
  withTxn(
    async ({ client, cluster, setup }) => {
      for (const method of ['RawPut', 'KvGet', 'KvPrewrite', 'KvCommit'])
        cluster.addFault({ method, on: 'request', action: 'delay', delayMs: 7000 });
      await client.raw.put('r', 'v', { timeoutMs });
      const txn = await client.begin();
      for (const key of ['a', 'b', 'c']) txn.put(key, 'v');
      setup.sent.length = 0;
      await txn.commit({ timeoutMs });
      // At most two for each of the three regions, because the client already knows that the stores are busy.
      expect(setup.prewrites().length).toBeLessThanOrEqual(6);
      expect(await values(client, 'a', 'b', 'c')).toEqual(['v', 'v', 'v']);
    },
    { timeoutMs },
  ));

/** One region on three stores, and a client that has cached its leader. */
async function start(interceptors: readonly RpcInterceptor[] = []) {
  const sim = await Simulated.start({ stores: 3, regions: 1 });
  const { cluster } = sim;
  const { raw } = await sim.client({ timeoutMs: 60_000 }, 'client', interceptors);
  await sim.run(raw.put('k', 'v'));
  const { id = 0n, leaderStoreId: storeId = 0n } = cluster.regions()[0] ?? {};
  const moveLeader = () => cluster.transferLeader(id, (storeId % 3n) + 1n);
  const slowDown = (delayMs: number) =>
    cluster.addFault({ method: 'RawPut', storeId, on: 'request', action: 'delay', delayMs });
  return { sim, cluster, raw, storeId, moveLeader, slowDown };
}

const passing: RpcInterceptor = { name: 'passing', intercept: (call, next) => next(call) };
const holding: RpcInterceptor = {
  name: 'holding',
  async intercept(call, next) {
    try {
      return await next(call);
    } catch (error) {
      if (String(error).includes('cancelled')) await new Promise(() => undefined);
      throw error;
    }
  },
};

describe.each([
  ['without interceptors', []],
  ['through an interceptor', [passing]],
  ['through an interceptor that does not report cancelled attempts', [holding]],
])('after a leader change, %s', (_, interceptors) => {
  test('a store that was busy and is partitioned costs no more than one ordinary attempt', async () => {
    const { sim, cluster, raw, storeId, slowDown } = await start(interceptors);
    slowDown(25_000);
    expectSuccess(await sim.timed(() => raw.put('k', 'slow', { timeoutMs: 120_000 })), 120_000);
    cluster.partitionStore(storeId);
    expectSuccess(await sim.timed(() => raw.put('k', 'next')), 5100);
  });

  test('a store that hangs while it reports itself healthy costs no more than one ordinary attempt', async () => {
    const { sim, cluster, raw, storeId, moveLeader } = await start(interceptors);
    cluster.addFault({ method: 'RawPut', storeId, on: 'request', action: 'drop' });
    moveLeader();
    expectSuccess(await sim.timed(() => raw.put('k', 'next')), 5200);
  });

  test.each([false, true])(
    'a batch fails over from a store that hangs while it reports itself healthy (region split: %s)',
    async (splits) => {
      const { sim, cluster, raw, storeId, moveLeader } = await start(interceptors);
      cluster.addFault({ method: 'RawBatchPut', storeId, on: 'request', action: 'drop' });
      moveLeader();
      await sim.run(sim.clock.sleep(100));
      if (splits) await sim.run(cluster.splitRegion('m'));
      expectSuccess(await sim.timed(() => raw.batchPut(['a', 'z'].map((key) => ({ key, value: 'next' })))), 5200);
      expect((await sim.run(raw.batchGet(['a', 'z']))).map(textOf)).toEqual(['next', 'next']);
    },
  );
});

test('a busy leader is waited for while PD reports another leader', async () => {
  const { sim, cluster, raw, moveLeader, storeId } = await start();
  cluster.freezePdHeartbeats(true);
  moveLeader();
  await sim.run(sim.clock.sleep(100));
  const leader = cluster.regions()[0]?.leaderStoreId;
  expect(leader).not.toBe(storeId);
  cluster.addFault({ method: 'RawPut', storeId: leader, on: 'request', action: 'delay', delayMs: 7000 });
  expectSuccess(await sim.timed(() => raw.put('k', 'slow')), 12_300);
});

test('a batch waits for a busy leader while PD reports another leader, and is sent there at most four times', async () => {
  const sentTo: bigint[] = [];
  const counting: RpcInterceptor = {
    name: 'counting',
    intercept: (call, next) => (sentTo.push(call.target.storeId), next(call)),
  };
  const { sim, cluster, raw, moveLeader } = await start([counting]);
  cluster.freezePdHeartbeats(true);
  moveLeader();
  await sim.run(sim.clock.sleep(100));
  const leader = cluster.regions()[0]?.leaderStoreId;
  cluster.addFault({ method: 'RawBatchPut', storeId: leader, on: 'request', action: 'delay', delayMs: 7000 });
  const outcome = await sim.timed(() => raw.batchPut([{ key: 'k', value: 'slow' }]));
  expect(sentTo.filter((storeId) => storeId === leader).length).toBeLessThanOrEqual(4);
  expectSuccess(outcome, 12_300);
});

test('a busy leader is waited for while PD is unreachable', async () => {
  const { sim, cluster, raw, slowDown } = await start();
  await sim.run(cluster.stopPd(0));
  slowDown(7000);
  expectSuccess(await sim.timed(() => raw.put('k', 'slow')), 12_200);
});

test('a call that waits for a busy store can be aborted', async () => {
  const { sim, raw, slowDown } = await start();
  slowDown(7000);
  const caller = new AbortController();
  sim.clock.setTimer(6000, () => caller.abort('enough'));
  const { error, tookMs } = await sim.timed(() => raw.put('k', 'slow', { signal: caller.signal }));
  expect([error, Math.round(tookMs)]).toEqual(['enough', 6000]);
});
