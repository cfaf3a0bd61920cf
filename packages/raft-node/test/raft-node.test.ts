import type { ReplicationError } from '@tikv-client/replication';
import { expect, test } from 'vitest';
import { LedgerCluster } from './ledger-cluster.js';
import { asEarlierVersion } from './other-peer-ports.js';

const bytes = (text: string): Uint8Array => Buffer.from(text);

test('a single member acknowledges applied writes, and keeps them across a power failure', async () => {
  const cluster = new LedgerCluster(1);
  await cluster.start();
  const [only] = cluster.members;
  const results = await cluster.run(Promise.all(['a', 'b', 'c'].map((line) => only!.node!.propose(bytes(line)))));
  expect(results).toEqual([1, 2, 3]);
  await cluster.kill(only!, true);
  await cluster.run(cluster.startMember(only!));
  await cluster.run(only!.node!.linearize());
  expect(only!.ledger.lines).toEqual(['a', 'b', 'c']);
  await cluster.close();
});

test('a single member that restarts after a crash reads all acknowledged writes, however slow its disk is', async () => {
  const cluster: LedgerCluster = new LedgerCluster(1, {}, () => ({
    before: (step) => (step === 'append' || step === 'sync' ? cluster.clock.sleep(5) : undefined),
  }));
  await cluster.start();
  const only = cluster.members[0]!;
  const lines = ['a', 'b', 'c'];
  for (const line of lines) await cluster.run(only.node!.propose(bytes(line)));
  await cluster.kill(only);
  await cluster.run(cluster.startMember(only));
  await cluster.run(only.node!.linearize());
  expect(only.ledger.lines).toEqual(lines);
  await cluster.close();
});

test('three members agree, whichever member receives the writes', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const lines = Array.from({ length: 30 }, (_, at) => `line ${at}`);
  await cluster.run(Promise.all(lines.map((line, at) => cluster.members[at % 3]!.node!.propose(bytes(line)))));
  await cluster.run(Promise.all(cluster.members.map(({ node }) => node!.linearize())));
  const [first, ...others] = cluster.members.map(({ ledger }) => ledger.lines);
  expect(Array.from(first!).sort()).toEqual(lines.sort());
  for (const other of others) expect(other).toEqual(first);
  await cluster.close();
});

test('members that have just started elect a leader early with initialElectionTickAdvance, and otherwise after a whole election timeout', async () => {
  const firstElections = async (initialElectionTickAdvance: boolean): Promise<number[]> => {
    const times: number[] = [];
    for (let seed = 1; seed <= 5; seed += 1) {
      const cluster = new LedgerCluster(3, { electionMs: 1_000, initialElectionTickAdvance }, undefined, seed);
      await cluster.start();
      await leaderOf(cluster);
      times.push(cluster.clock.monotonic());
      await cluster.close();
    }
    return times;
  };
  expect(Math.min(...(await firstElections(true)))).toBeLessThan(500);
  expect(Math.min(...(await firstElections(false)))).toBeGreaterThanOrEqual(900);
});

test('a crashed leader is replaced, and catches up after a restart', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const first = await leaderOf(cluster);
  await cluster.run(first.node!.propose(bytes('a')));
  await cluster.kill(first, true);
  const heir = await leaderOf(cluster);
  await cluster.run(heir.node!.propose(bytes('b')));
  await cluster.run(cluster.startMember(first));
  await cluster.run(first.node!.linearize());
  expect(first.ledger.lines).toEqual(['a', 'b']);
  await cluster.close();
});

