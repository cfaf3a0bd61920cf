import { CommandError } from '../command-error.js';
import { asBuffer } from '../format/escape.js';
import { formatSize } from '../format/quantities.js';
import { BadLineError, decodeLine, knownVersions, magic, maxLineBytes, startOfDump } from './dump-format.js';
import type { DumpPosition, DumpRecord } from './dump-format.js';

/** A verified line of a dump. */
export interface DumpEntry {
  readonly record: DumpRecord;
  readonly position: DumpPosition;
  /** The offset after the line's line feed. Undefined if the input ends without one. */
  readonly endOffset: number | undefined;
}

const byteOrderMark = Buffer.from('\ufeff');
/**
 * The longest header line. A header has only the range's two bounds and a few short fields, so the limit rejects a
 * large file that is not a dump early.
 */
const maxHeaderBytes = 2 ** 20;

/**
 * Yields each line of a dump once it is verified. It accepts what a transfer in text mode may add: a byte order mark, carriage
 * returns and blank lines. Memory is bounded by one line.
 *
 * @throws CommandError of kind `badDump` at the first bad line, or if the input stops before the end record
 */
export async function* readDump(source: AsyncIterable<Uint8Array>, name: string): AsyncGenerator<DumpEntry, void> {
  let position = startOfDump;
  let lineNumber = 1;
  const limit = (): number => (position.header === undefined ? maxHeaderBytes : maxLineBytes);
  try {
    for await (const { bytes, endOffset } of splitLines(source, limit)) {
      const line = trim(bytes, lineNumber === 1);
      if (line.length > 0) {
        const decoded = decodeLine(position, line);
        position = decoded.position;
        yield { ...decoded, endOffset };
      }
      lineNumber += 1;
    }
  } catch (error) {
    if (!(error instanceof BadLineError)) throw error;
    throw new CommandError('badDump', `${name}: line ${lineNumber} ${error.message}`, { cause: error });
  }
  if (position.header === undefined) throw new CommandError('badDump', `${name} is empty`);
  if (!position.isComplete) {
    const advice = 'Copy it again, or finish it with tikv dump --resume';
    throw new CommandError('badDump', `${name} is truncated: it has no end record. ${advice}`);
  }
}

/** Whether a file's contents are only the start of a header line, as left by a dump that was killed early. */
export function isTornHeader(contents: Buffer): boolean {
  const start = contents.toString('latin1', 0, magic.length + 2);
  // A dump whose line feeds were lost in a transfer goes on after its header's closing brace.
  const hasMore = contents.includes('\n') || contents.subarray(0, -1).includes('}');
  return !hasMore && knownVersions.some((version) => `${magic}${version},`.startsWith(start));
}

async function* splitLines(
  source: AsyncIterable<Uint8Array>,
  limit: () => number,
): AsyncGenerator<{ bytes: Buffer; endOffset: number | undefined }> {
  let parts: Buffer[] = [];
  let length = 0;
  let offset = 0;
  for await (const chunk of source) {
    for (let rest = asBuffer(chunk); rest.length > 0;) {
      const lineFeed = rest.indexOf('\n');
      const part = lineFeed < 0 ? rest : rest.subarray(0, lineFeed);
      parts.push(part);
      length += part.length;
      if (length > limit()) throw new BadLineError(`is longer than ${formatSize(limit())}: this is not a valid dump`);
      if (lineFeed < 0) break;
      offset += length + 1;
      yield { bytes: Buffer.concat(parts), endOffset: offset };
      [parts, length, rest] = [[], 0, rest.subarray(lineFeed + 1)];
    }
  }
  if (length > 0) yield { bytes: Buffer.concat(parts), endOffset: undefined };
}

function trim(line: Buffer, isFirst: boolean): Buffer {
  const start = isFirst && line.subarray(0, 3).equals(byteOrderMark) ? 3 : 0;
  let end = line.length;
  while (end > start && ' \t\r'.includes(String.fromCharCode(line[end - 1]!))) end -= 1;
  return line.subarray(start, end);
}
