import { expect, test } from 'vitest';
import type { RaftNodeOptions } from '../src/model/node-options.js';
import { peerPaths } from '../src/peers/peer-protocol.js';
import { LedgerCluster } from './ledger-cluster.js';
import type { LedgerMember } from './ledger-cluster.js';

/** Starts three members, each with a disk that the test can slow down or stall. */
async function start(options: Partial<RaftNodeOptions> = {}, peerPort?: LedgerCluster['peerPort']) {
  const delays = new Map<string, () => Promise<void>>();
  const cluster = new LedgerCluster(3, options, (name) => ({
    before: (step) => (step === 'append' ? delays.get(name)?.() : undefined),
  }));
  cluster.peerPort = peerPort ?? cluster.peerPort;
  await cluster.start();
  await cluster.run(Promise.all(cluster.members.map(({ node }) => node!.linearize())));
  await cluster.clock.advance(500);
  const leader = cluster.leader()!;
  const [one, other] = cluster.members.filter((member) => member !== leader) as [LedgerMember, LedgerMember];
  const slow = ({ member }: LedgerMember, ms: number): void =>
    void delays.set(member.name, () => cluster.clock.sleep(ms));
  /** Returns the function that ends the stall. */
  const stall = ({ member }: LedgerMember): (() => void) => {
    let resume!: () => void;
    const resumed = new Promise<void>((resolve) => (resume = resolve));
    delays.set(member.name, () => resumed);
    return resume;
  };
  const put = ({ node }: LedgerMember, line: string): Promise<number> => cluster.run(node!.propose(Buffer.from(line)));
  return { cluster, leader, one, other, slow, stall, put };
}

test('a healthy member reports nothing about stalls', async () => {
  const { cluster, leader } = await start();
  let changes = 0;
  leader.node!.onStallChange(() => (changes += 1));
  await cluster.clock.advance(500);
  expect(changes).toBe(0);
  expect(cluster.log.filter((line) => line.includes('stalled'))).toEqual([]);
  await cluster.close();
});

test('a leader keeps sending heartbeats while all disks are stalled', async () => {
  const disks: { stall?: Promise<void> } = {};
  const cluster = new LedgerCluster(3, {}, () => ({ before: () => disks.stall }));
  await cluster.start();
  const nodes = cluster.members.map(({ node }) => node!);
  await cluster.run(Promise.all(nodes.map((node) => node.linearize())));
  const leader = cluster.leader()!;
  let leaderChanges = 0;
  for (const node of nodes) node.onLeaderChange(() => (leaderChanges += 1));

  disks.stall = cluster.clock.sleep(6_000);
  const proposed = leader.node!.propose(Buffer.from('a'));
  // Without heartbeats, the followers would lose their leader within 2 s.
  await cluster.clock.advance(5_900);
  expect(leader.ledger.lines, 'the write waits for the disks').toEqual([]);
  expect(leaderChanges).toBe(0);
  expect(leader.node!.stats.lateHeartbeats).toBe(0);

  expect(await cluster.run(proposed)).toBe(1);
  await cluster.close();
});

test('a leader whose disk alone is stalled transfers leadership (hashicorp/raft#503)', async () => {
  const { cluster, leader, one, other, stall, put } = await start();
  const resume = stall(leader);
  const stalled = leader.node!.propose(Buffer.from('a'));
  await cluster.clock.advance(1_300);
  expect([one, other]).toContain(cluster.leader());
  expect(await put(cluster.leader()!, 'b')).toBe(2);
  expect(cluster.log.filter((line) => line.includes('WAL write is stalled'))).toEqual([
    expect.stringMatching(`^${leader.member.name}: `),
  ]);

  resume();
  expect(await cluster.run(stalled)).toBe(1);
  await cluster.until(() => leader.ledger.lines.length === 2);
  expect(cluster.members.map(({ ledger }) => ledger.lines.join())).toEqual(['a,b', 'a,b', 'a,b']);
  await cluster.close();
});

test('a stalled leader also transfers leadership to a release that does not report its progress', async () => {
  const { cluster, leader, one, other, stall, put } = await start({}, ({ unary, ...rest }) => ({
    ...rest,
    unary: { [peerPaths.cluster]: unary![peerPaths.cluster]! },
  }));
  const resume = stall(leader);
  await put(one, 'a');
  await cluster.clock.advance(1_300);
  expect([one, other]).toContain(cluster.leader());
  resume();
  await cluster.close();
});

