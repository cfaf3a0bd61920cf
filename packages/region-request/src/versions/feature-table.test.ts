import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Feature } from './feature-table.js';
import { featureTable, releasesOf, supportOf } from './feature-table.js';

test('supported-versions.md lists every row of featureTable', () => {
  const page = readFileSync(new URL('../../../../docs/reference/supported-versions.md', import.meta.url), 'utf8');
  const rows = Object.values<Feature>(featureTable).map(
    (feature) => `| ${feature.title} | ${releasesOf(feature)} | ${feature.without} | ${feature.harm ?? '–'} |`,
  );
  expect(page).toContain(`| --- | --- | --- | --- |\n${rows.join('\n')}\n\n`);
});

test('the client checks every harmful feature before it uses it', () => {
  const sources = ['admin', 'connection', 'txnkv'].flatMap((name) => {
    const folder = new URL(`../../../${name}/src/`, import.meta.url);
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) =>
      /(?<!\.test)\.ts$/.test(file),
    );
    return files.map((file) => readFileSync(new URL(file, folder), 'utf8'));
  });
  const checked = [...sources.join('').matchAll(/features\.(?:has|assertSupported)\(\s*'(\w+)'/g)].map(
    ([, name]) => name,
  );
  const harmful = Object.entries(featureTable).flatMap(([name, feature]) => ('harm' in feature ? [name] : []));
  expect(checked).toEqual(expect.arrayContaining(harmful));
});

test.each([
  ['transactionalFeeds', '8.3.0', 'yes'],
  ['transactionalFeeds', '8.4.0', 'no'],
  ['transactionalFeeds', '8.5.3', 'no'],
  ['transactionalFeeds', '8.5.4', 'yes'],
  ['transactionalFeeds', '9.0.0-beta.1', 'no'],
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
