import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('the library does not load what only the command needs', () => {
  const program = `require('@tikv-client/etcd-tikv'); console.log(Object.keys(require.cache).join('\\n'))`;
  const cwd = new URL('.', import.meta.url);
  const loaded = execFileSync(process.execPath, ['--eval', program], { cwd, encoding: 'utf8' });
  expect(loaded).toMatch(/[\\/]prom-client[\\/]/);
  expect(loaded).not.toMatch(/[\\/](?:embedded-tikv|jose|yaml|selfsigned|x509)[\\/]/);
});
