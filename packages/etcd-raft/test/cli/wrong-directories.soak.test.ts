import { createHash } from 'node:crypto';
import { cp, readdir, readFile, rm, stat, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { needEngine } from '../../../etcd-server/test/engines.js';
import { runSnapshot } from '../../src/cli/run-snapshot.js';
import { Command, endpointOf } from './command.js';
import { runProcedures } from './foreign-files.js';
import { memberHome, stop } from './member-home.js';

/** The hash of each file below a folder. */
async function filesIn(folder: string): Promise<Record<string, string>> {
  const files: Record<string, string> = {};
  for (const name of await readdir(folder, { recursive: true })) {
    const path = join(folder, name);
    if (!(await stat(path, { bigint: true })).isFile()) continue;
    files[name] = createHash('sha1')
      .update(await readFile(path))
      .digest('hex');
  }
  return files;
}

async function expectRefusal(command: Command, cause: string): Promise<void> {
  const outcome = await Promise.race([command.exitCode, endpointOf(command)]);
  await stop(command);
  expect([outcome, command.lines.at(-1)]).toEqual([1, expect.stringContaining(cause)]);
}

test('no procedure harms a file of the operator on RocksDB with --wal-dir', async (context) => {
  needEngine('rocksdb', context);
  expect(await runProcedures('rocksdb', true)).toEqual([]);
});

test.for([
  ['memory', ['member.json', 'snapshots'], 'member.json is missing, but log/ holds'],
  ['memory', ['member.json', 'log'], 'member.json is missing, but snapshots/ holds'],
  ['rocksdb', ['member.json'], 'member.json is missing'],
  ['rocksdb', ['log'], 'there is no log/'],
  ['rocksdb', ['engine/CURRENT'], 'CURRENT is missing'],
] as const)('a member on %s without %j is refused, left as it is, and can be replaced', async (row, context) => {
  const [engine, lost, cause] = row;
  needEngine(engine, context);
  const { root, foldersOf, restore, start, startWithBackup, valueIn } = await memberHome(engine);
  const folders = foldersOf('one', false);
  await stop(await startWithBackup(folders, '--snapshot-count=2'));
  for (const name of lost) await rm(join(folders.dataDir, name), { recursive: true });
  const before = await filesIn(root);
  await expectRefusal(start(folders), cause);
  await expectRefusal(restore(folders), '--replace');
  expect(await filesIn(root)).toEqual(before);
  expect(await restore(folders, '--replace').exitCode).toBe(0);
  expect(await valueIn(folders)).toBe('saved');
});

test("a start and a restore refuse RocksDB's data without its member, but not an empty database", async (context) => {
  needEngine('rocksdb', context);
  const { foldersOf, restore, start, startWithBackup, valueIn } = await memberHome('rocksdb');
  const [whole, orphan, failed] = [foldersOf('a', false), foldersOf('b', false), foldersOf('c', false)];
  await stop(await startWithBackup(whole));
  await cp(join(whole.dataDir, 'engine'), join(orphan.dataDir, 'engine'), { recursive: true });
  await expectRefusal(start(orphan), 'member.json is missing');
  await expectRefusal(restore(orphan), 'member.json is missing');
  expect(await readdir(orphan.dataDir)).toEqual(['engine']);

  await expectRefusal(start(failed, '--initial-cluster-state=existing'), 'cannot fetch cluster info');
  expect(await restore(failed).exitCode).toBe(0);
  expect(await valueIn(failed)).toBe('saved');
});

test('a refused start on RocksDB does not keep a member from restarting in memory', async (context) => {
  needEngine('rocksdb', context);
  const { foldersOf, start, startWithBackup, valueIn } = await memberHome();
  const folders = foldersOf('one', false);
  const server = await startWithBackup(folders);
  await expectRefusal(start(folders, '--engine=rocksdb'), 'another process');
  await stop(server);
  expect(await valueIn(folders)).toBe('current');
});

test("an emptied WAL and another cluster's snapshot are refused and left as they are", async () => {
  const { root, foldersOf, start, startWithBackup } = await memberHome();
  const [one, other] = [foldersOf('one', false), foldersOf('other', false)];
  await stop(await startWithBackup(one));
  await stop(await startWithBackup(other, '--snapshot-count=2', '--initial-cluster-token=other'));
  await cp(join(other.dataDir, 'snapshots'), join(one.dataDir, 'snapshots'), { recursive: true });
  for (const name of await readdir(join(other.dataDir, 'log'))) await truncate(join(other.dataDir, 'log', name));
  const before = await filesIn(root);
  await expectRefusal(start(one), 'belongs to another cluster');
  await expectRefusal(start(other), 'there is no log');
  expect(await filesIn(root)).toEqual(before);
});

test('the directories from before and after a restore do not combine', async () => {
  const { root, foldersOf, restore, start, startWithBackup } = await memberHome();
  const [old, restored] = [foldersOf('old', true), foldersOf('restored', true)];
  await stop(await startWithBackup(old, '--snapshot-count=2'));
  expect(await restore(restored).exitCode).toBe(0);
  const before = await filesIn(root);
  await expectRefusal(start({ ...restored, walDir: old.walDir }), 'another data directory');
  await expectRefusal(start({ ...old, walDir: restored.walDir }), 'another restore');
  expect(await filesIn(root)).toEqual(before);
});

test('--replace refuses the WAL of another data directory', async () => {
  const { root, foldersOf, restore, startWithBackup } = await memberHome();
  const real = foldersOf('real', true);
  await stop(await startWithBackup(real));
  const [other, withOwnLog] = [foldersOf('other', true), foldersOf('own-log', false)];
  expect(await restore(other, '--initial-cluster-token=other').exitCode).toBe(0);
  expect(await restore(withOwnLog).exitCode).toBe(0);
  const before = await filesIn(root);
  for (const { dataDir } of [foldersOf('mistyped', true), other, withOwnLog]) {
    await expectRefusal(restore({ ...real, dataDir }, '--replace'), 'does not match a member in');
  }
  for (const walDir of [real.dataDir, undefined]) {
    await expectRefusal(restore({ dataDir: real.walDir!, walDir }, '--replace'), 'is the WAL directory of a member');
  }
  expect(await filesIn(root)).toEqual(before);
});

test('--replace refuses a file in the place of a folder, and a save refuses a folder', async () => {
  const { root, backup, foldersOf, restore, startWithBackup } = await memberHome();
  const server = await startWithBackup(foldersOf('one', false));
  const save = new Command(runSnapshot, 'snapshot', 'save', root, '--endpoints', await endpointOf(server));
  await expectRefusal(save, 'is not a regular file');
  await stop(server);
  const folders = foldersOf('other', false);
  await cp(backup, join(folders.dataDir, 'log'));
  await expectRefusal(restore(folders, '--replace'), 'is not a directory');
  expect(await readdir(folders.dataDir)).toEqual(['log']);
});
