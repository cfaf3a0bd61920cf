import { failure } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { describeExpectations, fits, parseExpectations } from './expectation.js';
import { parseSchedule } from './parse-schedule.js';

const duplicate = { ok: false, error: failure(1062, "Duplicate entry '1 or 2' for key 'th_1.t'") } as const;

test.each([
  ["error 1062 'Duplicate entry'", true],
  ["error constraint 'entry ''1 or 2'' for'", true],
  ["error 1062 'other' or error 1062 'key'", true],
  ["error 1062 'shop.t'", true],
  ["error 1062 'duplicate entry'", false],
  ["error 1062 'Duplicate.*key'", false],
  ["error 1105 'Duplicate entry'", false],
])("an error's message must contain the text: %s", (text, isMatch) => {
  const expected = parseExpectations(text);
  expect(fits(duplicate, expected, new Map(), (message) => message.replace('th_1', 'shop'))).toBe(isMatch);
  expect(describeExpectations(expected)).toBe(text);
});

test("an error's text may contain comment marks and arrows", () => {
  const [line] = parseSchedule("A: SELECT 1 => error 1105 'a # b => c -- d' # why").lines;
  expect(line?.variants[0]?.expected).toEqual([{ type: 'error', which: 1105, text: 'a # b => c -- d' }]);
});

test.each(["error 'Duplicate'", 'error 1062 Duplicate', "error 1062 ''", 'error 1062 "Duplicate"'])(
  '%s is rejected with an example',
  (text) => expect(() => parseExpectations(text)).toThrow("as in error 1062 'Duplicate entry'"),
);
