import { EntryType, MemoryStorage } from '@tikv-client/raft';
import type { ConfState } from '@tikv-client/raft';
import { MemoryDisk, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import type { RaftLog } from '../log/raft-log.js';
import { Membership } from '../membership/membership.js';
import { SnapshotStore } from './snapshot-store.js';
import { Snapshots } from './snapshots.js';
import type { SnapshotLimits } from './snapshots.js';

const confState: ConfState = { voters: [1n], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };

/** Snapshots of a log with 30 entries. */
async function prepare(
  limits: Omit<SnapshotLimits, 'retainedBytes'>,
  entryBytes = 0,
  stateBytes = 0,
  retainedBytes = Infinity,
) {
  const storage = new MemoryStorage();
  const entry = (_: unknown, at: number) => ({
    type: EntryType.EntryNormal,
    term: 1n,
    index: BigInt(at + 1),
    data: new Uint8Array(entryBytes),
  });
  storage.append(Array.from({ length: 30 }, entry));
  const store = new SnapshotStore(new MemoryDisk());
  await store.prepare();
  async function* chunks(): AsyncGenerator<Uint8Array> {
    if (stateBytes > 0) yield new Uint8Array(stateBytes);
  }
  const snapshots = new Snapshots(
    { ...limits, retainedBytes },
    {
      clusterId: 1n,
      stateMachine: {
        appliedIndex: 0n,
        apply: () => [],
        snapshot: () => ({ index: 0n, chunks: chunks() }),
        restore: () => Promise.resolve(),
      },
      store,
      storage,
      log: { release: () => Promise.resolve() } as unknown as RaftLog,
      logger: silentLogger,
      fail: (error) => expect.unreachable(String(error)),
    },
  );
  return { storage, snapshots };
}

test('the log after a snapshot is retained until the last installing member releases it', async () => {
  const { storage, snapshots } = await prepare({ count: 10, catchUp: 0, bytes: Infinity });
  const save = async (index: bigint): Promise<void> => {
    snapshots.take(index, confState, new Membership());
    await snapshots.drain();
  };
  snapshots.retainLog(2n, 8n);
  await save(10n);
  snapshots.retainLog(3n, 10n);
  await save(20n);
  expect(storage.firstIndex()).toBe(9n);
  snapshots.releaseLog(2n);
  await save(25n);
  expect(storage.firstIndex()).toBe(11n);
  snapshots.releaseLog(3n);
  await save(30n);
  expect(storage.firstIndex()).toBe(31n);
});

test.each([
  ['so many bytes', 0, 2_000, 11n],
  ['as many bytes as the snapshot has', 2_500, 2_000, 6n],
])(
  'a member that never finishes installing its snapshot holds %s of the log at most',
  async (_most, stateBytes, retainedBytes, first) => {
    const { storage, snapshots } = await prepare({ count: 10, catchUp: 0, bytes: 500 }, 100, stateBytes, retainedBytes);
    snapshots.retainLog(2n, 1n);
    snapshots.take(30n, confState, new Membership());
    await snapshots.drain();
    expect(storage.firstIndex()).toBe(first);
  },
);

test('entryOverheadBytes counts towards the byte limit of the retained log', async () => {
  const { storage, snapshots } = await prepare({ count: 10, catchUp: 30, bytes: 500, entryOverheadBytes: 99 }, 1);
  snapshots.take(30n, confState, new Membership());
  await snapshots.drain();
  expect(storage.firstIndex()).toBe(26n);
});

test('large entries trigger a snapshot by their bytes, but a large state is rewritten only once they add up to its size', async () => {
  const { storage, snapshots } = await prepare({ count: 1_000, catchUp: 1_000, bytes: 500 }, 100, 1_000);
  const taken: number[] = [];
  for (let index = 1; index <= 30; index += 1) {
    const before = snapshots.savedIndex;
    snapshots.onApplied({ index: BigInt(index), bytes: 100 }, confState, new Membership());
    await snapshots.drain();
    if (snapshots.savedIndex > before) taken.push(index);
    // The entries before a snapshot are kept up to the byte limit.
    if (taken.at(-1) === index) expect(storage.firstIndex()).toBe(BigInt(Math.max(1, index - 4)));
  }
  // The size of the state is unknown at first.
  expect(taken).toEqual([5, 15, 25]);
});

test.each([
  ['small', 100, [10, 20, 30]],
  ['large', 1_500, [10, 25]],
])(
  'a %s state is written every `count` entries, except that a large one waits until the entries add up to its size',
  async (_size, stateBytes, expected) => {
    const { snapshots } = await prepare({ count: 10, catchUp: 0, bytes: 16_000 }, 100, stateBytes);
    const taken: number[] = [];
    for (let index = 1; index <= 30; index += 1) {
      const before = snapshots.savedIndex;
      snapshots.onApplied({ index: BigInt(index), bytes: 100 }, confState, new Membership());
      await snapshots.drain();
      if (snapshots.savedIndex > before) taken.push(index);
    }
    expect(taken).toEqual(expected);
  },
);

test.each([
  ['count', { count: 4, catchUp: 2, bytes: 16_000 }],
  ['size', { count: 1_000, catchUp: 2, bytes: 400 }],
])('between the snapshots of a large state, the log in memory is bounded by its %s', async (_limit, limits) => {
  const { storage, snapshots } = await prepare(limits, 100, 100_000);
  for (let index = 1n; index <= 30n; index += 1n) {
    snapshots.onApplied({ index, bytes: 100 }, confState, new Membership());
    await snapshots.drain();
    expect(index - storage.firstIndex()).toBeLessThan(4 + 2);
  }
  expect(snapshots.savedIndex).toBe(4n);
});
