import { expect, test } from 'vitest';
import type { PeerHandler } from '../src/index.js';
import { LedgerCluster } from './ledger-cluster.js';
import { withDelayedAppendsOptIn } from './other-peer-ports.js';

const echo: PeerHandler = (request) => request;

test('the deprecated members of a node still work', async () => {
  const cluster = new LedgerCluster(2, { batchAppends: true });
  await cluster.start();
  const [one, other] = cluster.members.map(({ node }) => node!);
  await cluster.run(one!.propose(Uint8Array.of(1), { caller: 'a' }));
  other!.answer(echo);
  expect([...(await cluster.run(one!.ask(other!.status.memberId, Uint8Array.of(7))))]).toEqual([7]);
  expect(one!.attend()).toBeUndefined();
  expect(one!.tallies).toBe(one!.stats);
  expect([one!.longestCallMs, one!.maxCallMs]).toEqual([7_000, 7_000]);
  await cluster.close();
});

test('followers of an earlier version that opt in to delayed appends receive every entry at once', async () => {
  const cluster = new LedgerCluster(3);
  cluster.peerPort = withDelayedAppendsOptIn;
  await cluster.start();
  await cluster.run(Promise.all(cluster.members.map(({ node }) => node!.linearize())));
  for (let count = 1; count <= 100; count++) {
    await cluster.run(cluster.leader()!.node!.propose(Uint8Array.of(65)));
    await cluster.clock.advance(cluster.linkMs);
    expect(cluster.members.map(({ ledger }) => ledger.lines.length)).toEqual([count, count, count]);
  }
  await cluster.close();
});
