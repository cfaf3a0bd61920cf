import { InvalidArgumentError, TooLargeError } from '@tikv-client/errors';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { FlagOp } from './key-flags.js';
import { applyFlagOps, assertionOf, flagOps, keyFlags, persistentFlags } from './key-flags.js';
import type { Checkpoint, MemEntry } from './mem-buffer.js';
import { MemBuffer } from './mem-buffer.js';

const limits = { maxKeyBytes: 100, maxEntryBytes: 1000, maxTxnBytes: 1_000_000 };
const bytes = (text: string): Uint8Array => new Uint8Array(Buffer.from(text));
const text = (value: Uint8Array | undefined): string | undefined =>
  value === undefined ? undefined : Buffer.from(value).toString();
const all = { start: bytes(''), end: bytes('') };
const shown = (entries: Iterable<MemEntry>): string =>
  [...entries].map(({ key, value }) => `${text(key)}=${text(value) ?? '-'}`).join(' ');
const key4 = (n: number): Uint8Array => Uint8Array.of(n >>> 24, n >>> 16, n >>> 8, n);

function buffer(...pairs: readonly [string, string][]): MemBuffer {
  const made = new MemBuffer(limits);
  for (const [key, value] of pairs) made.set(bytes(key), bytes(value));
  return made;
}

function value(from: MemBuffer, key: string): string | undefined {
  return text(from.get(bytes(key))?.value);
}