test('a leader without a quorum acknowledges no write and serves no linearizable read', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const old = await leaderOf(cluster);
  cluster.cutOff.add(old.member.name);
  const write = old.node!.propose(bytes('lost')).catch((error: unknown) => error);
  const read = old.node!.linearize().catch((error: unknown) => error);
  expect(await cluster.run(write)).toMatchObject({ name: 'ReplicationError', code: expect.stringMatching(/^timeout/) });
  expect(await cluster.run(read)).toMatchObject({ code: expect.stringMatching(/^timeout/) });
  const heir = await leaderOf(cluster);
  expect(heir).not.toBe(old);
  await cluster.run(heir.node!.propose(bytes('kept')));
  cluster.heal();
  await cluster.run(old.node!.linearize());
  expect(old.ledger.lines).toEqual(['kept']);
  await cluster.close();
});

// tikv/tikv#7101, etcd-io/etcd#9566: Raft drops pending reads when the leader changes.
test.each([
  ['reads at a follower outlive their leader, and see what was confirmed before they began', false],
  ['follower reads with endsWithLeader fail when the leader changes, and later reads succeed', true],
])('%s', async (_, endsWithLeader) => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const old = await leaderOf(cluster);
  const [reader, other] = cluster.members.filter((member) => member !== old);
  await cluster.run(old.node!.propose(bytes('a')));
  const reads = (): Promise<unknown[]> =>
    Promise.all(
      Array.from({ length: 5 }, () =>
        reader!.node!.linearize({ endsWithLeader }).catch(({ code }: ReplicationError) => code),
      ),
    );
  const early = reads();
  // The ReadIndex request is in flight.
  await cluster.clock.advance(cluster.linkMs / 2);
  cluster.cutOff.add(old.member.name);
  await leaderOf(cluster);
  await cluster.run(other!.node!.propose(bytes('b')));
  expect(await cluster.run(reads())).toEqual(Array(5).fill(undefined));
  expect(reader!.ledger.lines).toEqual(['a', 'b']);
  expect(await cluster.run(early)).toEqual(Array(5).fill(endsWithLeader ? 'leader-changed' : undefined));
  await cluster.close();
});

test.each([
  ['a proposal that got lost with its leader goes to the next one', false],
  [
    'a proposal that an earlier version lost fails soon after the next term starts, because it may still be applied',
    true,
  ],
])('%s', async (_, isEarlier) => {
  const cluster = new LedgerCluster(3, { electionMs: 1_000 });
  if (isEarlier) cluster.peerPort = asEarlierVersion;
  await cluster.start();
  const old = await leaderOf(cluster);
  const follower = cluster.members.find((member) => member !== old)!;
  const outcome = follower.node!.propose(bytes('lost')).catch(({ code }: ReplicationError) => code);
  // The proposal is in flight to the leader, which never replicates it.
  await cluster.clock.advance(0.5);
  cluster.cutOff.add(old.member.name);
  await leaderOf(cluster);
  const begun = cluster.clock.monotonic();
  expect(await cluster.run(outcome)).toBe(isEarlier ? 'timeout-leader-lost' : 1);
  expect(cluster.clock.monotonic() - begun).toBeLessThan(isEarlier ? 1_500 : 10);
  cluster.heal();
  await cluster.run(old.node!.linearize());
  expect(old.ledger.lines).toEqual(isEarlier ? [] : ['lost']);
  await cluster.close();
});

test("writes during a leader's crash and immediate restart go to the next leader", async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const old = await leaderOf(cluster);
  const follower = cluster.members.find((member) => member !== old)!;
  await cluster.kill(old);
  const writes: Promise<number>[] = [];
  const write = (): void => {
    const number = writes.push(follower.node!.propose(bytes(`${writes.length}`)));
    writes[number - 1]!.catch(() => undefined);
  };
  write();
  await cluster.run(cluster.startMember(old));
  // The follower still considers the restarted member its leader, and has not reconnected yet.
  for (let at = 0; at < 20; at += 1) {
    write();
    await cluster.clock.advance(20);
  }
  await cluster.run(Promise.all(writes));
  expect(follower.ledger.lines.toSorted()).toEqual(writes.map((_, at) => `${at}`).toSorted());
  await cluster.close();
});

