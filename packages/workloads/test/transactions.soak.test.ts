import { TransactionRecorder } from '@tikv-client/checkers';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { bank, bookings, checkTransactions, listAppend, registers, TransactionSession } from '../src/index.js';
import type { TransactionWorkload } from '../src/index.js';
import { MemoryTxnStore } from '../src/testing/memory-txn-target.js';
import type { TxnBug } from '../src/testing/memory-txn-target.js';

const keys = ['a', 'b', 'c', 'd'];

/** Runs four concurrent clients on a store with a seeded bug. Returns the names of invariants that did not hold. */
async function violations(workload: TransactionWorkload, bug: TxnBug): Promise<string[]> {
  const clock = new SimulatedClock();
  const random = new SeededRandom(1);
  const store = new MemoryTxnStore(clock, random.fork('store'), bug, 0);
  const target = store.client();
  const recorder = new TransactionRecorder({ time: () => clock.monotonic() });
  const client = async (name: string): Promise<void> => {
    const session = new TransactionSession({ name, recorder });
    for (let count = 0; count < 100; count++) {
      // A conflict rejects, and is part of the history.
      await session
        .run(target, workload.draw(random), { mode: 'optimistic', ends: 'caller', locks: false })
        .catch(() => {});
      await session.observe(target, [workload], { byScan: count % 2 === 0 });
    }
  };
  const run = async (): Promise<string[]> => {
    await target.runTransaction('optimistic', async (txn) => workload.open?.(txn));
    await Promise.all(['c0', 'c1', 'c2', 'c3'].map(client));
    const truth = (key: Uint8Array) => store.truth(key);
    const { invariants, outcomes } = await checkTransactions([workload], recorder.transactions(), target, { truth });
    expect(outcomes.committed).toBeGreaterThan(400);
    return invariants.filter(({ result }) => result !== 'held').map(({ name }) => name);
  };
  return (await clock.runUntil(run()))!;
}

describe.each<[string, TransactionWorkload, TxnBug, string]>([
  [
    'bank',
    bank({ accounts: keys, openingBalance: 100, largestTransfer: 10, records: 'log/' }),
    'checks no conflicts',
    'money is conserved in every snapshot',
  ],
  [
    'listAppend',
    listAppend({ lists: keys }),
    'checks no conflicts',
    'appends and reads of lists are those of snapshot isolation',
  ],
  [
    'registers',
    registers({ registers: keys }),
    'reads the newest version',
    'every read and scan of registers is the one of its timestamp',
  ],
])('%s', (_, workload, bug, invariant) => {
  test('passes on a correct store', async () => {
    expect(await violations(workload, 'none')).toEqual([]);
  });

  test(`detects a store that ${bug}`, async () => {
    expect(await violations(workload, bug)).toContain(invariant);
  });
});

test('the workloads for serializable transactions fail under snapshot isolation', async () => {
  expect(await violations(bookings({ rooms: ['0/', '1/'] }), 'none')).toEqual([
    'no room has more than three bookings',
    'every scan matches a replay in commit order',
  ]);
  const appends = listAppend({ lists: keys, isolation: 'serializable' });
  expect(await violations(appends, 'none')).toEqual(['appends and reads of lists are serializable']);
});
