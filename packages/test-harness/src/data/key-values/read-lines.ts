import type { Pair } from '@tikv-client/workloads';
import { flawOfJson, flawOfTabbed, parseJsonRecord, parseTabbedRecord } from './parse-record.js';
import { RecordError } from './record-error.js';
import type { Flaw } from './record-error.js';
import { maxRecordBytes } from './record-format.js';
import type { RecordReader } from './record-format.js';

interface LineFormat {
  readonly parse: (line: Uint8Array) => Pair | undefined;
  readonly flawOf: (line: Uint8Array) => Flaw;
}

/** One JSON object per line. */
export const readJsonLines = lineReader({ parse: parseJsonRecord, flawOf: flawOfJson });
/** Key, tab and value as raw bytes, with backslash escapes and without quotes. */
export const readEscapedTsv = lineReader({ parse: parseTabbedRecord, flawOf: flawOfTabbed });

const [space, tab, lineFeed, carriageReturn] = [0x20, 0x09, 0x0a, 0x0d];

function lineReader(format: LineFormat): RecordReader {
  return async function* (file, chunks) {
    let line = 0;
    let rest = Buffer.alloc(0);
    const parse = (bytes: Buffer): Pair[] => {
      line += 1;
      const own = bytes.at(-1) === carriageReturn ? bytes.subarray(0, -1) : bytes;
      if (own.every((byte) => byte === space || byte === tab) && format.parse(own) === undefined) return [];
      const pair = format.parse(own);
      if (pair !== undefined) return line === 1 && /^key\tvalue$/i.test(own.toString('latin1')) ? [] : [pair];
      const { at, problem } = format.flawOf(own);
      const advice = own.includes(carriageReturn)
        ? '; if its lines end in CR alone, save the file with LF or CRLF'
        : '';
      throw new RecordError(file, { line, column: at + 1 }, `${problem}${advice}`);
    };
    for await (const chunk of chunks) {
      const bytes = Buffer.concat([rest, chunk]);
      const pairs: Pair[] = [];
      let from = 0;
      for (let to = bytes.indexOf(lineFeed, rest.length); to >= 0; to = bytes.indexOf(lineFeed, from)) {
        pairs.push(...parse(bytes.subarray(from, to)));
        from = to + 1;
      }
      rest = bytes.subarray(from);
      if (rest.length > maxRecordBytes)
        throw new RecordError(file, { line: line + 1, column: 1 }, `longer than ${maxRecordBytes / 2 ** 20} MiB`);
      yield pairs;
    }
    yield parse(rest);
  };
}