test.each([
  ['takes 20 s to install a snapshot is not stalled', undefined],
  ['cannot store a snapshot is left behind', { reason: 'a snapshot file is stalled', isLeftBehind: true }],
])('a follower that %s', async (_what, expected) => {
  const { cluster, leader, one, stall, put } = await start({ snapshotCount: 5, snapshotCatchUpEntries: 0 });
  await cluster.kill(one);
  for (let count = 0; count < 12; count++) await put(leader, 'a');
  const node = await cluster.run(cluster.startMember(one));
  const restore = one.ledger.restore.bind(one.ledger);
  one.ledger.restore = (index, chunks) => cluster.clock.sleep(20_000).then(() => restore(index, chunks));
  const resume = expected && stall(one);
  await cluster.clock.advance(15_000);
  expect([one.ledger.lines, node.status.stall]).toEqual([[], expected]);
  resume?.();
  await cluster.until(() => one.ledger.lines.length === 12);
  await cluster.close();
});

test('a leader whose disk is slow but makes progress stays the leader (etcd-io/etcd#7617)', async () => {
  const { cluster, leader, one, slow, put } = await start();
  const { term } = leader.node!.status;
  slow(leader, 800);
  for (let count = 1; count <= 50; count++) {
    await put(one, 'a');
    await cluster.clock.advance(100);
  }
  expect(leader.node!.status).toMatchObject({ term, leader: leader.member.id });
  await cluster.close();
});

test('a member whose vote is not on disk cannot become the leader', async () => {
  // After a crash it would forget the term, and could win it again and append different entries at the same indexes.
  const { cluster, leader, one, other, stall, put } = await start();
  const leaders = new Set<bigint | undefined>();
  other.node!.onLeaderChange((id) => leaders.add(id));
  const resume = stall(one);
  const deadline = cluster.clock.monotonic() + 3_000;
  const transferred = leader.node!.transferLeadership(one.member.id, { deadline });
  await expect(cluster.run(transferred)).rejects.toMatchObject({ code: 'timeout' });
  expect(leaders).toEqual(new Set());
  expect(await put(leader, 'a')).toBe(1);

  resume();
  expect(await put(one, 'b')).toBe(2);
  await cluster.close();
});

test('reads on a follower with a stalled disk time out and are never stale (tikv/tikv#19201)', async () => {
  const { cluster, leader, one, stall, put } = await start();
  const resume = stall(one);
  await put(leader, 'a');
  await expect(cluster.run(one.node!.linearize())).rejects.toMatchObject({ code: 'timeout', outcome: 'not-applied' });
  resume();
  await cluster.run(one.node!.linearize());
  expect(one.ledger.lines).toEqual(['a']);
  await cluster.close();
});

test('a proposal that a follower stored is undetermined when its leader is cut off (hashicorp/raft#561)', async () => {
  const { cluster, leader, one, other, slow, put } = await start();
  slow(one, 50);
  slow(other, 50);
  const proposed = leader.node!.propose(Buffer.from('a'));
  await cluster.clock.advance(10);
  cluster.cutOff.add(leader.member.name);
  await expect(cluster.run(proposed)).rejects.toMatchObject({ outcome: 'undetermined' });
  await put(one, 'b');
  expect(one.ledger.lines).toEqual(['a', 'b']);
  await cluster.close();
});

test('on slow disks, a proposal waits for at most the write in progress and its own (hashicorp/raft#541)', async () => {
  const { cluster, leader, slow } = await start();
  for (const member of cluster.members) slow(member, 50);
  const latencies: Promise<number>[] = [];
  for (let count = 0; count < 300; count++) {
    const startedAt = cluster.clock.monotonic();
    latencies.push(leader.node!.propose(Buffer.from('a')).then(() => cluster.clock.monotonic() - startedAt));
    await cluster.clock.advance(2);
  }
  // Simulated time: two writes, the group commit's delay and a round trip.
  expect(Math.max(...(await cluster.run(Promise.all(latencies))))).toBeLessThanOrEqual(2 * 50 + 5 + 2);
  await cluster.close();
});
