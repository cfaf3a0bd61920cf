import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readCsv } from './csv-reader.js';
import type { CsvFormat } from './csv-reader.js';

const usual: CsvFormat = {
  separator: ',',
  enclosed: '"',
  escape: '\\',
  nullText: '\\N',
  lineEnd: undefined,
  skipRows: 0,
};

function csvField(value: string | null, separator: string): string {
  if (value === null) return '\\N';
  const text = value.replaceAll('\\', '\\\\');
  return text.includes(separator) || /["\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

async function read(pieces: readonly string[], form: Partial<CsvFormat> = {}): Promise<(string | null)[][]> {
  async function* stream(): AsyncGenerator<string, void> {
    yield* pieces;
  }
  const rows: (string | null)[][] = [];
  for await (const row of readCsv(stream(), { ...usual, ...form })) rows.push(row);
  return rows;
}

test('CSV round-trips, wherever the chunks are split', async () => {
  const letters = fc.constantFrom('a', ',', '"', '\\', '\n', '\r', '\t', 'N', 'ä', '🚀');
  const field = fc.option(fc.string({ unit: letters, maxLength: 6 }), { nil: null });
  const rows = fc
    .integer({ min: 1, max: 4 })
    .chain((width) => fc.array(fc.array(field, { minLength: width, maxLength: width })));
  await fc.assert(
    fc.asyncProperty(rows, fc.constantFrom(',', '\t'), fc.array(fc.nat(40)), async (written, separator, cuts) => {
      const text = written.map((row) => `${row.map((value) => csvField(value, separator)).join(separator)}\n`).join('');
      const places = [...new Set([0, ...cuts.filter((cut) => cut < text.length), text.length])].toSorted(
        (a, b) => a - b,
      );
      const pieces = places.slice(1).map((end, at) => text.slice(places[at], end));
      expect(await read(pieces, { separator })).toEqual(written);
    }),
  );
});

test('reads an unterminated last line, a header, and every kind of line terminator', async () => {
  expect(await read(['id\r\n1\n2\r3'], { skipRows: 1 })).toEqual([['1'], ['2'], ['3']]);
  expect(await read(['1|2|'], { lineEnd: '|' })).toEqual([['1'], ['2']]);
  expect(await read([''])).toEqual([]);
});
