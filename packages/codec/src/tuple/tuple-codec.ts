import { types as nodeTypes } from 'node:util';
import { DecodeError } from '../decode-error.js';
import { EncodeError, typeName } from '../encode-error.js';
import { decodeTuple, encodeElements } from './tuple-format.js';
import type { TupleElement } from './tuple-format.js';

interface TupleValues {
  string: string;
  integer: number;
  number: number;
  bigint: bigint;
  boolean: boolean;
  bytes: Uint8Array;
}

/**
 * The type of one position in a tuple key. `'integer'` is a `number` that is a safe integer, stored like a `'bigint'`. `'number'` is
 * any `number` except `NaN`, stored as a double. `'bytes'` is a `Uint8Array`.
 */
export type TupleType = keyof TupleValues;

/** A tuple key of any shape. */
export type TupleKey = readonly TupleValues[TupleType][];

/** The leading elements of a tuple key: at least one, and not all. */
export type TupleHead<K> = K extends readonly [...infer Head, unknown]
  ? Head extends []
    ? never
    : Readonly<Head> | TupleHead<Head>
  : never;

/** The elements of the tuple key `K` that follow `Head`. */
export type TupleTail<K, Head> = Head extends readonly [unknown, ...infer HeadRest]
  ? K extends readonly [unknown, ...infer Rest]
    ? TupleTail<readonly [...Rest], HeadRest>
    : never
  : Extract<K, TupleKey>;

/** An order-preserving codec for tuples of one shape, made by `tuple`. It can also be used as a value codec. */
export interface TupleCodec<K extends TupleKey> {
  /** The type of each position. */
  readonly types: readonly TupleType[];
  /** Encodes a tuple. Throws `TypeError` if it has another shape. */
  encode(key: K): Uint8Array;
  /** Decodes a tuple. Throws `DecodeError` if the bytes hold another shape. */
  decode(bytes: Uint8Array): K;
}

const rules: Readonly<Record<TupleType, { readonly name: string; readonly accepts: (value: unknown) => boolean }>> = {
  string: { name: 'a string', accepts: (value) => typeof value === 'string' },
  integer: { name: 'a number that is a safe integer', accepts: Number.isSafeInteger },
  number: { name: 'a number', accepts: (value) => typeof value === 'number' },
  bigint: { name: 'a bigint', accepts: (value) => typeof value === 'bigint' },
  boolean: { name: 'a boolean', accepts: (value) => typeof value === 'boolean' },
  bytes: { name: 'a Uint8Array', accepts: nodeTypes.isUint8Array },
};

/**
 * Describes compound keys that sort element by element, in FoundationDB's tuple format. Each position has one type, because the
 * format sorts all integers before all doubles.
 *
 * @throws TypeError for an unknown type name, or for no types
 * @example
 * const orders = client.raw.prefix('order/', { key: tuple('string', 'integer'), value: json<Order>() });
 * await orders.put(['ada', 7], order);
 */
export function tuple<const Types extends readonly [TupleType, ...TupleType[]]>(
  ...types: Types
): TupleCodec<{ readonly [Index in keyof Types]: TupleValues[Types[Index]] }>;
export function tuple(...types: TupleType[]): TupleCodec<TupleKey> {
  if (!areTupleTypes(types)) throw new TypeError(`tuple() takes one or more of ${Object.keys(rules).join(', ')}`);
  return tupleCodec(types);
}

export function areTupleTypes(types: unknown): types is readonly TupleType[] {
  return (
    Array.isArray(types) &&
    types.length > 0 &&
    types.every((type) => typeof type === 'string' && Object.hasOwn(rules, type))
  );
}

export function tupleCodec(given: readonly TupleType[]): TupleCodec<TupleKey> {
  const types = Object.freeze([...given]);
  return {
    types,
    encode: (key) => encodeTyped(types, key, 'tuple', types.length, types.length),
    decode: (bytes) => decodeTyped(types, bytes),
  };
}

/**
 * Encodes a key or its leading elements. `key` must have `minLength` to `maxLength` elements. `field` names it in
 * errors.
 */
export function encodeTyped(
  types: readonly TupleType[],
  key: unknown,
  field: string,
  minLength: number,
  maxLength: number,
): Uint8Array {
  if (!Array.isArray(key) || key.length < minLength || key.length > maxLength) {
    const length = minLength === maxLength ? minLength : `${minLength} to ${maxLength}`;
    throw new EncodeError(field, `an array of length ${length} for keys of [${types.join(', ')}]`, typeName(key));
  }
  const elements = Array.from(key, (element: unknown, index) => {
    const type = types[index] as TupleType;
    if (!rules[type].accepts(element)) {
      const got = type === 'integer' && typeof element === 'number' ? 'another number' : typeName(element);
      throw new EncodeError(`${field}[${index}]`, rules[type].name, got);
    }
    return type === 'integer' ? BigInt(element as number) : element;
  });
  return encodeElements(elements, field);
}

function decodeTyped(types: readonly TupleType[], bytes: Uint8Array): TupleKey {
  const elements = decodeTuple(bytes);
  if (elements.length !== types.length) {
    throw new DecodeError(`the tuple has ${elements.length} elements, expected [${types.join(', ')}]`);
  }
  return types.map((type, index) => {
    const value = valueOf(type, elements[index]);
    if (!rules[type].accepts(value)) throw new DecodeError(`element ${index} of the tuple is not of type '${type}'`);
    return value as TupleKey[number];
  });
}

function valueOf(type: TupleType, element: TupleElement | undefined): unknown {
  if (type === 'integer') return typeof element === 'bigint' ? Number(element) : undefined;
  // Reject -0 and NaN, which clients in other languages can store. They would not encode back to the same key, so
  // pagination would skip or repeat entries.
  return Object.is(element, -0) || Number.isNaN(element) ? undefined : element;
}
