// @module-tag slow
import { openSnapshotFile } from '@tikv-client/etcd-server/internal/snapshot';
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { everyEngine, needEngine } from '../../../etcd-server/test/engines.js';
import { appendUncommittedEntry } from '../../../raft-node/test/uncommitted-entry.js';
import { runSnapshot } from '../../src/cli/run-snapshot.js';
import { Command, endpointOf } from './command.js';
import { flagsOf, memberHome, stop } from './member-home.js';

const fixtures = fileURLToPath(new URL('../stored/written-by-851244ba', import.meta.url));

async function save(...args: string[]) {
  const command = new Command(runSnapshot, 'snapshot', 'save', ...args);
  return { code: await command.exitCode, out: command.out, errors: command.lines.join('\n') };
}

async function expectRefusal(text: string, ...args: string[]): Promise<void> {
  expect(await save(...args)).toEqual({ code: 1, out: '', errors: expect.stringContaining(text) });
}

async function filesIn(folder: string): Promise<Record<string, string>> {
  const found = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = found.filter((one) => one.isFile()).map((one) => join(one.parentPath, one.name));
  return Object.fromEntries(await Promise.all(paths.map(async (path) => [path, await readFile(path, 'latin1')])));
}

/** All pairs of a snapshot, or only the history of its keys up to a revision. */
async function pairsIn(file: string, revision?: number): Promise<string[]> {
  const found = [];
  for await (const pairs of (await openSnapshotFile(file)).pairs()) {
    for (const { family, key, value } of pairs) {
      const isWanted = revision === undefined || (family === 'key' && Buffer.from(key).readBigInt64BE() <= revision);
      if (isWanted) found.push(Buffer.concat([key, value]).toString('hex'));
    }
  }
  return found;
}

/** Flips a bit of the text `near`, or else in the middle of the file. */
async function flip(path: string, near?: string): Promise<void> {
  const bytes = await readFile(path);
  bytes[near === undefined ? bytes.findLastIndex(Boolean) >> 1 : bytes.indexOf(near)]! ^= 1;
  await writeFile(path, bytes);
}

const harms: Record<string, (path: string) => Promise<void>> = {
  damaged: flip,
  emptied: (path) => writeFile(path, ''),
  removed: rm,
};

/** Copies a stored directory. `path` finds a file in it. */
async function stored(name: string) {
  const { root, backup } = await memberHome();
  const dataDir = join(root, 'data');
  await cp(join(fixtures, name), dataDir, { recursive: true });
  const paths = Object.keys(await filesIn(dataDir)).toSorted();
  const path = (part: string) => paths.find((one) => one.slice(dataDir.length).includes(part))!;
  return { root, backup, dataDir, path, args: [backup, `--data-dir=${dataDir}`] };
}

/** Saves a copy, and checks that the result is exact and that no other file has changed. Returns the outcome. */
async function rescue({ root, backup, args }: Awaited<ReturnType<typeof stored>>): Promise<string> {
  const before = await filesIn(root);
  const strict = await save(...args);
  if (strict.code !== 0) expect(await filesIn(root)).toEqual(before);
  const { code, out, errors } = strict.code === 0 ? strict : await save(...args, '--accept-data-loss');
  const { [backup]: _saved, ...after } = await filesIn(root);
  expect(after).toEqual(before);
  if (code !== 0) return 'refused';
  const [revision, keys] = /revision (\d+) with (\d+) keys/.exec(out)!.slice(1).map(Number);
  const { keysAt } = JSON.parse(await readFile(join(fixtures, 'contents.json'), 'utf8'));
  expect(keys).toBe(keysAt[revision!].kvs.length);
  expect(await pairsIn(backup, Infinity)).toEqual(await pairsIn(join(fixtures, 'backup.db'), revision));
  expect(errors.includes('may be lost')).toBe(strict.code !== 0);
  return `${revision}${strict.code === 0 ? '' : '!'}`;
}

// The snapshots hold revision 11, and the WALs revision 15. `!` marks a result that needs --accept-data-loss.
test.for([
  ['memory', 'member.json', '15 15 15'],
  ['memory', '.snapshot', '15 15 15'],
  ['memory', '0001.log', '15 11! 11!'],
  ['memory-no-fsync', '0001.log', '15 11! 11!'],
  // Nothing shows that the newest segment has existed.
  ['memory-no-fsync', '001b.log', '15! 11! 11'],
  ['rocksdb', '.snapshot', '15 15 15'],
  ['rocksdb', '0001.log', '15 15! 15!'],
  ['rocksdb', 'CURRENT', '15 15 15'],
  ['rocksdb', 'MANIFEST', '15 15 15'],
  ['rocksdb', 'OPTIONS-000012', '15 15 15'],
  ['rocksdb', '.sst', '15 15 15'],
  ['rocksdb', '0009.log', '15 15 15'],
] as const)(
  '%s with a damaged, emptied or removed %s gives the revisions %s',
  async ([name, file, expected], context) => {
    if (name === 'rocksdb') needEngine(name, context);
    const outcomes = [];
    for (const harm of Object.values(harms)) {
      const copy = await stored(name);
      await harm(copy.path(file));
      outcomes.push(await rescue(copy));
    }
    expect(outcomes.join(' ')).toBe(expected);
  },
);

