import { expect, test } from 'vitest';
import { systemError } from '../disk.js';
import { lockFile } from './windows-lock.js';

/** One file, which enforces `UV_FS_O_EXLOCK` as Windows does unless `ignoresFlags` is set. */
function file({ ignoresFlags = false } = {}) {
  const state = { handles: 0 };
  const open = async (_path: string, flags: number) => {
    if (!ignoresFlags && state.handles > 0 && (flags & 0x1000_0000) !== 0) throw systemError('EBUSY', 'open');
    state.handles += 1;
    return { close: async () => void (state.handles -= 1) };
  };
  return { state, open };
}

test('a lock file has one owner until it is released', async () => {
  const { state, open } = file();
  const lock = await lockFile('lock', open);
  await expect(lockFile('lock', open)).rejects.toMatchObject({ code: 'ELOCKED' });
  await lock.release();
  await lock.release();
  expect(state.handles).toBe(0);
  await lockFile('lock', open);
});

test('a runtime that cannot open a file exclusively gets no lock', async () => {
  const { state, open } = file({ ignoresFlags: true });
  await expect(lockFile('lock', open)).rejects.toMatchObject({ code: 'ENOTSUP' });
  expect(state.handles).toBe(0);
});

test('a missing directory is not reported as a held lock', async () => {
  const open = () => Promise.reject(systemError('ENOENT', 'open'));
  await expect(lockFile('lock', open)).rejects.toMatchObject({ code: 'ENOENT' });
});
