import { expect, test } from 'vitest';
import { systemError } from '../disk.js';
import { syncDirectory } from './sync-directory.js';

/** Records the calls, and rejects the step `failing` with `code`. */
function directory(failing?: 'open' | 'sync', code = '') {
  const calls: string[] = [];
  const open = async (_path: string, flags: string) => {
    calls.push(`open ${flags}`);
    if (failing === 'open') throw systemError(code, 'open');
    const sync = async (): Promise<void> => {
      calls.push('sync');
      if (failing === 'sync') throw systemError(code, 'fsync');
    };
    return { sync, close: async () => void calls.push('close') };
  };
  return { calls, open };
}

test.each([
  ['linux', 'r'],
  ['darwin', 'r'],
  ['win32', 'r+'],
])('on %s a directory is synced through a handle that is opened with %s', async (platform, flags) => {
  const { calls, open } = directory();
  await syncDirectory('data', { open, platform });
  expect(calls).toEqual([`open ${flags}`, 'sync', 'close']);
});

test.each([
  ['open', 'EACCES'],
  ['open', 'EISDIR'],
  ['sync', 'EINVAL'],
  ['sync', 'ENOTSUP'],
  ['sync', 'EPERM'],
] as const)('a directory whose %s fails with %s is skipped', async (step, code) => {
  await expect(syncDirectory('data', directory(step, code))).resolves.toBeUndefined();
});

test('an I/O error is reported, and the directory is closed', async () => {
  const { calls, open } = directory('sync', 'EIO');
  await expect(syncDirectory('data', { open })).rejects.toMatchObject({ code: 'EIO' });
  expect(calls.at(-1)).toBe('close');
});