test.for(everyEngine)('without a state and a WAL, nothing is saved of %s', async (engine, context) => {
  needEngine(engine, context);
  const copy = await stored(engine);
  await flip(copy.path(engine === 'memory' ? '.snapshot' : '.sst'));
  await rm(copy.path('0001.log'));
  expect(await rescue(copy)).toBe('refused');
});

test('a truncated WAL is not reported as harmless', async () => {
  const { path, args } = await stored('memory');
  const bytes = await readFile(path('0001.log'));
  await writeFile(path('0001.log'), bytes.subarray(0, bytes.findLastIndex(Boolean) - 3));
  expect(await save(...args)).toMatchObject({ code: 0, errors: expect.stringMatching(/if the file was truncated$/) });
});

test('a start names the command, which rescues a member with a WAL directory', { tags: 'quick' }, async (context) => {
  needEngine('rocksdb', context);
  const { backup, foldersOf, restore, start, startWithBackup, valueIn } = await memberHome('rocksdb');
  const folders = foldersOf('member', true);
  const server = await startWithBackup(folders);
  await expectRefusal('another process uses the data directory', backup, ...flagsOf(folders));
  const online = await save(backup, ...flagsOf(folders), `--endpoints=${await endpointOf(server)}`);
  expect(online).toMatchObject({ code: 0, errors: expect.stringContaining('--data-dir is ignored') });
  await stop(server);
  const [expected, { term }] = [await pairsIn(backup), await openSnapshotFile(backup)];
  await rm(backup);
  await flip(join(folders.walDir!, 'log/0000000000000000-0000000000000001.log'), 'saved');
  const failed = start(folders);
  expect([await failed.exitCode, failed.lines.at(-1)]).toEqual([1, expect.stringContaining('save FILE --data-dir')]);

  await expectRefusal(`no WAL in ${join(folders.dataDir, 'log')}: pass`, backup, `--data-dir=${folders.dataDir}`);
  expect(await save(backup, ...flagsOf(folders))).toEqual({
    code: 0,
    out: expect.stringMatching(/revision 3 with 1 key\n.*--bump-revision \d+ --mark-compacted/),
    errors: expect.stringMatching(
      /^Not read: log\S+ is damaged from offset \d+ to \d+\nThe damaged parts were not needed$/,
    ),
  });
  expect([await pairsIn(backup), (await openSnapshotFile(backup)).term]).toEqual([expected, term]);
  expect(await restore(folders, '--replace').exitCode).toBe(0);
  expect(await valueIn(folders)).toBe('current');
});

test('one of several voters is saved with a warning, and never with the files of another cluster', async () => {
  const { backup, foldersOf, restore } = await memberHome();
  const [one, other] = [foldersOf('one', true), foldersOf('other', true)];
  await cp(join(fixtures, 'backup.db'), backup);
  await restore(one, '--initial-cluster=default=http://localhost:2380,b=http://localhost:1').exitCode;
  await restore(other).exitCode;
  const errors = expect.stringMatching(/Other members may be ahead.*$/);
  expect(await save(backup, ...flagsOf(one))).toMatchObject({ code: 0, errors });
  await appendUncommittedEntry(one.walDir!);
  expect((await save(backup, ...flagsOf(one))).errors).toMatch(/skipped as uncommitted: 1$/);
  await expectRefusal('log of another member', backup, ...flagsOf({ ...one, walDir: other.walDir }));
  const walDir = (await stored('memory')).dataDir;
  await expectRefusal('log of another member', backup, ...flagsOf({ ...one, walDir }));
  await cp(join(one.dataDir, 'snapshots'), join(other.dataDir, 'snapshots'), { recursive: true });
  await expectRefusal('belongs to another cluster', backup, ...flagsOf(other));
  await rm(join(one.dataDir, 'member.json'));
  await expectRefusal('copy log/member.json', backup, ...flagsOf(one));
});

test('a wrong or interrupted command writes nothing', async () => {
  const { root, backup, dataDir, path, args } = await stored('memory');
  await mkdir(join(root, 'etcd/member'), { recursive: true });
  await writeFile(join(root, 'restoring'), '');
  const before = await filesIn(root);
  await expectRefusal('does not exist', backup, `--data-dir=${join(root, 'absent')}`);
  await expectRefusal('member/snap/db', backup, `--data-dir=${join(root, 'etcd')}`);
  await expectRefusal('has not finished', backup, `--data-dir=${root}`);
  await expectRefusal('leave out --wal-dir', ...args, `--wal-dir=${root}`);
  for (const file of ['.json', '.log']) await expectRefusal('file of the member', path(file), `--data-dir=${dataDir}`);
  expect((await save(...args, '--accept-data-loss=yes')).code).toBe(2);
  expect((await save(backup, '--endpoints=127.0.0.1:0', '--accept-data-loss')).code).toBe(2);
  const interrupted = new Command(runSnapshot, 'snapshot', 'save', ...args);
  interrupted.stop();
  expect(await interrupted.exitCode).toBe(1);
  expect(await filesIn(root)).toEqual(before);
});
