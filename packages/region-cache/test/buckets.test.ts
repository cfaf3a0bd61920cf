import { metapb } from '@tikv-client/kvproto';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { clampBuckets, locateBucket } from '../src/region/buckets.js';
import { region } from './regions.js';

const textOf = (key: Uint8Array): string => Buffer.from(key).toString('latin1');
const letters = 'abcdefghij'.split('');
const letter = fc.constantFrom(...letters);

/** A bucket report from PD: boundaries in order, the last one empty if the region had no end. */
const report = fc
  .tuple(fc.uniqueArray(letter, { maxLength: 6 }), fc.boolean(), fc.boolean())
  .map(([keys, fromStart, toEnd]) => [...(fromStart ? [''] : []), ...keys.toSorted(), ...(toEnd ? [''] : [])])
  .filter((keys) => keys.length !== 1);

test('every key of a region lies within its bucket, whatever region the report described', () => {
  fc.assert(
    fc.property(report, fc.constantFrom('', 'b', 'd'), fc.constantFrom('', 'f', 'i'), (keys, start, end) => {
      const its = region({ id: 1n, start, end });
      its.buckets = clampBuckets(
        metapb.Buckets.fromPartial({ regionId: 1n, keys: keys.map((key) => Buffer.from(key, 'latin1')) }),
        its,
      );
      const inside = keys.filter((key) => key > start && (end === '' || key < end));
      for (const key of letters.filter((one) => its.contains(one))) {
        const bucket = locateBucket(its, Buffer.from(key, 'latin1'));
        const above = inside.filter((border) => border > key).toSorted();
        const below = inside.filter((border) => border <= key).toSorted();
        expect([textOf(bucket.startKey), textOf(bucket.endKey)]).toEqual([below.at(-1) ?? start, above[0] ?? end]);
      }
    }),
    { numRuns: 500 },
  );
});

test('a key outside the region gets the region, and a report without boundaries is kept unchanged', () => {
  const its = region({ id: 1n, start: 'b', end: 'd' });
  expect(locateBucket(its, Buffer.from('c'))).toBe(its);
  const one = metapb.Buckets.fromPartial({ regionId: 1n, version: 4n, keys: [Buffer.from('x')] });
  expect(clampBuckets(one, its)).toMatchObject({ version: 4n, keys: [new Uint8Array([120])] });
  its.buckets = metapb.Buckets.fromPartial({ keys: [Buffer.from('b'), Buffer.from('d')] });
  expect(locateBucket(its, Buffer.from('e'))).toBe(its);
});
