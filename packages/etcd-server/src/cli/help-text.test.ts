import { expect, test } from 'vitest';
import { flagSections } from './help-text.js';

test('the help lists flags without effect only if the command has some', () => {
  expect(flagSections({})).toEqual([]);
  expect(flagSections({}, ['b', 'a'])).toEqual(['Accepted for compatibility with etcd, without effect:\n  --a --b']);
});
