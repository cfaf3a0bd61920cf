import { execFile, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');

// Third-party test runners load the built packages, as users get them.
beforeAll(() => {
  if (process.env['TEST_BUILT_PACKAGES'] === '1') return;
  const { status, stderr } = spawnSync(process.execPath, ['tools/build/bundle.mjs'], { cwd: root, encoding: 'utf8' });
  if (status !== 0) throw new Error(stderr);
});

test.each([
  ['vitest', /Tests\s+1 passed/],
  ['jest', /Tests:\s+1 passed/],
  // Node 20 prints TAP to a pipe, and Node 24 its `spec` format.
  ['node', /[#ℹ] pass 1\b/],
])('the example that tests an anomaly of two sessions passes under %s', async (runner, passed) => {
  // Do not inherit the settings of the runner that runs this test.
  const env = { PATH: process.env['PATH'], HOME: process.env['HOME'], NO_COLOR: '1' };
  const { stdout, stderr } = await promisify(execFile)('npm', ['run', `test:${runner}`], {
    cwd: join(root, 'examples'),
    env,
  });
  expect(`${stdout}${stderr}`).toMatch(passed);
});
