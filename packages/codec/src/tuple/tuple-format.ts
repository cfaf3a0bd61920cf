// FoundationDB's tuple format: each element is a type code followed by an order-preserving encoding of its value.
import { types } from 'node:util';
import { DecodeError } from '../decode-error.js';
import { EncodeError, typeName } from '../encode-error.js';
import { wellFormed } from '../utf8.js';

/** An element of a tuple. A `bigint` is stored as an integer. A `number` is always stored as a double, even a whole one. */
export type TupleElement = string | number | bigint | boolean | Uint8Array | null | readonly TupleElement[];

const codes = {
  null: 0x00,
  bytes: 0x01,
  string: 0x02,
  nested: 0x05,
  longNegative: 0x0b,
  /** The code of an integer of up to 8 bytes is this plus or minus its length. */
  zero: 0x14,
  longPositive: 0x1d,
  double: 0x21,
  false: 0x26,
  true: 0x27,
} as const;

/** Follows a zero byte that is data and not a terminator. No element starts with it. */
export const escapeByte = 0xff;
const maxIntegerBytes = 255;
const maxDepth = 100;
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * Encodes a tuple in FoundationDB's format. The bytes sort as the tuples do, element by element. Elements of different types sort by
 * type, so every `bigint` sorts before every `number`. `-0` is stored as `0`.
 *
 * @throws TypeError for `NaN`, a string with a lone surrogate, an integer of more than 255 bytes, more than 100 levels of nesting,
 * or a value of another type
 * @example
 * encodeTuple(['order', 7n]); // 02 6f 72 64 65 72 00 15 07
 */
export function encodeTuple(elements: readonly TupleElement[]): Uint8Array {
  return encodeElements(elements, 'tuple');
}

/** As `encodeTuple`. `field` names the tuple in errors. */
export function encodeElements(elements: unknown, field: string): Uint8Array {
  if (!Array.isArray(elements)) throw new EncodeError(field, 'an array', typeName(elements));
  const out: number[] = [];
  for (let index = 0; index < elements.length; index += 1) write(out, elements[index], `${field}[${index}]`, 0);
  return new Uint8Array(out);
}

function write(out: number[], element: unknown, field: string, depth: number): void {
  if (typeof element === 'string') {
    writeEscaped(out, codes.string, Buffer.from(wellFormed(element, field)));
  } else if (typeof element === 'bigint') {
    writeInteger(out, element, field);
  } else if (typeof element === 'number') {
    writeDouble(out, element, field);
  } else if (typeof element === 'boolean') {
    out.push(element ? codes.true : codes.false);
  } else if (element === null) {
    out.push(codes.null);
    if (depth > 0) out.push(escapeByte);
  } else if (types.isUint8Array(element)) {
    writeEscaped(out, codes.bytes, element);
  } else if (Array.isArray(element)) {
    if (depth === maxDepth) throw new EncodeError(field, `nested at most ${maxDepth} levels deep`, 'more');
    out.push(codes.nested);
    for (const inner of element) write(out, inner, field, depth + 1);
    out.push(0);
  } else {
    throw new EncodeError(field, 'a string, number, bigint, boolean, Uint8Array, null or array', typeName(element));
  }
}

function writeEscaped(out: number[], code: number, bytes: Uint8Array): void {
  out.push(code);
  for (const byte of bytes) {
    out.push(byte);
    if (byte === 0) out.push(escapeByte);
  }
  out.push(0);
}

/** A negative integer is the one's complement of its magnitude, so that larger magnitudes sort first. */
function writeInteger(out: number[], value: bigint, field: string): void {
  const isNegative = value < 0n;
  const digits = value === 0n ? '' : (isNegative ? -value : value).toString(16);
  const magnitude = Buffer.from(digits.length % 2 === 0 ? digits : `0${digits}`, 'hex');
  const { length } = magnitude;
  if (length > maxIntegerBytes) {
    throw new EncodeError(field, `an integer of at most ${maxIntegerBytes} bytes`, `${length} bytes`);
  }
  const mask = isNegative ? 0xff : 0;
  if (length <= 8) out.push(codes.zero + (isNegative ? -length : length));
  else out.push(isNegative ? codes.longNegative : codes.longPositive, length ^ mask);
  for (const byte of magnitude) out.push(byte ^ mask);
}

