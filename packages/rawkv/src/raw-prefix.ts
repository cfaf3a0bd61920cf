import type {
  Change,
  ChangeDecoder,
  ChangeFeed,
  FeedSource,
  UndecodableChange,
  WatchOptions,
} from '@tikv-client/change-feed';
import { PrefixView } from '@tikv-client/codec';
import type {
  KeyBounds,
  OwnedBytes,
  PairSource,
  TupleHead,
  TupleKey,
  TupleLayout,
  TuplePrefix,
  TupleTail,
  ValueCodec,
  ViewCodec,
} from '@tikv-client/codec';
import { InvalidArgumentError, isRecord } from '@tikv-client/errors';
import type { Bytes } from './arguments/bytes.js';
import type { RawRange } from './arguments/range.js';
import type { RawCallOptions, RawPutOptions } from './arguments/raw-types.js';

/** The part of `RawClient` that a view works with. */
interface RawPairs extends PairSource<RawCallOptions> {
  put(key: Bytes, value: Bytes, options?: RawPutOptions): Promise<void>;
  delete(key: Bytes, options?: RawCallOptions): Promise<void>;
  update(
    key: Bytes,
    change: (value: Uint8Array | undefined) => Bytes | undefined,
    options?: RawPutOptions,
  ): Promise<Uint8Array | undefined>;
  deleteRange(range: RawRange, options?: RawCallOptions): Promise<void>;
}

/** A typed view of the raw data under a prefix. See `RawClient.prefix`. */
export class RawPrefix<V, K extends string | TupleKey = string> extends PrefixView<V, RawCallOptions, K> {
  readonly #watch: FeedSource['watch'];
  readonly #raw: RawPairs;

  /** Use `RawClient.prefix`. */
  constructor(raw: RawPairs, prefix: Uint8Array | TuplePrefix, codec: ViewCodec<V>, watch: FeedSource['watch']) {
    super(raw, prefix, codec, InvalidArgumentError.of);
    this.#raw = raw;
    this.#watch = watch;
  }

  /** Writes the value of a key. */
  async put(key: K, value: V, options?: RawPutOptions): Promise<void> {
    await this.#raw.put(this.keyOf(key), this.encodeValue(value), options);
  }

  /**
   * Atomically replaces the value of a key with the result of `change`, and resolves to the new value. If `change` returns undefined,
   * the value is left unchanged. See `RawClient.update`.
   */
  async update(
    key: K,
    change: (value: V | undefined) => V | undefined,
    options?: RawPutOptions,
  ): Promise<V | undefined> {
    if (typeof change !== 'function') throw InvalidArgumentError.of('change', 'a function', change);
    const storedKey = this.keyOf(key);
    const stored = await this.#raw.update(
      storedKey,
      (value) => {
        const changed = change(this.decodeValueAt(key, storedKey, value));
        // The JSON codec would encode a promise as an empty object.
        if (changed instanceof Promise) throw new InvalidArgumentError('change', 'a synchronous function');
        return changed === undefined ? undefined : this.encodeValue(changed);
      },
      options,
    );
    return this.decodeValueAt(key, storedKey, stored);
  }

  /** Deletes a key. */
  async delete(key: K, options?: RawCallOptions): Promise<void> {
    await this.#raw.delete(this.keyOf(key), options);
  }

  /** Deletes every key under the prefix with `deleteRange`, region by region. Change feeds do not report the deletion. */
  async deleteAll(options?: RawCallOptions): Promise<void> {
    await this.#raw.deleteRange(this.range, options);
  }

  /**
   * Opens a feed of the changes to this view, or to its keys from `start` to `end`. See `RawClient.watch`. A key or value
   * that cannot be decoded ends the feed with `DecodeError`, unless `decodeErrors` is `'deliver'`.
   */
  watch(
    options: WatchOptions & KeyBounds<K> & { readonly decodeErrors: 'deliver' },
  ): Promise<ChangeFeed<K, V, Change<K, V> | UndecodableChange<K, V>>>;
  watch(options?: WatchOptions & KeyBounds<K>): Promise<ChangeFeed<K, V>>;
  async watch(options: WatchOptions & KeyBounds<K> = {}): Promise<ChangeFeed<K, V, unknown>> {
    if (!isRecord(options)) throw InvalidArgumentError.of('options', 'an object', options);
    const { start, end, ...rest } = options;
    const decoder: ChangeDecoder<K, V> = {
      key: (stored) => this.decodeKey(stored),
      value: (bytes, key) => this.decodeValue(key, bytes) as V,
    };
    return this.#watch({ ...this.rangeOf({ start, end }), decoder }, rest);
  }

  /**
   * Returns a view nested in this one. With text keys, `prefix` is appended to this view's prefix. With tuple keys, it fixes their leading
   * elements, and the nested view's keys are the remaining ones. Without `codec`, values keep this view's codec.
   */
  prefix(prefix: K & string): RawPrefix<V>;
  prefix<W>(prefix: K & string, codec: ValueCodec<W>): RawPrefix<W>;
  prefix<const Head extends TupleHead<K>>(prefix: Head): RawPrefix<V, TupleTail<K, Head>>;
  prefix<const Head extends TupleHead<K>, W>(prefix: Head, codec: ValueCodec<W>): RawPrefix<W, TupleTail<K, Head>>;
  prefix<L extends TupleKey, W = OwnedBytes>(prefix: K & string, layout: TupleLayout<L, W>): RawPrefix<W, L>;
  // Repeated, because a call takes the first overload that fits, and `Parameters` and `ReturnType` take the last.
  prefix<W>(prefix: K & string, codec: ValueCodec<W>): RawPrefix<W>;
  prefix(prefix: string | TupleKey, codec?: ViewCodec<unknown>): unknown {
    return new RawPrefix(this.#raw, this.longerPrefix(prefix), this.nestedCodec(prefix, codec), this.#watch);
  }
}
