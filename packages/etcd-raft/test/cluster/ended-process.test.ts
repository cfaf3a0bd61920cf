import { execFile } from 'node:child_process';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { needEngine } from '../../../etcd-server/test/engines.js';

const program = `
  import { createEtcdCluster } from '@tikv-client/etcd-raft';
  await createEtcdCluster({ engine: 'rocksdb' });
  console.log('started');
  process.exit(0);
`;

test('a process that exits without closing its cluster leaves no files behind', async (context) => {
  needEngine('rocksdb', context);
  const folder = await mkdtemp(join(tmpdir(), 'ended-process-'));
  const sources = process.env['TEST_BUILT_PACKAGES'] === '1' ? [] : ['--conditions=source', '--import', 'tsx'];
  const options = [...sources, '--input-type=module', '--eval', program];
  const env = { ...process.env, TMPDIR: folder };
  const { stdout } = await promisify(execFile)(process.execPath, options, { cwd: import.meta.dirname, env });
  expect(stdout).toBe('started\n');
  expect((await readdir(folder)).filter((name) => name.startsWith('etcd-raft-'))).toEqual([]);
  await rm(folder, { recursive: true });
});
