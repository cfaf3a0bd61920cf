import fc from 'fast-check';
import { expect, test } from 'vitest';
import { aboveAllKeys } from './key-string.js';
import { KeyTable } from './key-table.js';

const keyOf = (number: number): string => String(number % 3_000).padStart(4, '0');

/** A value that is recognizable by its length and its two ends. */
function valueOf(length: number, mark: number): Uint8Array {
  const value = Buffer.allocUnsafe(length);
  value[0] = mark;
  value[length - 1] = mark;
  return value;
}

const describe = (key: string, value: Uint8Array): string => `${key} ${value.length} ${value[0]} ${value.at(-1)}`;

function contents(table: KeyTable): string {
  const pairs: string[] = [];
  table.forRange('', aboveAllKeys, (key, value) => void pairs.push(describe(key, value)));
  return pairs.join();
}

function retainedBytes(table: KeyTable): number {
  const buffers = new Set<ArrayBufferLike>();
  table.forRange('', aboveAllKeys, (_key, { buffer }) => void buffers.add(buffer));
  return [...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0);
}

const run = { from: fc.nat(3_000), count: fc.integer({ min: 1, max: 1_500 }), stride: fc.constantFrom(1, 7, 2_999) };
const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ ...run, length: fc.constantFrom(0, 1, 40, 300, 4_096, 4_097) }) },
  { weight: 2, arbitrary: fc.record(run) },
  { weight: 1, arbitrary: fc.record({ start: fc.nat(3_000), end: fc.nat(3_000) }) },
  { weight: 2, arbitrary: fc.constant('clone' as const) },
);

test('a table that packs its values agrees with a map, and clones keep their values', () => {
  fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 15, size: 'max' }), (steps) => {
      const table = new KeyTable(undefined, true);
      const model = new Map<string, Uint8Array>();
      const wanted = (): string =>
        [...model]
          .map(([key, value]) => describe(key, value))
          .toSorted()
          .join();
      const clones: (readonly [KeyTable, string])[] = [];
      let mark = 0;
      for (const one of steps) {
        if (one === 'clone') clones.push([new KeyTable(table, true), wanted()]);
        else if ('start' in one) {
          const [start, end] = [keyOf(one.start), keyOf(one.end)];
          table.deleteRange(start, end);
          for (const key of model.keys()) if (key >= start && key < end) model.delete(key);
        } else {
          for (let i = 0; i < one.count; i += 1) {
            const key = keyOf(one.from + i * one.stride);
            if ('length' in one) {
              model.set(key, valueOf(one.length, (mark += 1)));
              table.set(key, model.get(key)!);
            } else {
              model.delete(key);
              table.delete(key);
            }
          }
        }
      }
      expect(contents(table)).toBe(wanted());
      const read = [...model.keys()].toSorted().map((key) => describe(key, table.get(key)!));
      expect(read.join()).toBe(wanted());
      for (const [clone, before] of clones) expect(contents(clone)).toBe(before);
    }),
    { seed: 31, numRuns: 40 },
  );
});

test('packed values keep neither their sources nor deleted neighbours alive', () => {
  const table = new KeyTable(undefined, true);
  for (let i = 0; i < 3_000; i += 1) table.set(keyOf(i), new Uint8Array(2_000).subarray(0, 100));
  expect(retainedBytes(table)).toBeLessThan(1.5 * 3_000 * 100);
  for (let i = 0; i < 3_000; i += 1) if (i % 10 !== 0) table.delete(keyOf(i));
  expect(retainedBytes(table)).toBeLessThan(1.5 * 300 * 100);
});

test('a long value is not copied', () => {
  const table = new KeyTable(undefined, true);
  const value = new Uint8Array(5_000);
  for (let i = 0; i < 3_000; i += 1) table.set(keyOf(i), i === 7 ? value : Uint8Array.of(1));
  expect(table.get(keyOf(7))).toBe(value);
});
