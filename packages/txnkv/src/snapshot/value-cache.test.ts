import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ValueCache } from './value-cache.js';
import { WantedValues } from './wanted-values.js';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const textOf = (value: Uint8Array | undefined): string | undefined =>
  value === undefined ? undefined : new TextDecoder().decode(value);

const key = fc.constantFrom('', 'a', 'b', 'key', 'a longer key than the others');
/** What the database holds: the same at every read of one snapshot. */
const stored = (name: string): string | undefined => (name === 'b' ? undefined : name.repeat(3));

describe('the read cache of a snapshot', () => {
  test('property: returns copies of exactly the values saved, singly or in batches', () => {
    const step = fc.oneof(
      fc.record({ kind: fc.constant('one' as const), name: key }),
      fc.record({ kind: fc.constant('many' as const), names: fc.array(key, { maxLength: 6 }) }),
      fc.record({ kind: fc.constant('look' as const), name: key }),
      fc.record({ kind: fc.constant('forget' as const), names: fc.option(fc.array(key), { nil: undefined }) }),
    );
    fc.assert(
      fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
        const cache = new ValueCache(1_000_000);
        const known = new Set<string>();
        const read = (name: string): Uint8Array | undefined => {
          const value = stored(name);
          known.add(name);
          return value === undefined ? undefined : bytes(value);
        };
        for (const each of steps) {
          if (each.kind === 'one') cache.save(bytes(each.name), read(each.name));
          else if (each.kind === 'look') {
            const found = cache.lookup(bytes(each.name));
            expect(found !== undefined).toBe(known.has(each.name));
            expect(textOf(found?.value)).toBe(found === undefined ? undefined : stored(each.name));
            found?.value?.fill(0);
          } else if (each.kind === 'many') {
            const wanted = new WantedValues(each.names.map(bytes));
            cache.lookupAll(wanted);
            const open = wanted.keys.flatMap((_, index) => (wanted.done[index] === true ? [] : [index]));
            expect(open.map((index) => textOf(wanted.keys[index]))).toEqual(
              [...new Set(each.names)].filter((name) => !known.has(name)),
            );
            for (const index of open) {
              const asked = wanted.keys[index] as Uint8Array;
              const value = read(textOf(asked) ?? '');
              cache.saveOneOfMany(asked, value, open.length);
              value?.fill(0);
            }
            for (const value of wanted.values) value?.fill(0);
          } else {
            cache.clear(each.names?.map(bytes));
            for (const name of each.names ?? [...known]) known.delete(name);
          }
        }
        expect(cache.size).toBe(known.size);
      }),
      { seed: 20_261_224, numRuns: 500 },
    );
  });

  test('stays within its limit, and evicts the oldest first', () => {
    const cache = new ValueCache(1000);
    for (let batch = 0; batch < 10; batch += 1) {
      for (const name of 'abc') cache.saveOneOfMany(bytes(`${name}${batch}`), new Uint8Array(50), 3);
      expect(cache.bytes).toBeLessThanOrEqual(1000);
    }
    expect(cache.lookup(bytes('c9'))?.value).toEqual(new Uint8Array(50));
    expect(cache.lookup(bytes('a0'))).toBeUndefined();
  });
});
