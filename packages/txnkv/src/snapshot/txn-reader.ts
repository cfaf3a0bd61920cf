import type {
  OwnedBytes,
  PrefixView,
  TupleHead,
  TupleKey,
  TupleLayout,
  TuplePrefix,
  TupleTail,
  ValueCodec,
} from '@tikv-client/codec';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import type { Snapshot } from './snapshot.js';

/** The names of the read methods that transactions and snapshots share. */
type Reads = 'get' | 'batchGet' | 'scan' | 'reverseScan' | 'scanIterator' | 'reverseScanIterator';

/**
 * The reads that transactions and snapshots share. Use it instead of `Transaction | Snapshot`, whose `prefix` takes no
 * codec because TypeScript does not merge the overloads of a union.
 */
export interface TxnReader extends Pick<Snapshot, Reads> {
  prefix(prefix: Bytes): PrefixReader<OwnedBytes>;
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): PrefixReader<V>;
  prefix<K extends TupleKey, V = OwnedBytes>(
    prefix: Bytes | TuplePrefix,
    layout: TupleLayout<K, V>,
  ): PrefixReader<V, K>;
  // Repeated, because a call takes the first overload that fits, and `Parameters` and `ReturnType` take the last.
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): PrefixReader<V>;
}

/** A read-only typed view of a transaction or a snapshot. */
export interface PrefixReader<V, K extends string | TupleKey = string> extends PrefixView<V, CallOptions, K> {
  /**
   * Returns a view nested in this one. With text keys, `prefix` is appended to this view's prefix. With tuple keys, it fixes their leading
   * elements, and the nested view's keys are the remaining ones. Without `codec`, values keep this view's codec.
   */
  prefix(prefix: K & string): PrefixReader<V>;
  prefix<W>(prefix: K & string, codec: ValueCodec<W>): PrefixReader<W>;
  prefix<const Head extends TupleHead<K>>(prefix: Head): PrefixReader<V, TupleTail<K, Head>>;
  prefix<const Head extends TupleHead<K>, W>(prefix: Head, codec: ValueCodec<W>): PrefixReader<W, TupleTail<K, Head>>;
  prefix<L extends TupleKey, W = OwnedBytes>(prefix: K & string, layout: TupleLayout<L, W>): PrefixReader<W, L>;
  // Repeated, because a call takes the first overload that fits, and `Parameters` and `ReturnType` take the last.
  prefix<W>(prefix: K & string, codec: ValueCodec<W>): PrefixReader<W>;
}
