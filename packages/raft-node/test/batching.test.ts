import { afterEach, expect, test } from 'vitest';
import { holdMs } from '../src/write/batching/consent.js';
import type { RaftNodeOptions } from '../src/model/node-options.js';
import { LedgerCluster } from './ledger-cluster.js';
import type { LedgerMember } from './ledger-cluster.js';

const linkMs = 0.25;
let cluster: LedgerCluster;
afterEach(() => cluster.close());

/** Members that are close together. `all` begins with the leader. */
async function started(count: number, options: Partial<RaftNodeOptions> = { batchAppends: true }) {
  const logWrites = new Map<string, number>();
  const diskMs = new Map<string, number>();
  cluster = new LedgerCluster(count, options, (name) => ({
    before: (step, path) => {
      if (step !== 'append' || !path.startsWith('log/')) return undefined;
      logWrites.set(name, (logWrites.get(name) ?? 0) + 1);
      return diskMs.has(name) ? cluster.clock.sleep(diskMs.get(name)!) : undefined;
    },
  }));
  cluster.linkMs = linkMs;
  await cluster.start();
  await cluster.until(() => cluster.leader() !== undefined);
  await cluster.clock.advance(500);
  const leader = cluster.leader()!;
  const followers = cluster.members.filter((member) => member !== leader);
  let written = 0;
  /** One write after the other, through these members in turn. Gives how long each took. */
  const write = async (writes: number, through: readonly LedgerMember[], pauseMs = 0): Promise<number[]> => {
    const took: number[] = [];
    for (let at = 0; at < writes; at += 1) {
      if (pauseMs > 0) await cluster.clock.advance(pauseMs);
      const began = cluster.clock.monotonic();
      await cluster.run(through[at % through.length]!.node!.propose(Buffer.from(`line ${(written += 1)}`)));
      took.push(cluster.clock.monotonic() - began);
    }
    return took;
  };
  /** How often the followers together write their logs for each of 300 writes, once a burst has begun. */
  const followersWrite = async (through: readonly LedgerMember[], pauseMs = 0): Promise<number> => {
    await write(50, through, pauseMs);
    logWrites.clear();
    await write(300, through, pauseMs);
    return followers.reduce((sum, { member }) => sum + (logWrites.get(member.name) ?? 0), 0) / 300;
  };
  const lacking = ({ ledger }: LedgerMember): number => written - ledger.lines.length;
  return { leader, followers, all: [leader, ...followers], diskMs, write, followersWrite, lacking };
}

test.each([
  [3, 1],
  [4, 2],
  [5, 2],
])('in a burst on %i members %i followers write for each entry, and hardly any more', async (count, needed) => {
  const { leader, all, followersWrite } = await started(count);
  for (const through of [[leader], all]) expect(await followersWrite(through)).toBeCloseTo(needed, 0);
});

test('all followers write every entry by default, and where writes come now and then', async () => {
  const usual = await started(3, {});
  expect(await usual.followersWrite([usual.leader])).toBeCloseTo(2, 1);
  await cluster.close();
  const { leader, followersWrite } = await started(3);
  expect(await followersWrite([leader], holdMs + 1)).toBeCloseTo(2, 1);
});

test('no write takes longer for it, through whichever member it comes', async () => {
  const { leader, followers, all, write } = await started(3);
  await write(50, all);
  expect(Math.max(...(await write(200, [leader])))).toBe(2 * linkMs);
  expect(Math.max(...(await write(200, followers)))).toBe(4 * linkMs);
  expect(Math.max(...(await write(200, all)))).toBe(4 * linkMs);
});

test('when a burst ends everybody has all of it a moment later', async () => {
  const { leader, followers, write, lacking } = await started(3);
  await write(100, [leader]);
  await cluster.clock.advance(2 * linkMs);
  expect(followers.map(lacking)).not.toContain(0);
  await cluster.clock.advance(holdMs);
  expect(followers.map(lacking)).toEqual([0, 0]);
});

test.each(['is cut off', 'gets a slow disk'])('a follower that %s holds up one write, by a moment', async (fault) => {
  const { leader, followers, diskMs, write } = await started(3);
  await write(100, [leader]);
  const { name } = followers[0]!.member;
  if (fault === 'is cut off') cluster.cutOff.add(name);
  else diskMs.set(name, 5);
  const slow = (await write(500, [leader])).filter((ms) => ms > 2 * linkMs);
  expect(slow).toHaveLength(1);
  expect(slow[0]).toBeLessThanOrEqual(holdMs + 2 * linkMs);
});

test('who attends a follower sees all that was answered, and the follower is kept up to date for a second', async () => {
  const { leader, followers, write, lacking } = await started(3);
  const follower = followers[0]!;
  await write(100, [leader]);
  const began = cluster.clock.monotonic();
  await cluster.run(follower.node!.attend()!);
  expect([lacking(follower), cluster.clock.monotonic() - began]).toEqual([0, 2 * linkMs]);
  const behind = async (): Promise<number> => {
    await write(100, [leader]);
    await cluster.clock.advance(linkMs);
    return lacking(follower);
  };
  expect(await behind()).toBe(0);
  expect(follower.node!.attend()).toBeUndefined();
  await cluster.clock.advance(1_000);
  expect(await behind()).toBeGreaterThan(0);
});

test('so does who attends one whose consent has reached the leader late', async () => {
  const { leader, followers, write } = await started(3);
  await write(100, [leader]);
  const last = leader.node!.propose(Buffer.from('last'));
  await cluster.clock.advance(linkMs / 2);
  cluster.cutOff.add(leader.member.name);
  await cluster.clock.advance(50);
  cluster.heal();
  await cluster.run(last);
  const seen = followers.map(async (follower) => {
    await follower.node!.attend();
    return follower.ledger.lines.length;
  });
  expect(await cluster.run(Promise.all(seen))).toEqual([101, 101]);
});

test('who attends a follower that has lost its leader waits for some milliseconds', async () => {
  const { leader, followers, write } = await started(3);
  await write(100, [leader]);
  cluster.cutOff.add(leader.member.name);
  await cluster.run(followers[0]!.node!.attend()!, 30);
});

test('a read through a follower waits for no batch', async () => {
  const { leader, followers, write, lacking } = await started(3);
  await write(100, [leader]);
  await cluster.run(followers[0]!.node!.linearize(), 2 * linkMs);
  expect(lacking(followers[0]!)).toBe(0);
});

test('a member that is removed in a burst hears of it, and a leader hands over in one', async () => {
  const { leader, followers, write } = await started(5);
  const [removed, heir] = followers;
  await write(100, [leader]);
  await cluster.run(leader.node!.removeMember(removed!.member.id));
  await cluster.until(() => removed!.node!.members.length === 4, 2 * linkMs);
  await write(100, [leader]);
  await cluster.run(leader.node!.transferLeadership(heir!.member.id), holdMs + 10 * linkMs);
});
