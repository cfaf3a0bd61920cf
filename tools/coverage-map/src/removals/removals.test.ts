import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { removals } from './removals.js';

// `npm run removals` is too slow for CI, so a refactoring could break it unnoticed.
test('the expression of each removal occurs once in its source', () => {
  const stale = removals.filter(({ source, from }) => {
    const code = readFileSync(new URL(`../../../../${source}`, import.meta.url), 'utf8');
    return code.split(from).length !== 2;
  });
  expect(stale).toEqual([]);
});
