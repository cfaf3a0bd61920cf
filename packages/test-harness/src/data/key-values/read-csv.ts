import { isUtf8 } from 'node:buffer';
import type { Pair } from '@tikv-client/workloads';
import { CsvError, Parser } from 'csv-parse';
import type { Options } from 'csv-parse';
import { parse as parseAll } from 'csv-parse/sync';
import { headerOf, rejectTitle, sampleOf, widthOf, withSampleFirst } from './header.js';
import type { Columns } from './header.js';
import { RecordError } from './record-error.js';
import { maxRecordBytes } from './record-format.js';
import type { RecordReader } from './record-format.js';

/** RFC 4180 with a comma, semicolon or tab between the fields. */
export const readCsv: RecordReader = (file, chunks) => readQuoted(file, chunks, [',', ';', '\t']);
/** RFC 4180 quoting with tabs between the fields, as spreadsheets write TSV. */
export const readQuotedTsv: RecordReader = (file, chunks) => readQuoted(file, chunks, ['\t']);

const syntax = {
  record_delimiter: ['\r\n', '\n', '\r'],
  relax_column_count: true,
  max_record_size: maxRecordBytes,
} satisfies Options;

const problems: Readonly<Record<string, string>> = {
  CSV_QUOTE_NOT_CLOSED: 'a quote is not closed',
  CSV_INVALID_CLOSING_QUOTE: 'text follows a closing quote; inside quotes, write " as ""',
  INVALID_OPENING_QUOTE: 'a quote is inside an unquoted field; quote the whole field and write " as ""',
  CSV_MAX_RECORD_SIZE: `longer than ${maxRecordBytes / 2 ** 20} MiB, or a quote is not closed`,
};

async function* readQuoted(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  separators: readonly string[],
): AsyncGenerator<readonly Pair[], void> {
  let reader: CsvRecords | undefined;
  for await (const chunk of withSampleFirst(chunks)) {
    reader ??= new CsvRecords(file, dialectOf(file, sampleOf(chunk), separators));
    yield await reader.write(chunk);
  }
  if (reader !== undefined) yield await reader.end();
}

interface Dialect {
  readonly delimiter: string;
  readonly hasSeparatorLine: boolean;
  /** Whether to trim spaces after separators. It is set if the header has such spaces. */
  readonly ltrim?: boolean;
}

/** Excel's `sep=` line, which specifies the separator. */
const separatorLine = /^sep=(.)(?=[\r\n])/i;

function dialectOf(file: string, text: string, separators: readonly string[]): Dialect {
  const named = separatorLine.exec(text)?.[1];
  const hasSeparatorLine = named !== undefined;
  const samples = (named === undefined ? separators : [named]).map((delimiter) => ({
    delimiter,
    rows: sampleRows(text, delimiter).slice(named === undefined ? 0 : 1),
  }));
  const withHeader = samples.find(({ rows: [first = []] }) => headerOf(first) !== undefined);
  if (withHeader !== undefined)
    return {
      delimiter: withHeader.delimiter,
      hasSeparatorLine,
      ltrim: withHeader.rows[0]!.some((name) => /^ +\S/.test(name)),
    };
  const fitting = ({ rows }: (typeof samples)[number]): number => rows.filter((row) => widthOf(row) === 2).length;
  const [best, second] = samples.toSorted((a, b) => fitting(b) - fitting(a));
  if (second !== undefined && fitting(second) > 0 && fitting(second) === fitting(best!)) {
    const [one, other] = [best!, second].map(({ delimiter }) => JSON.stringify(delimiter));
    const problem = `the separator may be ${one} or ${other}; add a header line such as key${second.delimiter}value`;
    throw new RecordError(file, { line: 1, column: 1 }, problem);
  }
  const { delimiter, rows } = best!;
  rejectTitle(file, rows);
  if (delimiter !== '\t' && rows.filter(([, value = '']) => value.startsWith(' ')).length > rows.length / 2) {
    const problem = `most values start with a space; add the header "key${delimiter} value" to drop those spaces, or "key${delimiter}value" to keep them`;
    throw new RecordError(file, { line: 1, column: 1 }, problem);
  }
  return { delimiter, hasSeparatorLine };
}

/** The rows that are not blank, up to the first syntax error. */
function sampleRows(text: string, delimiter: string): string[][] {
  const rows: string[][] = [];
  try {
    parseAll(text, { ...syntax, delimiter, on_record: (row: string[]) => void rows.push(row) });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
  }
  return rows.filter((row) => row.some((field) => field.trim() !== ''));
}

/** Feeds the parser and collects its records. */
class CsvRecords {
  readonly #file: string;
  readonly #parser: Parser;
  readonly #hasSeparatorLine: boolean;
  #pairs: Pair[] = [];
  #columns: Columns | undefined;
  /** The line at which the next record starts. */
  #line = 1;

  constructor(file: string, { hasSeparatorLine, ...dialect }: Dialect) {
    this.#file = file;
    this.#hasSeparatorLine = hasSeparatorLine;
    // Without an encoding the parser returns bytes, so invalid UTF-8 is not replaced unnoticed.
    const take = (row: unknown): undefined => {
      this.#take(row as readonly Buffer[]);
    };
    this.#parser = new Parser({ ...syntax, ...dialect, encoding: null, on_record: take });
    // The callbacks of `write` and `end` receive every error.
    this.#parser.on('error', () => undefined).resume();
  }

  write(chunk: Uint8Array): Promise<readonly Pair[]> {
    return this.#collect((done) => this.#parser.write(chunk, done));
  }

  end(): Promise<readonly Pair[]> {
    return this.#collect((done) => this.#parser.end(done));
  }

  async #collect(feed: (done: (error?: Error | null) => void) => void): Promise<readonly Pair[]> {
    const error = await new Promise<Error | null | undefined>((resolve) => feed(resolve));
    if (error instanceof CsvError) throw this.#invalid(problems[error.code] ?? `invalid CSV (${error.code})`);
    if (error) throw error;
    const pairs = this.#pairs;
    this.#pairs = [];
    return pairs;
  }

  #take(row: readonly Buffer[]): void {
    if (!row.every((field) => isUtf8(field)))
      throw this.#invalid(
        'invalid UTF-8. The file is probably in a legacy encoding such as Windows-1252; save it as UTF-8',
      );
    const texts = row.map((field) => field.toString());
    const isBlank = texts.every((text) => text.trim() === '');
    if (!isBlank && !(this.#line === 1 && this.#hasSeparatorLine)) {
      const header = this.#columns === undefined ? headerOf(texts) : undefined;
      this.#columns ??= header ?? { key: 0, value: 1, width: 2 };
      if (header === undefined) this.#pairs.push(this.#pairOf(row, this.#columns));
    }
    this.#line += texts.join(' ').split(/\r\n?|\n/).length;
  }

  #pairOf(row: readonly Buffer[], columns: Columns): Pair {
    const [key, value] = [row[columns.key], row[columns.value]];
    if (key === undefined || value === undefined || widthOf(row) > columns.width)
      throw this.#invalid(
        `expected ${columns.width} fields, found ${widthOf(row)}. Quote fields that contain the separator, or add a header line that names the columns key and value`,
      );
    if (key.length === 0) throw this.#invalid('the key must not be empty');
    return { key: Uint8Array.from(key), value: Uint8Array.from(value) };
  }

  #invalid(problem: string): RecordError {
    return new RecordError(this.#file, { line: this.#line, column: 1 }, problem);
  }
}
