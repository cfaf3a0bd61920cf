import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from './seeded-random.js';

const draw = (random: SeededRandom, count = 8) => Array.from({ length: count }, () => random.below(2 ** 32));

describe('seeded randomness', () => {
  test('is the same for the same seed, whatever its type', () => {
    expect(draw(new SeededRandom(42))).toEqual(draw(new SeededRandom('42')));
    expect(draw(new SeededRandom(42n))).toEqual(draw(new SeededRandom(42)));
    expect(draw(new SeededRandom(42))).not.toEqual(draw(new SeededRandom(43)));
    // Recorded once: a change would make every recorded seed replay another run.
    expect(draw(new SeededRandom(42), 4)).toMatchInlineSnapshot(`
      [
        4059304251,
        3941638064,
        3189687936,
        96576591,
      ]
    `);
  });

  test('forks do not depend on earlier use of the parent, and differ by name and by depth', () => {
    const fresh = new SeededRandom(1);
    const used = new SeededRandom(1);
    draw(used);
    expect(draw(used.fork('a'))).toEqual(draw(fresh.fork('a')));
    const streams = [fresh, fresh.fork('a'), fresh.fork('b'), fresh.fork('a').fork('b'), fresh.fork('b').fork('a')];
    const heads = streams.map((stream) => String(draw(new SeededRandom(stream.seed), 2)));
    expect(new Set(heads).size).toBe(streams.length);
  });

  test('neighbouring seeds are not alike', () => {
    const heads = Array.from({ length: 4096 }, (_, seed) => new SeededRandom(seed).next());
    expect(new Set(heads).size).toBe(4096);
    const mean = heads.reduce((sum, value) => sum + value, 0) / heads.length;
    expect(Math.abs(mean - 0.5)).toBeLessThan(0.02);
  });

  test('samples lie within their bounds and reach every value', () => {
    fc.assert(
      fc.property(fc.integer(), fc.integer({ min: 1, max: 2 ** 32 }), (seed, bound) => {
        const random = new SeededRandom(seed);
        for (let i = 0; i < 20; i++) {
          const drawn = random.below(bound);
          if (!(Number.isInteger(drawn) && drawn >= 0 && drawn < bound)) return false;
          const fraction = random.next();
          if (!(fraction >= 0 && fraction < 1)) return false;
        }
        return true;
      }),
      { seed: 1 },
    );
    const random = new SeededRandom('spread');
    const counts = new Map<number, number>();
    for (let i = 0; i < 7000; i++) {
      const drawn = random.below(7);
      counts.set(drawn, (counts.get(drawn) ?? 0) + 1);
    }
    expect(counts.size).toBe(7);
    for (const count of counts.values()) expect(Math.abs(count - 1000)).toBeLessThan(150);
  });

  test.each([0, -1, 1.5, 2 ** 32 + 1, Number.NaN])('the bound %s is rejected', (bound) => {
    expect(() => new SeededRandom(1).below(bound)).toThrow(RangeError);
  });

  test('gives bytes of any length', () => {
    const random = new SeededRandom(1);
    for (const length of [0, 1, 4, 5, 33]) expect(random.bytes(length)).toHaveLength(length);
    expect(new Set(new SeededRandom(2).bytes(4096)).size).toBe(256);
  });
});