/** client-go's tests of statement staging, applied to checkpoints: a failed statement reverts to one. */
describe('client-go: internal/unionstore/memdb_test.go', () => {
  const count = 1500;

  function filled(): MemBuffer {
    const made = new MemBuffer(limits);
    for (let i = 0; i < count; i += 1) made.set(key4(i), key4(i));
    return made;
  }

  test('TestGetSet: every value can be read back', () => {
    const made = filled();
    expect(made.count).toBe(count);
    for (let i = 0; i < count; i += 1) expect(made.get(key4(i))?.value).toEqual(key4(i));
  });

  test('TestKeyValueOversize: oversized keys and entries are rejected and change nothing', () => {
    const made = new MemBuffer({ maxKeyBytes: 10, maxEntryBytes: 20, maxTxnBytes: 1000 });
    expect(() => made.set(new Uint8Array(11), bytes('v'))).toThrow(
      expect.objectContaining({ code: 'TOO_LARGE', what: 'key', size: 11, limit: 10 }) as Error,
    );
    expect(() => made.delete(new Uint8Array(11))).toThrow(TooLargeError);
    expect(() => made.setFlags(new Uint8Array(11), 'setLocked')).toThrow(TooLargeError);
    expect(() => made.set(new Uint8Array(10), new Uint8Array(11))).toThrow(
      expect.objectContaining({ code: 'TOO_LARGE', what: 'entry', size: 21, limit: 20 }) as Error,
    );
    expect([made.count, made.size]).toEqual([0, 0]);
    made.set(new Uint8Array(10), new Uint8Array(10));
    made.setFlags(Uint8Array.of(...new Uint8Array(9), 1), 'setLocked');
    expect([made.count, made.size]).toEqual([2, 30]);
  });

  test('TestIterator: iterates all entries in order, in both directions', () => {
    const made = filled();
    let i = 0;
    for (const entry of made.iterate(all)) {
      expect(entry.key).toEqual(key4(i));
      i += 1;
    }
    expect(i).toBe(count);
    for (const entry of made.iterate(all, true)) {
      i -= 1;
      expect(entry.key).toEqual(key4(i));
    }
    expect(i).toBe(0);
  });

  test('TestDiscard: a revert removes all writes since the checkpoint', () => {
    const base = filled();
    const { size } = base;
    const before = base.checkpoint();
    for (let i = 0; i < count; i += 1) base.set(key4(i), bytes(`new ${i}`));
    base.set(key4(count), bytes('more'));
    base.revertToCheckpoint(before);
    expect([base.count, base.size]).toEqual([count, size]);
    for (let i = 0; i < count; i += 1) expect(base.get(key4(i))?.value).toEqual(key4(i));
    expect([...base.iterate(all)]).toHaveLength(count);
  });

  test('TestFlushOverwrite, TestComplexUpdate: without a revert, the last write wins', () => {
    const base = buffer(['a', '1'], ['b', '2'], ['c', '3']);
    base.checkpoint();
    base.set(bytes('b'), bytes('two'));
    base.set(bytes('c'), bytes('three'));
    base.set(bytes('d'), bytes('four'));
    expect(shown(base.iterate(all))).toBe('a=1 b=two c=three d=four');
  });

  test('TestNestedSandbox, TestMemDBStaging: reverts through nested checkpoints', () => {
    const base = buffer(['0', 'zero']);
    const outer = base.checkpoint();
    base.set(bytes('1'), bytes('one'));
    base.checkpoint();
    base.set(bytes('2'), bytes('two'));
    const inner = base.checkpoint();
    base.set(bytes('3'), bytes('three'));
    base.revertToCheckpoint(inner);
    expect(shown(base.iterate(all))).toBe('0=zero 1=one 2=two');
    base.revertToCheckpoint(outer);
    expect(shown(base.iterate(all))).toBe('0=zero');
  });

  test('TestOverwrite: the last value counts, and so does its size', () => {
    const base = buffer(['k', 'short'], ['k', 'a longer one'], ['k', 's']);
    expect(value(base, 'k')).toBe('s');
    expect(base.size).toBe(2);
  });

  test('TestFlags, TestDirty: iteration skips entries that have only flags', () => {
    const base = new MemBuffer(limits);
    base.setFlags(bytes('a'), 'setPresumeNotExists');
    base.setFlags(bytes('b'), 'setLocked');
    expect(base.get(bytes('a'))).toMatchObject({ value: undefined, flags: keyFlags.presumeNotExists });
    expect([base.count, shown(base.iterate(all))]).toEqual([2, '']);
    expect(shown(base.entries())).toBe('a=- b=-');
    base.setFlags(bytes('b'), 'deleteLocked');
    expect([base.flags(bytes('b')), base.flags(bytes('nobody')), base.count]).toEqual([0, 0, 1]);
  });

  test('TestKVGetSet: absent keys are undefined, deleted ones tombstones', () => {
    const base = buffer(['a', '1']);
    base.delete(bytes('a'));
    expect(base.get(bytes('a'))?.value).toHaveLength(0);
    expect(base.get(bytes('b'))).toBeUndefined();
    expect(() => base.set(bytes('a'), new Uint8Array(0))).toThrow(
      expect.objectContaining({ code: 'INVALID_ARGUMENT', field: 'value' }) as Error,
    );
  });

  test('TestNewIterator, TestBasicNewIterator, TestIterNextUntil: from any start to any end', () => {
    const base = buffer(['b', '1'], ['d', '2'], ['f', '3']);
    const table: readonly [string, string, string][] = [
      ['', '', 'b d f'],
      ['b', 'f', 'b d'],
      ['a', 'd', 'b'],
      ['c', 'e', 'd'],
      ['c', 'd', ''],
      ['g', '', ''],
      ['', 'a', ''],
      ['d', '', 'd f'],
    ];
    for (const [start, end, wanted] of table) {
      const range = { start: bytes(start), end: bytes(end) };
      const up = [...base.iterate(range)].map((entry) => text(entry.key)).join(' ');
      const down = [...base.iterate(range, true)].map((entry) => text(entry.key)).toReversed();
      expect([start, end, up, down.join(' ')]).toEqual([start, end, wanted, wanted]);
    }
  });

  test('TestNewIteratorMin: the lowest keys come first', () => {
    const base = buffer(['DATA_test_main_db_tbl_tbl_test_record__00000000000000000001', 'lock-version'], ['D', 'v']);
    expect(text([...base.iterate(all)][0]?.key)).toBe('D');
    expect([
      ...base.iterate({ start: bytes('DATA_test_main_db_tbl_tbl_test_record__00000000000000000000'), end: all.end }),
    ]).toHaveLength(1);
  });

  test('TestMemDBMultiLevelStaging: reverts through a hundred checkpoints, one by one', () => {
    const base = new MemBuffer(limits);
    const key = new Uint8Array(100);
    const checkpoints = Array.from({ length: 100 }, (_, i) => {
      base.set(key, Uint8Array.of(i));
      return base.checkpoint();
    });
    base.delete(key);
    for (let i = 99; i >= 0; i -= 1) {
      base.revertToCheckpoint(checkpoints[i] as Checkpoint);
      expect(base.get(key)?.value).toEqual(Uint8Array.of(i));
    }
  });

  test('TestMemDBCheckpoint: reverts to any checkpoint, repeatedly', () => {
    const base = buffer(['x', '0']);
    const first = base.checkpoint();
    base.set(bytes('x'), bytes('1'));
    const second = base.checkpoint();
    for (const value of ['2', '3', '4']) {
      base.set(bytes('x'), bytes(value));
      base.set(bytes('y'), bytes(value));
      base.revertToCheckpoint(second);
      expect(shown(base.iterate(all))).toBe('x=1');
    }
    base.set(bytes('z'), bytes('3'));
    base.revertToCheckpoint(first);
    expect(shown(base.iterate(all))).toBe('x=0');
    expect([base.count, base.size]).toEqual([1, 2]);
  });

  test('TestInvalidStagingHandle: rejects an invalidated checkpoint, and one of another buffer', () => {
    const base = buffer(['k', '1']);
    const first = base.checkpoint();
    base.set(bytes('k'), bytes('2'));
    const second = base.checkpoint();
    base.revertToCheckpoint(first);
    // The undo log is as long as it was then, but has different entries.
    base.set(bytes('l'), bytes('3'));
    const others = buffer(['k', '1']).checkpoint();
    for (const wrong of [second, others, { position: 0 }, undefined, null, 1]) {
      expect(() => base.revertToCheckpoint(wrong as Checkpoint)).toThrow(InvalidArgumentError);
    }
    expect(shown(base.iterate(all))).toBe('k=1 l=3');
    base.revertToCheckpoint(first);
    expect(shown(base.iterate(all))).toBe('k=1');
  });

  test('TestBufferLimit: a full transaction rejects further writes, but can shrink', () => {
    const base = new MemBuffer({ maxKeyBytes: 100, maxEntryBytes: 500, maxTxnBytes: 1000 });
    base.set(bytes('x'), new Uint8Array(499));
    expect(() => base.set(bytes('y'), new Uint8Array(500))).toThrow(
      expect.objectContaining({ what: 'entry' }) as Error,
    );
    base.set(bytes('y'), new Uint8Array(499));
    expect(() => base.set(bytes('z'), bytes('1'))).toThrow(
      expect.objectContaining({ code: 'TOO_LARGE', what: 'transaction', size: 1002, limit: 1000 }) as Error,
    );
    expect(() => base.delete(bytes('z'))).toThrow(TooLargeError);
    expect(base.get(bytes('z'))).toBeUndefined();
    base.delete(bytes('x'));
    base.set(bytes('z'), bytes('1'));
    expect(base.size).toBe(1 + 500 + 2);
  });

  test('TestCleanupKeepPersistentFlag: a revert drops values, keeps locks, and restores other flags', () => {
    const base = new MemBuffer(limits);
    const kept: readonly FlagOp[] = ['setLocked', 'setLockedValueExists', 'setLockedShared'];
    const undone: readonly FlagOp[] = ['setPresumeNotExists', 'setNewlyInserted', 'setAssertExist'];
    base.set(bytes('old'), bytes('v'), 'setPresumeNotExists', 'setNewlyInserted');
    const before = base.checkpoint();
    for (const op of [...kept, ...undone]) base.set(bytes(op), bytes('v'), op);
    base.set(bytes('old'), bytes('w'), 'deletePresumeNotExists', 'deleteNewlyInserted', 'setLocked');
    base.revertToCheckpoint(before);
    for (const op of kept)
      expect(base.get(bytes(op))).toMatchObject({ value: undefined, flags: applyFlagOps(0, [op]) });
    for (const op of undone) expect([op, base.get(bytes(op))]).toEqual([op, undefined]);
    expect(value(base, 'old')).toBe('v');
    expect(base.flags(bytes('old'))).toBe(keyFlags.presumeNotExists | keyFlags.newlyInserted | keyFlags.locked);
  });

  test('TestIterNoResult: empty ranges show nothing', () => {
    const base = buffer(['b', '1']);
    for (const [start, end] of [
      ['', 'b'],
      ['b\0', ''],
      ['c', 'a'],
    ] as const) {
      const range = { start: bytes(start), end: bytes(end) };
      expect([shown(base.iterate(range)), shown(base.iterate(range, true))]).toEqual(['', '']);
    }
    expect(shown(new MemBuffer(limits).iterate(all, true))).toBe('');
  });

  test('TestMemDBLeafFragmentation: repeated writes and reverts leave the buffer empty', () => {
    const base = new MemBuffer({ ...limits, maxKeyBytes: 300 });
    const empty = base.checkpoint();
    for (let i = 0; i < 10; i += 1) {
      for (let n = 0; n < 100; n += 1) base.set(Buffer.from(String(n).repeat(100)), bytes('v'));
      expect(base.count).toBe(100);
      base.revertToCheckpoint(empty);
      expect([base.count, base.size, shown(base.entries())]).toEqual([0, 0, '']);
    }
  });
});

