import { types } from 'node:util';
import { DecodeError } from '../decode-error.js';
import { EncodeError, typeName } from '../encode-error.js';
import { decodeText, wellFormed } from '../utf8.js';

/** Converts values of one type to and from bytes. A custom codec is any object with these two functions. */
export interface ValueCodec<V> {
  /** Encodes a value. A string is stored as UTF-8. */
  encode(value: V): Uint8Array | string;
  /** Decodes a value. Throws if the bytes do not hold one. */
  decode(bytes: Uint8Array): V;
}

/**
 * Stores values as JSON. Decoded values are not validated against `V`.
 *
 * Values that JSON cannot represent are rejected at any depth, unless a `toJSON` method converts them: a `bigint`,
 * `NaN`, an infinity, an invalid `Date`, and built-in objects such as a `Map`, `Set`, `Promise`, `Error` or typed array.
 * Everything else follows `JSON.stringify`: a `Date` is read back as a string, a `Buffer` as `{ type, data }`, and
 * `undefined` members are dropped.
 */
export function json<V = unknown>(): ValueCodec<V> {
  return {
    encode: (value) => JSON.stringify(value, rejectUnsupported),
    decode: (bytes) => {
      try {
        return JSON.parse(decodeText(bytes)) as V;
      } catch {
        // Drop the parser's error, because its message quotes the value.
        throw new DecodeError('the value is not JSON');
      }
    },
  };
}

/**
 * Throws for values that JSON cannot represent, most of which `JSON.stringify` would silently store as `{}` or `null`.
 * It is a replacer, so it sees each value after `toJSON`.
 */
function rejectUnsupported(this: Record<string, unknown>, name: string, value: unknown): unknown {
  const unsupported = unsupportedKind(value === null ? invalidDateOrNull(this[name]) : value);
  if (unsupported === undefined) return value;
  const [kind, remedy] = unsupported;
  const place = name === '' ? '' : ` in member ${JSON.stringify(name)}`;
  throw new EncodeError('value', `representable as JSON (${remedy})`, `${kind}${place}`);
}

/** The `toJSON` of an invalid date returns `null`. */
function invalidDateOrNull(original: unknown): Date | null {
  return types.isDate(original) && Number.isNaN(original.getTime()) ? original : null;
}

function unsupportedKind(value: unknown): readonly [kind: string, remedy: string] | undefined {
  if (typeof value === 'bigint') return ['a bigint', 'convert a bigint with String()'];
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : [String(value), 'use a finite number'];
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  if (Object.getPrototypeOf(value) === Object.prototype) return undefined;
  if (types.isMap(value)) return ['a Map', 'convert a Map with Object.fromEntries()'];
  if (types.isSet(value)) return ['a Set', 'convert a Set with Array.from()'];
  if (types.isPromise(value)) return ['a Promise', 'await a Promise first'];
  if (types.isDate(value)) return ['an invalid Date', 'use a valid Date'];
  if (types.isBoxedPrimitive(value)) return unsupportedKind(value.valueOf());
  if (types.isTypedArray(value)) return [typeName(value), 'convert a typed array with Array.from(), or to base64'];
  // Built-in objects such as RegExp, ArrayBuffer and iterators keep their contents where JSON does not look.
  const kind = typeName(value);
  const isOpaque = types.isNativeError(value) || (kind !== 'an object' && Object.keys(value).length === 0);
  return isOpaque ? [kind, 'convert it to plain data, or give it a toJSON method'] : undefined;
}

/** Stores strings as UTF-8. A string with a lone surrogate is rejected. */
export function text(): ValueCodec<string> {
  return { encode: (value) => (typeof value === 'string' ? wellFormed(value, 'value') : value), decode: decodeText };
}

/** Stores integers of any size as decimal digits, so that other programs and people can read them. */
export function bigint(): ValueCodec<bigint> {
  return {
    encode: (value) => toInteger(value).toString(),
    decode: (bytes) => {
      const digits = decodeText(bytes);
      if (!/^-?\d+$/.test(digits)) throw new DecodeError('the value is not an integer');
      return BigInt(digits);
    },
  };
}

/**
 * Converts a value to a bigint, also from a whole `number` or a numeric string. Blank strings, arrays and booleans are
 * rejected, because `BigInt` would silently convert them.
 */
function toInteger(value: unknown): bigint {
  if (typeof value === 'bigint') return value;
  try {
    if (typeof value !== 'boolean' && !Array.isArray(value) && String(value).trim() !== '')
      return BigInt(value as string);
  } catch {
    // Drop the error of `BigInt`, because its message quotes the value.
  }
  throw new EncodeError('value', 'an integer', typeName(value));
}

/** Stores bytes unchanged. */
export const bytesAsTheyAre: ValueCodec<Uint8Array> = {
  encode: (value) => value,
  decode: (value) => value,
};
