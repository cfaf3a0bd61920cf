import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bigint, json, text } from './value-codec.js';
import { DecodeError } from '../decode-error.js';
import { tuple } from '../tuple/tuple-codec.js';
import { PrefixView } from './prefix-view.js';
import type { PairSource } from './prefix-view.js';

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** A `PairSource` that is backed by a list of pairs. */
function sourceOf(pairs: readonly Pair[]): PairSource<object> {
  const sorted = pairs.toSorted((a, b) => Buffer.compare(a.key, b.key));
  type Range = Parameters<PairSource<object>['scan']>[0];
  const within = ({ start, end }: Range): Pair[] =>
    sorted.filter(({ key }) => Buffer.compare(key, start) >= 0 && (end.length === 0 || Buffer.compare(key, end) < 0));
  const get = async (key: Uint8Array) => sorted.find((pair) => Buffer.compare(pair.key, key) === 0)?.value;
  return {
    get,
    batchGet: async (keys) => Promise.all(keys.map(get)),
    scan: async (range, options) => within(range).slice(0, options?.limit),
    reverseScan: async (range, options) => within(range).toReversed().slice(0, options?.limit),
    async *scanIterator(range) {
      yield* within(range);
    },
    async *reverseScanIterator(range) {
      yield* within(range).toReversed();
    },
  };
}

const refuse = (field: string, limit: string): Error => new Error(`${field} must be ${limit}`);
const bytes = (value: string): Uint8Array => new Uint8Array(Buffer.from(value));
const piece = fc.string({ unit: fc.constantFrom('a', 'b', '\0', '/', 'ÿ', '😀', '\ufeff'), maxLength: 4 });

