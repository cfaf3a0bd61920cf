import { expect, test } from 'vitest';
import { LedgerCluster } from './ledger-cluster.js';

// With one of these counts, nothing has been applied since the damaged snapshot.
test.each([10, 11])('a leader with %i entries rewrites a damaged snapshot that a member needs', async (length) => {
  const cluster = new LedgerCluster(3, { snapshotCount: 2, snapshotCatchUpEntries: 0 });
  await cluster.start();
  await cluster.until(() => cluster.leader() !== undefined);
  const leader = cluster.leader()!;
  const away = cluster.members.find((member) => member !== leader)!;
  await cluster.kill(away);
  for (let at = 0; at < length; at += 1) await cluster.run(leader.node!.propose(Buffer.from('line')));
  await cluster.clock.advance(100);
  const file = await leader.disk.open(`snapshots/${(await leader.disk.list('snapshots')).at(-1)}`);
  await file.truncate((await file.size()) - 1);
  await file.close();

  await cluster.run(cluster.startMember(away));
  await cluster.until(() => away.ledger.lines.length === length, 10_000);
  await cluster.kill(leader, true);
  await cluster.run(cluster.startMember(leader));
  await cluster.until(() => leader.ledger.lines.length === length);
  expect(cluster.members.map(({ node }) => node!.status.failure)).toEqual([undefined, undefined, undefined]);
  await cluster.close();
});
