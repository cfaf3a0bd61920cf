import { concatBytes, copyBytes, compareBytes } from '../bytes.js';
import { DecodeError } from '../decode-error.js';
import { EncodeError, typeName } from '../encode-error.js';
import { isEmptyRange, nextKey } from '../key-range.js';
import { areTupleTypes, tupleCodec } from '../tuple/tuple-codec.js';
import type { TupleCodec, TupleHead, TupleKey } from '../tuple/tuple-codec.js';
import { bytesAsTheyAre } from './value-codec.js';
import type { ValueCodec } from './value-codec.js';
import { encodeRootPrefix, textKeys, tupleKeys } from './view-keys.js';
import type { ViewKeys } from './view-keys.js';

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

interface Range {
  readonly start: Uint8Array;
  /** Empty means unbounded. */
  readonly end: Uint8Array;
}

/** The data that a view reads: a raw client, a transaction or a snapshot. */
export interface PairSource<Options extends object> {
  get(key: Uint8Array, options?: Options): Promise<Uint8Array | undefined>;
  batchGet(keys: readonly Uint8Array[], options?: Options): Promise<(Uint8Array | undefined)[]>;
  scan(range: Range, options?: Options & { readonly limit?: number }): Promise<Pair[]>;
  reverseScan(range: Range, options?: Options & { readonly limit?: number }): Promise<Pair[]>;
  scanIterator(range: Range, options?: Options & { readonly keyOnly?: boolean }): AsyncIterable<Pair>;
  reverseScanIterator(range: Range, options?: Options & { readonly keyOnly?: boolean }): AsyncIterable<Pair>;
}

/** The codecs of a view with tuple keys. */
export interface TupleLayout<K extends TupleKey, V> {
  /** The shape of the keys, made by `tuple`. */
  readonly key: TupleCodec<K>;
  /** The codec of the values. @default bytes */
  readonly value?: ValueCodec<V> | undefined;
}

/** A tuple under which a view with tuple keys is stored. Give integers as `bigint`s. */
export type TuplePrefix = readonly (string | bigint | boolean | Uint8Array)[];

/** A half-open range of a view's keys. With tuple keys, a bound may be just the leading elements of a key. */
export interface KeyBounds<K extends string | TupleKey = string> {
  /** The inclusive lower bound, also in a reverse scan. @default the first key */
  readonly start?: K | TupleHead<K> | undefined;
  /** The exclusive upper bound, also in a reverse scan. Keys that begin with it are excluded too. @default past the last key */
  readonly end?: K | TupleHead<K> | undefined;
}

/** Selects entries of a view, and their order. */
export interface EntryRange<K extends string | TupleKey = string> extends KeyBounds<K> {
  /** Continues after this key, which need not exist. Pass the last key of a page to get the next page. */
  readonly after?: K | undefined;
  /** The maximum number of entries. @default all */
  readonly limit?: number | undefined;
  /** Returns keys in descending order, so `after` continues below its key. @default false */
  readonly reverse?: boolean | undefined;
}

/** A key of a view and its decoded value. */
export interface PrefixEntry<V, K extends string | TupleKey = string> {
  /** The key, without the view's prefix. */
  readonly key: K;
  readonly value: V;
}

/** Makes the error for a bad argument. */
export type RefuseArgument = (field: string, limit: string, got: unknown) => Error;

/** The second argument of `prefix`. */
export type ViewCodec<V> = ValueCodec<V> | TupleLayout<TupleKey, V>;

/** Validated scan options. `own` holds the remaining options, which are passed on to the `PairSource`. */
interface Selection<Options> {
  readonly range: Range;
  readonly limit: number;
  readonly reverse: boolean;
  readonly own: Options;
}

/** A `limit` up to this is read with one scan call. More is streamed. */
const onePage = 1000;

/**
 * A view of the data under a key prefix. Its keys are relative to the prefix, and are text or tuples. Its values have one type. A view
 * has no state, so any number of views can cover the same data.
 */
export class PrefixView<V, Options extends object, K extends string | TupleKey = string> {
  readonly #source: PairSource<Options>;
  readonly #prefix: Uint8Array;
  readonly #keys: ViewKeys;
  protected readonly codec: ValueCodec<V>;
  readonly #refuse: RefuseArgument;

