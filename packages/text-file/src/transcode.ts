import { detectEncoding, detectionBytes, encodingProblems } from './encoding.js';
import type { Encoding } from './encoding.js';
import { TextFileError } from './text-file-error.js';

/**
 * Removes the byte order mark from a stream and converts UTF-16 to UTF-8, for files that are too large to read at once.
 * Other input passes through unchanged and unchecked, so the caller's format may allow raw bytes.
 *
 * @param file the name to use in error messages
 * @throws TextFileError for UTF-32 and invalid UTF-16
 */
export async function* transcodeToUtf8(
  source: AsyncIterable<Uint8Array>,
  file: string,
): AsyncGenerator<Uint8Array, void> {
  let head = Buffer.alloc(0);
  let convert: Converter | undefined;
  for await (const chunk of source) {
    if (convert !== undefined) yield convert(chunk, true);
    else if ((head = Buffer.concat([head, chunk])).length >= detectionBytes) {
      convert = converterFor(head, file);
      yield convert(withoutUtf8Mark(head), true);
    }
  }
  yield convert === undefined
    ? converterFor(head, file)(withoutUtf8Mark(head), false)
    : convert(Buffer.alloc(0), false);
}

type Converter = (chunk: Uint8Array, hasMore: boolean) => Uint8Array;

function converterFor(head: Uint8Array, file: string): Converter {
  const encoding = detectEncoding(head);
  if (encoding === 'utf-8' || !hasSeparator(head, encoding)) return (chunk) => chunk;
  const invalid = (): TextFileError =>
    new TextFileError('encoding', file, `cannot be decoded: ${encodingProblems[encoding]}`);
  if (encoding === 'utf-32') throw invalid();
  const decoder = new TextDecoder(encoding, { fatal: true });
  return (chunk, hasMore) => {
    try {
      return Buffer.from(decoder.decode(chunk, { stream: hasMore }));
    } catch {
      throw invalid();
    }
  };
}

/**
 * Whether the first bytes contain a CSV separator, quote or line ending in this encoding. Raw bytes may start like
 * UTF-16 or UTF-32 by chance, but real text also has such a character.
 */
function hasSeparator(head: Uint8Array, encoding: Encoding): boolean {
  const start = Buffer.from(head.subarray(0, detectionBytes));
  if (encoding === 'utf-32')
    return /[\t\n\r",;]/.test(
      start
        .toString('latin1')
        .split('\0\0\0')
        .filter((part) => part.length === 1)
        .join(''),
    );
  return /[\t\n\r",;]/.test(new TextDecoder(encoding).decode(start));
}

function withoutUtf8Mark(bytes: Uint8Array): Uint8Array {
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? bytes.subarray(3) : bytes;
}
