import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { needEngine } from '../../../etcd-server/test/engines.js';
import { isEngineFile } from './engine-files.js';
import { openRocksDb } from './open-engine.js';

/** The folder's name contains the word "lock", and RocksDB's messages contain the path. */
async function newFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'lock-service-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

test('an open RocksDB directory is reported as in use', async (context) => {
  needEngine('rocksdb', context);
  const folder = await newFolder();
  const engine = await openRocksDb(folder);
  const second = await openRocksDb(folder).catch((error: unknown) => error);
  await engine.close();
  expect(second).toMatchObject({ code: 'in-use' });
});

test.for<[string, (folder: string) => Promise<void>]>([
  ['a damaged file', (folder) => writeFile(join(folder, 'CURRENT'), 'MANIFEST-000099\n')],
  ['a lock file that cannot be opened', (folder) => mkdir(join(folder, 'LOCK'))],
])('%s is reported with the message of RocksDB', async ([, damage], context) => {
  needEngine('rocksdb', context);
  const folder = await newFolder();
  await damage(folder);
  await expect(openRocksDb(folder)).rejects.toThrow(/RocksDB could not be opened: .*lock-service/);
});

test("an operator's copies of RocksDB's files are not the engine's", () => {
  const own = ['CURRENT', 'LOG.old.17', 'MANIFEST-000005', '000012.sst'];
  expect(own.flatMap((name) => [name, `${name}.bak`, `old-${name}`]).filter(isEngineFile)).toEqual(own);
});
