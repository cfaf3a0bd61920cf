import { expect, test } from 'vitest';
import { ReplicationError } from '../src/index.js';
import { LedgerCluster } from './ledger-cluster.js';
import type { LedgerMember } from './ledger-cluster.js';

const bytes = (text: string): Uint8Array => Buffer.from(text);

function failureOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'succeeded',
    ({ code, outcome }: ReplicationError) => `${code}, ${outcome}`,
  );
}

async function started(cluster: LedgerCluster): Promise<{ leader: LedgerMember; follower: LedgerMember }> {
  await cluster.start();
  await cluster.run(Promise.all(cluster.members.map(({ node }) => node!.linearize())));
  const leader = cluster.leader()!;
  return { leader, follower: cluster.members.find((member) => member !== leader)! };
}

test('a proposal that timed out is applied later only if its outcome was undetermined', async () => {
  const cluster = new LedgerCluster(3);
  const { follower } = await started(cluster);
  const node = follower.node!;
  const within = (ms: number) => ({ deadline: cluster.clock.monotonic() + ms });
  cluster.linkMs = 100;
  expect(await cluster.run(failureOf(node.propose(bytes('sent'), within(50))))).toBe('timeout, undetermined');
  cluster.linkMs = 1;
  await cluster.until(() => follower.ledger.lines.length === 1);
  cluster.cutOff.add(follower.member.name);
  await cluster.until(() => node.status.leader === undefined);
  const calls = [node.propose(bytes('queued'), within(50)), node.linearize()].map(failureOf);
  expect(await cluster.run(Promise.all(calls))).toEqual(['timeout-not-proposed, not-applied', 'timeout, not-applied']);
  cluster.heal();
  await cluster.run(node.propose(bytes('later')));
  expect(follower.ledger.lines).toEqual(['sent', 'later']);
  await cluster.close();
});

test('stopping a member leaves only the proposals that it had sent undetermined', async () => {
  const cluster = new LedgerCluster(3);
  const node = (await started(cluster)).leader.node!;
  const sent = failureOf(node.propose(bytes('sent')));
  await cluster.clock.advance(0.5);
  const calls = [sent, failureOf(node.propose(bytes('queued'))), failureOf(node.linearize())];
  await cluster.run(node.abandon());
  expect(await Promise.all([...calls, failureOf(node.propose(bytes('late')))])).toEqual([
    'stopped, undetermined',
    'stopped, not-applied',
    'stopped, not-applied',
    'stopped, not-applied',
  ]);
  await cluster.close();
});

test('a disk failure leaves the write in progress undetermined, and rejects later ones as not applied', async () => {
  let isBroken = false;
  const cluster = new LedgerCluster(1, {}, () => ({
    before: (step) => {
      if (isBroken && step === 'append') throw new Error('EIO');
    },
  }));
  const node = (await started(cluster)).leader.node!;
  isBroken = true;
  expect(await cluster.run(failureOf(node.propose(bytes('a'))))).toBe('storage-failed, undetermined');
  expect(await cluster.run(failureOf(node.propose(bytes('b'))))).toBe('storage-failed, not-applied');
  await cluster.close();
});

test('an error without an explicit outcome is not-applied only if its code guarantees that', () => {
  const codes = ['timeout', 'stopped', 'peer-unreachable', 'too-large', 'timeout-not-proposed'] as const;
  expect(codes.filter((code) => new ReplicationError(code, '').outcome === 'not-applied')).toEqual([
    'too-large',
    'timeout-not-proposed',
  ]);
});