/** IEEE 754 in big-endian order, with the sign bit flipped for positive numbers and all bits flipped for negative ones. */
function writeDouble(out: number[], value: number, field: string): void {
  if (Number.isNaN(value)) throw new EncodeError(field, 'a number that can be ordered', 'the value NaN');
  const bytes = Buffer.allocUnsafe(8);
  // -0 === 0, so both must find the same key.
  bytes.writeDoubleBE(value === 0 ? 0 : value);
  out.push(codes.double);
  for (const [index, byte] of bytes.entries()) out.push(byte ^ doubleMask(value < 0, index));
}

function doubleMask(isNegative: boolean, index: number): number {
  if (isNegative) return 0xff;
  return index === 0 ? 0x80 : 0;
}

/**
 * Decodes a tuple in FoundationDB's format. Integers become `bigint`s and doubles become `number`s. The result shares no memory
 * with `bytes`.
 *
 * @throws DecodeError for malformed bytes, and for the types that `encodeTuple` does not write: 32-bit floats, UUIDs and versionstamps
 */
export function decodeTuple(bytes: Uint8Array): TupleElement[] {
  if (!types.isUint8Array(bytes)) throw new TypeError(`bytes must be a Uint8Array, got ${typeName(bytes)}`);
  const reader = new TupleReader(bytes);
  const elements: TupleElement[] = [];
  while (!reader.isDone) elements.push(reader.element(0));
  return elements;
}

class TupleReader {
  readonly #bytes: Uint8Array;
  #offset = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get isDone(): boolean {
    return this.#offset === this.#bytes.length;
  }

  element(depth: number): TupleElement {
    const code = this.#byte();
    if (code >= codes.longNegative && code <= codes.longPositive) return this.#integer(code);
    switch (code) {
      case codes.null:
        return null;
      case codes.bytes:
        return this.#escaped();
      case codes.string:
        return this.#string();
      case codes.nested:
        return this.#nested(depth);
      case codes.double:
        return this.#double();
      case codes.false:
      case codes.true:
        return code === codes.true;
      default:
        throw new DecodeError(`the tuple has the unsupported type code 0x${code.toString(16).padStart(2, '0')}`);
    }
  }

  #byte(): number {
    const byte = this.#bytes[this.#offset];
    if (byte === undefined) throw new DecodeError('the tuple is truncated');
    this.#offset += 1;
    return byte;
  }

  /** Consumes the next byte if it is `expected`. */
  #skip(expected: number): boolean {
    if (this.#bytes[this.#offset] !== expected) return false;
    this.#offset += 1;
    return true;
  }

  #escaped(): Uint8Array {
    const out: number[] = [];
    for (let byte = this.#byte(); byte !== 0 || this.#skip(escapeByte); byte = this.#byte()) out.push(byte);
    return new Uint8Array(out);
  }

  #string(): string {
    const bytes = this.#escaped();
    try {
      return utf8.decode(bytes);
    } catch {
      throw new DecodeError('a string in the tuple is not valid UTF-8');
    }
  }

  #nested(depth: number): TupleElement[] {
    if (depth === maxDepth) throw new DecodeError(`the tuple is nested more than ${maxDepth} levels deep`);
    const elements: TupleElement[] = [];
    for (;;) {
      if (!this.#skip(0)) elements.push(this.element(depth + 1));
      else if (this.#skip(escapeByte)) elements.push(null);
      else return elements;
    }
  }

  #integer(code: number): bigint {
    const mask = code < codes.zero ? 0xff : 0;
    const isLong = code === codes.longNegative || code === codes.longPositive;
    const length = isLong ? this.#byte() ^ mask : Math.abs(code - codes.zero);
    let magnitude = 0n;
    for (let index = 0; index < length; index += 1) magnitude = (magnitude << 8n) | BigInt(this.#byte() ^ mask);
    return mask === 0 ? magnitude : -magnitude;
  }

  #double(): number {
    const isNegative = (this.#bytes[this.#offset] ?? 0) < 0x80;
    const bytes = Buffer.allocUnsafe(8);
    for (let index = 0; index < 8; index += 1) bytes[index] = this.#byte() ^ doubleMask(isNegative, index);
    return bytes.readDoubleBE();
  }
}
