import { expect, test } from 'vitest';
import { AnsweredCallers } from './answered-callers.js';

test('others are those who were answered neither in this round nor in the one before', () => {
  const answered = new AnsweredCallers();
  const countOthers = (...callers: (string | undefined)[]) =>
    answered.countOthers(callers.map((caller) => ({ caller })));
  expect(countOthers('a', 'b')).toBe(2);
  answered.add('a');
  answered.add('b');
  answered.add(undefined);
  expect(countOthers('a', 'c', undefined)).toBe(1);
  expect(countOthers('b', 'c')).toBe(1);
  expect(countOthers('a', 'b')).toBe(2);
});
