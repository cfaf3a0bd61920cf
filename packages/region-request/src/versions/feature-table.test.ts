import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Feature } from './feature-table.js';
import { featureTable, supportOf } from './feature-table.js';

test('supported-versions.md lists every row of featureTable', () => {
  const page = readFileSync(new URL('../../../../docs/reference/supported-versions.md', import.meta.url), 'utf8');
  const rows = Object.values<Feature>(featureTable).map(({ title, since, backport, without, harm }) => {
    const releases =
      backport === undefined ? since.join('.') : `${since.join('.')}, and in 6.5 from ${backport.join('.')}`;
    return `| ${title} | ${releases} | ${without} | ${harm ?? '–'} |`;
  });
  expect(page).toContain(`| --- | --- | --- | --- |\n${rows.join('\n')}\n\n`);
});

test.each([
  ['fairLocks', '6.5.12', 'no'],
  ['fairLocks', 'v7.1.6', 'no'],
  ['fairLocks', '7.2.0', 'yes'],
  ['fairLocks', '7.10.0', 'yes'],
  ['fairLocks', '10.0.0', 'yes'],
  ['fairLocks', '9.0.0-beta.2', 'yes'],
  ['regionRollback', '7.5.7', 'no'],
  ['regionRollback', '7.6.0-alpha', 'no'],
  ['regionRollback', '7.6.0', 'yes'],
  ['regionRollback', '8.0.0-alpha', 'yes'],
  ['regionRollback', '', 'no'],
  ['regionRollback', 'nightly', 'no'],
  ['primaryCheck', '6.1.7', 'no'],
  ['primaryCheck', '6.5.2', 'no'],
  ['primaryCheck', '6.5.3', 'yes'],
  ['primaryCheck', '6.5.12', 'yes'],
  ['primaryCheck', '6.6.0', 'no'],
  ['primaryCheck', '7.0.0', 'no'],
  ['primaryCheck', '7.1.0', 'yes'],
] as const)('%s on "%s": %s', (name, version, support) => {
  expect(supportOf(name, version)).toBe(support);
});
