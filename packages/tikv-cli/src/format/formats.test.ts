import { isUtf8 } from 'node:buffer';
import fc from 'fast-check';
import { encodeTuple } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { escapeBytes, escapeMessage, toJson } from './escape.js';
import { Formats, keyFormats, valueFormats } from './formats.js';
import { joinFields, pieceBytes, toLongJson } from './long-text.js';
import {
  formatSize,
  parseCount,
  parsePositiveDuration,
  parseFeedStart,
  parseSize,
  parseTimestamp,
} from './quantities.js';
import { formatTable } from './table.js';

const pieces = [
  '\\',
  'x',
  '4',
  '1',
  '(',
  '[',
  ']',
  '"',
  '\0',
  '\x02',
  '\x15',
  '\x1b',
  '\u009b',
  '\u202e',
  '\ufeff',
  '\ufffd',
  'é',
  '😀',
];
const element = fc.oneof(fc.string(), fc.double(), fc.bigInt(), fc.boolean(), fc.uint8Array(), fc.constant(null));
const piece = fc.oneof(
  fc.constantFrom(...pieces).map((text) => Buffer.from(text)),
  fc.uint8Array({ minLength: 1, maxLength: 3 }),
  fc
    .array(
      element.filter((value) => !Number.isNaN(value)),
      { minLength: 1, maxLength: 3 },
    )
    .map((tuple) => encodeTuple(tuple)),
);
const keys = fc.array(piece, { minLength: 1 }).map((parts) => Buffer.concat(parts));

