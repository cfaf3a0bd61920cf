import { expect, test } from 'vitest';
import { LedgerCluster } from './ledger-cluster.js';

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
