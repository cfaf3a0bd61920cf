import { expect, test, vi } from 'vitest';
import type { RaftNodeOptions } from '../src/model/node-options.js';
import { peerPaths } from '../src/peers/peer-protocol.js';
import { LedgerCluster } from './ledger-cluster.js';
import type { LedgerMember } from './ledger-cluster.js';
import { Ledger } from './ledger.js';

/** Starts three members, and counts the snapshots that they are offered. */
async function start(options: Partial<RaftNodeOptions>) {
  const cluster = new LedgerCluster(3, options);
  const offers = { count: 0 };
  cluster.peerPort = (handlers) => ({
    ...handlers,
    stream: {
      ...handlers.stream,
      [peerPaths.snapshot]: (stream, call) => {
        offers.count += 1;
        return handlers.stream![peerPaths.snapshot]!(stream, call);
      },
    },
  });
  await cluster.start();
  await cluster.run(Promise.all(cluster.members.map(({ node }) => node!.linearize())));
  const leader = cluster.leader()!;
  const follower = cluster.members.find((member) => member !== leader)!;
  const write = async (count: number, bytes = 10): Promise<void> => {
    for (let at = 0; at < count; at += 1) await cluster.run(leader.node!.propose(Buffer.alloc(bytes, 'x')));
  };
  const caughtUp = (member: LedgerMember) =>
    cluster.until(() => member.ledger.lines.length === leader.ledger.lines.length, 10_000);
  return { cluster, leader, follower, offers, write, caughtUp };
}

/** Makes a member's `apply` hang. Returns the function that lets it continue. */
function hang({ ledger }: LedgerMember): () => void {
  let resume!: () => void;
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  vi.spyOn(ledger, 'apply').mockImplementation(
    (entries) => resumed.then(() => Ledger.prototype.apply.call(ledger, entries)) as unknown as number[],
  );
  return resume;
}

test('a follower behind a log that was truncated in memory needs one snapshot, and all members restart', async () => {
  const { cluster, leader, follower, offers, write, caughtUp } = await start({
    snapshotCount: 10,
    snapshotCatchUpEntries: 2,
  });
  // A state above 4 MiB is rewritten only after entries of the same total size. It comes in one chunk.
  vi.spyOn(leader.ledger, 'snapshot').mockImplementation(() => {
    const { index } = Ledger.prototype.snapshot.call(leader.ledger);
    const state = JSON.stringify({ lines: leader.ledger.lines, index: String(index) });
    async function* chunks() {
      yield Buffer.from(state.padEnd(17 * 1024 * 1024));
    }
    return { index, chunks: chunks() };
  });
  await write(12);
  await cluster.clock.advance(500);
  const files = await leader.disk.list('snapshots');

  await cluster.kill(follower);
  await write(35);
  await cluster.run(cluster.startMember(follower));
  const { ledger } = follower;
  vi.spyOn(ledger, 'restore').mockImplementation(async (index, chunks) => {
    await cluster.clock.sleep(2_000);
    await Ledger.prototype.restore.call(ledger, index, chunks);
  });
  await cluster.until(() => offers.count > 0);
  await write(35);
  await caughtUp(follower);
  expect(offers.count).toBe(1);
  expect(await leader.disk.list('snapshots')).toEqual(files);

  for (const member of cluster.members) await cluster.kill(member, true);
  await cluster.start();
  await cluster.run(Promise.all(cluster.members.map(({ node }) => node!.linearize())));
  expect(cluster.members.map((member) => member.ledger.lines.length)).toEqual([82, 82, 82]);
  await cluster.close();
});

test('a follower whose apply hangs stops accepting entries, logs why, and catches up afterwards', async () => {
  const { cluster, leader, follower, offers, write, caughtUp } = await start({ maxUnappliedBytes: 10_000 });
  const { appliedIndex } = follower.node!.status;
  const resume = hang(follower);
  await write(50, 750);
  await cluster.clock.advance(5_000);
  // Each entry counts as about 1,000 bytes.
  expect(follower.node!.status.committedIndex - appliedIndex).toBeLessThanOrEqual(11);
  expect(cluster.log).toEqual([expect.stringMatching(`^${follower.member.name}: stopped accepting entries`)]);
  expect(follower.node!.status.leader).toBe(leader.member.id);

  resume();
  await caughtUp(follower);
  expect(offers.count).toBe(0);
  await cluster.close();
});

test('a follower whose apply hangs stores no snapshots, and is offered one a second at most', async () => {
  const options = { maxUnappliedBytes: 2_000, snapshotCount: 10, snapshotCatchUpEntries: 0 };
  const { cluster, follower, offers, write, caughtUp } = await start(options);
  const resume = hang(follower);
  // The leader keeps 512 appends in flight before the follower falls behind its log.
  await write(600);
  await cluster.clock.advance(5_000);
  expect(offers.count).toBeGreaterThan(0);
  expect(offers.count).toBeLessThanOrEqual(cluster.clock.monotonic() / 1_000);
  expect(await follower.disk.list('snapshots')).toEqual([]);

  resume();
  await caughtUp(follower);
  await cluster.close();
});

test('a burst that is applied over several iterations rejects no proposals, unless apply hangs', async () => {
  const { cluster, leader } = await start({});
  const propose = () => leader.node!.propose(Buffer.alloc(60, 'x'));
  const writers = Array.from({ length: 12_000 }, () => propose().then(propose));
  const results = await cluster.run(Promise.allSettled(writers));
  expect(results.filter(({ status }) => status === 'rejected').length).toBe(0);

  const resume = hang(leader);
  const waiting = Promise.all(Array.from({ length: 5_001 }, propose));
  await cluster.clock.advance(500);
  await expect(propose()).rejects.toMatchObject({ code: 'too-many-requests' });
  resume();
  await cluster.run(waiting);
  await cluster.close();
});
