import { expect, onTestFinished, test } from 'vitest';
import { LedgerCluster } from './ledger-cluster.js';
import type { LedgerMember } from './ledger-cluster.js';

async function setUp(count: number, onSnapshotWrite?: () => Promise<void>) {
  const before = (step: string, path: string) =>
    step === 'append' && path.startsWith('snapshots/') ? onSnapshotWrite?.() : undefined;
  const cluster = new LedgerCluster(count, { extraSnapshots: true }, () => ({ before }));
  onTestFinished(() => cluster.close());
  await cluster.start();
  await cluster.until(() => cluster.leader() !== undefined);
  const write = (line: string) => cluster.run(cluster.leader()!.node!.propose(Buffer.from(line)));
  const stop = async ({ node, server }: LedgerMember) => cluster.run(node!.close().then(() => server!.close()));
  const first = cluster.members[0]!;
  const files = async () => (await first.disk.list('snapshots')).filter((name) => name.endsWith('.snapshot'));
  await write('one');
  return { cluster, first, write, stop, files };
}

test('a clean stop writes a snapshot, and a crash does not', async () => {
  const { cluster, first, stop, files } = await setUp(1);
  await cluster.kill(first);
  expect(await files()).toEqual([]);
  await cluster.run((await cluster.run(cluster.startMember(first))).linearize());
  await stop(first);
  expect(await files()).toHaveLength(1);
  await cluster.run(cluster.startMember(first));
  expect(first.ledger.lines).toEqual(['one']);
});

test.for([
  ['fails', () => Promise.reject(new Error('the disk is full')), 0],
  ['hangs', () => new Promise<void>(() => undefined), 2],
] as const)('a stop succeeds if its snapshot %s', async ([, onWrite, seconds]) => {
  const { cluster, first, stop, files } = await setUp(1, onWrite);
  const begun = cluster.clock.monotonic();
  await stop(first);
  expect([Math.round((cluster.clock.monotonic() - begun) / 1_000), await files()]).toEqual([seconds, []]);
});

test('only a small state with newer entries is written every minute, also after a restart', async () => {
  let writes = 0;
  const { cluster, first, write, files } = await setUp(1, async () => void (writes += 1));
  const isWritten = async (): Promise<boolean> => {
    const before = writes;
    await cluster.clock.advance(61_000);
    return writes > before;
  };
  expect([await isWritten(), await isWritten()]).toEqual([true, false]);
  for (let line = 0; line < 5; line++) await write('x'.repeat(1_000_000));
  expect(await isWritten()).toBe(true);
  await write('more');
  expect(await isWritten()).toBe(false);
  await cluster.kill(first);
  await cluster.run(cluster.startMember(first));
  expect([await isWritten(), (await files()).length]).toEqual([false, 1]);
});

test('after a restart of all members, the one that stopped first catches up from the log', async () => {
  const { cluster, write, stop } = await setUp(3);
  const behind = cluster.members.find((member) => member !== cluster.leader())!;
  await stop(behind);
  await write('two');
  await write('three');
  for (const member of cluster.members) if (member !== behind) await stop(member);
  const before = await behind.disk.list('snapshots');
  await cluster.start();
  await cluster.until(() => behind.ledger.lines.length === 3);
  expect([before.length, await behind.disk.list('snapshots')]).toEqual([1, before]);
});
