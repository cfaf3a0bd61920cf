import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import * as exported from './index.js';

test('every error that the manual names can be imported from here', async () => {
  const page = await readFile(new URL('../../../docs/etcd-client/errors.md', import.meta.url), 'utf8');
  const rows = page.split('\n').filter((line) => /^\| `\w+Error`/u.test(line));
  const names = rows.flatMap((row) => [...row.split('|')[1]!.matchAll(/`(\w+)`/gu)].map(([, name]) => name!));
  expect(names).toContain('UndeterminedError');
  expect(names.filter((name) => !(name in exported))).toEqual([]);
});
