import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@tikv-client/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { replaceFile } from './replace-file.js';

test('the error names a missing directory, not the temporary file', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'replace-file-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const missing = join(folder, 'missing');
  const replacing = replaceFile(join(missing, 'backup.db'), silentLogger, async () => undefined);
  await expect(replacing).rejects.toThrow(`the directory ${missing} does not exist`);
});
