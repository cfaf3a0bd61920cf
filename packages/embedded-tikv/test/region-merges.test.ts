import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { createEmbeddedCluster } from '../src/index.js';
import type { EmbeddedClusterOptions } from '../src/index.js';

async function start(options: EmbeddedClusterOptions) {
  const clock = new SimulatedClock();
  const deps = { clock, random: new SeededRandom(3), listener: new MemoryNetwork({ clock }) };
  const run = async <T>(work: Promise<T>): Promise<T> => (await clock.runUntil(work, { limitMs: 120_000 })) as T;
  const cluster = await run(createEmbeddedCluster(options, deps));
  onTestFinished(() => run(cluster.close()));
  const text = (key: Uint8Array): string => Buffer.from(key).toString();
  const shown = (): string[] =>
    cluster.regions().map(({ id, startKey, endKey }) => `${id}:${text(startKey)}-${text(endKey)}`);
  return { clock, cluster, run, shown };
}

test('a region merges into its left or right neighbour, and can be split again', async () => {
  const { cluster, run, shown } = await start({ regions: 1 });
  await run(cluster.splitRegion('g'));
  await run(cluster.splitRegion('p'));
  const [left, middle, right] = cluster.regions();
  if (left === undefined || middle === undefined || right === undefined) throw new Error('no regions');
  await run(cluster.mergeRegions(middle.id, right.id));
  expect(shown()).toEqual([`${left.id}:-g`, `${right.id}:g-`]);
  await run(cluster.mergeRegions(right.id, left.id));
  expect(shown()).toEqual([`${left.id}:-`]);
  expect((cluster.regions()[0]?.epoch.version ?? 0n) > right.epoch.version).toBe(true);
  await run(cluster.splitRegion('k'));
  expect(cluster.regions()).toHaveLength(2);
});

test('if a region splits before it is frozen, only the remaining part is merged', async () => {
  const { cluster, run, shown } = await start({ regions: 1, replicationDelay: { minMs: 5, maxMs: 5 } });
  await run(cluster.splitRegion('p'));
  const [left, right] = cluster.regions();
  if (left === undefined || right === undefined) throw new Error('no regions');
  await run(Promise.all([cluster.splitRegion('g'), cluster.mergeRegions(left.id, right.id)]));
  expect(shown()).toEqual([expect.stringMatching(/^\d+:-g$/) as string, `${right.id}:g-`]);
});

test('regions that are not adjacent are not merged, and keep serving', async () => {
  const { cluster, run } = await start({ regions: 3 });
  const [first, , last] = cluster.regions();
  const merge = run(cluster.mergeRegions(first?.id ?? 0n, last?.id ?? 0n)).catch((error: unknown) => String(error));
  expect(await merge).toContain('not adjacent');
  expect(cluster.regions()).toHaveLength(3);
  await run(cluster.splitRegion(Buffer.from([1])));
  expect(cluster.regions()).toHaveLength(4);
});

test('a region that is being merged away cannot be the target of another merge', async () => {
  const { cluster, run } = await start({ regions: 3 });
  const [first = 0n, second = 0n, third = 0n] = cluster.regions().map(({ id }) => id);
  const chain = [cluster.mergeRegions(second, third), cluster.mergeRegions(first, second)];
  const [, later] = await run(Promise.allSettled(chain));
  expect(later).toMatchObject({ reason: { message: `cannot merge: region ${second} is part of another merge` } });
  expect(cluster.regions().map(({ id }) => id)).toEqual([first, third]);
  await expect(run(cluster.mergeRegions(first, second))).rejects.toThrow(
    'cannot merge: the adjacent region no longer exists',
  );
  await run(cluster.mergeRegions(first, third));
});

test('a merged region leaves nothing on a store that was down during the merge and a later split', async () => {
  const { cluster, run, clock } = await start({ regions: 1, electionTimeoutMs: 500 });
  for (const key of ['g', 'p']) await run(cluster.splitRegion(key));
  const [, middle, right] = cluster.regions();
  if (middle === undefined || right === undefined) throw new Error('no regions');
  await run(cluster.stopStore(3n));
  await clock.advance(2000);
  await run(cluster.mergeRegions(middle.id, right.id));
  // Its former range now spans a boundary.
  await run(cluster.splitRegion('k'));
  await run(cluster.startStore(3n));
  await clock.advance(3000);
  const { stores } = cluster.debugSnapshot() as unknown as { stores: { peers: { region: string }[] }[] };
  for (const { peers } of stores) expect(peers.map(({ region }) => region)).not.toContain(String(middle.id));
});

test('a store that was down during a merge catches up', async () => {
  const { cluster, run, clock } = await start({ regions: 2, electionTimeoutMs: 500 });
  await run(cluster.stopStore(3n));
  await clock.advance(2000);
  const [left, right] = cluster.regions();
  await run(cluster.mergeRegions(left?.id ?? 0n, right?.id ?? 0n));
  expect(cluster.regions()).toHaveLength(1);
  await run(cluster.startStore(3n));
  await run(cluster.stopStore(1n));
  await clock.advance(3000);
  expect(cluster.regions()).toMatchObject([{ id: right?.id }]);
  expect(cluster.regions()[0]?.leaderStoreId).not.toBe(1n);
});

test('two neighbours that are merged into each other do not deadlock', async () => {
  const { cluster, run } = await start({ regions: 2 });
  const [left = 0n, right = 0n] = cluster.regions().map(({ id }) => id);
  const merges = [cluster.mergeRegions(left, right), cluster.mergeRegions(right, left)];
  const [first, second] = await run(Promise.allSettled(merges));
  expect(first).toMatchObject({ status: 'fulfilled' });
  expect(second).toMatchObject({ reason: { message: `cannot merge: region ${right} is part of another merge` } });
  expect(cluster.regions().map(({ id }) => id)).toEqual([right]);
});

test('a store that missed both the split and the merge of a region does not revive it', async () => {
  const { cluster, run, clock } = await start({ regions: 1, electionTimeoutMs: 500 });
  for (const key of ['g', 'p']) await run(cluster.splitRegion(key));
  await run(cluster.stopStore(3n));
  await clock.advance(2000);
  await run(cluster.splitRegion('k'));
  const [left, middle] = cluster.regions();
  if (left === undefined || middle === undefined) throw new Error('no regions');
  await run(cluster.mergeRegions(middle.id, left.id));
  await run(cluster.startStore(3n));
  await clock.advance(3000);
  const { stores } = cluster.debugSnapshot() as unknown as { stores: { peers: { region: string }[] }[] };
  for (const { peers } of stores) expect(peers.map(({ region }) => region)).not.toContain(String(middle.id));
});
