import { expect, test } from 'vitest';
import { planBootstrap } from '../src/startup/initial-cluster.js';
import { LedgerCluster } from './ledger-cluster.js';
import type { LedgerMember } from './ledger-cluster.js';

const bytes = (text: string): Uint8Array => Buffer.from(text);

/** Starts a member that the others have added. */
async function join(cluster: LedgerCluster, name: string): Promise<LedgerMember> {
  const joining = cluster.prepareMember(name);
  const members = cluster.members.map(({ member }) => member);
  const begin = () => planBootstrap({ name, members, state: 'existing', token: 'test' }, cluster.reach(name));
  await cluster.run(cluster.startMember(joining, begin));
  return joining;
}

test('a learner is added, catches up, is promoted through a follower, and then counts towards the quorum', async () => {
  const cluster = new LedgerCluster(1);
  await cluster.start();
  const [first] = cluster.members;
  await cluster.run(first!.node!.publish([]));
  await cluster.run(first!.node!.propose(bytes('a')));
  const peerUrls = ['http://m2:2380'];
  const { member } = await cluster.run(first!.node!.addMember({ peerUrls, isLearner: true }));
  expect(member).toMatchObject({ name: '', isLearner: true });
  await expect(
    cluster.run(first!.node!.addMember({ peerUrls: ['http://m3:2380'], isLearner: true })),
  ).rejects.toMatchObject({ code: 'too-many-learners' });
  await expect(cluster.run(first!.node!.promoteMember(member.id))).rejects.toMatchObject({ code: 'learner-not-ready' });

  const second = await join(cluster, 'm2');
  await cluster.run(second.node!.publish([]));
  expect(second.ledger.lines).toEqual(['a']);
  expect(second.node!.status).toMatchObject({ isLearner: true, memberId: member.id });
  const members = await cluster.run(second.node!.promoteMember(member.id));
  expect(new Map(members.map(({ name, isLearner }) => [name, isLearner]))).toEqual(
    new Map([
      ['m1', false],
      ['m2', false],
    ]),
  );
  await expect(cluster.run(first!.node!.promoteMember(member.id))).rejects.toMatchObject({
    code: 'member-not-learner',
  });
  // The quorum now needs both members.
  cluster.cutOff.add('m2');
  await expect(cluster.run(first!.node!.propose(bytes('b')))).rejects.toMatchObject({ name: 'ReplicationError' });
  await cluster.close();
});

test('a member that is added after the log was truncated gets a snapshot that includes it', async () => {
  const cluster = new LedgerCluster(1, { snapshotCount: 20, snapshotCatchUpEntries: 2 });
  await cluster.start();
  const [first] = cluster.members;
  const lines = Array.from({ length: 30 }, (_, at) => `line ${at}`);
  for (const line of lines) await cluster.run(first!.node!.propose(bytes(line)));
  await cluster.run(first!.node!.addMember({ peerUrls: ['http://m2:2380'], isLearner: true }));
  const second = await join(cluster, 'm2');
  await cluster.run(second.node!.linearize());
  expect(second.ledger.lines).toEqual(lines);
  await cluster.close();
});

test('a new member publishes itself at once, although its first attempt is inside the snapshot that it gets', async () => {
  const cluster = new LedgerCluster(1, { snapshotCount: 1, snapshotCatchUpEntries: 1 });
  await cluster.start();
  const leader = cluster.members[0]!.node!;
  for (const line of 'abcde') await cluster.run(leader.propose(bytes(line)));
  await cluster.run(leader.addMember({ peerUrls: ['http://m2:2380'], isLearner: true }));
  const second = await join(cluster, 'm2');
  const start = cluster.clock.monotonic();
  await cluster.run(second.node!.publish([]));
  expect(cluster.clock.monotonic() - start).toBeLessThan(1_000);
  await cluster.close();
});

test('a member that was down while another one joined accepts the new member as its leader', async () => {
  const cluster = new LedgerCluster(3, { snapshotCount: 10, snapshotCatchUpEntries: 1 });
  await cluster.start();
  const [first, , away] = cluster.members;
  await cluster.kill(away!);
  await cluster.run(first!.node!.addMember({ peerUrls: ['http://m4:2380'], isLearner: false }));
  const joined = await join(cluster, 'm4');
  // The new member lacks the entries that `away` needs. It must receive the rejection, and send a snapshot.
  const lines = Array.from({ length: 30 }, (_, at) => `line ${at}`);
  for (const line of lines) await cluster.run(joined.node!.propose(bytes(line)));
  await cluster.run(cluster.leader()!.node!.transferLeadership(joined.node!.status.memberId));
  await cluster.run(cluster.startMember(away!));
  await cluster.run(away!.node!.propose(bytes('last')));
  expect(away!.ledger.lines).toEqual([...lines, 'last']);
  await cluster.close();
});