describe('client-go: internal/unionstore/art/art_test.go', () => {
  test('TestDiscardValues: keys and flags stay, and values are freed', () => {
    const base = buffer(['a', '1']);
    const before = base.checkpoint();
    base.setFlags(bytes('a'), 'setLocked');
    base.setFlags(bytes('f'), 'setLocked');
    base.discardValues();
    expect([...base.entries()].map(({ key, flags }) => [text(key), flags])).toEqual([
      ['a', keyFlags.locked],
      ['f', keyFlags.locked],
    ]);
    expect([value(base, 'a'), value(base, 'f')]).toEqual(['', undefined]);
    expect(() => base.revertToCheckpoint(before)).toThrow(InvalidArgumentError);
  });

  test('TestFlagOnlyKey: a key with only flags has no value, and its lock survives a revert', () => {
    const base = new MemBuffer(limits);
    const before = base.checkpoint();
    base.setFlags(bytes('k'), 'setLocked');
    base.set(bytes('k'), bytes('v'));
    base.revertToCheckpoint(before);
    expect(base.get(bytes('k'))).toMatchObject({ value: undefined, flags: keyFlags.locked });
  });

  test('TestLongPrefix1, TestLongPrefix2, TestExpansion: keys that share long prefixes', () => {
    const base = new MemBuffer(limits);
    const keys = ['', '0', '00', '1', '10'].map((end) => `${'x'.repeat(90)}${end}`);
    for (const key of keys.toReversed()) base.set(bytes(key), bytes(key));
    expect([...base.iterate(all)].map((entry) => text(entry.key))).toEqual(keys);
    for (const key of keys) expect(value(base, key)).toBe(key);
  });
});