test('during repeated leadership transfers under load, no write fails, is duplicated or waits long', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  await leaderOf(cluster);
  const written: string[] = [];
  let maxLatency = 0;
  let isOver = false;
  const writers = Array.from({ length: 32 }, async (_, writer) => {
    const { node } = cluster.members[writer % 3]!;
    for (let number = 0; !isOver; number += 1) {
      const began = cluster.clock.monotonic();
      await node!.propose(bytes(`${writer}-${number}`));
      maxLatency = Math.max(maxLatency, cluster.clock.monotonic() - began);
      written.push(`${writer}-${number}`);
    }
  });
  for (let round = 0; round < 6; round += 1) {
    await cluster.clock.advance(50 + cluster.random.below(10));
    const leader = await leaderOf(cluster);
    const heir = cluster.members[(cluster.members.indexOf(leader) + 1) % 3]!;
    await cluster.run(leader.node!.transferLeadership(heir.member.id));
  }
  isOver = true;
  await cluster.run(Promise.all(writers));
  expect(written.length).toBeGreaterThan(500);
  await cluster.run(Promise.all(cluster.members.map(({ node }) => node!.linearize())));
  for (const { ledger } of cluster.members) expect(ledger.lines.toSorted()).toEqual(written.toSorted());
  // With 1 ms links, the vote takes 3 ms, committing the first entry 3 more, and a write 4 to 8 with group commit.
  expect(maxLatency).toBeLessThan(16);
  await cluster.close();
});

// If no leader had the proposal, etcd returns Go's context error, from which clients infer that nothing was written.
test('a timeout reports whether a leader had the proposal', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const old = await leaderOf(cluster);
  const { node } = cluster.members.find((member) => member !== old)!;
  for (const member of cluster.members) if (member.node !== node) cluster.cutOff.add(member.member.name);
  const codeOf = (call: Promise<unknown>): Promise<string> =>
    call.then(
      () => 'done',
      (error: ReplicationError) => error.code,
    );
  const soon = (): { deadline: number } => ({ deadline: cluster.clock.monotonic() + 100 });
  const taken = codeOf(node!.propose(bytes('taken')));
  await cluster.until(() => node!.status.leader === undefined);
  expect(await cluster.run(codeOf(node!.propose(bytes('a'), soon())))).toBe('timeout-not-proposed');
  expect(await cluster.run(codeOf(node!.removeMember(old.member.id, soon())))).toBe('timeout-not-proposed');
  expect(await cluster.run(codeOf(node!.linearize(soon())))).toBe('timeout-not-proposed');
  const patient = [node!.propose(bytes('b')), node!.linearize()].map(codeOf);
  expect(await cluster.run(taken)).toMatch(/^timeout(-connection-lost)?$/);
  expect(await cluster.run(Promise.all(patient))).toEqual(['timeout-not-proposed', 'timeout']);
  await cluster.close();
});

test('a proposal waits for a leader instead of failing', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  await cluster.kill(await leaderOf(cluster));
  const [one, other] = cluster.members.filter(({ node }) => node !== undefined);
  // Long enough for the survivors to notice.
  await cluster.until(() => one!.node!.status.leader === undefined);
  await cluster.run(one!.node!.propose(bytes('patient')));
  await cluster.run(other!.node!.linearize());
  expect(other!.ledger.lines).toEqual(['patient']);
  await cluster.close();
});

test('a member that is behind the truncated log gets a snapshot, and survives a restart', async () => {
  const cluster = new LedgerCluster(3, { snapshotCount: 20, snapshotCatchUpEntries: 5 });
  await cluster.start();
  const leader = await leaderOf(cluster);
  const away = cluster.members.find((member) => member !== leader)!;
  await cluster.kill(away, true);
  const lines = Array.from({ length: 100 }, (_, at) => `line ${at}`);
  for (const line of lines) await cluster.run(leader.node!.propose(bytes(line)));
  expect((await leader.disk.list('snapshots')).length).toBe(1);
  await cluster.run(cluster.startMember(away));
  await cluster.run(away.node!.linearize());
  expect(away.ledger.lines).toEqual(lines);
  await cluster.kill(away, true);
  await cluster.run(cluster.startMember(away));
  await cluster.run(leader.node!.propose(bytes('more')));
  await cluster.run(away.node!.linearize());
  expect(away.ledger.lines).toEqual([...lines, 'more']);
  await cluster.close();
});

