import { DeadlineExceededError, UndeterminedError } from '@tikv-client/errors';
import { describe, expect, test } from 'vitest';
import { Simulated, textOf } from '../hostile/simulated.js';

const timeoutMs = 2000;
const swap = { previous: 'a', value: 'b' };

async function setUp() {
  const simulated = await Simulated.start({ electionTimeoutMs: 100 });
  const client = await simulated.client({ raw: { atomic: true } });
  await simulated.run(client.raw.put('key', 'a'));
  simulated.tap.reset();
  const cas = () => simulated.outcome(() => client.raw.compareAndSwap('key', swap, { timeoutMs }));
  const arrived = (): number => simulated.tap.count('RawCompareAndSwap');
  const value = async () => textOf(await simulated.run(client.raw.get('key')));
  return { simulated, cluster: simulated.cluster, client, cas, arrived, value };
}

describe('a compare-and-swap without a response is undetermined and is never resent', () => {
  test.each([
    ['its reply is lost', 'reply', 'drop', 'b'],
    ['its request is lost after it left', 'request', 'drop', 'a'],
    ['the call breaks after it was carried out', 'reply', 'error', 'b'],
    ['the call breaks before it was carried out', 'request', 'error', 'a'],
  ] as const)('%s', async (_name, on, action, left) => {
    const { simulated, cluster, cas, arrived, value } = await setUp();
    cluster.addFault({ method: 'RawCompareAndSwap', on, action });
    const { error, tookMs } = await simulated.run(cas());
    expect(error).toBeInstanceOf(UndeterminedError);
    expect(tookMs).toBeLessThanOrEqual(timeoutMs + 60);
    expect(arrived()).toBe(1);
    await simulated.clock.advance(10_000);
    expect(arrived()).toBe(1);
    expect(await value()).toBe(left);
  });

  test('the store crashes during the call, and other stores take over', async () => {
    const { simulated, cluster, cas, arrived } = await setUp();
    cluster.addFault({ method: 'RawCompareAndSwap', on: 'reply', action: 'delay', delayMs: 500 });
    const outcome = cas();
    await simulated.clock.runUntil(() => arrived() === 1);
    await simulated.run(cluster.stopStore(cluster.regions()[0]?.leaderStoreId ?? 0n));
    expect((await simulated.run(outcome)).error).toBeInstanceOf(UndeterminedError);
    await simulated.clock.advance(10_000);
    expect(arrived()).toBe(1);
  });

  test('the connection breaks during the call, and the client reconnects', async () => {
    const { simulated, cluster, client, cas, arrived, value } = await setUp();
    const fault = cluster.addFault({ method: 'RawCompareAndSwap', on: 'reply', action: 'delay', delayMs: 500 });
    const outcome = cas();
    await simulated.clock.runUntil(() => arrived() === 1);
    for (const { address } of cluster.stores) simulated.network.breakConnections('client', address);
    expect((await simulated.run(outcome)).error).toBeInstanceOf(UndeterminedError);
    await simulated.run(client.raw.put('other', 'x'));
    expect(arrived()).toBe(1);
    fault.remove();
    expect(await value()).toBe('b');
  });
});

describe('a compare-and-swap that was certainly not executed is resent', () => {
  test('rejected by a follower, and by a region that has split: the next attempt swaps exactly once', async () => {
    const { simulated, cluster, cas, arrived, value } = await setUp();
    const [region] = cluster.regions();
    cluster.transferLeader(region?.id ?? 0n, region?.storeIds.find((id) => id !== region.leaderStoreId) ?? 0n);
    await simulated.run(cluster.splitRegion('m'));
    const { value: result } = await simulated.run(cas());
    expect([result?.swapped, textOf(result?.previous)]).toEqual([true, 'a']);
    expect(arrived()).toBeGreaterThan(1);
    expect(await value()).toBe('b');
  });

  test('no store is reachable: the request is never sent, and the call fails with DeadlineExceededError', async () => {
    const { simulated, cluster, cas, arrived } = await setUp();
    for (const { id } of cluster.stores) await simulated.run(cluster.stopStore(id));
    // Let the client notice that its connections are closed.
    await simulated.clock.advance(10);
    const { error } = await simulated.run(cas());
    expect(error).toBeInstanceOf(DeadlineExceededError);
    expect(arrived()).toBe(0);
  });
});
