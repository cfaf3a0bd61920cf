import { expect, test } from 'vitest';
import { LedgerCluster } from './ledger-cluster.js';

test('a learner joins with the result of addMember and is promoted, as the guide describes', async () => {
  const cluster = new LedgerCluster(3, { strictReconfigCheck: true });
  await cluster.start();
  const node = cluster.members[0]!.node!;
  await cluster.run(node.propose(Buffer.from('a')));
  await cluster.clock.advance(6_000);
  await expect(cluster.run(node.removeMember(node.status.memberId))).rejects.toMatchObject({
    code: 'not-enough-started-members',
  });
  await cluster.run(Promise.all(cluster.members.map((one) => one.node!.publish([]))));

  const added = cluster.prepareMember('m4');
  const { member, members } = await cluster.run(node.addMember({ peerUrls: added.member.peerUrls, isLearner: true }));
  const identity = { clusterId: node.status.clusterId, memberId: member.id, introducedBy: members };
  const joined = await cluster.run(cluster.startMember(added, () => ({ kind: 'join', identity })));
  await cluster.run(joined.publish([]));
  expect(added.ledger.lines).toEqual(['a']);
  const promoted = await cluster.run(node.promoteMember(member.id));
  expect(promoted.map(({ isLearner }) => isLearner)).toEqual([false, false, false, false]);
  await cluster.close();
});
