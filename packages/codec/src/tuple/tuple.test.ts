import fc from 'fast-check';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { compareBytes } from '../bytes.js';
import { DecodeError } from '../decode-error.js';
import { tuple } from './tuple-codec.js';
import type { TupleCodec, TupleHead, TupleTail } from './tuple-codec.js';
import { decodeTuple, encodeTuple } from './tuple-format.js';
import type { TupleElement } from './tuple-format.js';

/** The output of `fdb.tuple.pack` in FoundationDB's Python binding 8.0.0, in ascending order. */
const vectors: readonly (readonly [hex: string, elements: TupleElement[]])[] = [
  ['', []],
  ['00', [null]],
  ['0100', [Uint8Array.of()]],
  ['0100ff00', [Uint8Array.of(0)]],
  ['0100ffff0100', [Uint8Array.of(0, 255, 1)]],
  ['01ff00', [Uint8Array.of(255)]],
  ['0200', ['']],
  ['026100', ['a']],
  ['02610000', ['a', null]],
  ['026100150721bff800000000000027', ['a', 7n, 1.5, true]],
  ['026100ff6200', ['a\u0000b']],
  ['02c3a900', ['\u00e9']],
  ['02efbbbf6100', ['\ufeffa']],
  ['02efbfbf00', ['\uffff']],
  ['02f09f988000', ['\ud83d\ude00']],
  ['0500', [[]]],
  ['0500ff026100050100ff00000000', [[null, 'a', [Uint8Array.of(0)]], null]],
  ['0bf5feffffffffffffffffff', [-4722366482869645213696n]],
  ['0bf6feffffffffffffffff', [-18446744073709551616n]],
  ['0c0000000000000001', [-18446744073709551614n]],
  ['0ddfffffffffffff', [-9007199254740992n]],
  ['12feff', [-256n]],
  ['1300', [-255n]],
  ['13fe', [-1n]],
  ['14', [0n]],
  ['1501', [1n]],
  ['15ff', [255n]],
  ['160100', [256n]],
  ['1b20000000000001', [9007199254740993n]],
  ['1c8000000000000000', [9223372036854775808n]],
  ['1cfffffffffffffffe', [18446744073709551614n]],
  ['1d09010000000000000000', [18446744073709551616n]],
  ['1d0a01000000000000000000', [4722366482869645213696n]],
  ['21000fffffffffffff', [-Infinity]],
  ['210010000000000000', [-1.7976931348623157e308]],
  ['214007ffffffffffff', [-1.5]],
  ['217ffffffffffffffe', [-5e-324]],
  ['218000000000000000', [0.0]],
  ['218000000000000001', [5e-324]],
  ['21bff0000000000000', [1.0]],
  ['21bff8000000000000', [1.5]],
  ['21c000000000000000', [2.0]],
  ['21fff0000000000000', [Infinity]],
  ['26', [false]],
  ['27', [true]],
];

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const unhex = (text: string): Uint8Array => Buffer.from(text, 'hex');

describe('the tuple format', () => {
  test.each(vectors)("agrees with FoundationDB's Python binding on %s", (expected, elements) => {
    expect(hex(encodeTuple(elements))).toBe(expected);
    expect(decodeTuple(unhex(expected))).toStrictEqual(elements);
  });

  test('writes 2^64 - 1 in 8 bytes, and also reads the longer form that Python writes', () => {
    const largest = 2n ** 64n - 1n;
    expect(hex(encodeTuple([largest, -largest]))).toBe('1cffffffffffffffff0c0000000000000000');
    expect(decodeTuple(unhex('1d08ffffffffffffffff0bf70000000000000000'))).toEqual([largest, -largest]);
  });

  test('gives -0 the key of 0', () => {
    expect(encodeTuple([-0])).toEqual(encodeTuple([0]));
    expect(tuple('integer').encode([-0])).toEqual(encodeTuple([0n]));
  });

  test('rejects what has no exact, ordered encoding', () => {
    const cycle: unknown[] = [];
    cycle.push(cycle);
    for (const element of [NaN, '\ud800', 'a\udc00', 2n ** 2040n, undefined, new Date(0), {}, cycle]) {
      expect(() => encodeTuple(['a', element as never])).toThrow(/^tuple\[1\] must be /);
    }
    expect(() => encodeTuple('a' as never)).toThrow(TypeError);
    expect(decodeTuple(encodeTuple([1n - 2n ** 2040n]))).toEqual([1n - 2n ** 2040n]);
  });

  test.each([
    '0261',
    '026100ff',
    '02ff00',
    '1601',
    '1d',
    '1d09ff',
    '21ff',
    '0515',
    '2000000000',
    'ff',
    '05'.repeat(101),
  ])('rejects the malformed or unsupported bytes %s', (bytes) => {
    expect(() => decodeTuple(unhex(bytes))).toThrow(DecodeError);
  });

  test('returns bytes that share no memory with its input', () => {
    const encoded = encodeTuple([Uint8Array.of(1, 2)]);
    const decoded = decodeTuple(encoded);
    encoded.fill(0);
    expect(decoded).toEqual([Uint8Array.of(1, 2)]);
  });
});

