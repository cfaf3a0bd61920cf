import type { PrefixView, ValueCodec } from '@tikv-client/codec';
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
  prefix(prefix: Bytes): PrefixReader<Uint8Array>;
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): PrefixReader<V>;
}

/** What a transaction or a snapshot has under a prefix. */
export interface PrefixReader<V> extends PrefixView<V, CallOptions> {
  prefix(prefix: string): PrefixReader<V>;
  prefix<W>(prefix: string, codec: ValueCodec<W>): PrefixReader<W>;
}
