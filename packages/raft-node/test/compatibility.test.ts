import { expect, test } from 'vitest';
import type { PeerHandler, Replicator } from '../src/index.js';
import { callPeer, setPeerHandler } from '../src/internal.js';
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

test('a Replicator that only has `ask` and `answer` still serves peer calls', async () => {
  let handler: PeerHandler | undefined;
  const released: Omit<Replicator<unknown>, 'callPeer' | 'setPeerHandler'> = {
    ...({} as Replicator<unknown>),
    ask: async (member, request) => handler!(request, member),
    answer: (given) => void (handler = given),
  };
  setPeerHandler(released, echo);
  expect(await callPeer(released, 1n, Uint8Array.of(7))).toEqual(Uint8Array.of(7));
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
