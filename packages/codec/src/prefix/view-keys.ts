import { concatBytes } from '../bytes.js';
import { EncodeError, typeName } from '../encode-error.js';
import { prefixNext } from '../key-range.js';
import { encodeTyped, tupleCodec } from '../tuple/tuple-codec.js';
import type { TupleCodec, TupleKey, TupleType } from '../tuple/tuple-codec.js';
import { encodeElements, escapeByte } from '../tuple/tuple-format.js';
import { decodeText, wellFormed } from '../utf8.js';

/** How a `PrefixView` maps its keys to the bytes after its prefix. The encoders throw `EncodeError`. */
export interface ViewKeys {
  /** Undefined for text keys. */
  readonly tuple: TupleCodec<TupleKey> | undefined;
  encode(key: unknown, field: string): Uint8Array;
  /** Encodes a bound of a range, which may be only the beginning of a key. */
  encodeBound(bound: unknown, field: string): Uint8Array;
  /** Encodes the prefix of a nested view. */
  encodePrefix(prefix: unknown): Uint8Array;
  decode(bytes: Uint8Array): unknown;
  /** The exclusive end of all keys under `prefix`. */
  endOf(prefix: Uint8Array): Uint8Array;
}

function encodeText(key: unknown, field: string): Uint8Array {
  if (typeof key !== 'string') throw new EncodeError(field, 'a string', typeName(key));
  return Buffer.from(wellFormed(key, field));
}

export const textKeys: ViewKeys = {
  tuple: undefined,
  encode: encodeText,
  encodeBound: encodeText,
  encodePrefix(prefix) {
    if (prefix === '') throw new EncodeError('prefix', 'a string that is not empty', 'an empty string');
    return encodeText(prefix, 'prefix');
  },
  decode: decodeText,
  endOf: prefixNext,
};

export function tupleKeys(given: readonly TupleType[]): ViewKeys {
  const tuple = tupleCodec(given);
  const { types } = tuple;
  return {
    tuple,
    encode: (key, field) => encodeTyped(types, key, field, types.length, types.length),
    encodeBound: (bound, field) => encodeTyped(types, bound, field, 1, types.length),
    encodePrefix(prefix) {
      if (types.length > 1) return encodeTyped(types, prefix, 'prefix', 1, types.length - 1);
      throw new EncodeError('prefix', 'shorter than the keys, which have only one element', typeName(prefix));
    },
    decode: (bytes) => tuple.decode(bytes),
    // Not `prefixNext`: the bytes of ['a\0b'] begin with those of ['a'], followed by the escape byte, and that key
    // must stay outside the range of ['a'].
    endOf: (prefix) => concatBytes(prefix, Uint8Array.of(escapeByte)),
  };
}

/**
 * Encodes the tuple prefix of a top-level view. That prefix has no declared types, so a `number` is rejected: it could
 * mean an integer or a double.
 */
export function encodeRootPrefix(prefix: readonly unknown[]): Uint8Array {
  const index = prefix.findIndex((element) => typeof element === 'number');
  if (index >= 0) throw new EncodeError(`prefix[${index}]`, 'a string, bigint, boolean or Uint8Array', 'a number');
  return encodeElements(prefix, 'prefix');
}
