import { detectEncoding, encodingProblems, validPrefix } from './encoding.js';
import { positionAfter, TextFileError } from './text-file-error.js';

/**
 * Decodes UTF-8 or UTF-16. The result has no byte order mark, and every line ending is `\n`.
 *
 * Legacy encodings are rejected, because the bytes do not show which one was used.
 *
 * @param file the name to use in error messages
 * @throws TextFileError with the position of the first invalid byte or NUL character
 */
export function decodeText(bytes: Uint8Array, file: string): string {
  const encoding = detectEncoding(bytes);
  const errorAfter = (before: string, problem: string): TextFileError =>
    new TextFileError('encoding', file, problem, { position: positionAfter(before) });
  if (encoding === 'utf-32') throw errorAfter('', encodingProblems[encoding]);
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw errorAfter(validPrefix(bytes, encoding), encodingProblems[encoding]);
  }
  const nul = text.indexOf('\0');
  if (nul >= 0)
    throw errorAfter(text.slice(0, nul), 'a NUL character. The file is binary or mixes encodings; save it as UTF-8');
  // Concatenated files have a byte order mark at the start of a later line. CRLF that was converted twice is CR CR LF.
  return text.replaceAll(/\r\r?\n|\r/g, '\n').replaceAll(/^\ufeff+/gm, '');
}