  /** To create a view, call `prefix()` on a client, transaction or snapshot instead of this constructor. */
  constructor(
    source: PairSource<Options>,
    prefix: Uint8Array | TuplePrefix,
    codec: ViewCodec<V>,
    refuse: RefuseArgument,
  ) {
    this.#source = source;
    this.#refuse = refuse;
    if (prefix.length === 0) throw refuse('prefix', 'at least 1 byte long', '');
    if (isLayout(codec)) {
      const unknown = Object.keys(codec).find((name) => name !== 'key' && name !== 'value');
      if (unknown !== undefined) throw refuse('codec', 'an object with only key and value', unknown);
      if (!areTupleTypes(codec.key?.types)) throw refuse('codec.key', 'a codec made by tuple()', codec.key);
      this.#keys = tupleKeys(codec.key.types);
      this.codec = codec.value === undefined ? (bytesAsTheyAre as ValueCodec<V>) : codec.value;
    } else {
      if (isTuple(prefix)) throw refuse('prefix', 'a Uint8Array or a string, unless the keys are tuples', prefix);
      this.#keys = textKeys;
      this.codec = codec;
    }
    if (!isValueCodec(this.codec)) {
      throw refuse('codec', 'an object with encode and decode, as json() makes', this.codec);
    }
    this.#prefix = isTuple(prefix) ? this.#encoding(() => encodeRootPrefix(prefix)) : prefix;
  }

  /** The range of stored keys that the view covers. */
  get range(): Range {
    return { start: copyBytes(this.#prefix), end: this.#keys.endOf(this.#prefix) };
  }

  /** Reads the value of a key. Resolves to undefined if the key is absent. */
  async get(key: K, options?: Options): Promise<V | undefined> {
    const stored = this.keyOf(key);
    return this.decodeValueAt(key, stored, await this.#source.get(stored, options));
  }

  /** Reads one value per key, in the order of `keys`. */
  async batchGet(keys: readonly K[], options?: Options): Promise<(V | undefined)[]> {
    const given = Array.from(keys);
    const stored = given.map((key) => this.keyOf(key));
    const values = await this.#source.batchGet(stored, options);
    return given.map((key, index) => this.decodeValueAt(key, stored[index] as Uint8Array, values[index]));
  }

  /** Reads the selected entries into an array, in the order of their keys. */
  async scan(options?: Options & EntryRange<K>): Promise<PrefixEntry<V, K>[]> {
    const entries: PrefixEntry<V, K>[] = [];
    for await (const entry of this.scanIterator(options)) entries.push(entry);
    return entries;
  }

  /** Streams the selected entries. Leaving the loop cancels the requests in flight. */
  scanIterator(options?: Options & EntryRange<K>): AsyncGenerator<PrefixEntry<V, K>, void, undefined> {
    // The caller may change the bounds before the first iteration, so they are encoded now. If the options are invalid,
    // the error is deferred to that iteration.
    try {
      const selection = this.#select(options);
      return this.#entries(() => selection);
    } catch (error) {
      return this.#entries(() => {
        throw error;
      });
    }
  }

  [Symbol.asyncIterator](): AsyncGenerator<PrefixEntry<V, K>, void, undefined> {
    return this.scanIterator();
  }

  /** Counts the selected entries. It reads every key, but no values. */
  async count(options?: Options & EntryRange<K>): Promise<number> {
    let count = 0;
    for await (const _pair of this.#pairs(this.#select(options), true)) count += 1;
    return count;
  }

  /** The stored key for a key of this view. */
  protected keyOf(key: K): Uint8Array {
    return this.#stored(() => this.#keys.encode(key, 'key'));
  }

  /** The key of this view for a stored key in its range. Throws `DecodeError`. */
  protected decodeKey(stored: Uint8Array): K {
    return this.#keys.decode(stored.subarray(this.#prefix.length)) as K;
  }

  /** The range of stored keys between two bounds. It is empty if `start` is not below `end`. */
  protected rangeOf({ start, end }: KeyBounds<K>): Range {
    const all = this.range;
    return {
      start:
        start === undefined ? all.start : this.#position(start, () => this.#keys.encodeBound(start, 'options.start')),
      end: end === undefined ? all.end : this.#position(end, () => this.#keys.encodeBound(end, 'options.end')),
    };
  }

  /** Encodes a value for storage. */
  protected encodeValue(value: V): Uint8Array | string {
    return this.#encoding(() => this.codec.encode(value));
  }

  /** Decodes the stored value of a key. Undefined stays undefined. */
  protected decodeValue(key: K, value: Uint8Array | undefined): V | undefined {
    return this.#decode(value, () => key);
  }

  /**
   * As `decodeValue`, after a read. The caller may have modified a tuple key during the read, so an error reports the
   * key as decoded from `stored`.
   */
  protected decodeValueAt(key: K, stored: Uint8Array, value: Uint8Array | undefined): V | undefined {
    return typeof key === 'string' ? this.decodeValue(key, value) : this.#decode(value, () => this.decodeKey(stored));
  }

  /** The stored prefix of a nested view. */
  protected longerPrefix(more: string | TupleKey): Uint8Array {
    return this.#position(more, () => this.#keys.encodePrefix(more));
  }

  /** The codecs of the view nested under `more`, which `longerPrefix` has accepted. */
  protected nestedCodec(more: string | TupleKey, given: ViewCodec<unknown> | undefined): ViewCodec<unknown> {
    const { tuple } = this.#keys;
    if (tuple === undefined) return given ?? this.codec;
    return { key: tupleCodec(tuple.types.slice(more.length)), value: (given ?? this.codec) as ValueCodec<unknown> };
  }

  #stored(encode: () => Uint8Array): Uint8Array {
    return concatBytes(this.#prefix, this.#encoding(encode));
  }

  /** The stored form of a bound or a nested prefix. `encode` validates it. Text goes through `keyOf`, which a subclass may override. */
  #position(given: unknown, encode: () => Uint8Array): Uint8Array {
    const stored = this.#stored(encode);
    return typeof given === 'string' ? this.keyOf(given as K) : stored;
  }

  #encoding<T>(encode: () => T): T {
    try {
      return encode();
    } catch (error) {
      throw error instanceof EncodeError ? this.#refuse(error.field, error.limit, error.got) : error;
    }
  }

