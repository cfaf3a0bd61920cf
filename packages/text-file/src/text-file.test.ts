import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { checkNesting, decodeText, normalizeSpaces, readPasswordFile, readTextFile, transcodeToUtf8 } from './index.js';
import type { Syntax } from './index.js';

const encoders: Readonly<Record<string, (text: string) => Buffer>> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a mark': (text) => Buffer.from(`\ufeff${text}`),
  'UTF-16LE with a mark': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16BE with a mark': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  'UTF-16LE': (text) => Buffer.from(text, 'utf16le'),
  'UTF-16BE': (text) => Buffer.from(text, 'utf16le').swap16(),
};
const sample = 'name: Müller 😀\n\ncity: 東京\n'.repeat(50);

describe.each(Object.entries(encoders))('%s', (_, encode) => {
  test.each(['\n', '\r\n', '\r\r\n'])('decodes with the line ending %j', (ending) => {
    expect(decodeText(encode(sample.replaceAll('\n', ending)), 'f')).toBe(sample);
  });

  test('is transcoded wherever the stream is cut', async () => {
    const property = fc.asyncProperty(
      fc.integer({ min: 1, max: 200 }),
      fc.constantFrom('a,b', sample),
      async (size, text) => {
        const bytes = encode(text);
        const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (__, at) =>
          bytes.subarray(at * size, (at + 1) * size),
        );
        expect((await buffer(transcodeToUtf8(Readable.from(chunks), 'f'))).toString()).toBe(text);
      },
    );
    await fc.assert(property, { numRuns: 8 });
  });
});

test('raw bytes that only start like UTF-16 are not transcoded', async () => {
  const bytes = Buffer.from('\u00ff\u00fekey\tvalue\n', 'latin1');
  expect(await buffer(transcodeToUtf8(Readable.from([bytes]), 'f'))).toEqual(bytes);
});

test('decodes CR line endings and concatenated files', () => {
  expect(decodeText(Buffer.from('\ufeffa\r\ufeffb\r'), 'f')).toBe('a\nb\n');
});

test.each([
  [
    Buffer.from('a\r\nMüller', 'latin1'),
    'f: line 2, column 2: invalid UTF-8. The file is probably in a legacy encoding',
  ],
  [Buffer.from('abc\u00c3', 'latin1'), 'f: line 1, column 4: invalid UTF-8'],
  [Buffer.from('\ufeffa\nb\ud800c', 'utf16le'), 'f: line 2, column 2: invalid UTF-16'],
  [Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), 'f: line 1, column 1: UTF-32 is not supported'],
  [Buffer.concat([Buffer.from('first line\n'), Buffer.from('b\n', 'utf16le')]), 'f: line 2, column 2: a NUL character'],
])('rejects bytes that are not valid text, and reports the position and the cause: %#', (bytes, message) => {
  expect(() => decodeText(bytes, 'f')).toThrow(message);
});

// `~` is a non-breaking space that must be replaced, and `^` one that must stay.
test.each<[Syntax, string]>([
  ['json', String.raw`{~"a^\"^":~1}`],
  ['toml', `a~=~'x^\\'~# it's~so\nb~=~"""\n^"^\n"""~`],
  ['yaml', `a:~it's~b\nc:~'x^''^y'~# "so~\nd:\n~~-~"^"\ne: 5"~6"`],
  ['sql', `A:~SELECT~'a^''^\\'^',~N'^',~_utf8'^',~"^",~\`a^b\`~-- it's~so`],
  ['sql', `It doesn't~work\nA:~SELECT~'a^\n^b'~=>~1`],
  ['sql', `The 5" disk\n\`\`\`\nSELECT~"^"\n\`\`\`\n~`],
])('normalizes spaces outside quotes in %s: %j', (syntax, text) => {
  const found = normalizeSpaces(`\u200b${text.replaceAll(/[~^]/g, '\u00a0')}`, syntax);
  expect(found).toBe(text.replaceAll('~', ' ').replaceAll('^', '\u00a0'));
});

test.each<[Syntax, (depth: number) => string]>([
  ['json', (depth) => '['.repeat(depth) + ']'.repeat(depth)],
  ['toml', (depth) => `a = ${'{ a = '.repeat(depth)}`],
  ['toml', (depth) => `${'a.'.repeat(depth)}a = 1`],
  ['yaml', (depth) => '- '.repeat(depth)],
  ['yaml', (depth) => Array.from({ length: depth }, (_, at) => `${' '.repeat(at)}a:`).join('\n')],
  ['sql', (depth) => `SELECT ${'('.repeat(depth)}`],
])('limits nesting in %s: %#', (syntax, nested) => {
  expect(() => checkNesting(nested(9), 'f', syntax, 10)).not.toThrow();
  expect(() => checkNesting(nested(12), 'f', syntax, 10)).toThrow(
    /^f: line \d+, column \d+: nested more than 10 levels/,
  );
});

test.each<[Syntax, string]>([
  ['json', `["${'['.repeat(20)}"]`],
  ['toml', `a = [${'1.5, '.repeat(20)}] # ${'['.repeat(20)}`],
  ['yaml', `a:\n${'  - b\n'.repeat(20)}`],
  ['sql', 'It fails :(\n\n'.repeat(20)],
])('does not count flat text as nesting in %s', (syntax, text) => {
  expect(() => checkNesting(text, 'f', syntax, 10)).not.toThrow();
});

describe('files', () => {
  const folder = mkdtempSync(join(tmpdir(), 'text-file-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const fileWith = (content: string): string => {
    writeFileSync(join(folder, 'f'), content);
    return join(folder, 'f');
  };

  test('the size limit is exact', () => {
    expect(readTextFile(fileWith('x'.repeat(2 ** 17)), { maxBytes: 2 ** 17 })).toHaveLength(2 ** 17);
    expect(() => readTextFile(fileWith('x'.repeat(1025)), { maxBytes: 1024 })).toThrow(
      'is larger than the limit of 1 KiB',
    );
  });

  test('a missing file reports the system error code', () => {
    expect(() => readTextFile(join(folder, 'none'), { maxBytes: 1 })).toThrow(
      expect.objectContaining({ kind: 'unreadable', code: 'ENOENT' }),
    );
  });

  test('a password is the first line, with its spaces', () => {
    expect(readPasswordFile(fileWith('\ufeff a\u00a0b \r\nmore'))).toBe(' a\u00a0b ');
  });
});
