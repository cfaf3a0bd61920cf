import { workloadTests } from '@tikv-client/sql-test/internal';
import { suiteTests } from '@tikv-client/sql-test/suites';
import { expect, test } from 'vitest';
import { formerTitles } from './former-titles.js';
import { selectTests } from './select-tests.js';

const idsFor = (text: string): string[] => selectTests(suiteTests, { texts: [text] }).map(({ id }) => id);

test('a word selects the tests whose titles had it in an earlier release', () => {
  expect(idsFor('REFUSED')).toEqual(expect.arrayContaining(['T05', 'T10', 'T12', 'T18', 'T31', 'T34', 'I03', 'B05']));
  expect(idsFor('T19 locks taken crosswise')).toEqual(['T19']);
  expect(idsFor('T19 locks taken in opposite order')).toEqual(['T19']);
});

test("a former title does not apply to a user's test with the same ID", () => {
  const own = { id: 'T19', suite: 'mine', title: 'a transfer', tags: [] };
  expect(() => selectTests([own], { texts: ['crosswise'] })).toThrow('no test has "crosswise"');
});

test('every former title belongs to a built-in test', () => {
  const names = [...suiteTests, ...workloadTests()].map(({ suite, id }) => `${suite}/${id}`);
  expect(Object.keys(formerTitles).filter((name) => !names.includes(name))).toEqual([]);
});
