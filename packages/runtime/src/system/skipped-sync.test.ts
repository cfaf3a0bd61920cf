import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { systemError } from '../disk.js';
import { createSystemDisk } from './system-disk.js';

vi.mock('node:fs/promises', async (original) => ({
  ...(await original<object>()),
  open: async (path: string) => ({
    sync: () => (path.endsWith('syncable') ? Promise.resolve() : Promise.reject(systemError('EINVAL', path))),
    close: () => Promise.resolve(),
  }),
}));

test('a disk warns once when its file system cannot sync a directory', async () => {
  const warn = vi.fn<() => void>();
  const disk = createSystemDisk('data', { logger: { warn } });
  for (const folder of ['syncable', 'log', 'log', 'snapshots']) await disk.syncFolder(folder);
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('cannot sync a directory'), { path: join('data', 'log'), code: 'EINVAL' }],
  ]);
});
