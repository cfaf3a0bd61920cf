// The header of a CSV or TSV file, and the lines above it.
import { RecordError } from './record-error.js';

/** The indexes of the key and the value in a row. */
export interface Columns {
  readonly key: number;
  readonly value: number;
  /** The number of fields in a row. */
  readonly width: number;
}

/** The layout of a file is detected in this many bytes at its start. */
const sampleBytes = 64 * 2 ** 10;

/** Rechunks a stream so that its first chunk has at least `sampleBytes` bytes, or the whole stream if it is shorter. */
export async function* withSampleFirst(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
  let head: Buffer | undefined = Buffer.alloc(0);
  for await (const chunk of chunks) {
    if (head === undefined) yield chunk;
    else if ((head = Buffer.concat([head, chunk])).length >= sampleBytes) {
      yield head;
      head = undefined;
    }
  }
  if (head !== undefined) yield head;
}

/** The start of a file's first chunk, with one character per byte. */
export function sampleOf(head: Uint8Array): string {
  return Buffer.from(head.subarray(0, sampleBytes)).toString('latin1');
}

/** The number of fields. Spreadsheets add empty ones on the right, and those do not count. */
export function widthOf(row: ReadonlyArray<{ readonly length: number }>): number {
  return Math.max(Math.min(2, row.length), row.findLastIndex(({ length }) => length > 0) + 1);
}

/** The columns that a row names, if it is a header. */
export function headerOf(row: readonly string[]): Columns | undefined {
  const names = row.map((name) => name.trim().toLowerCase());
  const [key, value] = [names.indexOf('key'), names.indexOf('value')];
  return key < 0 || value < 0 ? undefined : { key, value, width: widthOf(row) };
}

/** Throws RecordError if rows without a value precede a header. `rows` are the first rows that are not blank. */
export function rejectTitle(file: string, rows: readonly (readonly string[])[]): void {
  const titles = rows.findIndex(([, value = '']) => value !== '');
  if (titles > 0 && headerOf(rows[titles]!) !== undefined)
    throw new RecordError(
      file,
      { line: 1, column: 1 },
      'a title precedes the header; remove the lines above the header',
    );
}