test('an unreadable snapshot delays a new member until it is readable, and the leader logs the error', async () => {
  let isBroken = true;
  const cluster = new LedgerCluster(1, { snapshotCount: 20, snapshotCatchUpEntries: 2 }, () => ({
    before: (step, path) => {
      if (isBroken && step === 'read' && path.startsWith('snapshots/')) throw new Error('EIO: bad sector');
    },
  }));
  await cluster.start();
  const [first] = cluster.members;
  const lines = Array.from({ length: 30 }, (_, at) => `line ${at}`);
  for (const line of lines) await cluster.run(first!.node!.propose(bytes(line)));
  await cluster.run(first!.node!.addMember({ peerUrls: ['http://m2:2380'], isLearner: true }));
  const second = await join(cluster, 'm2');
  await cluster.until(() => cluster.warnings.has('could not send a snapshot'));
  isBroken = false;
  await cluster.run(second.node!.linearize());
  expect(second.ledger.lines).toEqual(lines);
  await cluster.close();
});

// etcd-io/raft#354: Raft silently drops the second change.
test('concurrent membership changes are all applied', async () => {
  const cluster = new LedgerCluster(3, { maxLearners: 3 });
  await cluster.start();
  const urls = ['http://m4:2380', 'http://m5:2380', 'http://m6:2380'];
  const added = await cluster.run(
    Promise.all(urls.map((url, at) => cluster.members[at]!.node!.addMember({ peerUrls: [url], isLearner: true }))),
  );
  expect(new Set(added.map(({ member }) => member.id)).size).toBe(3);
  await cluster.run(cluster.members[0]!.node!.linearize());
  expect(cluster.members[0]!.node!.members.length).toBe(6);
  await cluster.close();
});

test('a membership change waits for a quorum as long as its caller does', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const [first, second, third] = cluster.members;
  for (const { member } of [second!, third!]) cluster.cutOff.add(member.name);
  const deadline = cluster.clock.monotonic() + 30_000;
  const removed = first!.node!.removeMember(third!.member.id, { deadline });
  const hasty = first!.node!.removeMember(second!.member.id);
  await expect(cluster.run(hasty)).rejects.toMatchObject({ code: expect.stringMatching(/^timeout/) });
  await cluster.clock.advance(10_000);
  cluster.heal();
  expect((await cluster.run(removed)).map(({ id }) => id)).toEqual(
    expect.arrayContaining([first!.member.id, second!.member.id]),
  );
  await cluster.close();
});

test('a promotion through a follower waits no longer than seven seconds, as in etcd', async () => {
  const cluster = new LedgerCluster(4);
  await cluster.start();
  const peerUrls = ['http://m5:2380'];
  const { member } = await cluster.run(cluster.members[0]!.node!.addMember({ peerUrls, isLearner: true }));
  const joined = await join(cluster, 'm5');
  await cluster.run(joined.node!.publish([]));
  const leader = cluster.leader()!;
  const [follower, ...others] = cluster.members.filter((one) => one !== leader && one !== joined);
  for (const { member: other } of others) cluster.cutOff.add(other.name);
  const begun = cluster.clock.monotonic();
  const promoted = follower!.node!.promoteMember(member.id, { deadline: begun + 30_000 });
  await expect(cluster.run(promoted)).rejects.toMatchObject({ code: expect.stringMatching(/^timeout/) });
  expect(cluster.clock.monotonic() - begun).toBeCloseTo(7_000, -2);
  await cluster.close();
});

test('a removed member stops, whether it learns of its removal at once or later', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const [first, second, third] = cluster.members;
  await cluster.run(first!.node!.removeMember(second!.member.id));
  expect(await cluster.run(second!.node!.stopped)).toBe('removed');
  await cluster.kill(third!);
  const left = first!.node!.removeMember(third!.member.id).catch(() => undefined);
  await cluster.run(cluster.startMember(third!));
  await cluster.run(left);
  expect(await cluster.run(third!.node!.stopped)).toBe('removed');
  expect(first!.node!.members.length).toBe(1);
  await cluster.run(first!.node!.propose(bytes('alone')));
  await cluster.close();
});

