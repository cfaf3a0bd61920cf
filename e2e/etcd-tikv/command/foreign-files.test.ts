import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runSnapshot as raftSnapshot } from '../../../packages/etcd-raft/src/cli/run-snapshot.js';
import { Command } from '../../../packages/etcd-raft/test/cli/command.js';
import { runSnapshot } from '../../../packages/etcd-tikv/src/cli/run-snapshot.js';
import { openScratchFile } from '../../../packages/etcd-tikv/src/snapshot/scratch-file.js';
import { connect, startFrontEnd, startTikv } from './start-command.js';

test('serving, saving and restoring keep the files of --data-dir and of the temporary folder', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'etcd-tikv-foreign-'));
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, folder);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, force: true });
  });
  const names = ['etcd-tikv-abcdef', 'lost+found', 'member'];
  for (const name of names) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'sort'), 'foreign');
  }

  const pd = `--pd=${(await startTikv()).pdEndpoints.join()}`;
  const { url } = await startFrontEnd('http', pd, `--data-dir=${folder}`);
  await connect(url).put('k', 'v');
  const file = join(folder, 'store.db');
  expect(await new Command(raftSnapshot, 'snapshot', 'save', file, '--endpoints', url).exitCode).toBe(0);
  const saved = readFileSync(file);
  expect(await new Command(runSnapshot, 'snapshot', 'restore', file, pd, '--store=copy').exitCode).toBe(0);
  // Only a large store is sorted on disk.
  await (await openScratchFile()).close();

  expect(readdirSync(folder).toSorted()).toEqual([...names, 'store.db']);
  expect(readFileSync(file).equals(saved)).toBe(true);
  for (const name of names) expect(readFileSync(join(folder, name, 'sort'), 'utf8')).toBe('foreign');
});
