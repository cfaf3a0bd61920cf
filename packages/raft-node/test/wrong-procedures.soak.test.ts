import { MemoryDisk } from '@tikv-client/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { readIdentity, writeIdentity } from '../src/directory/identity-file.js';
import { planBootstrap } from '../src/startup/initial-cluster.js';
import { LedgerCluster } from './ledger-cluster.js';
import type { LedgerMember } from './ledger-cluster.js';
import { Ledger } from './ledger.js';

/** Starts three members that have the line `today`. */
async function setUp() {
  const cluster = new LedgerCluster(3);
  onTestFinished(() => cluster.close());
  await cluster.start();
  const [one, two, three] = cluster.members as [LedgerMember, LedgerMember, LedgerMember];
  const write = (through: LedgerMember, line: string) => cluster.run(through.node!.propose(Buffer.from(line)));
  await write(one, 'today');
  await cluster.clock.advance(1_000);
  const { clusterId } = one.node!.status;
  const members = cluster.members.map(({ member }) => member);
  const wipe = async (target: LedgerMember): Promise<void> => {
    await cluster.kill(target);
    target.disk = new MemoryDisk();
  };
  const join = (target: LedgerMember, memberId: bigint) =>
    cluster.run(
      cluster.startMember(target, () => ({ kind: 'join', identity: { clusterId, memberId, introducedBy: members } })),
    );
  /** Restores a backup of one line under the cluster's old IDs, and starts the members. */
  const restore = async (targets: readonly LedgerMember[], line: string, term = 1_000n): Promise<void> => {
    for (const target of targets) await wipe(target);
    for (const target of targets) {
      const { chunks } = Object.assign(new Ledger(), { lines: [line] }).snapshot();
      const identity = { clusterId, memberId: target.member.id, introducedBy: members };
      await cluster.run(cluster.startMember(target, () => ({ kind: 'restore', identity, members, chunks, term })));
    }
    await cluster.clock.advance(5_000);
  };
  const add = async (): Promise<LedgerMember> => {
    const added = cluster.prepareMember('m4');
    const { member } = await cluster.run(one.node!.addMember({ peerUrls: added.member.peerUrls, isLearner: false }));
    await cluster.clock.advance(500);
    await cluster.run((await join(added, member.id)).publish([]));
    return added;
  };
  /** The lines of each member after a linearizable read. */
  const read = () =>
    cluster.run(
      Promise.all(
        cluster.members.map(({ node, ledger }) =>
          node!.linearize().then(
            () => ledger.lines.join(),
            () => 'unavailable',
          ),
        ),
      ),
    );
  return { cluster, one, two, three, write, wipe, join, restore, add, read };
}

test.for([1n, 1_000n])('a member that is restored alone at term %s does not disturb the others', async (term) => {
  const { cluster, one, three, write, restore, read } = await setUp();
  await restore([three], 'yesterday', term);
  await write(one, 'later');
  expect(await read()).toEqual(['today,later', 'today,later', 'unavailable']);
  expect(one.node!.status.term).toBeLessThan(10n);
  expect(cluster.log.join('\n')).toMatch(/m3: a peer rejected this member.*history mismatch.*Restore the same file/);
});

test('a member that missed the restore keeps its data and stays out, also after a restart', async () => {
  const { cluster, one, two, three, restore, read } = await setUp();
  await restore([one, two], 'yesterday');
  await cluster.kill(three);
  await cluster.run(cluster.startMember(three));
  expect(await read()).toEqual(['yesterday', 'yesterday', 'unavailable']);
  expect([three.ledger.lines, three.node!.status.term < 10n]).toEqual([['today'], true]);
});

test.for([
  ['another backup', 'monday', 1_000n],
  ['another term', 'tuesday', 2_000n],
] as const)('a member that is restored with %s stays out', async ([, line, term]) => {
  const { cluster, one, two, three, restore, read } = await setUp();
  await cluster.kill(three);
  await restore([one, two], 'tuesday');
  await restore([three], line, term);
  expect(await read()).toEqual(['tuesday', 'tuesday', 'unavailable']);
  expect(cluster.log.join('\n')).toContain('history mismatch');
});

test('members that are restored one by one from the same backup form a cluster', async () => {
  const { cluster, one, write, restore, read } = await setUp();
  for (const member of cluster.members) await restore([member], 'saved');
  await write(one, 'later');
  expect(await read()).toEqual(Array(3).fill('saved,later'));
});

test('a member that is added to a restored cluster adopts its origin, also if an earlier release added it', async () => {
  const { cluster, one, restore, add, read } = await setUp();
  await restore(cluster.members, 'saved');
  const added = await add();
  const { origin, ...withoutOrigin } = await readIdentity(added.disk);
  expect(origin?.digest).toBe((await readIdentity(one.disk)).origin!.digest);

  await cluster.kill(added);
  await writeIdentity(added.disk, withoutOrigin);
  await cluster.run(cluster.startMember(added));
  expect(await read()).toEqual(Array(4).fill('saved'));
  expect((await readIdentity(added.disk)).origin).toEqual(origin);
  expect(cluster.log.join('\n')).not.toContain('mismatch');
});

test('a founder of a restored cluster can join with an empty directory', async () => {
  const { one, two, three, wipe, join, restore, read } = await setUp();
  await wipe(three);
  await restore([one, two], 'saved');
  await join(three, three.member.id);
  expect(await read()).toEqual(Array(3).fill('saved'));
});

test('an added member does not adopt the origin of a member that is restored alone', async () => {
  const { three, restore, add, read } = await setUp();
  const added = await add();
  await restore([three], 'yesterday');
  expect(await read()).toEqual(['today', 'today', 'unavailable', 'today']);
  expect((await readIdentity(added.disk)).origin).toBeUndefined();
});

test('members on swapped directories lose nothing, and serve once they are swapped back', async () => {
  const { cluster, two, three, read } = await setUp();
  for (let swaps = 0; swaps < 2; swaps += 1) {
    for (const member of [two, three]) await cluster.kill(member);
    [two.disk, three.disk] = [three.disk, two.disk];
    for (const member of [two, three]) await cluster.run(cluster.startMember(member));
    await cluster.clock.advance(5_000);
  }
  expect(cluster.log.join('\n')).toContain('member ID mismatch');
  expect(await read()).toEqual(Array(3).fill('today'));
});

test.for(['new', 'existing'] as const)('an emptied member does not start with the state %s', async (state) => {
  const { cluster, three, wipe } = await setUp();
  await cluster.run(three.node!.publish(['http://m3:2379']));
  await cluster.clock.advance(500);
  await wipe(three);
  const initial = { name: 'm3', members: cluster.members.map(({ member }) => member), state, token: 'test' };
  const starting = cluster.startMember(three, () => planBootstrap(initial, cluster.reach('m3')));
  await expect(cluster.run(starting)).rejects.toThrow('has already been bootstrapped');
  expect(await three.disk.list('')).toEqual([]);
});