describe('client-go: internal/unionstore/arena/arena_test.go', () => {
  test('TestBigValue, TestValueLargeThanBlock: small and large values can be mixed and reverted, and oversized ones are rejected', () => {
    const base = new MemBuffer({ maxKeyBytes: 300, maxEntryBytes: 10_000_000, maxTxnBytes: 100_000_000 });
    const sizes = [1, 4096, 3000, 8_000_000];
    for (const size of sizes) base.set(key4(size), new Uint8Array(size).fill(size & 127));
    const found = (size: number): Uint8Array | undefined => base.get(key4(size))?.value;
    for (const size of sizes) expect([found(size)?.length, found(size)?.at(-1)]).toEqual([size, size & 127]);
    const checkpoint = base.checkpoint();
    const before = base.size;
    base.set(key4(9), new Uint8Array(9_000_000));
    base.revertToCheckpoint(checkpoint);
    expect([base.size, base.get(key4(9))]).toEqual([before, undefined]);
    expect(() => base.set(key4(9), new Uint8Array(10_000_000))).toThrow(
      expect.objectContaining({ code: 'TOO_LARGE', what: 'entry' }) as Error,
    );
  });
});

describe('flags', () => {
  const every = Object.values(keyFlags).reduce((sum, flag) => sum | flag, 0);
  test.each<[FlagOp, number, number]>([
    ['setPresumeNotExists', 0, keyFlags.presumeNotExists],
    ['deletePresumeNotExists', every, every & ~keyFlags.presumeNotExists],
    ['setLockedValueExists', 0, keyFlags.lockedValueExists],
    ['setLockedValueNotExists', every, every & ~keyFlags.lockedValueExists],
    ['setLocked', 0, keyFlags.locked],
    ['setLockedShared', 0, keyFlags.locked | keyFlags.lockedShared],
    ['deleteLocked', every, every & ~(keyFlags.locked | keyFlags.lockedShared)],
    ['setNewlyInserted', 0, keyFlags.newlyInserted],
    ['deleteNewlyInserted', every, every & ~keyFlags.newlyInserted],
    ['setAssertExist', keyFlags.assertNotExist, keyFlags.assertExist],
    ['setAssertNotExist', keyFlags.assertExist, keyFlags.assertNotExist],
  ])('%s', (op, before, after) => {
    expect(applyFlagOps(before, [op])).toBe(after);
  });

  test('a key has at most one assertion', () => {
    const { assertExist, assertNotExist, locked } = keyFlags;
    expect([locked, assertExist, assertNotExist].map(assertionOf)).toEqual(['none', 'exist', 'notExist']);
  });
});

