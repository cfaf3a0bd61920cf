import type { Pair } from '@tikv-client/workloads';
import { headerOf, rejectTitle, sampleOf, withSampleFirst } from './header.js';
import { flawOfJson, flawOfTabbed, parseJsonRecord, parseTabbedRecord } from './parse-record.js';
import { RecordError } from './record-error.js';
import type { Flaw } from './record-error.js';
import { maxRecordBytes } from './record-format.js';
import type { RecordReader } from './record-format.js';

interface LineFormat {
  readonly parse: (line: Uint8Array) => Pair | undefined;
  readonly flawOf: (line: Uint8Array) => Flaw;
  /** The number of lines at the start that hold no record. */
  readonly headerLines: number;
}

/** One JSON object per line. */
export const readJsonLines = lineReader(() => ({ parse: parseJsonRecord, flawOf: flawOfJson, headerLines: 0 }));
/** Key, tab and value as raw bytes, with backslash escapes and without quotes. */
export const readEscapedTsv = lineReader(tabbedFormatOf);

const [space, tab, lineFeed, carriageReturn] = [0x20, 0x09, 0x0a, 0x0d];

function tabbedFormatOf(file: string, sample: string): LineFormat {
  const separatorLines = /^sep=\t\r?\n/i.test(sample) ? 1 : 0;
  const all = sample.split(/\r?\n/).map((line) => line.split('\t'));
  const rows = all.slice(separatorLines).filter((row) => row.some((field) => field.trim() !== ''));
  rejectTitle(file, rows);
  const [first = []] = rows;
  const columns = headerOf(first);
  return {
    parse: (line) => parseTabbedRecord(line, columns),
    flawOf: (line) => flawOfTabbed(line, columns),
    headerLines: columns === undefined ? separatorLines : all.indexOf(first) + 1,
  };
}

function lineReader(formatOf: (file: string, sample: string) => LineFormat): RecordReader {
  return async function* (file, chunks) {
    let line = 0;
    let rest = Buffer.alloc(0);
    let detected: LineFormat | undefined;
    const parse = (bytes: Buffer, format: LineFormat): Pair[] => {
      if (++line <= format.headerLines) return [];
      const own = bytes.at(-1) === carriageReturn ? bytes.subarray(0, -1) : bytes;
      const pair = format.parse(own);
      if (pair !== undefined) return [pair];
      if (own.every((byte) => byte === space || byte === tab)) return [];
      const { at, problem } = format.flawOf(own);
      const advice = own.includes(carriageReturn)
        ? '; if its lines end in CR alone, save the file with LF or CRLF'
        : '';
      throw new RecordError(file, { line, column: at + 1 }, `${problem}${advice}`);
    };
    for await (const chunk of withSampleFirst(chunks)) {
      detected ??= formatOf(file, sampleOf(chunk));
      const bytes = Buffer.concat([rest, chunk]);
      const pairs: Pair[] = [];
      let from = 0;
      for (let to = bytes.indexOf(lineFeed, rest.length); to >= 0; to = bytes.indexOf(lineFeed, from)) {
        pairs.push(...parse(bytes.subarray(from, to), detected));
        from = to + 1;
      }
      rest = bytes.subarray(from);
      if (rest.length > maxRecordBytes)
        throw new RecordError(file, { line: line + 1, column: 1 }, `longer than ${maxRecordBytes / 2 ** 20} MiB`);
      yield pairs;
    }
    if (detected !== undefined) yield parse(rest, detected);
  };
}