test('a member that receives several snapshots keeps only the last', async () => {
  const cluster = new LedgerCluster(3, { snapshotCount: 20, snapshotCatchUpEntries: 0 });
  await cluster.start();
  const leader = await leaderOf(cluster);
  const away = cluster.members.find((member) => member !== leader)!;
  for (let lines = 25; lines <= 75; lines += 25) {
    await cluster.kill(away);
    for (let at = 0; at < 25; at += 1) await cluster.run(leader.node!.propose(bytes('line')));
    await cluster.run(cluster.startMember(away));
    await cluster.until(() => away.ledger.lines.length === lines);
    expect(await away.disk.list('snapshots')).toHaveLength(1);
  }
  await cluster.close();
});

test('a member whose disk fails stops acknowledging and reports the cause, and the others continue', async () => {
  const full = { path: '' };
  const cluster = new LedgerCluster(3, {}, (name) => ({
    before: (step) => {
      if (step === 'append' && name === full.path)
        throw Object.assign(new Error('ENOSPC: no space'), { code: 'ENOSPC' });
    },
  }));
  await cluster.start();
  const leader = await leaderOf(cluster);
  full.path = leader.member.name;
  const notified: (bigint | undefined)[] = [];
  leader.node!.onLeaderChange((lead) => notified.push(lead));
  const rejected = await cluster.run(leader.node!.propose(bytes('lost')).catch((error: unknown) => error));
  expect(rejected).toMatchObject({ code: 'storage-failed', message: expect.stringContaining('no space') as string });
  expect(leader.node!.status.failure).toMatchObject({
    code: 'failed',
    file: expect.stringContaining('log/') as string,
  });
  expect(await leader.node!.failed).toBe(leader.node!.status.failure);
  // It no longer knows a leader, and its listeners must be notified.
  expect([leader.node!.status.leader, notified]).toEqual([undefined, [undefined]]);
  await cluster.until(() =>
    cluster.members.some(({ node, member }) => node !== leader.node && node!.status.leader === member.id),
  );
  const heir = cluster.members.find(({ node, member }) => node !== leader.node && node!.status.leader === member.id)!;
  await cluster.run(heir.node!.propose(bytes('kept')));
  expect(heir.ledger.lines).toContain('kept');
  await cluster.close();
});

test('a member that is restored from an older copy of its data fails with a remedy (etcd-io/etcd#13509)', async () => {
  const cluster = new LedgerCluster(3);
  await cluster.start();
  const leader = await leaderOf(cluster);
  const other = cluster.members.find((member) => member !== leader)!;
  await cluster.kill(other);
  const copy = other.disk.crash();
  other.disk = other.disk.crash();
  await cluster.run(cluster.startMember(other));
  await cluster.run(other.node!.propose(bytes('confirmed')));
  await cluster.kill(other);
  other.disk = copy;
  await cluster.run(cluster.startMember(other));
  await cluster.until(() => other.node!.status.failure !== undefined);
  expect(other.node!.status.failure!.message).toContain('remove the member, and add it again with an empty directory');
  await cluster.run(leader.node!.propose(bytes('goes on')));
  await cluster.close();
});

