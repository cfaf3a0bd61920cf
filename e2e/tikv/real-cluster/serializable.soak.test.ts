import { TransactionRecorder } from '@tikv-client/checkers';
import { SeededRandom, systemClock } from '@tikv-client/runtime';
import { txnTargetOf } from '@tikv-client/test-harness';
import { TransactionSession, bookings, checkTransactions, listAppend } from '@tikv-client/workloads';
import { describe, expect, it } from 'vitest';
import { clusterUnderTest, until } from './cluster-under-test.js';

describe('serializable transactions', () => {
  it.each(['v1', 'v2'] as const)('admit three of eight concurrent guests under API %s', async (apiVersion) => {
    const cluster = await clusterUnderTest({ apiVersion });
    const client = await cluster.connect({ txn: { isolation: 'serializable' } });
    await cluster.split(client, cluster.key('4'));
    const book = (guest: number): Promise<void> =>
      client.runTransaction(async (txn) => {
        const room = txn.prefix(cluster.prefix);
        const count = guest % 2 === 0 ? await room.count() : (await room.scan({ reverse: true })).length;
        if (count < 3) room.put(String(guest), Uint8Array.of(1));
      });
    await Promise.all(Array.from({ length: 8 }, (_, guest) => book(guest)));
    expect(await (await client.snapshot()).prefix(cluster.prefix).count()).toBe(3);
  });

  it('keep their rules while the store that leads the data is killed', async () => {
    const cluster = await clusterUnderTest({ stores: 3 });
    const client = await cluster.connect({ timeoutMs: 50_000 });
    const keys = (...names: string[]): string[] => names.map((name) => cluster.key(name));
    await cluster.split(client, ...keys('l2', 'room1/m'));
    const workloads = [
      bookings({ rooms: keys('room0/', 'room1/') }),
      listAppend({ lists: keys('l0', 'l1', 'l2', 'l3', 'l4'), isolation: 'serializable' }),
    ];
    const target = txnTargetOf(client);
    const recorder = new TransactionRecorder({ time: () => systemClock.monotonic() });
    const random = new SeededRandom(1);
    const run = { commits: 0, isOver: false };
    const sessions = [...workloads, ...workloads, ...workloads].map(async (workload, at) => {
      const session = new TransactionSession({ name: `s${at}`, recorder });
      while (!run.isOver) {
        const running = session.run(target, workload.draw(random), {
          mode: 'optimistic',
          ends: 'client',
          locks: false,
        });
        // The history records a failure.
        await running.then(
          () => (run.commits += 1),
          () => new Promise<void>((resolve) => systemClock.nextTurn(resolve)),
        );
      }
    });
    const progress = (): Promise<void> => {
      const goal = run.commits + (cluster.isReal ? 200 : 30);
      return until(`${goal} transactions have committed`, () => run.commits >= goal);
    };
    try {
      await progress();
      await cluster.stopStore(await cluster.leaderOf(client, cluster.key('room0/')));
      await progress();
    } finally {
      run.isOver = true;
      await Promise.all(sessions);
    }
    const { invariants } = await checkTransactions(workloads, recorder.transactions(), target);
    expect(invariants.filter(({ result }) => result !== 'held')).toEqual([]);
  });
});
