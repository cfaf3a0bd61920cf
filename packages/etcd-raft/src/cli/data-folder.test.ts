import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { makeDataFolder } from './data-folder.js';

test('members that start concurrently can create the same parent directories', async () => {
  const root = await mkdtemp(join(tmpdir(), 'data-folder-'));
  onTestFinished(() => rm(root, { recursive: true }));
  for (let round = 0; round < 50; round += 1) {
    const above = join(root, `cluster-${round}`, 'data');
    await Promise.all(Array.from({ length: 8 }, (_, member) => makeDataFolder(join(above, `s${member}`))));
  }
  const file = join(root, 'file');
  await writeFile(file, '');
  await expect(makeDataFolder(file)).rejects.toMatchObject({ code: 'EEXIST' });
  await expect(makeDataFolder(join(file, 's0'))).rejects.toMatchObject({ code: 'ENOTDIR' });
});
