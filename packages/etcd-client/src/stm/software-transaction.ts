import type { OwnedBytes, TupleKey, TupleLayout, TuplePrefix, ValueCodec } from '@tikv-client/codec';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import type { KeyValue } from '../kv/key-value.js';
import type { PutOptions } from '../kv/operations.js';

/**
 * The isolation level of a software transaction, as in etcd's `concurrency.STM`.
 *
 * - `serializable`: all reads see one revision. The commit conflicts if a key that was read has changed.
 * - `serializableSnapshot`: the commit also conflicts if a key that it writes has changed since the first read.
 * - `repeatableReads`: as `serializable`, but each key is read at the latest revision.
 * - `readCommitted`: each key is read at the latest revision, and the commit never conflicts.
 */
export type Isolation = 'serializable' | 'serializableSnapshot' | 'repeatableReads' | 'readCommitted';

/** Options of `runTransaction`. `timeoutMs` covers all attempts, including the time that the callback takes. */
export interface RunTransactionOptions extends CallOptions {
  /** The isolation level. @default 'serializable' */
  readonly isolation?: Isolation | undefined;
  /** The maximum number of retries after a conflict. @default as many as fit into the timeout */
  readonly maxRetries?: number | undefined;
  /**
   * Whether a transaction without writes also conflicts if a key that it read has changed. This costs a request. Without
   * it, such a transaction returns what it read from its snapshot.
   * @default false
   */
  readonly validateReads?: boolean | undefined;
}

/**
 * One attempt of a software transaction, as passed to the callback of `runTransaction`. Writes are buffered until the
 * callback resolves. A write that follows a read which the callback did not await fails the transaction. Once the commit
 * has begun, every method fails with `ClosedError`.
 */
export interface SoftwareTransaction {
  /**
   * Reads one key, or resolves to `undefined` if it does not exist. Each key is requested once. A key that this
   * transaction has written has the buffered value, with a version and revisions of 0.
   */
  get(key: Bytes): Promise<KeyValue | undefined>;
  /** Buffers a write. Without `lease` or `keepLease`, the key loses any lease that it has. */
  put(key: Bytes, value: Bytes, options?: Omit<PutOptions, 'previous'>): void;
  /** Buffers the deletion of a key or range. */
  delete(range: KeyOrRange): void;
  /** Returns a typed view of this transaction's keys under a prefix. The arguments are those of `EtcdClient.prefix`. */
  prefix<K extends TupleKey, V = OwnedBytes>(
    prefix: Bytes | TuplePrefix,
    layout: TupleLayout<K, V>,
  ): SoftwareTransactionPrefix<V, K>;
  prefix<V>(prefix: Bytes, codec: ValueCodec<V>): SoftwareTransactionPrefix<V>;
}

/** A typed view of the keys under a prefix, in a software transaction. */
export interface SoftwareTransactionPrefix<V, K extends string | TupleKey = string> {
  /** Reads the value of a key, or resolves to `undefined` if it does not exist. */
  get(key: K): Promise<V | undefined>;
  /** Reads one value per key, in the order of `keys`. */
  batchGet(keys: readonly K[]): Promise<(V | undefined)[]>;
  /** Buffers a write. */
  put(key: K, value: V, options?: Pick<PutOptions, 'lease'>): void;
  /** Buffers the deletion of a key. */
  delete(key: K): void;
}
