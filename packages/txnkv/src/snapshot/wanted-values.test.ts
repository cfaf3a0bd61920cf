import { describe, expect, test } from 'vitest';
import { WantedValues } from './wanted-values.js';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const textOf = (value: Uint8Array | undefined): string => new TextDecoder().decode(value);

describe('the keys of a batch get', () => {
  test.each([
    ['in the order of the request', 'abcd', 'abcd'],
    ['without those that are absent', 'abcd', 'bd'],
    ['in any order', 'abcd', 'dbca'],
    ['with a key that was not requested', 'abcd', 'axd'],
  ])('are found in a response %s', (_, asked, answered) => {
    const keys = asked.split('');
    const wanted = new WantedValues(keys.map(bytes));
    const find = wanted.finder(keys.map((__, index) => index));
    const found = answered.split('').map((key) => [key, find(bytes(key))]);
    expect(found).toEqual(answered.split('').map((key) => [key, keys.includes(key) ? keys.indexOf(key) : undefined]));
  });

  test('get a separate copy of the value for each duplicate', () => {
    const wanted = new WantedValues(['a', 'b', 'a', 'c', 'a'].map(bytes));
    expect(wanted.keys.map(textOf)).toEqual(['a', 'b', 'c']);
    wanted.values[0] = bytes('1');
    wanted.values[2] = bytes('3');
    const [first, absent, second, , third] = wanted.valuesInOrder();
    expect(absent).toBeUndefined();
    first?.fill(0);
    second?.fill(0);
    expect(textOf(third)).toBe('1');
  });
});
