import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { featureTable, supportOf } from './feature-table.js';

test('supported-versions.md lists every row of featureTable', () => {
  const page = readFileSync(new URL('../../../../docs/reference/supported-versions.md', import.meta.url), 'utf8');
  const rows = Object.values(featureTable).map(
    ({ title, since, without }) => `| ${title} | ${since.join('.')} | ${without} |`,
  );
  expect(page).toContain(`| --- | --- | --- |\n${rows.join('\n')}\n\n`);
});

test.each([
  ['6.5.12', 'no'],
  ['v7.0.9', 'no'],
  ['7.1.0', 'yes'],
  ['7.10.0', 'yes'],
  ['10.0.0', 'yes'],
  ['9.0.0-beta.2', 'yes'],
])('fair locks on %s: %s', (version, support) => {
  expect(supportOf('fairLocks', version)).toBe(support);
});
