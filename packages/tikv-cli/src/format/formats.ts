import { isUtf8 } from 'node:buffer';
import { concatBytes } from '@tikv-client/codec';
import { CommandError } from '../command-error.js';
import { asBuffer, escapeBackslashes, escapeBytes, unescapeBytes } from './escape.js';
import { renderBytes, textBoundary } from './long-text.js';
import type { LongText } from './long-text.js';
import { rangeOfPrefix } from './range.js';
import type { Range } from './range.js';
import { formatTupleKey, parseTupleKey } from './tuple-text.js';

export const valueFormats = ['text', 'hex', 'base64'] as const;
export const keyFormats = [...valueFormats, 'tuple'] as const;
type ValueFormat = (typeof valueFormats)[number];
type KeyFormat = (typeof keyFormats)[number];

export interface FormatFlags {
  readonly keyFormat?: KeyFormat;
  readonly valueFormat?: ValueFormat;
}

/** Converts keys and values between bytes and the text of arguments and results. */
export class Formats {
  readonly #key: KeyFormat;
  readonly #value: ValueFormat;

  constructor({ keyFormat = 'text', valueFormat = 'text' }: FormatFlags) {
    this.#key = keyFormat;
    this.#value = valueFormat;
  }

  /** Parses a key or a bound. `what` names it in errors. */
  parseKey(text: string, what: string): Uint8Array {
    return this.#parseKey(text, what).key;
  }

  parsePrefix(text: string): Range {
    const { key, isTuple } = this.#parseKey(text, '--prefix');
    // A tuple prefix ends at 0xff, because no element starts with that byte. After a string, 0xff is an escape that
    // continues the string, so such keys do not have the prefix.
    return isTuple ? { start: key, end: concatBytes(key, Uint8Array.of(0xff)) } : rangeOfPrefix(key);
  }

  /** Parses a value argument. Text is literal, so that the backslashes of JSON and paths are stored as they are. */
  parseValue(text: string): Uint8Array {
    if (this.#value !== 'text') return decode(text, this.#value, 'the value');
    checkDecoded(text, 'the value', 'Use --stdin or --value-format');
    return Buffer.from(text);
  }

  /** Decodes a value from stdin. In the text format the bytes are the value. */
  decodeValue(input: Buffer): Uint8Array {
    return this.#value === 'text' ? input : decode(input.toString(), this.#value, 'the value');
  }

  keyText(key: Uint8Array): string {
    return this.#key === 'tuple' ? formatTupleKey(key) : toText(key, this.#key);
  }

  valueText(value: Uint8Array): LongText {
    const format = this.#value;
    return renderBytes(asBuffer(value), (piece) => toText(piece, format), format === 'text' ? textBoundary : undefined);
  }

  /**
   * The JSON fields of a key. Its text can be passed back as an argument. If the text needs escaped backslashes for
   * that, a second field has the exact bytes in base64.
   */
  keyJson(field: string, key: Uint8Array): Record<string, LongText> {
    if (this.#key === 'tuple') return { [field]: formatTupleKey(key) };
    const fields = toField(field, key, this.#key);
    const text = fields[field];
    if (typeof text !== 'string' || escapeBackslashes(text) === text) return fields;
    return { [field]: escapeBackslashes(text), [`${field}Base64`]: toText(key, 'base64') };
  }

  valueJson(field: string, value: Uint8Array): Record<string, LongText> {
    return toField(field, value, this.#value);
  }

  #parseKey(text: string, what: string): { key: Uint8Array; isTuple: boolean } {
    checkDecoded(text, what, 'Write such bytes as \\xNN');
    const format = this.#key;
    const parsed =
      format === 'tuple'
        ? parseTuple(text, what)
        : { key: format === 'text' ? unescapeBytes(text) : decode(text, format, what), isTuple: false };
    if (parsed.key.length === 0) throw new CommandError('usage', `${what} is empty`);
    return parsed;
  }
}

function parseTuple(text: string, what: string): { key: Uint8Array; isTuple: boolean } {
  try {
    return parseTupleKey(text);
  } catch (error) {
    throw new CommandError('usage', `${what} is not a valid tuple: ${(error as Error).message}`, { cause: error });
  }
}

/**
 * Rejects an argument that was not valid UTF-8. Node replaces such bytes with U+FFFD, so the original is lost. It also
 * rejects a lone surrogate, which has no UTF-8 encoding.
 */
function checkDecoded(text: string, what: string, advice: string): void {
  if (/[\ufffd\p{Cs}]/u.test(text)) throw new CommandError('usage', `${what} has bytes that are not UTF-8. ${advice}`);
}

/**
 * Decodes and validates hex or base64, because Node's decoders skip or stop at bad characters without an error. White
 * space, as in wrapped output, is allowed.
 */
function decode(text: string, format: 'hex' | 'base64', what: string): Uint8Array {
  const digits = text.replace(/\s/g, '');
  const bytes = Buffer.from(digits, format);
  const isValid =
    format === 'hex'
      ? bytes.toString('hex') === digits.toLowerCase()
      : [bytes.toString('base64'), bytes.toString('base64').replace(/=+$/, ''), bytes.toString('base64url')].includes(
          digits,
        );
  if (!isValid) throw new CommandError('usage', `${what} is not valid ${format}`);
  return bytes;
}

function toText(bytes: Uint8Array, format: ValueFormat): string {
  return format === 'text' ? escapeBytes(bytes) : asBuffer(bytes).toString(format);
}

/**
 * The JSON field for some bytes. JSON cannot hold bytes that are not UTF-8, so the text format writes those in base64,
 * in a field whose name ends in `Base64`.
 */
function toField(field: string, bytes: Uint8Array, format: ValueFormat): Record<string, LongText> {
  const buffer = asBuffer(bytes);
  if (format !== 'text') return { [field]: renderBytes(buffer, (piece) => piece.toString(format)) };
  return isUtf8(buffer)
    ? { [field]: renderBytes(buffer, (piece) => piece.toString(), textBoundary) }
    : { [`${field}Base64`]: renderBytes(buffer, (piece) => piece.toString('base64')) };
}