describe('a typed tuple', () => {
  test('round-trips, and sorts element by element', () => {
    const codec = tuple('boolean', 'string', 'bytes', 'integer', 'number', 'bigint');
    const keys = fc.tuple(
      fc.boolean(),
      fc.string({ unit: fc.constantFrom('a', '\0', '😀'), maxLength: 2 }),
      fc.uint8Array({ max: 1, maxLength: 2 }),
      fc.oneof(fc.constant(0), fc.maxSafeInteger()),
      fc.oneof(
        fc.constant(1),
        fc.double({ noNaN: true }).map((value) => value + 0),
      ),
      fc.bigInt(),
    );
    type Key = Parameters<typeof codec.encode>[0];
    const compare = (a: Key[number], b: Key[number]): number => {
      if (typeof a === 'string' || typeof a === 'object')
        return Buffer.compare(Buffer.from(a), Buffer.from(b as string));
      return Number(a > b) - Number(a < b);
    };
    fc.assert(
      fc.property(keys, keys, fc.nat(5), (a, other, shared) => {
        const b = other.map((element, index) => (index < shared ? a[index] : element)) as unknown as Key;
        expect(codec.decode(codec.encode(a))).toEqual(a);
        const order = a.map((element, index) => compare(element, b[index]!)).find((sign) => sign !== 0) ?? 0;
        expect(Math.sign(compareBytes(codec.encode(a), codec.encode(b)))).toBe(order);
      }),
      { seed: 7, numRuns: 500 },
    );
  });

  test("sorts whole and fractional 'number's together, and stores an 'integer' like a 'bigint'", () => {
    const encoded = [-2, -1.5, 0, 1, 1.5, 2].map((value) => tuple('number').encode([value]));
    expect(encoded.toSorted(compareBytes)).toEqual(encoded);
    expect(tuple('integer').encode([300])).toEqual(tuple('bigint').encode([300n]));
  });

  test.each([
    [['a'], 'tuple must be an array of length 2 for keys of [string, integer], got an array of length 1'],
    ['secret', 'tuple must be an array of length 2 for keys of [string, integer], got a string'],
    [['a', 1.5], 'tuple[1] must be a number that is a safe integer, got another number'],
    [['a', 2 ** 53], 'tuple[1] must be a number that is a safe integer, got another number'],
    [['a', 1n], 'tuple[1] must be a number that is a safe integer, got a bigint'],
  ])('rejects the key %s', (key, message) => {
    expect(() => tuple('string', 'integer').encode(key as never)).toThrow(message);
  });

  test('rejects stored tuples of another shape, and those that it would encode differently', () => {
    for (const elements of [[], [1n, 2n], [1], ['1'], [2n ** 53n]]) {
      expect(() => tuple('integer').decode(encodeTuple(elements))).toThrow(DecodeError);
    }
    for (const minusZeroOrNaN of ['217fffffffffffffff', '21fff8000000000000']) {
      expect(() => tuple('number').decode(unhex(minusZeroOrNaN))).toThrow(DecodeError);
    }
  });

  test('needs known type names, and infers the key type from them', () => {
    // @ts-expect-error no types
    expect(() => tuple()).toThrow('tuple() takes one or more of string, integer');
    expect(() => tuple('constructor' as never)).toThrow(TypeError);
    type Key = readonly [string, number, bigint];
    expectTypeOf(tuple('string', 'integer', 'bigint')).toEqualTypeOf<TupleCodec<Key>>();
    expectTypeOf<TupleHead<Key>>().toEqualTypeOf<readonly [string] | readonly [string, number]>();
    expectTypeOf<TupleTail<Key, readonly ['a']>>().toEqualTypeOf<readonly [number, bigint]>();
  });
});
