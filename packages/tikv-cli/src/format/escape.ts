import { isUtf8 } from 'node:buffer';

/**
 * Characters that a terminal acts on or hides: controls, format characters such as bidirectional overrides, and line
 * separators. U+FFFD is included because the command rejects it in arguments, so only its escaped form can be passed
 * back.
 */
const unsafe = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\ufffd]/gu;
const byteEscapes = Array.from({ length: 256 }, (_, byte) => `\\x${byte.toString(16).padStart(2, '0')}`);

/** Returns the bytes as a `Buffer`, for its encodings. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes);
}

/**
 * Renders bytes as one line that is safe to print. Unsafe characters and bytes that are not UTF-8 become `\xNN`. A backslash
 * is escaped only where it would read as such an escape, so JSON values stay legible. `unescapeBytes` is the inverse.
 */
export function escapeBytes(bytes: Uint8Array): string {
  const buffer = asBuffer(bytes);
  if (isUtf8(buffer)) return escapeText(buffer.toString());
  let escaped = '';
  let validFrom = 0;
  for (let at = 0; at < buffer.length;) {
    const first = buffer[at]!;
    const length = first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    const isContinued = first >= 0xc2 && at + length <= buffer.length && (buffer[at + 1]! & 0xc0) === 0x80;
    if (length === 1 || (isContinued && isUtf8(buffer.subarray(at, at + length)))) {
      at += length;
      continue;
    }
    if (validFrom < at) escaped += escapeText(buffer.toString('utf8', validFrom, at));
    escaped += byteEscapes[first]!;
    at += 1;
    validFrom = at;
  }
  return escaped + escapeText(buffer.toString('utf8', validFrom));
}

/** Escapes each backslash that `unescapeBytes` would take for the start of an escape. */
export function escapeBackslashes(text: string): string {
  return text.replace(/\\(?=x[0-9a-fA-F]{2})/g, '\\x5c');
}

/** Encodes text as UTF-8, with each `\xNN` as one byte. Any other backslash is literal. */
export function unescapeBytes(text: string): Uint8Array {
  const parts = text.split(/\\x([0-9a-fA-F]{2})/);
  return Buffer.concat(parts.map((part, index) => Buffer.from(part, index % 2 === 0 ? 'utf8' : 'hex')));
}

/** Makes a message safe to print. It may quote a server or a file. Line feeds are kept. */
export function escapeMessage(message: string): string {
  return message.replace(unsafe, (character) => (character === '\n' ? character : hexEscapes(character)));
}

/** Serializes a value as one line of JSON that is safe to print. A `bigint` becomes a decimal string. */
export function toJson(value: unknown): string {
  const json = JSON.stringify(value, (_, member: unknown) => (typeof member === 'bigint' ? String(member) : member));
  return json.replace(unsafe, (character) =>
    character.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`),
  );
}

function escapeText(text: string): string {
  return escapeBackslashes(text).replace(unsafe, hexEscapes);
}

function hexEscapes(character: string): string {
  const code = character.charCodeAt(0);
  return code < 0x80 ? byteEscapes[code]! : Array.from(Buffer.from(character), (byte) => byteEscapes[byte]).join('');
}