test('leader listeners are notified of a disk failure even while there is no leader', async () => {
  const full = { path: '' };
  const cluster = new LedgerCluster(3, {}, (name) => ({
    before: (step) => {
      if (step === 'append' && name === full.path) throw new Error('ENOSPC: no space');
    },
  }));
  await cluster.start();
  const leader = await leaderOf(cluster);
  const follower = cluster.members.find((one) => one !== leader)!;
  const notified: unknown[] = [];
  follower.node!.onLeaderChange((lead) => notified.push([lead, follower.node!.status.failure !== undefined]));
  // Its next write is its vote for the next leader.
  full.path = follower.member.name;
  await cluster.kill(leader);
  await cluster.until(() => follower.node!.status.failure !== undefined);
  expect(notified.at(-1)).toEqual([undefined, true]);
  await cluster.close();
});

test('the uncommitted log is bounded while the disks of a quorum are stalled', async () => {
  const still = new Set<string>();
  let resume!: () => void;
  const later = new Promise<void>((resolve) => (resume = resolve));
  const cluster = new LedgerCluster(3, { maxPendingBytes: 7_500 }, (name) => ({
    before: (step) => (step === 'append' && still.has(name) ? later : undefined),
  }));
  await cluster.start();
  const leader = await leaderOf(cluster);
  for (const member of cluster.members) if (member !== leader) still.add(member.member.name);
  const line = Buffer.alloc(1_000, 'x');
  // Each round lasts until its callers have given up.
  for (let round = 0; round < 5; round += 1) {
    const calls = Array.from({ length: 4 }, () => leader.node!.propose(line));
    const outcomes = await cluster.run(Promise.allSettled(calls));
    expect(outcomes.map(({ status }) => status)).toEqual(Array.from(calls, () => 'rejected'));
  }
  expect(leader.node!.status.leader).toBe(leader.member.id);
  still.clear();
  resume();
  await cluster.run(leader.node!.propose(bytes('last')));
  expect(leader.ledger.lines.length).toBeLessThanOrEqual(6);
  expect(leader.ledger.lines.at(-1)).toBe('last');
  await cluster.close();
});

// CurvineIO/curvine#1551: the first start works, all later ones fail.
test('a member recovers from a power failure at any step of installing a snapshot', async () => {
  let isWhole = false;
  let diesAt = 0;
  while (!isWhole) {
    diesAt += 1;
    let steps = -Infinity;
    const cluster = new LedgerCluster(3, { snapshotCount: 10, snapshotCatchUpEntries: 2 }, (name) => ({
      before: (step) => {
        if (name !== 'm3' || step === 'read' || step === 'size' || step === 'list') return;
        if (++steps >= diesAt) throw Object.assign(new Error('no power'), { code: 'EIO' });
      },
    }));
    await cluster.start();
    const [first, , away] = cluster.members;
    await cluster.kill(away!, true);
    const lines = Array.from({ length: 15 }, (_, at) => `line ${at}`);
    for (const line of lines) await cluster.run(first!.node!.propose(bytes(line)));
    await cluster.run(cluster.startMember(away!));
    steps = 0;
    await cluster.until(() => away!.ledger.lines.length === lines.length || away!.node!.status.failure !== undefined);
    isWhole = away!.node!.status.failure === undefined;
    steps = -Infinity;
    for (let restart = 0; restart < 2; restart += 1) {
      await cluster.kill(away!, true);
      await cluster.run(cluster.startMember(away!));
      await cluster.run(away!.node!.linearize());
      expect(away!.ledger.lines).toEqual(lines);
    }
    await cluster.close();
  }
  expect(diesAt).toBeGreaterThan(5);
});

async function leaderOf(cluster: LedgerCluster) {
  const isLed = (): boolean => {
    const running = cluster.members.filter(
      ({ node, member }) => node !== undefined && !cluster.cutOff.has(member.name),
    );
    const [leader] = new Set(running.map(({ node }) => node!.status.leader));
    return (
      running.every(({ node }) => node!.status.leader === leader) && running.some(({ member }) => member.id === leader)
    );
  };
  await cluster.until(isLed);
  const seen = cluster.members.find(({ node, member }) => node !== undefined && !cluster.cutOff.has(member.name));
  return cluster.members.find(({ member }) => member.id === seen!.node!.status.leader)!;
}
