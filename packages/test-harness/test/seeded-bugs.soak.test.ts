// Preloaded, because simulated time does not advance while a module is read from disk.
import 'tikv-client';
import '@tikv-client/embedded-tikv';
import '@tikv-client/etcd-client';
import '@tikv-client/etcd-raft';
import type { SeededBugs } from '@tikv-client/embedded-tikv';
import { describeSeed, runSeed } from '@tikv-client/simulator';
import type { World } from '@tikv-client/simulator';
import type { FeedBatch, FeedTarget } from '@tikv-client/workloads';
import { describe, expect, test } from 'vitest';
import { demoOptionsSchema, openEmbeddedTarget, runDemo } from '../src/index.js';
import type { DemoInput, Target } from '../src/index.js';
import { openEmbeddedEtcdTarget } from '../src/target/etcd/etcd-target.js';

/** Runs a workload on a whole cluster under faults, in simulated time. Returns the invariants that did not hold. */
async function violatedInvariants(input: DemoInput, open: (world: World) => Promise<Target>): Promise<string[]> {
  let broken: string[] | undefined;
  const seeded = await runSeed(1, {
    name: 'workload',
    async run(world) {
      const { clock, links } = world;
      links.setDefault({ latency: { kind: 'lognormal', medianMs: 5, sigma: 0.7 } });
      const over = new AbortController();
      // Keep a timer pending, so that the simulation never runs out of events.
      const ticking = (async () => {
        while (!over.signal.aborted) await clock.sleep(100);
      })();
      const result = await runDemo(demoOptionsSchema.parse({ concurrency: 16, ...input }), {
        clock,
        openTarget: () => open(world),
        signal: new AbortController().signal,
        onProgress: () => undefined,
        onWorkload: () => undefined,
      });
      over.abort();
      await ticking;
      expect(result).toMatchObject({ failure: undefined, workloads: [{}] });
      expect(result.workloads[0]?.faults.length).toBeGreaterThan(0);
      broken = result.workloads.flatMap(({ invariants }) =>
        invariants.flatMap((one) => (one.result === 'held' ? [] : [one.name])),
      );
    },
  });
  if (!seeded.ok || broken === undefined) expect.fail(describeSeed(seeded));
  return broken;
}

/** Drops the first change of every batch. */
function losingFirstChanges(feed: FeedTarget): FeedTarget {
  async function* lossy(batches: AsyncIterable<FeedBatch>): AsyncGenerator<FeedBatch> {
    for await (const { changes, timestamp } of batches) yield { changes: changes.slice(1), timestamp };
  }
  return { watch: async (prefix, options) => lossy(await feed.watch(prefix, options)) };
}

describe('workloads on whole clusters under faults detect a seeded bug, and pass without it', () => {
  test.each<[string, DemoInput, SeededBugs, string]>([
    [
      'a store serves reads from a region that has moved away',
      { mode: 'raw', workloads: ['registers'], faults: ['split', 'transfer-leader'] },
      { staleRegionReads: true },
      'the history of every key is linearizable',
    ],
    [
      'a store does not raise max_ts on reads',
      { mode: 'txn', workloads: ['F'], records: 30 },
      { maxTsNotRaisedByRead: true },
      'every read is the one of its timestamp',
    ],
  ])('TiKV: %s', async (_, input, seededBugs, invariant) => {
    const on =
      (bugs: SeededBugs) =>
      ({ clock, random, network }: World): Promise<Target> =>
        openEmbeddedTarget(
          { apiVersion: 1, stores: 3, regions: 4 },
          { clock, random: random.fork('cluster'), network, seededBugs: bugs },
        );
    const limits = { durationMs: 1500, operations: 2500 };
    expect(await violatedInvariants({ ...limits, ...input }, on({}))).toEqual([]);
    // About one seed in four exposes the second bug. Any change in scheduling changes which seeds do.
    for (let seed = 1; seed <= 30; seed++) {
      if ((await violatedInvariants({ ...limits, ...input, seed }, on(seededBugs))).includes(invariant)) return;
    }
    expect.fail('no seed finds it');
  });

  test('TiKV: after timestamps step back, the data is read once they have caught up', async () => {
    const open = ({ clock, random, network }: World): Promise<Target> =>
      openEmbeddedTarget({ apiVersion: 1, stores: 3, regions: 4 }, { clock, random: random.fork('cluster'), network });
    const input: DemoInput = { mode: 'txn', faults: ['tso-step-back'], durationMs: 1500, seed: 2 };
    for (const workload of ['bank', 'F'])
      expect(await violatedInvariants({ ...input, workloads: [workload] }, open)).toEqual([]);
  });

  test.each([
    [1, 'stored versions'],
    [2, 'acknowledged commits'],
  ] as const)('TiKV under API v%d: a feed that loses a change, checked against %s', async (apiVersion, evidence) => {
    const on =
      (isLossy: boolean) =>
      async ({ clock, random, network }: World): Promise<Target> => {
        const deps = { clock, random: random.fork('cluster'), network };
        const target = await openEmbeddedTarget({ apiVersion, stores: 3, regions: 4 }, deps);
        const connect: Target['connect'] = async (options) => {
          const client = await target.connect(options);
          return isLossy ? { ...client, feed: client.feed && losingFirstChanges(client.feed) } : client;
        };
        if (evidence === 'acknowledged commits') delete target.truth;
        return { ...target, connect };
      };
    const input: DemoInput = { mode: 'txn', apiVersion, workloads: ['feed'], durationMs: 2500, concurrency: 4 };
    expect(await violatedInvariants(input, on(false))).toEqual([]);
    expect(await violatedInvariants(input, on(true))).toContain('every committed write is delivered exactly once');
  });

  test('etcd: a lagging member serves serializable reads', async () => {
    const on =
      (serializable: boolean) =>
      ({ clock, random, network: transport }: World): Promise<Target> =>
        openEmbeddedEtcdTarget({ members: 3, serializable }, { clock, random: random.fork('cluster'), transport });
    const input: DemoInput = {
      etcd: [],
      mode: 'raw',
      workloads: ['registers'],
      faults: ['cut-off-follower'],
      durationMs: 2500,
      operations: 1500,
    };
    expect(await violatedInvariants(input, on(false))).toEqual([]);
    expect(await violatedInvariants(input, on(true))).toEqual(['the history of every key is linearizable']);
  });
});
