import { describe, expect, onTestFinished, test } from 'vitest';
import { SimCluster } from './sim-cluster.js';

async function start(): Promise<{ readonly sim: SimCluster; readonly leader: bigint }> {
  const sim = await SimCluster.start();
  onTestFinished(() => sim.close());
  await sim.clock.advance(100);
  return { sim, leader: sim.region('k').leaderStoreId ?? 0n };
}

describe('deposeAfterCommit', () => {
  test.each([
    ['regionNotFound', /^region \d+ not found$/],
    ['staleCommand', /^stale command$/],
  ] as const)('fails one committed write with %s, and the leader steps down', async (error, message) => {
    const { sim, leader } = await start();
    sim.cluster.deposeAfterCommit(leader, error);
    const { regionError } = await sim.put('k', 'committed');
    expect(regionError?.[error]).toBeDefined();
    expect(regionError?.message).toMatch(message);
    expect(sim.region('k').leaderStoreId).toBeUndefined();
    await sim.clock.advance(1000);
    expect(await sim.get('k')).toBe('committed');
    expect(sim.cluster.transferLeader(sim.region('k').id, leader)).toBe(true);
    expect((await sim.put('k', 'next')).regionError).toBeUndefined();
  });

  test('can be cancelled, and rejects an unknown error', async () => {
    const { sim, leader } = await start();
    sim.cluster.deposeAfterCommit(leader, 'staleCommand');
    sim.cluster.deposeAfterCommit(leader, undefined);
    expect((await sim.put('k', 'v')).regionError).toBeUndefined();
    expect(() => sim.cluster.deposeAfterCommit(leader, 'notLeader' as never)).toThrow('regionNotFound, staleCommand');
  });
});

test('followers apply the last write with the next write or the next heartbeat', async () => {
  const { sim, leader } = await start();
  const lags = (): number[] => {
    const { stores } = sim.cluster.debugSnapshot() as {
      stores: { id: string; peers: { region: string; last: number; applied: number }[] }[];
    };
    return stores
      .filter(({ id }) => id !== String(leader))
      .flatMap(({ peers }) => peers.filter(({ region }) => region === String(sim.region('k').id)))
      .map(({ last, applied }) => last - applied);
  };
  await sim.put('k', '1');
  await sim.put('k', '2');
  await sim.clock.advance(500);
  expect(lags()).toEqual([1, 1]);
  await sim.clock.advance(2000);
  expect(lags()).toEqual([0, 0]);
});