describe('keys and values', () => {
  test.each(keyFormats)('every key prints safely as %s, and parses back', (keyFormat) => {
    const formats = new Formats({ keyFormat });
    fc.assert(
      fc.property(keys, (key) => {
        const text = formats.keyText(key);
        expect(text).not.toMatch(/[\p{Cc}\p{Cf}]/u);
        expect(Buffer.from(formats.parseKey(text, 'the key'))).toEqual(key);
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  test('a long value prints in pieces, and the output does not depend on where they are cut', () => {
    const tails = fc.oneof(
      keys,
      fc.constantFrom('é\\x41😀\\\\x4😀', '😀\u202e😀').map((text) => Buffer.from(text)),
    );
    fc.assert(
      fc.property(tails, fc.nat(12), fc.constantFrom(...valueFormats), (tail, shift, valueFormat) => {
        const value = Buffer.concat([Buffer.alloc(pieceBytes - shift, 'a'), tail, Buffer.alloc(13, 'z')]);
        const formats = new Formats({ valueFormat });
        const text = Array.from(joinFields('k', formats.valueText(value)));
        expect(text).toHaveLength(4);
        expect(text.join('')).toBe(`k\t${valueFormat === 'text' ? escapeBytes(value) : value.toString(valueFormat)}`);
        const json = Array.from(toLongJson({ n: 1n, absent: undefined, ...formats.valueJson('v', value) })).join('');
        const asText = isUtf8(value) ? { v: value.toString() } : { vBase64: value.toString('base64') };
        expect(json).toBe(toJson({ n: 1n, ...(valueFormat === 'text' ? asText : { v: value.toString(valueFormat) }) }));
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  test('a key in JSON parses back, and has its exact bytes if it needs an escape', () => {
    const formats = new Formats({});
    const key = Buffer.from(String.raw`C:\x64\app`);
    const fields = formats.keyJson('key', key);
    expect(fields).toEqual({ key: String.raw`C:\x5cx64\app`, keyBase64: key.toString('base64') });
    expect(formats.parseKey(fields['key'] as string, 'the key')).toEqual(key);
    expect(formats.keyJson('key', Buffer.from('C:\\app\n'))).toEqual({ key: 'C:\\app\n' });
  });

  test.each(['list[0]', 'grid[1][2]', 'page/[id]', 'host/[2001:db8::1]', 'tags[]'])(
    'the tuple format reads and prints %s as text',
    (text) => {
      const formats = new Formats({ keyFormat: 'tuple' });
      expect(formats.parseKey(text, 'the key')).toEqual(Buffer.from(text));
      expect(formats.keyText(Buffer.from(text))).toBe(text);
    },
  );

  test('legible text stays as it is', () => {
    expect(escapeBytes(Buffer.from(String.raw`{"é":"a\nb"}`))).toBe(String.raw`{"é":"a\nb"}`);
    expect(escapeBytes(Buffer.from([0xc3, 0xa9, 0xc3, 0x09]))).toBe(String.raw`é\xc3\x09`);
    expect(escapeBytes(Buffer.from([...Buffer.from('€😀'), 0xff]))).toBe(String.raw`€😀\xff`);
    expect(escapeMessage('a\x1b[2J\nb')).toBe('a\\x1b[2J\nb');
  });

  test('JSON has exact numbers and no character that a terminal acts on', () => {
    const text = '\x7f\u009b\u202e\u{e0041}';
    const json = toJson({ text, number: 2n ** 64n - 1n });
    expect(json).toMatch(/^[ -~]+$/);
    expect(JSON.parse(json)).toEqual({ text, number: '18446744073709551615' });
  });

  test('tuple text distinguishes integers, doubles and bytes', () => {
    const formats = new Formats({ keyFormat: 'tuple' });
    const text = '("a,)", 1, 1.0, -2.5e-7, 0x00ff, (true, null))';
    const key = encodeTuple(['a,)', 1n, 1, -2.5e-7, Uint8Array.of(0, 255), [true, null]]);
    expect([formats.keyText(key), [...formats.parseKey(text, 'the key')]]).toEqual([text, [...key]]);
  });

  test.each([
    ['hex', 'abc', 'not valid hex'],
    ['hex', '00zz', 'not valid hex'],
    ['base64', 'a$b=', 'not valid base64'],
    ['text', 'a\ufffd', 'not UTF-8'],
    ['tuple', '(ada)', 'double quotes'],
    ['tuple', '["ada"]', 'parentheses'],
    ['tuple', 'order/["ada", 1]', 'parentheses'],
    ['tuple', 'order/[1]', 'parentheses'],
    ['tuple', "order/['ada', 1n]", 'parentheses'],
    ['tuple', 'order/[1, "ada"]', 'parentheses'],
    ['text', 'a\ud83d', 'not UTF-8'],
    ['tuple', '(1 2)', 'comma'],
    ['tuple', '(1', 'closing parenthesis'],
    ['tuple', '(1))', 'after the tuple'],
    ['tuple', '('.repeat(99), 'nested'],
    ['tuple', '()', 'empty'],
  ] as const)('the %s key %s is rejected', (keyFormat, text, reason) => {
    expect(() => new Formats({ keyFormat }).parseKey(text, 'the key')).toThrow(reason);
  });
});

describe('quantities', () => {
  test('durations need a unit', () => {
    expect(['250ms', '1h30m', '7d'].map(parsePositiveDuration)).toEqual([250, 5_400_000, 604_800_000]);
    expect(['1.5h', '1.1s'].map(parsePositiveDuration)).toEqual([5_400_000, 1100]);
    for (const text of ['', '10', '0s', '-1h', '1us', '1w', '1h5', '1234567890s'])
      expect(() => parsePositiveDuration(text)).toThrow('duration');
  });

  test('times are exact and unambiguous', () => {
    expect(parseTimestamp('463856467968000001')).toBe(463_856_467_968_000_001n);
    expect(parseTimestamp('2026-01-31T13:00+01:00')).toBe(BigInt(Date.UTC(2026, 0, 31, 12)) << 18n);
    const bounds = [10n ** 16n, 2n ** 63n - 1n];
    expect(bounds.map(String).map(parseTimestamp)).toEqual(bounds);
    expect(parseTimestamp('1970-01-01T00:00:01.250Z')).toBe(1250n << 18n);
    expect(['p1', '1970-01-01T00:00:01Z'].map(parseFeedStart)).toEqual(['p1', 1000n << 18n]);
    const nearly = [String(2n ** 63n), `x${bounds[0]}`, `${bounds[0]}x`, '1970-01-01T00:00Z', '+002026-01-31T12:00Z'];
    for (const text of [
      ...nearly,
      '1769860800000',
      '2026-01-31',
      '2026-01-31T12:00:00',
      '2026-02-30T12:00Z',
      '9'.repeat(19),
    ]) {
      expect(() => parseTimestamp(text)).toThrow('PD timestamp');
    }
  });

  test('sizes use binary units', () => {
    expect([0, 1023, 1536, 2 ** 50].map(formatSize)).toEqual(['0 bytes', '1,023 bytes', '1.5 KiB', '1024.0 TiB']);
    expect(['1KiB', '256MiB', '2GiB'].map(parseSize)).toEqual([2 ** 10, 2 ** 28, 2 ** 31]);
    for (const text of ['5', '0KiB', '1.5GiB', '1KiBs']) expect(() => parseSize(text)).toThrow('Expected a size');
  });

  test('counts are positive integers up to their limit', () => {
    expect([parseCount('12'), parseCount('12', 12)]).toEqual([12, 12]);
    expect(() => parseCount('13', 12)).toThrow('at most 12');
    for (const text of ['', '0', '-1', '1e3', '1'.repeat(16)]) expect(() => parseCount(text)).toThrow('positive');
  });
});

test('a table aligns its columns, except after a very long cell', () => {
  const long = 'k'.repeat(50);
  const rows = [
    ['a', 'bb', 'c'],
    [long, 'b', ''],
  ];
  expect(formatTable(rows)).toEqual([`${'a'.padEnd(48)}  bb  c`, `${long}  b`]);
});
