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
import type { CallOptions } from '@tikv-client/runtime';

/** A typed view of a snapshot's data under a prefix. See `Snapshot.prefix`. */
export class SnapshotPrefix<V, K extends string | TupleKey = string> extends PrefixView<V, CallOptions, K> {
  readonly #watch: FeedSource['watch'];
  readonly #snapshot: PairSource<CallOptions>;

  /** Use `Snapshot.prefix`. */
  constructor(
    snapshot: PairSource<CallOptions>,
    prefix: Uint8Array | TuplePrefix,
    codec: ViewCodec<V>,
    watch: FeedSource['watch'],
  ) {
    super(snapshot, prefix, codec, InvalidArgumentError.of);
    this.#snapshot = snapshot;
    this.#watch = watch;
  }

  /**
   * Opens a feed of the changes to this view, or to its keys from `start` to `end`. See `TxnClient.watch`. `after` defaults
   * to the snapshot's timestamp, so the feed continues the snapshot without a gap. A key or value that cannot be decoded
   * ends the feed with `DecodeError`, unless `decodeErrors` is `'deliver'`.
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
  prefix(prefix: K & string): SnapshotPrefix<V>;
  prefix<W>(prefix: K & string, codec: ValueCodec<W>): SnapshotPrefix<W>;
  prefix<const Head extends TupleHead<K>>(prefix: Head): SnapshotPrefix<V, TupleTail<K, Head>>;
  prefix<const Head extends TupleHead<K>, W>(prefix: Head, codec: ValueCodec<W>): SnapshotPrefix<W, TupleTail<K, Head>>;
  prefix<L extends TupleKey, W = OwnedBytes>(prefix: K & string, layout: TupleLayout<L, W>): SnapshotPrefix<W, L>;
  // Repeated, because a call takes the first overload that fits, and `Parameters` and `ReturnType` take the last.
  prefix<W>(prefix: K & string, codec: ValueCodec<W>): SnapshotPrefix<W>;
  prefix(prefix: string | TupleKey, codec?: ViewCodec<unknown>): unknown {
    return new SnapshotPrefix(this.#snapshot, this.longerPrefix(prefix), this.nestedCodec(prefix, codec), this.#watch);
  }
}
