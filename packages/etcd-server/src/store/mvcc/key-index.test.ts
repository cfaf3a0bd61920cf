import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { KeyRevision, KeyState } from './key-history.js';
import { KeyIndex } from './key-index.js';
import type { KeyRange } from './key-range.js';

type Entry = KeyRevision & { readonly key: string };

const key = fc.string({ unit: fc.constantFrom('\0', 'a', 'b', '\xff'), maxLength: 3 });
const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({ writes: fc.array(fc.tuple(key, fc.boolean()), { minLength: 1, maxLength: 8 }) }),
  },
  { weight: 1, arbitrary: fc.record({ compactBack: fc.nat(3), limit: fc.integer({ min: 1, max: 20 }) }) },
  {
    weight: 3,
    arbitrary: fc.record({
      start: key,
      end: fc.option(key, { nil: undefined }),
      back: fc.nat(4),
      most: fc.integer({ min: 1, max: 20 }),
    }),
  },
);

/** The model is the list of all revisions, oldest first. */
function stateAt(log: readonly Entry[], name: string, revision: number): KeyState | undefined {
  const entry = log.findLast((one) => one.key === name && one.main <= revision);
  if (entry === undefined || entry.version === 0) return undefined;
  return entry;
}

function isObsolete(log: readonly Entry[], entry: Entry, revision: number): boolean {
  const own = log.filter((one) => one.key === entry.key && one.main <= revision);
  const kept = own.find(({ main, version }) => version === 0 && main === revision) ?? own.at(-1);
  if (kept === undefined || entry.main > revision) return false;
  return own.indexOf(entry) < own.indexOf(kept) || (entry.version === 0 && entry.main < revision);
}

function scan(index: KeyIndex, range: KeyRange, revision: number, most: number, reverse: boolean): KeyState[] {
  const states: KeyState[] = [];
  let after: string | undefined;
  do after = index.visitSome(range, revision, { after, most, reverse }, (state) => void states.push(state));
  while (after !== undefined);
  return states;
}

function countInParts(index: KeyIndex, range: KeyRange, revision: number, most: number): readonly number[] {
  const counts: number[] = [];
  let after: string | undefined;
  do {
    const { count, last } = index.countSome(range, revision, { after, most });
    counts.push(count);
    after = last;
  } while (after !== undefined);
  return counts;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

test('the index agrees with a list of all revisions', () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
      const index = new KeyIndex(4);
      let log: Entry[] = [];
      let [main, compacted, bytes] = [1, 0, 0];
      for (const one of steps) {
        if ('writes' in one) {
          main += 1;
          for (const [sub, [name, deletes]] of one.writes.entries()) {
            const before = stateAt(log, name, main);
            const fields =
              deletes && before !== undefined
                ? { created: 0, version: 0 }
                : { created: before?.created ?? main, version: (before?.version ?? 0) + 1 };
            const entry = { key: name, main, sub, ...fields, bytes: (bytes += 1) };
            log.push(entry);
            index.append(name, (current) => {
              expect(current).toEqual(before);
              return entry;
            });
          }
        } else if ('compactBack' in one) {
          compacted = Math.max(compacted, main - one.compactBack);
          const dropped: (readonly [number, number, boolean, number])[] = [];
          let from: string | undefined;
          do from = index.compact(compacted, from, one.limit, (...record) => void dropped.push(record));
          while (from !== undefined);
          const obsolete = log.filter((entry) => isObsolete(log, entry, compacted));
          expect(dropped.toSorted((a, b) => a[3] - b[3])).toEqual(
            obsolete.map((entry) => [entry.main, entry.sub, entry.version === 0, entry.bytes]),
          );
          log = log.filter((entry) => !obsolete.includes(entry));
        } else {
          const { start, end, most } = one;
          const revision = Math.max(compacted, main - one.back);
          const names = [...new Set(log.map((entry) => entry.key))].toSorted();
          const wanted = names
            .filter((name) => name >= start && (end === undefined || name < end))
            .flatMap((name) => stateAt(log, name, revision) ?? []);
          const range = { single: false, start, end } as const;
          expect(index.size).toBe(names.length);
          expect(index.liveKeys).toBe(names.filter((name) => stateAt(log, name, main) !== undefined).length);
          const rebuilt = new KeyIndex();
          for (const entry of log) rebuilt.append(entry.key, () => entry);
          expect(index.heapBytes).toBe(rebuilt.heapBytes);
          expect(index.at(start, revision)).toEqual(stateAt(log, start, revision));
          expect(scan(index, range, revision, most, false)).toEqual(wanted);
          expect(scan(index, range, revision, most, true)).toEqual(wanted.toReversed());
          expect(sum(countInParts(index, range, revision, most))).toBe(wanted.length);
        }
      }
    }),
    { seed: 31, numRuns: 100 },
  );
});

test('a count examines individual keys only in the leaves that have changed since its revision', () => {
  const index = new KeyIndex();
  const put = (number: number, main: number): void =>
    index.append(`k${number}`, () => ({ main, sub: 0, created: main, version: 1, bytes: 1 }));
  for (let number = 0; number < 50_000; number += 1) put(number, 2);
  put(25_000, 3);
  const range = { single: false, start: 'k', end: 'l' } as const;
  expect(countInParts(index, range, 2, 1_000)).toEqual([50_000]);
  expect(countInParts(index, range, 1, 1_000).length).toBeGreaterThan(40);
});
