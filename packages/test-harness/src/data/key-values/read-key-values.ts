import { createReadStream, statSync } from 'node:fs';
import { extname } from 'node:path';
import { transcodeToUtf8 } from '@tikv-client/text-file';
import type { Pair } from '@tikv-client/workloads';
import { readEscapedTsv, readJsonLines } from './read-lines.js';
import { RecordError } from './record-error.js';
import type { RecordReader } from './record-format.js';

const extensions = ['.jsonl', '.ndjson', '.csv', '.tsv'];

/** Whether the file's extension is supported. */
export function hasKnownFormat(file: string): boolean {
  return extensions.includes(extname(file).toLowerCase());
}

/** A batch of records, and the number of bytes read from the file so far. */
export interface KeyValueBatch {
  readonly pairs: readonly Pair[];
  readonly readBytes: number;
}

/** The bytes of a file. */
export interface DataSource {
  readonly open: () => AsyncIterable<Uint8Array>;
  /** False for a named pipe. */
  readonly canReopen: boolean;
}

/**
 * Streams a file of keys and values of any size: JSON lines, CSV or TSV, by its extension. Blank lines and a header
 * are skipped. Throws RecordError at the first invalid record, and TextFileError for invalid UTF-16.
 */
export async function* readKeyValues(
  file: string,
  source: DataSource = sourceOf(file),
): AsyncGenerator<KeyValueBatch, void> {
  const read = await readerFor(file, source);
  let readBytes = 0;
  async function* counted(): AsyncGenerator<Uint8Array, void> {
    for await (const chunk of source.open()) {
      readBytes += chunk.length;
      yield chunk;
    }
  }
  for await (const pairs of read(file, transcodeToUtf8(counted(), file)))
    if (pairs.length > 0) yield { pairs, readBytes };
}

function sourceOf(file: string): DataSource {
  return {
    open: () => createReadStream(file, { highWaterMark: 2 ** 18 }),
    canReopen: statSync(file, { bigint: true }).isFile(),
  };
}

async function readerFor(file: string, source: DataSource): Promise<RecordReader> {
  if (!hasKnownFormat(file)) throw new RangeError(`${file}: must end in ${extensions.join(', ')}`);
  const extension = extname(file).toLowerCase();
  if (extension === '.csv') return (await import('./read-csv.js')).readCsv;
  if (extension !== '.tsv') return readJsonLines;
  const isQuoted = source.canReopen && (await isQuotedTsv(file, () => transcodeToUtf8(source.open(), file)));
  return isQuoted ? (await import('./read-csv.js')).readQuotedTsv : readEscapedTsv;
}

/**
 * Detects which of the two TSV dialects a file uses: quoted fields, as spreadsheets write them, or backslash escapes.
 * One dialect applies to the whole file. A file counts as quoted if a field starts with a quote and parsing the file
 * with backslash escapes fails.
 */
async function isQuotedTsv(file: string, open: () => AsyncIterable<Uint8Array>): Promise<boolean> {
  if (!(await hasOpeningQuote(open()))) return false;
  try {
    for await (const _ of readEscapedTsv(file, open()));
    return false;
  } catch (error) {
    if (error instanceof RecordError) return true;
    throw error;
  }
}

async function hasOpeningQuote(chunks: AsyncIterable<Uint8Array>): Promise<boolean> {
  let previous = '\n';
  for await (const chunk of chunks) {
    const text = previous + Buffer.from(chunk).toString('latin1');
    if (/[\t\n\r]"/.test(text)) return true;
    previous = text.at(-1)!;
  }
  return false;
}
