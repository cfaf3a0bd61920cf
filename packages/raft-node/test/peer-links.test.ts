import { expect, onTestFinished, test } from 'vitest';
import { planBootstrap } from '../src/startup/initial-cluster.js';
import type { RaftNodeOptions } from '../src/model/node-options.js';
import { LedgerCluster } from './ledger-cluster.js';

async function start(options: Partial<RaftNodeOptions> = {}, seed = 1) {
  const cluster = new LedgerCluster(3, options, undefined, seed);
  onTestFinished(() => cluster.close());
  await cluster.start();
  await cluster.until(() => cluster.leader() !== undefined);
  const leader = cluster.leader()!;
  await cluster.run(Promise.all(cluster.members.map(({ node }) => node!.linearize())));
  const followers = cluster.members.filter((member) => member !== leader);
  /** Every change of leader that a running member sees from here on. */
  const changes: unknown[] = [];
  for (const { node } of cluster.members) node!.onLeaderChange((lead) => changes.push(lead));
  return { cluster, leader, followers, changes };
}

/** Sending this takes 2.5 s at `slow` bytes per second, which is longer than any election timeout. */
const large = new Uint8Array(250_000);
const slow = 100_000;

test('large appends and forwarded proposals on slow links cause no election', async () => {
  const { cluster, leader, followers, changes } = await start();
  cluster.bytesPerSecond = slow;
  await cluster.run(leader.node!.propose(large));
  await cluster.run(followers[0]!.node!.propose(large));
  expect(changes).toEqual([]);
});

test.each([
  ['the log', {}],
  ['a snapshot', { snapshotCount: 2, snapshotCatchUpEntries: 0 }],
])('a follower that catches up from %s on a slow link keeps its leader', async (_source, options) => {
  const { cluster, leader, followers } = await start(options);
  const late = followers[0]!;
  await cluster.kill(late);
  for (const data of [large, Uint8Array.of(1), Uint8Array.of(2)]) await cluster.run(leader.node!.propose(data));
  await cluster.clock.advance(100);
  cluster.bytesPerSecond = slow;
  const node = await cluster.run(cluster.startMember(late));
  const leaders: unknown[] = [];
  node.onLeaderChange((lead) => leaders.push(lead));
  await cluster.until(() => late.ledger.lines.length === 3, 20_000);
  expect(leaders).toEqual([leader.member.id]);
  // Copies of the large append would hold this one up for a minute.
  await cluster.run(node.propose(Uint8Array.of(3)), 1_000);
});

test.each([1, 2, 3])(
  "one member's writes keep their order when the leader dies between them (seed %i)",
  async (seed) => {
    const { cluster, leader, followers } = await start({}, seed);
    const writeOnEach = (what: string) =>
      followers.map(({ node, member }) => node!.propose(Buffer.from(`${member.name} ${what}`)));
    cluster.cutOff.add(leader.member.name);
    const puts = writeOnEach('put');
    await cluster.clock.advance(100);
    await cluster.kill(leader);
    cluster.network.breakConnections(followers[0]!.member.name, `${leader.member.name}:2380`);
    await cluster.until(() => followers.every(({ node }) => node!.status.leader !== leader.member.id));
    await cluster.run(Promise.all([...puts, ...writeOnEach('delete')]));
    for (const { member, ledger } of followers) {
      const own = ledger.lines.filter((line) => line.startsWith(member.name));
      expect(own).toEqual([`${member.name} put`, `${member.name} delete`]);
    }
  },
);

test('a peer that is down is logged with the cause, and again once a minute', async () => {
  const { cluster, leader, followers } = await start();
  cluster.log.length = 0;
  await cluster.kill(followers[0]!);
  await cluster.clock.advance(70_000);
  const refused = expect.stringMatching(/cannot connect to a peer .*url: 'http:\/\/m\d:2380'.*connection refused/);
  const lines = cluster.log.filter((line) => line.startsWith(leader.member.name) && !line.includes('data connection'));
  expect(lines).toEqual([expect.stringContaining('lost the connection to a peer'), refused, refused]);
});

test('a member logs why it rejects a peer, rate-limited', async () => {
  const { cluster, leader, followers } = await start();
  const { member } = followers[0]!;
  await cluster.kill(followers[0]!);
  const misled = await cluster.network.listen(leader.node!.peerHandlers, { address: `${member.name}:2380` });
  await cluster.clock.advance(5_000);
  const lines = cluster.log.filter((line) => line.includes('rejected a request from a peer'));
  expect(lines[0]).toContain('member ID mismatch');
  expect(lines, 'five for each of the two members that connect').toHaveLength(10);
  await cluster.run(misled.close());
});

test('a member that cannot join names the failure at each URL', async () => {
  const cluster = new LedgerCluster(0);
  const members = ['m1', 'm2'].map((name) => ({ name, peerUrls: [`http://${name}:2380`] }));
  const begun = planBootstrap({ name: 'm1', members, state: 'existing', token: 'test' }, cluster.reach('m1'));
  await expect(cluster.run(begun)).rejects.toThrow(/given URLs; http:\/\/m2:2380: .*connection refused/);
});
