import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createSystemDisk } from '../src/index.js';

/** Starts a process that prints a line once it holds the lock of `folder`. */
async function owner(folder: string) {
  const program = `
    const { createSystemDisk } = await import('./src/index.ts');
    await createSystemDisk(process.argv[1]).lock();
    console.log('locked');
    setInterval(() => {}, 1000);`;
  const options = ['--import', 'tsx', '--input-type=module', '--eval', program, folder];
  const child = spawn(process.execPath, options, {
    cwd: join(import.meta.dirname, '..'),
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  return child;
}

test('another process is rejected while the owner is alive, even if stopped, and gets the lock once it is killed', async () => {
  const top = await mkdtemp(join(tmpdir(), 'lock-'));
  onTestFinished(() => rm(top, { recursive: true, force: true }));
  // Longer than a socket's path may be.
  const folder = join(top, 'a'.repeat(120));
  await mkdir(folder);
  const disk = createSystemDisk(folder);
  const child = await owner(folder);
  await expect(disk.lock()).rejects.toMatchObject({ code: 'ELOCKED' });
  child.kill('SIGSTOP');
  await expect(disk.lock()).rejects.toMatchObject({ code: 'ELOCKED' });
  child.kill('SIGKILL');
  await once(child, 'exit');
  const lock = await disk.lock();
  await lock.release();
  expect(await readdir(folder)).toEqual([]);
});
