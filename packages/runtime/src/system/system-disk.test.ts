import { mkdtemp, open, readFile, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { systemError } from '../disk.js';
import { createSystemDisk } from './system-disk.js';

/** Whether `work` completes before the event loop polls for I/O, which a write on the thread pool cannot. */
async function completesWithoutPolling(work: Promise<void>): Promise<boolean> {
  let isDone = false;
  void work.then(() => (isDone = true));
  for (let tick = 0; tick < 10; tick += 1) await new Promise((resolve) => process.nextTick(resolve));
  const wasDone = isDone;
  await work;
  return wasDone;
}

test.each([
  [undefined, false],
  [{ inlineWrites: false }, false],
  // Other platforms follow each write with a sync on the thread pool.
  [{ inlineWrites: true }, process.platform === 'linux'],
])('with the options %o, an append to a fast disk runs on the event loop: %s', async (options, isInline) => {
  const folder = await mkdtemp(join(tmpdir(), 'inline-'));
  // Every write seems to take no time.
  const now = vi.spyOn(performance, 'now').mockReturnValue(1_000);
  onTestFinished(async () => {
    now.mockRestore();
    await rm(folder, { recursive: true });
  });
  const file = await createSystemDisk(folder, options).open('log', { durable: true, zerosAhead: 1 << 20 });
  // The first write measures the disk.
  expect(await completesWithoutPolling(file.append(Buffer.from('a')))).toBe(false);
  expect(await completesWithoutPolling(file.append(Buffer.from('b')))).toBe(isInline);
  await file.close();
  expect(await readFile(join(folder, 'log'), 'utf8')).toBe('ab');
});

test('a disk warns once when its file system cannot sync a directory', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'skipped-sync-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const handle = await open(import.meta.filename);
  await handle.close();
  const sync = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, 'sync');
  onTestFinished(() => sync.mockRestore());
  sync.mockResolvedValueOnce().mockRejectedValue(systemError('EINVAL', folder));
  const warn = vi.fn<() => void>();
  const disk = createSystemDisk(folder, { logger: { warn } });
  for (const name of ['synced', 'log', 'log', 'snapshots']) {
    await disk.makeFolder(name);
    await disk.syncFolder(name);
  }
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('cannot sync a directory'), { path: join(folder, 'log'), code: 'EINVAL' }],
  ]);
});
