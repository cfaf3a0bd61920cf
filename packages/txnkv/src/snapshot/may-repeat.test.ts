import fc from 'fast-check';
import { expect, test } from 'vitest';
import { mayRepeat } from './may-repeat.js';

test('property: a duplicate key is never missed', () => {
  const keys = fc.array(fc.uint8Array({ maxLength: 40 }), { minLength: 1, maxLength: 300 });
  fc.assert(
    fc.property(keys, fc.nat(), (list, choice) => {
      const twice = list[choice % list.length] as Uint8Array;
      expect(mayRepeat([...list, Uint8Array.from(twice)])).toBe(true);
    }),
    { seed: 20_261_224, numRuns: 300 },
  );
});

test('keys that differ in a few bytes at any position count as distinct', () => {
  for (const key of [
    (index: number) => `t/${String(index).padStart(8, '0')}`,
    (index: number) => `user/${index}/profile/of/somebody`,
    (index: number) => `${index}`,
  ]) {
    const lists = Array.from({ length: 50 }, (_, list) =>
      Array.from({ length: 100 }, (__, index) => Buffer.from(key(list * 100 + index))),
    );
    expect(lists.filter((list) => mayRepeat(list))).toHaveLength(0);
  }
});

test('hash collisions among many keys are not duplicates, and a real duplicate is found', () => {
  const keys = Array.from({ length: 300_000 }, (_, index) => Buffer.from(`user/${index}/profile`));
  expect(mayRepeat(keys)).toBe(false);
  expect(mayRepeat([...keys, Buffer.from('user/77/profile')])).toBe(true);
});
