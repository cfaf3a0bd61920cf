import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { runSnapshot } from '../../src/cli/run-snapshot.js';
import { Command } from './command.js';
import { flagsOf, memberHome, stop } from './member-home.js';

const names = ['notes.txt', '.lock-backup', 'access.log', 'unfinished-report', 'backup.db.part', 'lost+found/#12'];
const dataFolders = ['', 'log', 'snapshots', 'engine', 'restore.new', 'restore.new/snapshots'];

/** Puts foreign files in every folder that a command writes to, runs each procedure, and returns those that it harmed. */
export async function runProcedures(engine: string, hasWalDir: boolean): Promise<string[]> {
  const { root, backup, foldersOf, restore, startWithBackup, valueIn } = await memberHome(engine);
  const [started, restored] = [foldersOf('started', hasWalDir), foldersOf('restored', hasWalDir)];
  const folders = [started, restored].flatMap(({ dataDir, walDir }) => [
    ...dataFolders.map((name) => join(dataDir, name)),
    ...(walDir === undefined ? [] : [walDir, join(walDir, 'log')]),
  ]);
  const paths = [root, ...folders].flatMap((folder) => names.map((name) => join(folder, name)));
  for (const path of paths) {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, path);
  }

  await stop(await startWithBackup(started, '--snapshot-count=2'));
  expect(await valueIn(started, '--force-new-cluster')).toBe('current');
  expect(await restore(started, '--replace', '--initial-cluster=other=http://127.0.0.1:1').exitCode).toBe(1);
  for (const [target, ...flags] of [[restored], [started, '--replace']] as const) {
    const input = join(target.dataDir, 'snapshots/tuesday.db');
    await copyFile(backup, input);
    const command = new Command(runSnapshot, 'snapshot', 'restore', input, ...flagsOf(target), ...flags);
    expect([await command.exitCode, command.lines]).toEqual([0, []]);
    expect(await valueIn(target)).toBe('saved');
    expect((await readFile(input)).equals(await readFile(backup))).toBe(true);
  }
  const contents = await Promise.all(paths.map((path) => readFile(path, 'utf8').catch(() => undefined)));
  return paths.filter((path, at) => contents[at] !== path);
}