describe('a view of a prefix', () => {
  test('returns exactly the keys under its prefix, in order, and pages have no gaps', async () => {
    const prefixes = fc.uint8Array({ minLength: 1, maxLength: 3 });
    const strangers = fc.array(fc.uint8Array({ maxLength: 3 }), { maxLength: 8 });
    await fc.assert(
      fc.asyncProperty(
        prefixes,
        strangers,
        fc.uniqueArray(piece, { maxLength: 12 }),
        fc.integer({ min: 1, max: 4 }),
        async (prefix, others, keys, limit) => {
          const own = keys.map((key) => ({ key: Buffer.concat([prefix, Buffer.from(key)]), value: bytes(key) }));
          const foreign = others
            .filter((key) => Buffer.compare(key.subarray(0, prefix.length), prefix) !== 0)
            .map((key) => ({ key, value: bytes('foreign') }));
          const view = new PrefixView(sourceOf([...own, ...foreign]), prefix, text(), refuse);
          const sorted = keys.toSorted((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
          for (const reverse of [false, true]) {
            const paged: string[] = [];
            for (let after: string | undefined; ; after = paged.at(-1)) {
              const page = await view.scan({ limit, after, reverse });
              for (const { key, value } of page) {
                expect(value).toBe(key);
                paged.push(key);
              }
              if (page.length < limit) break;
            }
            expect(paged).toEqual(reverse ? sorted.toReversed() : sorted);
          }
          expect(await view.count()).toBe(keys.length);
          expect(await view.count({ limit })).toBe(Math.min(limit, keys.length));
          expect(await view.batchGet([...keys, 'stranger'])).toEqual([...keys, undefined]);
        },
      ),
      { seed: 5, numRuns: 200 },
    );
  });
});

describe('a view with tuple keys', () => {
  test('returns exactly the keys between any bounds, in pages, in both directions', async () => {
    const key = tuple('string', 'integer');
    const keys = fc.tuple(piece, fc.integer({ min: -2, max: 2 }));
    const bounds = fc.option(fc.oneof(keys, fc.tuple(piece)), { nil: undefined });
    type Bound = readonly [string, number?];
    const compare = (a: Bound, b: Bound): number =>
      Buffer.compare(bytes(a[0]), bytes(b[0])) || (a[1] ?? -9) - (b[1] ?? -9);
    await fc.assert(
      fc.asyncProperty(
        fc.uniqueArray(keys, { selector: String, minLength: 5, maxLength: 15 }),
        fc.record({ start: bounds, end: bounds, reverse: fc.boolean(), limit: fc.integer({ min: 1, max: 4 }) }),
        async (all, options) => {
          const stored = all.map((one) => ({ key: Buffer.concat([bytes('p'), key.encode(one)]), value: bytes('v') }));
          const view = new PrefixView<string, object, readonly [string, number]>(
            sourceOf(stored),
            bytes('p'),
            { key, value: text() },
            refuse,
          );
          const { start, end, reverse, limit } = options;
          const expected = all
            .filter((one) => (!start || compare(one, start) >= 0) && (!end || compare(one, end) < 0))
            .toSorted(compare);
          const paged: (readonly [string, number])[] = [];
          for (let count = limit; count === limit;) {
            const page = await view.scan({ ...options, after: paged.at(-1) });
            paged.push(...page.map((entry) => entry.key));
            count = page.length;
          }
          expect(paged).toEqual(reverse ? expected.toReversed() : expected);
          expect(await view.count({ start, end })).toBe(expected.length);
        },
      ),
      { seed: 8, numRuns: 200 },
    );
  });
});

describe('how a view reads', () => {
  const stored = Array.from({ length: 5 }, (_, i) => ({ key: bytes(`p/${i}`), value: bytes(`${i}`) }));
  const strangers = ['o', 'p', 'p0'].map((key) => ({ key: bytes(key), value: bytes('foreign') }));

  /** Records the name and options of each call to the source. */
  function watched(): { readonly view: PrefixView<string, object>; readonly calls: [string, unknown][] } {
    const calls: [string, unknown][] = [];
    const source = new Proxy(sourceOf([...stored, ...strangers]), {
      get: (target, name: keyof PairSource<object>) => (first: never, options: never) => {
        calls.push([name, options]);
        return target[name](first, options);
      },
    });
    return { view: new PrefixView(source, bytes('p/'), text(), refuse), calls };
  }

  test.each([
    [{ limit: 2 }, 'scan', { limit: 2 }, ['0', '1']],
    [{ limit: 1000, after: '3', timeoutMs: 5 }, 'scan', { limit: 1000, timeoutMs: 5 }, ['4']],
    [{ limit: 2, reverse: true, after: '3' }, 'reverseScan', { limit: 2 }, ['2', '1']],
    [{ limit: 1001, after: '1' }, 'scanIterator', {}, ['2', '3', '4']],
    [{ start: '1', end: '3' }, 'scanIterator', {}, ['1', '2']],
    [{ start: '2', after: '0' }, 'scanIterator', {}, ['2', '3', '4']],
    [{ end: '2', after: '4', reverse: true }, 'reverseScanIterator', {}, ['1', '0']],
    [{ reverse: true }, 'reverseScanIterator', {}, ['4', '3', '2', '1', '0']],
  ])('a scan with the options %j calls %s on the source', async (options, name, passed, keys) => {
    const { view, calls } = watched();
    expect((await view.scan(options)).map(({ key }) => key)).toEqual(keys);
    expect(calls).toEqual([[name, passed]]);
  });

  test('a scan with a prefix option is rejected, and the error suggests view.prefix()', async () => {
    await expect(watched().view.scan({ prefix: 'a' } as never)).rejects.toThrow('call view.prefix()');
  });

  test('a count reads only keys and no more than it needs, and an empty selection reads nothing', async () => {
    const { view, calls } = watched();
    expect(await view.count({ limit: 2 })).toBe(2);
    expect(await view.count({ reverse: true })).toBe(5);
    expect(await view.count({ limit: 0 })).toBe(0);
    expect(await view.scan({ limit: 0 })).toEqual([]);
    expect(calls).toEqual([
      ['scanIterator', { keyOnly: true }],
      ['reverseScanIterator', { keyOnly: true }],
    ]);
  });

  test('a subclass decides how text keys are stored and how the values of point reads are decoded', async () => {
    class Custom extends PrefixView<string, object> {
      protected override keyOf(key: string): Uint8Array {
        return super.keyOf(key.replace('#', ''));
      }

      protected override decodeValue(key: string, value: Uint8Array | undefined): string {
        return super.decodeValue(key, value) ?? `no ${key}`;
      }
    }
    const view = new Custom(sourceOf(stored), bytes('p/'), text(), refuse);
    expect([await view.get('#9'), await view.batchGet(['#1', '#8'])]).toEqual(['no #9', ['1', 'no #8']]);
    expect([await view.count({ after: '#2' }), await view.count({ start: '#1', end: '#4' })]).toEqual([2, 3]);
  });

  test('overwriting the bytes of view.range does not change the view', () => {
    const { view } = watched();
    view.range.start.fill(0);
    expect(view.range).toEqual({ start: bytes('p/'), end: bytes('p0') });
  });

  test('an invalid argument is rejected with an error that names it', async () => {
    const { view } = watched();
    const source = sourceOf([]);
    expect(() => new PrefixView(source, new Uint8Array(0), text(), refuse)).toThrow('prefix must be');
    for (const codec of [undefined, {}, { encode: String }, { decode: String }]) {
      expect(() => new PrefixView(source, bytes('p'), codec as never, refuse)).toThrow('codec must be');
    }
    await expect(view.get(5 as never)).rejects.toThrow('key must be');
    for (const limit of [-1, 1.5, Number.NaN, '2' as never])
      await expect(view.scan({ limit })).rejects.toThrow('limit must be');
  });
});

describe('values', () => {
  test('round-trip', () => {
    fc.assert(
      fc.property(fc.jsonValue(), fc.string({ unit: 'grapheme' }), fc.bigInt(), (value, word, number) => {
        const stored = (encoded: Uint8Array | string): Uint8Array => bytes(String(encoded));
        expect(json().decode(stored(json().encode(value)))).toEqual(JSON.parse(JSON.stringify(value)));
        expect(text().decode(stored(text().encode(word)))).toBe(word);
        expect(bigint().decode(stored(bigint().encode(number)))).toBe(number);
      }),
      { seed: 6 },
    );
  });

  test.each([
    [new Map(), 'got a Map'],
    [{ hash: Uint8Array.of(7) }, 'got an object (Uint8Array) in member "hash"'],
    [Float32Array.of(0.5), 'got an object (Float32Array)'],
    [{ a: [{ tags: new Set([1]) }] }, 'got a Set in member "tags"'],
    [[1n], 'got a bigint in member "0"'],
    [{ toJSON: () => new Map() }, 'got a Map'],
    [Promise.resolve(1), 'got a Promise'],
    [{ total: 0 / 0 }, 'got NaN in member "total"'],
    [[-Infinity], 'got -Infinity'],
    [{ at: new Date('never') }, 'got an invalid Date in member "at"'],
    [Object.assign(new Error('lost'), { code: 1 }), 'got an object (Error)'],
    [/a/, 'got an object (RegExp)'],
    [new ArrayBuffer(1), 'got an object (ArrayBuffer)'],
    [[1].values(), 'got an object (Array Iterator)'],
    [new URLSearchParams('a=1'), 'got an object (URLSearchParams)'],
  ])('that JSON would lose are rejected', (value, problem) => {
    expect(() => json().encode(value)).toThrow(problem);
  });

  test('with a Date, toJSON or undefined members are stored as JSON.stringify writes them', () => {
    const set = Object.assign(new Set([1]), { toJSON: () => [1] });
    const value = { at: new Date(0), set, absent: undefined, list: [undefined] };
    expect(json().encode(value)).toBe('{"at":"1970-01-01T00:00:00.000Z","set":[1],"list":[null]}');
  });

  test('of classes, boxed primitives and Buffers are stored as JSON.stringify writes them', () => {
    class Point {
      readonly x = 1;
    }
    const value = [new Point(), Object.create(null), Object('a'), Object(1), Buffer.of(7), null];
    expect(json().encode(value)).toBe('[{"x":1},{},"a",1,{"type":"Buffer","data":[7]},null]');
  });

  test.each([[''], [' '], [[]], [false], [null], [1.5], ['seven']])('such as %j are not integers', (value) => {
    expect(() => bigint().encode(value as never)).toThrow('value must be an integer');
  });

  test('that are whole numbers or numerals count as integers', () => {
    expect([7, '7', { toString: () => '7' }].map((value) => bigint().encode(value as never))).toEqual(['7', '7', '7']);
  });

  test('that do not decode name their key in a field that logs omit', async () => {
    const pairs = [
      { key: bytes('p/fine'), value: bytes('1') },
      { key: bytes('p/secret'), value: bytes('{') },
    ];
    const own = { encode: String, decode: () => assert.fail('own words') };
    for (const [codec, words] of [
      [json(), 'the value is not JSON'],
      [own, 'the codec rejected the value'],
    ] as const) {
      const view = new PrefixView(sourceOf(pairs), bytes('p/'), codec, refuse);
      const reads = [view.get('secret'), view.batchGet(['secret', 'fine']), view.scan({ reverse: true })];
      for (const read of reads) {
        const error: unknown = await read.catch((reason: unknown) => reason);
        assert(error instanceof DecodeError);
        expect(error.key).toBe('secret');
        expect(error.message).toContain(words);
        expect(error.cause).toBeInstanceOf(Error);
        expect(inspect(error) + JSON.stringify(error)).not.toContain('secret');
      }
    }
  });

  test.each([
    [json(), '{', 'not JSON'],
    [bigint(), '1.5', 'not an integer'],
    [bigint(), '', 'not an integer'],
  ])('of another type are rejected when they are decoded', (codec, stored, problem) => {
    expect(() => codec.decode(bytes(stored))).toThrow(problem);
    expect(() => codec.decode(Uint8Array.of(0xff))).toThrow(/JSON|UTF-8/);
  });
});