interface ModelEntry {
  readonly value: string | undefined;
  readonly flags: number;
}

const nothing: ModelEntry = { value: undefined, flags: 0 };

/** A model of the buffer as a map. A checkpoint is a copy of it. */
class Model {
  readonly entries = new Map<string, ModelEntry>();

  change(key: string, value: string | undefined, ops: readonly FlagOp[]): void {
    const before = this.entries.get(key);
    this.#set(key, { value: value ?? before?.value, flags: applyFlagOps(before?.flags ?? 0, ops) });
  }

  restore(before: ReadonlyMap<string, ModelEntry>): void {
    for (const key of keys) {
      const old = before.get(key) ?? nothing;
      const { flags } = this.entries.get(key) ?? nothing;
      this.#set(key, { value: old.value, flags: (flags & persistentFlags) | (old.flags & ~persistentFlags) });
    }
  }

  #set(key: string, entry: ModelEntry): void {
    if (entry.value === undefined && entry.flags === 0) this.entries.delete(key);
    else this.entries.set(key, entry);
  }

  shown(): string[] {
    return [...this.entries].map(([key, { value, flags }]) => `${key}=${value ?? '-'}/${flags}`).toSorted();
  }
}

const keys = ['a', 'b', 'c', 'd', 'e'] as const;
const anyKey = fc.constantFrom(...keys);
const anyOps = fc.array(fc.constantFrom(...(Object.keys(flagOps) as FlagOp[])), { maxLength: 2 });

const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      do: fc.constant('set' as const),
      key: anyKey,
      value: fc.constantFrom('1', '22', '333'),
      ops: anyOps,
    }),
  },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('delete' as const), key: anyKey, ops: anyOps }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('flag' as const), key: anyKey, ops: anyOps }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('checkpoint' as const) }) },
  // Picks from all checkpoints ever taken. Invalidated ones must be rejected.
  { weight: 3, arbitrary: fc.record({ do: fc.constant('revert' as const), to: fc.nat(1000) }) },
);

