import { expect, test } from 'vitest';
import { checkListAppend } from '../src/index.js';
import { smallLists } from './small-lists.js';

test('more than a third of the histories are valid, and more than a fifth are invalid', () => {
  const right = smallLists.filter(({ isRight }) => isRight).length;
  expect(right).toBeGreaterThan(smallLists.length / 3);
  expect(smallLists.length - right).toBeGreaterThan(smallLists.length / 5);
});

test('the verdict matches a brute-force search over all orders of starts and commits', () => {
  expect(smallLists.find(({ transactions, isRight }) => checkListAppend(transactions).ok !== isRight)).toBeUndefined();
});

test('the serializability verdict matches a brute-force search over all serial orders', () => {
  const judged = smallLists.map(({ transactions, isSerializable }) => ({
    isSerializable,
    ...checkListAppend(transactions, { level: 'serializable' }),
  }));
  expect(judged.find(({ ok, isSerializable }) => ok !== isSerializable)).toBeUndefined();
  expect(judged.filter(({ counts }) => counts.G2 !== undefined).length).toBeGreaterThan(10);
});

test('some histories have a long fork, and all of those are invalid', () => {
  const forks = smallLists.filter(
    ({ transactions }) => checkListAppend(transactions).counts['G-nonadjacent'] !== undefined,
  );
  expect(forks.length).toBeGreaterThan(10);
  expect(forks.every(({ isRight }) => !isRight)).toBe(true);
});
