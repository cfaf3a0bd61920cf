import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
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

test("Node still follows a package's symbolic link after a killed owner's lock is taken over and released", async () => {
  const top = await realpath(await mkdtemp(join(tmpdir(), 'lock-')));
  onTestFinished(() => rm(top, { recursive: true, force: true }));
  await mkdir(join(top, 'real'));
  await symlink('real', join(top, 'link'));
  for (const name of ['a.js', 'b.js', 'c.js']) await writeFile(join(top, 'real', name), '');
  const { resolve } = createRequire(join(top, 'main.js'));
  // The Node 20 bug (see `removeSocket`) occurs only under a directory that Node has already resolved.
  resolve('./real/a.js');
  const child = await owner(top);
  child.kill('SIGKILL');
  await once(child, 'exit');
  const lock = await createSystemDisk(top).lock();
  expect(resolve('./link/b.js')).toBe(join(top, 'real/b.js'));
  await lock.release();
  expect(resolve('./link/c.js')).toBe(join(top, 'real/c.js'));
});

test("another program's file whose name starts like a lock's is kept and listed", async () => {
  const folder = await mkdtemp(join(tmpdir(), 'lock-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  await writeFile(join(folder, '.lock-backup'), '');
  const disk = createSystemDisk(folder);
  await (await disk.lock()).release();
  expect(await disk.list('')).toEqual(['.lock-backup']);
});