  #decode(value: Uint8Array | undefined, keyOf: () => K): V | undefined {
    if (value === undefined) return undefined;
    try {
      return this.codec.decode(value);
    } catch (cause) {
      const message = cause instanceof DecodeError ? cause.message : 'the codec rejected the value';
      const key = keyOf();
      if (typeof key === 'string') throw new DecodeError(`${message} (see \`key\` of this error)`, { key, cause });
      throw new DecodeError(`${message} (see \`tupleKey\` of this error)`, { tupleKey: key as TupleKey, cause });
    }
  }

  /** The stored range within `bounds` that follows the key `after` in scan order. */
  #remaining(bounds: KeyBounds<K>, after: K | undefined, reverse: boolean): Range {
    const { start, end } = this.rangeOf(bounds);
    if (after === undefined) return { start, end };
    const last = this.#position(after, () => this.#keys.encode(after, 'options.after'));
    if (reverse) return { start, end: end.length > 0 && compareBytes(end, last) < 0 ? end : last };
    return { start: compareBytes(start, last) > 0 ? start : nextKey(last), end };
  }

  #select(options: (Options & EntryRange<K>) | undefined): Selection<Options> {
    if (options instanceof AbortSignal) throw this.#refuse('options', 'an object such as { signal }', options);
    const { start, end, after, limit = Infinity, reverse = false, ...rest } = options ?? ({} as EntryRange<K>);
    if (limit !== Infinity && !(Number.isInteger(limit) && limit >= 0)) {
      throw this.#refuse('limit', 'an integer of at least 0', limit);
    }
    if ('prefix' in rest && rest.prefix !== undefined) {
      throw this.#refuse(
        'options.prefix',
        'omitted: call view.prefix() for a narrower view, or use start and end',
        typeName(rest.prefix),
      );
    }
    if ('keyOnly' in rest && rest.keyOnly !== undefined) {
      throw this.#refuse(
        'options.keyOnly',
        'omitted: entries always have values, and count reads only keys',
        rest.keyOnly,
      );
    }
    return { range: this.#remaining({ start, end }, after, reverse), limit, reverse, own: rest as unknown as Options };
  }

  async *#entries(select: () => Selection<Options>): AsyncGenerator<PrefixEntry<V, K>, void, undefined> {
    for await (const pair of this.#pairs(select(), false)) {
      const key = this.decodeKey(pair.key);
      yield { key, value: this.#decode(pair.value, () => key) as V };
    }
  }

  async *#pairs(
    { range, limit, reverse, own }: Selection<Options>,
    keyOnly: boolean,
  ): AsyncGenerator<Pair, void, undefined> {
    if (limit === 0 || isEmptyRange({ startKey: range.start, endKey: range.end })) return;
    if (limit <= onePage && !keyOnly) {
      const page = { ...own, limit };
      yield* await (reverse ? this.#source.reverseScan(range, page) : this.#source.scan(range, page));
      return;
    }
    const each = keyOnly ? { ...own, keyOnly } : own;
    const pairs = reverse ? this.#source.reverseScanIterator(range, each) : this.#source.scanIterator(range, each);
    let left = limit;
    for await (const pair of pairs) {
      yield pair;
      left -= 1;
      if (left === 0) return;
    }
  }
}

function isValueCodec(codec: unknown): boolean {
  const { encode, decode } = (codec ?? {}) as Partial<ValueCodec<unknown>>;
  return typeof encode === 'function' && typeof decode === 'function';
}

/**
 * Whether the argument is a `TupleLayout`. A member called `key` is not enough, because a custom value codec, such as
 * an encrypting one, may have it too.
 */
function isLayout<V>(codec: ViewCodec<V>): codec is TupleLayout<TupleKey, V> {
  return typeof codec === 'object' && codec !== null && 'key' in codec && !isValueCodec(codec);
}

function isTuple(prefix: Uint8Array | TuplePrefix): prefix is TuplePrefix {
  return Array.isArray(prefix);
}
