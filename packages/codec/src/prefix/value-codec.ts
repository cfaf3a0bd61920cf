import { types } from 'node:util';
import { DecodeError } from '../decode-error.js';
import { EncodeError } from '../encode-error.js';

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
 * A `Map`, `Set` or `bigint` at any depth is rejected, unless it has a `toJSON` method. Everything else follows `JSON.stringify`: a
 * `Date` is read back as a string, and `undefined` members are dropped.
 */
export function json<V = unknown>(): ValueCodec<V> {
  return {
    encode: (value) => JSON.stringify(value, rejectUnsupported),
    decode: (bytes) => {
      try {
        return JSON.parse(decodeText(bytes)) as V;
      } catch {
        // The parser's message quotes the value.
        throw new DecodeError('the value is not JSON');
      }
    },
  };
}

/** A replacer, so it sees each value after `toJSON`. `JSON.stringify` would silently store a `Map` or `Set` as `{}`. */
function rejectUnsupported(name: string, value: unknown): unknown {
  const unsupported = unsupportedKind(value);
  if (unsupported === undefined) return value;
  const [kind, remedy] = unsupported;
  const place = name === '' ? '' : ` in member ${JSON.stringify(name)}`;
  throw new EncodeError('value', `representable as JSON (convert a ${kind} with ${remedy})`, `a ${kind}${place}`);
}

function unsupportedKind(value: unknown): readonly [kind: string, remedy: string] | undefined {
  if (typeof value === 'bigint') return ['bigint', 'String()'];
  if (typeof value !== 'object' || value === null || !(Symbol.toStringTag in value)) return undefined;
  if (types.isMap(value)) return ['Map', 'Object.fromEntries()'];
  return types.isSet(value) ? ['Set', 'Array.from()'] : undefined;
}

/** Stores strings as UTF-8. */
export function text(): ValueCodec<string> {
  return { encode: (value) => value, decode: decodeText };
}

/** Stores integers of any size as decimal digits, so that other programs and people can read them. */
export function bigint(): ValueCodec<bigint> {
  return {
    // BigInt also accepts a whole `number`, and throws for a fraction.
    encode: (value) => BigInt(value).toString(),
    decode: (bytes) => {
      const digits = decodeText(bytes);
      if (!/^-?\d+$/.test(digits)) throw new DecodeError('the value is not an integer');
      return BigInt(digits);
    },
  };
}

/** Stores bytes unchanged. */
export const bytesAsTheyAre: ValueCodec<Uint8Array> = {
  encode: (value) => value,
  decode: (value) => value,
};

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

export function decodeText(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes);
  } catch {
    throw new DecodeError('the bytes are not valid UTF-8');
  }
}
