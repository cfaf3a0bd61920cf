import { createSystemDisk } from '@tikv-client/runtime';
import type { Disk } from '@tikv-client/runtime';
import { once } from 'node:events';
import { cp, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { needEngine } from '../../../etcd-server/test/engines.js';
import { replaceMember } from '../../src/cli/replace-member.js';
import type { MemberFolders } from '../../src/cli/replace-member.js';
import { runSnapshot } from '../../src/cli/run-snapshot.js';
import { Command, endpointOf } from './command.js';
import { memberHome, stop } from './member-home.js';

test.for([
  ['memory', false],
  ['rocksdb', true],
] as const)('--replace restores over a member and keeps its data (%s, --wal-dir: %s)', async (row, context) => {
  needEngine(row[0], context);
  const { foldersOf, restore, startWithBackup, valueIn } = await memberHome(row[0]);
  const folders = foldersOf('one', row[1]);
  await stop(await startWithBackup(folders));
  const command = restore(folders, '--replace');
  expect([await command.exitCode, command.lines]).toEqual([0, []]);
  expect(command.out).toContain('cluster of its own');
  expect(await valueIn(folders)).toBe('saved');

  const [dataDir = '', log] = Array.from(command.out.matchAll(/^Kept the old data in (.*)/gm), ([, path]) => path!);
  expect(dataDir).toMatch(/one[/\\]data\.\d+$/);
  if (log !== undefined) await cp(log, join(dataDir, 'log'), { recursive: true });
  expect(await valueIn({ dataDir, walDir: undefined })).toBe('current');
});

test('save --check does not overwrite the backup that it was meant to check', async () => {
  const { backup, foldersOf, startWithBackup } = await memberHome();
  const server = await startWithBackup(foldersOf('one', false));
  const before = await readFile(backup);
  const command = new Command(
    runSnapshot,
    'snapshot',
    'save',
    backup,
    '--check',
    '--endpoints',
    await endpointOf(server),
  );
  const exitCode = await command.exitCode;
  await stop(server);
  expect([exitCode, before.equals(await readFile(backup))]).toEqual([2, true]);
});

test('--replace rejects both directories of a running member', async () => {
  const { root, foldersOf, restore, startWithBackup, valueIn } = await memberHome();
  const folders = foldersOf('one', true);
  const server = await startWithBackup(folders);
  for (const [target, what] of [
    [folders, 'data'],
    [{ ...folders, dataDir: join(root, 'other') }, 'WAL'],
  ] as const) {
    const command = restore(target, '--replace');
    expect(await command.exitCode).toBe(1);
    expect(command.lines).toEqual([`Error: another process uses the ${what} directory: stop the member first`]);
  }
  await stop(server);
  expect(await valueIn(folders)).toBe('current');
});

test('--replace leaves the member as it was if the new one cannot be written', async () => {
  const { foldersOf, restore, startWithBackup, valueIn } = await memberHome();
  const folders = foldersOf('one', false);
  await stop(await startWithBackup(folders));
  const before = await readdir(folders.dataDir);
  expect(await restore(folders, '--replace', '--initial-cluster=other=http://127.0.0.1:1').exitCode).toBe(1);
  expect(await readdir(folders.dataDir)).toEqual(before);
  expect(await valueIn(folders)).toBe('current');
});

test('no member starts in an empty directory in which --replace has failed', async () => {
  const { foldersOf, restore, startWithBackup, valueIn } = await memberHome();
  await stop(await startWithBackup(foldersOf('one', false)));
  const folders = foldersOf('empty', false);
  await mkdir(folders.dataDir, { recursive: true });
  const replacing = replaceMember(folders, () => Promise.reject(new Error('full')), {
    openDisk: createSystemDisk,
    stamp: '1',
  });
  await expect(replacing).rejects.toThrow('full');
  expect(await valueIn(folders)).toBe('no start');
  expect(await restore(folders, '--replace').exitCode).toBe(0);
  expect(await valueIn(folders)).toBe('saved');
});

test.for([
  ['one', ['--replace'], 'current'],
  ['one', ['--check'], 'current'],
  ['empty', [], 'no start'],
] as const)('a signal ends a restore into %s with %j', async ([name, flags, value]) => {
  const { foldersOf, restore, startWithBackup, valueIn } = await memberHome();
  await stop(await startWithBackup(foldersOf('one', false)));
  const command = restore(foldersOf(name, false), ...flags);
  command.stop();
  expect([await command.exitCode, command.lines]).toEqual([1, ['Error: interrupted; run the command again']]);
  expect(await valueIn(foldersOf(name, false))).toBe(value);
});

test('a signal that arrives once the new member is written keeps the old one in place', async () => {
  const { foldersOf, restore, startWithBackup, valueIn } = await memberHome();
  const folders = foldersOf('one', false);
  await stop(await startWithBackup(folders));
  const stopping = new AbortController();
  const write = async (incoming: MemberFolders) => {
    await restore(incoming).exitCode;
    stopping.abort(new Error('interrupted'));
  };
  const deps = { openDisk: createSystemDisk, stamp: '1', signal: stopping.signal };
  await expect(replaceMember(folders, write, deps)).rejects.toThrow('interrupted');
  expect(await valueIn(folders)).toBe('current');
});

test('a signal ends a save that waits for its server, and keeps the earlier backup', async () => {
  const { root, backup } = await memberHome();
  await writeFile(backup, 'earlier');
  await using silent = createServer().listen(0, '127.0.0.1');
  await once(silent, 'listening');
  const endpoint = `127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const command = new Command(runSnapshot, 'snapshot', 'save', backup, '--endpoints', endpoint);
  const [socket] = (await once(silent, 'connection')) as [Socket];
  command.stop();
  const exitCode = await command.exitCode;
  socket.destroy();
  expect([exitCode, command.lines]).toEqual([1, ['Error: interrupted; run the command again']]);
  expect([await readdir(root), await readFile(backup, 'utf8')]).toEqual([['backup.db'], 'earlier']);
});

test('--replace accepts missing directories, and rejects those of etcd', async () => {
  const { root, foldersOf, restore, startWithBackup } = await memberHome();
  await stop(await startWithBackup(foldersOf('one', false)));
  const command = restore(foldersOf('empty', true), '--replace');
  expect(await command.exitCode).toBe(0);
  expect(command.out).toMatch(/^There was no member to replace in .*\nWithout .*\nRestored/);
  for (const [name, path] of Object.entries({ a: 'data/member', b: 'wal/0.wal' })) {
    await mkdir(join(root, name, path), { recursive: true });
    const rejected = restore(foldersOf(name, true), '--replace');
    expect([await rejected.exitCode, rejected.lines]).toEqual([1, [expect.stringContaining('files of etcd')]]);
  }
});

test('old data that cannot move beside the data directory stays inside it', async () => {
  const { foldersOf } = await memberHome();
  const folders = foldersOf('one', false);
  await mkdir(folders.dataDir, { recursive: true });
  const write = ({ dataDir }: MemberFolders) => writeFile(join(dataDir, 'member.json'), dataDir);
  await write(folders);
  await writeFile(`${folders.dataDir}.7`, '');
  const kept = await replaceMember(folders, write, { openDisk: createSystemDisk, stamp: '7' });
  expect(kept).toEqual([join(folders.dataDir, 'replaced.7')]);
  expect(await readFile(join(kept[0]!, 'member.json'), 'utf8')).toBe(folders.dataDir);
});

/** Opens disks on which the first `count` renames succeed. After that nothing changes, as if the process had died. */
function dyingAfter(count: number): (path: string) => Disk {
  let left = count;
  return (path) => {
    const disk = createSystemDisk(path);
    const die = () => Promise.reject(new Error('killed'));
    return {
      ...disk,
      rename: (from, to) => (left-- > 0 ? disk.rename(from, to) : die()),
      remove: (name) => (left < 0 ? die() : disk.remove(name)),
    };
  };
}

test.for([
  ['memory', false],
  ['rocksdb', true],
] as const)(
  'after an interruption no member starts on partial data, and a second run succeeds (%s, --wal-dir: %s)',
  { timeout: 120_000 },
  async (row, context) => {
    needEngine(row[0], context);
    const { root, foldersOf, restore, startWithBackup, valueIn } = await memberHome(row[0]);
    await stop(await startWithBackup(foldersOf('original', row[1])));
    // With a foreign file in it, a folder cannot move as a whole.
    await writeFile(join(root, 'original', row[1] ? 'wal' : 'data', 'log/notes.txt'), '');
    const write = async (folders: MemberFolders) => expect(await restore(folders).exitCode).toBe(0);
    const seen: string[] = [];
    for (let count = 0; seen.at(-1) !== 'saved'; count += 1) {
      const home = join(root, `${count}`);
      await cp(join(root, 'original'), home, { recursive: true });
      const folders = foldersOf(`${count}`, row[1]);
      await replaceMember(folders, write, { openDisk: dyingAfter(count), stamp: '1' }).catch((error: Error) =>
        expect(error.message).toBe('killed'),
      );
      seen.push(await valueIn(folders));
      await replaceMember(folders, write, { openDisk: createSystemDisk, stamp: '1' });
      expect(await valueIn(folders)).toBe('saved');

      const old = { dataDir: join(home, 'data.1'), walDir: undefined };
      if (row[1]) await cp(join(home, 'wal/log.1'), join(old.dataDir, 'log'), { recursive: true });
      expect(await valueIn(old)).toBe('current');
    }
    expect(seen.join()).toMatch(/^current(,no start){4,},saved$/);
  },
);
