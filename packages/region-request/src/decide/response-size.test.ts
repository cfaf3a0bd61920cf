import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bytesAfterOverflow, responseSizeOf, itemsAtOnce, learntBytes } from './response-size.js';

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

describe('how many values to request at once', () => {
  test.each<[wanted: number, valueBytes: number, items: number, answer: string]>([
    // Unknown size: at most 16 values. Unless only a few are wanted, they use the separate connection.
    [512, 0, 16, 'large'],
    [3, 0, 3, 'small'],
    // Small values are all requested at once. A request for a few of them can use the shared connection.
    [10, 100, 10, 'small'],
    [512, 100, 512, 'unsure'],
    [300, mebibyte, 4, 'large'],
    [300, 100 * kibibyte, 40, 'large'],
    [1, 100 * kibibyte, 1, 'small'],
    [1, mebibyte, 1, 'large'],
    [5, 8 * mebibyte, 1, 'large'],
  ])('%i wanted values of %i bytes each are requested %i at a time', (wanted, valueBytes, items, answer) => {
    expect(itemsAtOnce(wanted, valueBytes)).toBe(items);
    expect(responseSizeOf(items, valueBytes)).toBe(answer);
  });

  test('the estimate rises immediately and falls gradually', () => {
    expect(learntBytes(100, 2, 2 * mebibyte)).toBe(mebibyte);
    let known = mebibyte;
    let answers = 0;
    for (; known > 200; answers += 1) known = learntBytes(known, 10, 1000);
    expect(answers).toBeGreaterThan(20);
    expect(learntBytes(100, 0, 0)).toBe(100);
  });

  test('property: from any estimate, a few oversized responses lead to one that fits', () => {
    const sizes = fc.integer({ min: 1, max: 8 * mebibyte });
    fc.assert(
      fc.property(sizes, sizes, fc.integer({ min: 1, max: 10_240 }), (believed, real, wanted) => {
        const limit = 32 * mebibyte;
        let known = believed;
        let refusals = 0;
        while (itemsAtOnce(wanted, known) * real > limit) {
          known = bytesAfterOverflow(known, itemsAtOnce(wanted, known), limit);
          refusals += 1;
        }
        expect(refusals).toBeLessThanOrEqual(5);
      }),
      { seed: 1, numRuns: 1000 },
    );
  });
});