test.each([0, 1])('a removed member learns of its removal before the others stop: follower %d', async (place) => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  await cluster.run(cluster.members[0]!.node!.propose(bytes('a')));
  const leader = cluster.leader()!;
  const removed = cluster.members.filter((member) => member !== leader)[place]!;
  await cluster.run(leader.node!.removeMember(removed.node!.status.memberId));
  // Only the messages in flight arrive.
  await cluster.clock.advance(10);
  for (const member of cluster.members) if (member !== removed) await cluster.kill(member);
  const since = cluster.clock.monotonic();
  expect(await cluster.run(removed.node!.stopped)).toBe('removed');
  expect(cluster.clock.monotonic() - since).toBeLessThanOrEqual(1_000);
  await cluster.close();
});

test('invalid membership changes are rejected with their code', async () => {
  const cluster = new LedgerCluster(3, { strictReconfigCheck: true });
  await cluster.start();
  const [{ node }] = cluster.members as [LedgerMember];
  const add = (url: string) => cluster.run(node!.addMember({ peerUrls: [url], isLearner: false }));
  await expect(add('m9')).rejects.toMatchObject({ code: 'invalid-peer-urls' });
  // No member has published its name yet, so none counts as started.
  await expect(add('http://m9:1')).rejects.toMatchObject({ code: 'not-enough-started-members' });
  for (const member of cluster.members) await cluster.run(member.node!.publish([]));
  await cluster.run(node!.linearize());
  await expect(add('http://m9:1')).rejects.toMatchObject({ code: 'unhealthy-cluster' });
  await cluster.clock.advance(6_000);
  await expect(add('http://m2:2380')).rejects.toMatchObject({ code: 'peer-url-exists' });
  await expect(cluster.run(node!.removeMember(5n))).rejects.toMatchObject({ code: 'member-not-found' });
  await expect(cluster.run(node!.updateMember(5n, ['http://m9:1']))).rejects.toMatchObject({
    code: 'member-not-found',
  });
  expect((await add('http://m9:1')).members.length).toBe(4);
  await cluster.close();
});

// etcd-io/etcd#8298: the member is added by IP address, but started with host names.
test('a member joins under any host name that resolves to its address, and never as another member', async () => {
  const cluster = new LedgerCluster(2);
  await cluster.start();
  const { node } = cluster.members[0]!;
  const { member } = await cluster.run(node!.addMember({ peerUrls: ['http://10.0.0.3:2380'], isLearner: false }));
  const members = ['m1', 'm2', 'm3'].map((name) => ({ name, peerUrls: [`http://${name}:2380`] }));
  const plan = (address: string) => {
    const addressOf = (host: string): Promise<string> => Promise.resolve(host === 'm3' ? address : host);
    const reach = { ...cluster.reach('m3'), addressOf };
    return cluster.run(planBootstrap({ name: 'm3', members, state: 'existing', token: 'test' }, reach));
  };
  expect(await plan('10.0.0.3')).toMatchObject({ kind: 'join', identity: { memberId: member.id } });
  // The DNS record points to another member.
  await expect(plan('m2')).rejects.toThrow('the cluster has no member "m3" at http://m3:2380');
  await cluster.close();
});

// Operators look members up by name, to replace one that has never started.
test('members of a new cluster have their names before they start, and may still start', async () => {
  const cluster = new LedgerCluster(3);
  const members = cluster.members.map(({ member }) => member);
  for (const [place, { name }] of members.entries()) {
    const begin = () => planBootstrap({ name, members, state: 'new', token: 'test' }, cluster.reach(name));
    const node = await cluster.run(cluster.startMember(cluster.members[place]!, begin));
    if (place === 0) continue;
    await cluster.run(node.publish([`http://${name}:2379`]));
    expect(node.members.map((member) => member.name).toSorted()).toEqual(['m1', 'm2', 'm3']);
  }
  await cluster.close();
});

// etcd-io/etcd#21178, etcd-io/raft#25: the other members rely on the entries that a member has acknowledged.
test('a member that has lost its data cannot rejoin with its old identity', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  for (const { member, node } of cluster.members) await cluster.run(node!.publish([`http://${member.name}:2379`]));
  const lost = cluster.members[2]!;
  await cluster.kill(lost);
  for (const state of ['new', 'existing'] as const) {
    const members = cluster.members.map(({ member }) => member);
    const plan = planBootstrap({ name: 'm3', members, state, token: 'test' }, cluster.reach('m3'));
    await expect(cluster.run(plan)).rejects.toThrow(
      'remove the member, add it again, and start it with --initial-cluster-state=existing',
    );
  }
  await cluster.close();
});

