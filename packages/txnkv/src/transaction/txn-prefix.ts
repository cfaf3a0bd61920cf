import { PrefixView } from '@tikv-client/codec';
import type {
  EntryRange,
  OwnedBytes,
  PairSource,
  PrefixEntry,
  TupleHead,
  TupleKey,
  TupleLayout,
  TuplePrefix,
  TupleTail,
  ValueCodec,
  ViewCodec,
} from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { Bytes } from '../arguments/bytes.js';
import { rejectOptions } from '../arguments/call-options.js';
import type { LockWaitOptions } from '../pessimistic/lock-options.js';
import type { TxnReadOptions } from '../snapshot/snapshot-options.js';
import type { TransactionIsolation } from '../state/transaction-core.js';
import { abandonable } from './abandonable.js';

/** The part of a transaction that a view works with. */
interface TxnPairs extends PairSource<TxnReadOptions> {
  readonly isolation?: TransactionIsolation;
  put(key: Bytes, value: Bytes): void;
  insert(key: Bytes, value: Bytes): void;
  delete(key: Bytes): void;
  getForUpdate(key: Bytes, options?: LockWaitOptions): Promise<OwnedBytes | undefined>;
}

/** A typed view of a transaction's data under a prefix. See `Transaction.prefix`. */
export class TxnPrefix<V, K extends string | TupleKey = string> extends PrefixView<V, TxnReadOptions, K> {
  readonly #txn: TxnPairs;

  /** Use `Transaction.prefix`. */
  constructor(txn: TxnPairs, prefix: Uint8Array | TuplePrefix, codec: ViewCodec<V>) {
    super(txn, prefix, codec, InvalidArgumentError.of);
    this.#txn = txn;
  }

  override get(key: K, options?: TxnReadOptions): Promise<V | undefined> {
    return abandonable(this.#txn.isolation, super.get(key, options));
  }

  override batchGet(keys: readonly K[], options?: TxnReadOptions): Promise<(V | undefined)[]> {
    return abandonable(this.#txn.isolation, super.batchGet(keys, options));
  }

  override scan(options?: TxnReadOptions & EntryRange<K>): Promise<PrefixEntry<V, K>[]> {
    return abandonable(this.#txn.isolation, super.scan(options));
  }

  override count(options?: TxnReadOptions & EntryRange<K>): Promise<number> {
    return abandonable(this.#txn.isolation, super.count(options));
  }

  /** Writes the value of a key. Nothing is sent before the commit. */
  put(key: K, value: V): void;
  put(key: K, value: V, options?: unknown): void {
    rejectOptions(options);
    this.#txn.put(this.keyOf(key), this.encodeValue(value));
  }

  /** Writes a key that must be absent. If it exists, the transaction fails with `KeyExistsError`. */
  insert(key: K, value: V): void;
  insert(key: K, value: V, options?: unknown): void {
    rejectOptions(options);
    this.#txn.insert(this.keyOf(key), this.encodeValue(value));
  }

  /** Deletes a key. Nothing is sent before the commit. */
  delete(key: K): void;
  delete(key: K, options?: unknown): void {
    rejectOptions(options);
    this.#txn.delete(this.keyOf(key));
  }

  /**
   * Locks a key and reads its newest value. An optimistic transaction reads from its snapshot instead, and checks at
   * commit that the key has not changed.
   */
  async getForUpdate(key: K, options?: LockWaitOptions): Promise<V | undefined> {
    const stored = this.keyOf(key);
    return this.decodeValueAt(key, stored, await this.#txn.getForUpdate(stored, options));
  }

  /** Deletes every key that the transaction sees under the prefix. Each delete counts towards `maxTxnBytes`. */
  async deleteAll(options?: TxnReadOptions): Promise<void> {
    const keys: Uint8Array[] = [];
    for await (const { key } of this.#txn.scanIterator(this.range, { ...options, keyOnly: true })) keys.push(key);
    for (const key of keys) this.#txn.delete(key);
  }

  /**
   * Returns a view nested in this one. With text keys, `prefix` is appended to this view's prefix. With tuple keys, it fixes their leading
   * elements, and the nested view's keys are the remaining ones. Without `codec`, values keep this view's codec.
   */
  prefix(prefix: K & string): TxnPrefix<V>;
  prefix<W>(prefix: K & string, codec: ValueCodec<W>): TxnPrefix<W>;
  prefix<const Head extends TupleHead<K>>(prefix: Head): TxnPrefix<V, TupleTail<K, Head>>;
  prefix<const Head extends TupleHead<K>, W>(prefix: Head, codec: ValueCodec<W>): TxnPrefix<W, TupleTail<K, Head>>;
  prefix<L extends TupleKey, W = OwnedBytes>(prefix: K & string, layout: TupleLayout<L, W>): TxnPrefix<W, L>;
  // Repeated, because a call takes the first overload that fits, and `Parameters` and `ReturnType` take the last.
  prefix<W>(prefix: K & string, codec: ValueCodec<W>): TxnPrefix<W>;
  prefix(prefix: string | TupleKey, codec?: ViewCodec<unknown>): unknown {
    return new TxnPrefix(this.#txn, this.longerPrefix(prefix), this.nestedCodec(prefix, codec));
  }
}
