import type { Entry } from '@tikv-client/raft';
import { MemoryDisk, SeededRandom, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { headBytes, RaftLog } from '../src/log/raft-log.js';
import { Membership } from '../src/membership/membership.js';
import { resolveNodeOptions } from '../src/model/node-options.js';
import { SnapshotStore } from '../src/snapshot/snapshot-store.js';
import { checkMember } from '../src/startup/check-member.js';
import { Ledger } from './ledger.js';

const identity = { clusterId: 7n, memberId: 1n, introducedBy: [] };
const entryAt = (index: number): Entry => ({
  type: 0,
  term: 1n,
  index: BigInt(index),
  data: new Uint8Array(100).fill(1),
});

/** A member whose log has the entries 1 to 6, two in each segment. Its commit index on disk is 1. */
async function stored({ snapshotIndex = 0n, voters = [1n] as readonly bigint[], fsync = true }) {
  const disk = new MemoryDisk();
  const first = {
    installed: { index: 0n, term: 0n },
    entries: [entryAt(1)],
    hardState: { term: 1n, vote: 0n, commit: 1n },
  };
  const deps = { disk, random: new SeededRandom(1), logger: silentLogger };
  const log = await RaftLog.create(first, deps, { segmentBytes: 300, fsync });
  for (let index = 2; index <= 6; index++) await log.append([{ entries: [entryAt(index)] }]);
  await log.close();
  const snapshots = new SnapshotStore(disk);
  await snapshots.prepare();
  const confState = { voters: [...voters], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
  const head = { clusterId: 7n, index: snapshotIndex, term: 1n, confState, membership: new Membership() };
  if (snapshotIndex > 0n) await snapshots.write(head, new Ledger().snapshot().chunks);
  const segments = (await disk.list('log')).map((name) => `log/${name}`);
  expect(segments).toHaveLength(3);
  return {
    disk,
    segments: segments as [string, string, string],
    check: () => checkMember(identity, { disk, logDisk: disk }, resolveNodeOptions({ name: 'm' })),
    cut: async (path: string, size: number) => {
      const file = await disk.open(path);
      await file.truncate(size);
      await file.close();
    },
  };
}

test('the entries after a snapshot are not discarded if the segment before them is lost', async () => {
  const { disk, segments, check } = await stored({ snapshotIndex: 2n });
  expect((await check()).entries).toHaveLength(4);
  await disk.remove(segments[0]);
  await expect(check()).rejects.toThrow(`the segment before ${segments[1]}`);
});

test('a segment that is cut between two writes is named', async () => {
  const { segments, check, cut } = await stored({});
  await cut(segments[1], headBytes);
  await expect(check()).rejects.toMatchObject({ code: 'corrupt', file: segments[1] });
});

test('a log without its first write is rejected', async () => {
  const { disk, segments, check, cut } = await stored({});
  for (const path of segments.slice(1)) await disk.remove(path);
  await cut(segments[0], headBytes + 5);
  await expect(check()).rejects.toThrow('its first write is missing');
});

test.for([
  ['is rejected for a sole voter', { voters: [1n], fsync: true }, 'later writes may be lost'],
  ["may be the leader's, with other voters", { voters: [1n, 2n], fsync: true }, 'accepted'],
  ['is normal after a power failure without fsync', { voters: [1n], fsync: false }, 'accepted'],
] as const)('a snapshot that is ahead of the log %s', async ([, options, expected]) => {
  const { disk, segments, check } = await stored({ snapshotIndex: 5n, ...options });
  await disk.remove(segments[2]);
  expect(await check().then(() => 'accepted', String)).toContain(expected);
});
