import { mkdtemp, open, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runServer } from '../../src/cli/run-server.js';
import { runSnapshot } from '../../src/cli/run-snapshot.js';
import { Command, endpointOf } from './command.js';

test('on a file system that cannot sync directories, each command works and warns once', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'skipped-sync-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const handle = await open(import.meta.filename);
  await handle.close();
  const sync = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, 'sync');
  onTestFinished(() => sync.mockRestore());
  sync.mockImplementation(async function (this: FileHandle) {
    if ((await this.stat()).isDirectory()) throw Object.assign(new Error('invalid argument'), { code: 'EINVAL' });
  });

  const folders = [`--data-dir=${join(folder, 'data')}`, `--wal-dir=${join(folder, 'wal')}`];
  const urls = ['listen-client', 'advertise-client', 'listen-peer'].map((name) => `--${name}-urls=http://127.0.0.1:0`);
  const backup = join(folder, 'backup.db');
  const server = new Command(runServer, ...folders, ...urls);
  const save = new Command(runSnapshot, 'snapshot', 'save', backup, `--endpoints=${await endpointOf(server)}`);
  await save.exitCode;
  server.stop();
  await server.exitCode;
  const restore = new Command(runSnapshot, 'snapshot', 'restore', backup, '--replace', ...folders);
  for (const command of [server, save, restore]) {
    expect(await command.exitCode).toBe(0);
    expect(command.lines.filter((line) => line.includes('cannot sync a directory'))).toHaveLength(1);
  }
});
