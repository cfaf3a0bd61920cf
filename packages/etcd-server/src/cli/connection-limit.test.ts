import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { connectionLimit } from './connection-limit.js';

test('the connection limit reserves file descriptors for the member', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'limits');
  const limitWith = async (files: string): Promise<number | undefined> => {
    const lines = ['Limit  Soft Limit  Hard Limit  Units', 'Max processes  7  7  processes', files, ''];
    await writeFile(file, lines.join('\n'));
    return connectionLimit(file);
  };
  expect(await limitWith('Max open files            1024                 4096                 files')).toBe(874);
  expect(await limitWith('Max open files            unlimited            unlimited            files')).toBeUndefined();
  await expect(limitWith('Max open files            150                  150                  files')).rejects.toThrow(
    '150 file descriptors is too low',
  );
  expect(await connectionLimit(join(folder, 'none'))).toBeUndefined();
});
