import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Span } from './range-table.js';
import { RangeTable } from './range-table.js';

const keys = ['', 'a', 'b', 'c', 'd', 'e', 'f'];
const holds = ({ start, end }: Span, key: string): boolean => key >= start && (end === '' || key < end);
const span = fc
  .record({ start: fc.constantFrom(...keys), end: fc.constantFrom(...keys) })
  .filter(({ start, end }) => end === '' || start < end);

test('parts always tile the range, and a claim takes the lowest timestamp of its keys', () => {
  const steps = fc.array(fc.record({ region: span, advance: fc.bigInt(0n, 5n), keep: fc.boolean() }));
  fc.assert(
    fc.property(span, steps, (range, all) => {
      const table = new RangeTable(range, 1n);
      const model = new Map(keys.filter((key) => holds(range, key)).map((key) => [key, { ts: 1n, isClaimed: false }]));
      for (const { region, advance, keep } of all) {
        const covered = [...model].filter(([key]) => holds(region, key)).map(([, state]) => state);
        const part = table.claim(region);
        expect(part === undefined).toBe(covered.length === 0 || covered.some(({ isClaimed }) => isClaimed));
        if (part === undefined) continue;
        expect(part.resolvedTs).toBe(BigInt(Math.min(...covered.map(({ ts }) => Number(ts)))));
        part.resolvedTs += advance;
        part.isClaimed = keep;
        for (const state of covered) Object.assign(state, { ts: part.resolvedTs, isClaimed: keep });
      }
      const { parts } = table;
      expect([...parts.map(({ start }) => start), range.end]).toEqual([range.start, ...parts.map(({ end }) => end)]);
      for (const [key, { ts }] of model) expect(parts.find((part) => holds(part, key))?.resolvedTs).toBe(ts);
      expect(table.resolvedTs()).toBe(BigInt(Math.min(...Array.from(model.values(), ({ ts }) => Number(ts)))));
    }),
  );
});

test('a part is due once it is unclaimed and its backoff has ended', () => {
  const table = new RangeTable({ start: '', end: '' }, 1n);
  table.claim({ start: 'b', end: 'c' });
  const [first, , last] = table.parts;
  first!.retry = { failures: 1, notBefore: 50 };
  last!.retry = { failures: 1, notBefore: 20 };
  expect([table.nextDue('', 19), table.nextDue('', 20), table.nextDue('', 50), table.nextDue('a', 50)]).toEqual([
    undefined,
    last,
    first,
    last,
  ]);
  expect(table.nextDueAt()).toBe(20);
});