describe('models', () => {
  test('client-go: internal/unionstore/memdb_norace_test.go TestRandom, TestRandomDerive, TestRandomAB: matches a model of maps and their copies', () => {
    let reverts = 0;
    let refusals = 0;
    fc.assert(
      fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
        const real = new MemBuffer(limits);
        const model = new Model();
        const taken: { readonly at: Checkpoint; readonly entries: ReadonlyMap<string, ModelEntry>; alive: boolean }[] =
          [];
        for (const one of steps) {
          switch (one.do) {
            case 'set':
              real.set(bytes(one.key), bytes(one.value), ...one.ops);
              model.change(one.key, one.value, one.ops);
              break;
            case 'delete':
              real.delete(bytes(one.key), ...one.ops);
              model.change(one.key, '', one.ops);
              break;
            case 'flag':
              real.setFlags(bytes(one.key), ...one.ops);
              model.change(one.key, undefined, one.ops);
              break;
            case 'checkpoint':
              taken.push({ at: real.checkpoint(), entries: new Map(model.entries), alive: true });
              break;
            case 'revert': {
              const index = one.to % Math.max(1, taken.length);
              const to = taken[index];
              if (to === undefined) break;
              if (!to.alive) {
                expect(() => real.revertToCheckpoint(to.at)).toThrow(InvalidArgumentError);
                refusals += 1;
                break;
              }
              real.revertToCheckpoint(to.at);
              reverts += 1;
              model.restore(to.entries);
              // Checkpoints without a change between them are identical.
              for (const later of taken.slice(index + 1)) later.alive &&= later.at === to.at;
            }
          }
          const entries = Array.from(real.entries(), (e) => `${text(e.key)}=${text(e.value) ?? '-'}/${e.flags}`);
          expect(entries).toEqual(model.shown());
        }
        const written = model.shown().filter((entry) => !entry.includes('=-'));
        for (const reverse of [false, true]) {
          const found = Array.from(real.iterate(all, reverse), ({ key }) => text(key));
          expect(reverse ? found.toReversed() : found).toEqual(written.map(([key]) => key));
        }
        let size = 0;
        for (const entry of real.entries()) size += entry.key.length + (entry.value?.length ?? 0);
        expect([real.size, real.count]).toEqual([size, model.entries.size]);
      }),
      { seed: 20_260_101, numRuns: 500 },
    );
    expect(reverts).toBeGreaterThan(500);
    expect(refusals).toBeGreaterThan(100);
  });

  test('many keys in any order match a sorted array', () => {
    fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 0, max: 3000 }), { minLength: 500, maxLength: 3000 }),
        fc.integer({ min: 0, max: 3000 }),
        fc.integer({ min: 0, max: 3000 }),
        (keys, a, b) => {
          const real = new MemBuffer(limits);
          for (const key of keys) real.set(key4(key), bytes('v'));
          const [start, end] = a < b ? [a, b] : [b, a];
          const wanted = [...new Set(keys)].filter((key) => key >= start && key < end).toSorted((x, y) => x - y);
          const range = { start: key4(start), end: key4(end) };
          expect([...real.iterate(range)].map((entry) => entry.key)).toEqual(wanted.map(key4));
          expect([...real.iterate(range, true)].map((entry) => entry.key)).toEqual(wanted.toReversed().map(key4));
        },
      ),
      { seed: 20_260_102, numRuns: 20 },
    );
  });

  test.each([false, true])('iteration keeps its position across writes and reverts (reverse: %s)', (reverse) => {
    const base = buffer(['b', '1'], ['d', '1'], ['f', '1'], ['h', '1']);
    const seen: (string | undefined)[] = [];
    const before = base.checkpoint();
    for (const { key } of base.iterate(all, reverse)) {
      seen.push(text(key));
      if (text(key) === 'd') {
        base.set(bytes('a'), bytes('2'));
        base.set(bytes('e'), bytes('2'));
        base.set(bytes('g'), bytes('2'));
      }
      if (text(key) === 'f' && !reverse) base.revertToCheckpoint(before);
    }
    expect(seen).toEqual(reverse ? ['h', 'f', 'd', 'b', 'a'] : ['b', 'd', 'e', 'f', 'h']);
  });
});
