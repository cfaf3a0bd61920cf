import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { decodeText } from './decode-text.js';
import { checkNesting } from './nesting.js';
import { normalizeSpaces } from './spaces.js';
import type { Syntax } from './syntax.js';
import { TextFileError } from './text-file-error.js';

/** Options of `readTextFile`. */
export interface TextFileOptions {
  /** The size limit in bytes. At most `maxBytes + 1` bytes are read, even from a pipe or device. */
  readonly maxBytes: number;
  /** The file's language. If it is given, spaces outside quotes are normalized and nesting is limited. */
  readonly syntax?: Syntax | undefined;
  /** The nesting limit. Default: 64. */
  readonly maxDepth?: number | undefined;
}

/**
 * Reads a file in UTF-8 or UTF-16, synchronously. The result has no byte order mark, and every line ending is `\n`.
 *
 * @throws TextFileError if the file is unreadable, too large, nested too deeply or in another encoding
 */
export function readTextFile(path: string, { maxBytes, syntax, maxDepth = 64 }: TextFileOptions): string {
  const decoded = decodeText(readBytes(path, maxBytes), path);
  if (syntax === undefined) return decoded;
  const text = normalizeSpaces(decoded, syntax);
  checkNesting(text, path, syntax, maxDepth);
  return text;
}

/**
 * Reads the first line of a file of at most 64 KiB. Spaces are part of the password.
 *
 * @throws TextFileError
 */
export function readPasswordFile(path: string): string {
  return readTextFile(path, { maxBytes: 64 * 2 ** 10 }).split('\n', 1)[0]!;
}

/**
 * Reads a file or pipe of at most `maxBytes`, synchronously and without decoding it.
 *
 * @throws TextFileError if the file is unreadable or too large
 */
export function readBytes(path: string, maxBytes: number): Uint8Array {
  let bytes: Uint8Array | undefined;
  try {
    const descriptor = openSync(path, 'r');
    try {
      bytes = readAtMost(descriptor, maxBytes);
    } finally {
      closeSync(descriptor);
    }
  } catch (error) {
    const cause = error as NodeJS.ErrnoException;
    throw new TextFileError('unreadable', path, `cannot be read (${cause.code ?? cause.message})`, { cause });
  }
  if (bytes === undefined)
    throw new TextFileError('too-large', path, `is larger than the limit of ${sizeOf(maxBytes)}`);
  return bytes;
}

/**
 * Reads to the end, or returns undefined if there are more than `maxBytes` bytes. Pipes and devices report a size of 0,
 * so the read loop enforces the limit too.
 */
function readAtMost(descriptor: number, maxBytes: number): Uint8Array | undefined {
  // Without `bigint`, Node leaves the `fstat` result in a buffer that it shares with `realpath`. If that result
  // describes a pipe, the next module lookup does not follow symbolic links, which breaks under pnpm.
  if (fstatSync(descriptor, { bigint: true }).size > maxBytes) return undefined;
  const chunks: Uint8Array[] = [];
  const buffer = Buffer.alloc(64 * 2 ** 10);
  for (let total = 0; total <= maxBytes;) {
    const length = readSync(descriptor, buffer, 0, Math.min(buffer.length, maxBytes + 1 - total), null);
    if (length === 0) return Buffer.concat(chunks);
    chunks.push(Buffer.from(buffer.subarray(0, length)));
    total += length;
  }
  return undefined;
}

function sizeOf(bytes: number): string {
  if (bytes % 2 ** 20 === 0) return `${bytes / 2 ** 20} MiB`;
  return bytes % 2 ** 10 === 0 ? `${bytes / 2 ** 10} KiB` : `${bytes} bytes`;
}