test('the survivor of a lost quorum continues alone with forceNewCluster', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const [first, second, third] = cluster.members;
  await cluster.run(first!.node!.propose(bytes('a')));
  await cluster.run(first!.node!.linearize());
  for (const member of [first!, second!, third!]) await cluster.kill(member, true);
  await cluster.run(cluster.startMember(first!, undefined, { forceNewCluster: true }));
  await cluster.run(first!.node!.propose(bytes('b')));
  expect(first!.ledger.lines).toEqual(['a', 'b']);
  expect(first!.node!.members.map(({ id }) => id)).toEqual([first!.member.id]);
  await cluster.close();
});

// etcd-io/etcd#21694: an update of a learner's address made it a voter in the member list.
test('a learner that moves before it starts stays a learner, and can be promoted', async () => {
  const cluster = new LedgerCluster(1);
  await cluster.start();
  const { node } = cluster.members[0]!;
  const { member } = await cluster.run(node!.addMember({ peerUrls: ['http://wrong:2380'], isLearner: true }));
  const members = await cluster.run(node!.updateMember(member.id, ['http://m2:2380']));
  expect(members.find(({ id }) => id === member.id)).toMatchObject({ isLearner: true, peerUrls: ['http://m2:2380'] });
  await expect(cluster.run(node!.addMember({ peerUrls: ['http://m3:2380'], isLearner: true }))).rejects.toMatchObject({
    code: 'too-many-learners',
  });
  const joined = await join(cluster, 'm2');
  await cluster.run(joined.node!.publish([]));
  // Wait until the leader has received the learner's progress.
  await cluster.clock.advance(10);
  expect((await cluster.run(node!.promoteMember(member.id))).map(({ isLearner }) => isLearner)).toEqual([false, false]);
  await cluster.close();
});

// A machine or pod often restarts with another address. That works in etcd, whose peer connections are bidirectional.
test('a member that restarts at another address rejoins', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const [first, second, third] = cluster.members;
  await cluster.run(first!.node!.propose(bytes('a')));
  await cluster.kill(second!);
  await cluster.run(cluster.startMember(second!, undefined, { peerUrls: ['http://elsewhere:2380'] }));
  await cluster.kill(third!);
  await cluster.run(first!.node!.propose(bytes('b')));
  await cluster.run(second!.node!.linearize());
  expect(second!.ledger.lines).toEqual(['a', 'b']);
  // Peers try both the old and the new address.
  await cluster.kill(second!);
  await cluster.run(cluster.startMember(second!));
  await cluster.run(second!.node!.propose(bytes('c')));
  expect(first!.ledger.lines).toEqual(['a', 'b', 'c']);
  await cluster.close();
});

// etcd-io/etcd#16002: one wrong DNS record stopped the whole cluster.
test('a member whose host name resolves to another member does no harm', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const [first, second, third] = cluster.members;
  const peerUrls = ['http://m4:2380'];
  await cluster.run(first!.node!.addMember({ peerUrls, isLearner: false }));
  const misled = await cluster.network.listen(second!.node!.peerHandlers, { address: 'm4:2380' });
  await cluster.clock.advance(3_000);
  for (const member of [first!, third!]) {
    await cluster.kill(member);
    await cluster.run(cluster.startMember(member));
  }
  await cluster.run(first!.node!.propose(bytes('a')));
  await cluster.run(Promise.all([first, second, third].map((member) => member!.node!.linearize())));
  for (const { node, ledger } of [first!, second!, third!]) {
    expect(ledger.lines).toEqual(['a']);
    expect(node!.status.failure).toBeUndefined();
  }
  // Logged once by each process that connected there, however long the fault lasts.
  expect(cluster.warnings.get('a peer rejected this member')).toBe(5);
  await cluster.run(misled.close());
  await cluster.close();
});

test('a removed leader serves no reads, because the remaining member may have newer writes', async () => {
  const cluster = new LedgerCluster(2);
  await cluster.start();
  await cluster.run(cluster.members[0]!.node!.linearize());
  const leader = cluster.members.find(({ node }) => node!.status.leader === node!.status.memberId)!.node!;
  await cluster.run(leader.removeMember(leader.status.memberId));
  await expect(cluster.run(leader.linearize())).rejects.toMatchObject({ code: 'stopped' });
  await cluster.close();
});
