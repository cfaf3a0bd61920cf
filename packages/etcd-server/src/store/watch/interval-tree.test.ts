import fc from 'fast-check';
import { expect, test } from 'vitest';
import { IntervalTree } from './interval-tree.js';

const key = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 2 });
const maxHeight = (size: number): number => 1.45 * Math.log2(size + 2);

test('the tree agrees with a list of intervals', () => {
  const update = fc.record({ start: key, end: key, value: fc.option(fc.nat(), { nil: undefined, freq: 2 }), key });
  fc.assert(
    fc.property(fc.array(update, { maxLength: 300, size: 'max' }), (updates) => {
      const tree = new IntervalTree<number>();
      const model = new Map<string, { readonly start: string; readonly end: string; readonly value: number }>();
      for (const { start, end, value, key: point } of updates) {
        const name = `${start}-${end}`;
        tree.update(start, end, (before) => {
          expect(before).toBe(model.get(name)?.value);
          return value;
        });
        if (value === undefined) model.delete(name);
        else model.set(name, { start, end, value });
        const found: number[] = [];
        tree.stab(point, (one) => found.push(one));
        const wanted = [...model.values()].filter((one) => one.start <= point && point < one.end);
        expect(found.toSorted((a, b) => a - b)).toEqual(wanted.map((one) => one.value).toSorted((a, b) => a - b));
        expect(tree.height).toBeLessThanOrEqual(maxHeight(model.size));
      }
    }),
    { seed: 31, numRuns: 30 },
  );
});

test('the tree stays balanced when intervals come and go in order', () => {
  const tree = new IntervalTree<number>();
  const set = (number: number, value: number | undefined): void => {
    const name = String(number).padStart(5, '0');
    tree.update(`${name}/`, `${name}0`, () => value);
  };
  for (let number = 0; number < 20_000; number += 1) set(number, number);
  expect(tree.height).toBeLessThanOrEqual(maxHeight(20_000));
  for (let number = 0; number < 19_900; number += 1) set(number, undefined);
  expect(tree.height).toBeLessThanOrEqual(maxHeight(100));
});
