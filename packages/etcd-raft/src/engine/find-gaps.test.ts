import { WriteBatch } from '@tikv-client/engine';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { needEngine } from '../../../etcd-server/test/engines.js';
import { copyContinuousPart, findGaps } from './find-gaps.js';
import { openRocksDb } from './open-engine.js';

test('a copy has all writes, or none after those that a short MANIFEST has lost', async (context) => {
  needEngine('rocksdb', context);
  const root = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  context.onTestFinished(() => rm(root, { recursive: true }));
  const from = join(root, 'engine');
  const engine = await openRocksDb(from);
  // Each write spans several blocks of RocksDB's log.
  const put = (key: string) => engine.write(new WriteBatch().put(Buffer.from(key), Buffer.alloc(70_000), 'key'));
  const manifest = join(
    from,
    (await readdir(from)).findLast((name) => name.startsWith('MANIFEST'))!,
  );
  const withoutTables = await readFile(manifest);
  await put('a');
  await engine.reclaim();
  await put('b');
  await put('c');
  await engine.close();

  async function copy(name: string) {
    const found = await findGaps(from);
    await copyContinuousPart(from, join(root, name), found, context.signal);
    const opened = await openRocksDb(join(root, name));
    const keys = await opened.countKeys(undefined, 'key');
    await opened.close();
    return { keys, problems: found.gaps.length };
  }
  expect(await copy('intact')).toEqual({ keys: 3, problems: 0 });
  await writeFile(manifest, withoutTables);
  expect(await copy('short')).toEqual({ keys: 0, problems: 1 });
});
