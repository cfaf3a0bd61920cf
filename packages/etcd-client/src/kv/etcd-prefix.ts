import { PrefixView } from '@tikv-client/codec';
import type { PairSource, TupleKey, TuplePrefix, ViewCodec } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';
import { jsonReady } from '@tikv-client/runtime';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { checkCallOptions, checkLeaseId } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import { compare } from './compare.js';
import type { EtcdKeys } from './etcd-keys.js';
import type { KeyValue } from './key-value.js';
import type { PutOptions, RangeOptions } from './operations.js';
import { operation } from './txn.js';

/** Options of a read of one key or of a typed view. */
export type ReadOptions = Pick<RangeOptions, 'revision' | 'serializable'> & CallOptions;

/** A decoded value with the revisions and lease of its key, as returned by `EtcdPrefix.getEntry`. */
export interface VersionedValue<V> extends Pick<KeyValue, 'createRevision' | 'modRevision' | 'version' | 'lease'> {
  /** The decoded value. */
  readonly value: V;
}

/** The part of `runTransaction` that a view uses. */
type RunTransaction = <T>(
  fn: (txn: {
    get(key: Bytes): Promise<KeyValue | undefined>;
    put(key: Bytes, value: Bytes, options: Pick<PutOptions, 'lease'>): void;
  }) => Promise<T>,
  options: CallOptions,
) => Promise<T>;

/** A typed view of the keys under a prefix, as returned by `EtcdClient.prefix`. */
export class EtcdPrefix<V, K extends string | TupleKey = string> extends PrefixView<V, ReadOptions, K> {
  readonly #keys: EtcdKeys;
  readonly #runTransaction: RunTransaction;

  /** Use `EtcdClient.prefix`. */
  constructor(keys: EtcdKeys, prefix: Uint8Array | TuplePrefix, codec: ViewCodec<V>, runTransaction: RunTransaction) {
    super(pairsOf(keys), prefix, codec, InvalidArgumentError.of);
    this.#keys = keys;
    this.#runTransaction = runTransaction;
  }

  /** Reads the value of a key with its revisions and lease. Resolves to `undefined` if the key does not exist. */
  async getEntry(key: K, options?: ReadOptions): Promise<VersionedValue<V> | undefined> {
    checkCallOptions(options, ['revision', 'serializable']);
    const stored = this.keyOf(key);
    const [kv] = (await this.#keys.range(stored, options)).kvs;
    if (kv === undefined) return undefined;
    const { createRevision, modRevision, version, lease } = kv;
    const value = this.decodeValueAt(key, stored, kv.value) as V;
    // Add the value last, so that `jsonReady` does not modify it.
    return Object.assign(jsonReady({ createRevision, modRevision, version, lease }), { value });
  }

  /** Writes the value of a key. */
  async put(key: K, value: V, options?: Omit<PutOptions, 'previous' | 'ignoreValue'> & CallOptions): Promise<void> {
    await this.#keys.put(this.keyOf(key), this.encodeValue(value), options);
  }

  /**
   * Writes the value of a key only if the key still has this `modRevision`, which is 0 for a key that does not exist.
   * Resolves to whether it was written.
   */
  async putIfUnchanged(
    key: K,
    value: V,
    modRevision: bigint,
    options?: Pick<PutOptions, 'lease' | 'keepLease'> & CallOptions,
  ): Promise<boolean> {
    checkCallOptions(options, ['lease', 'keepLease']);
    const { signal, timeoutMs, ...put } = options ?? {};
    const stored = this.keyOf(key);
    const txn = {
      compare: [compare.modRevision(stored, '=', modRevision)],
      success: [operation.put(stored, this.encodeValue(value), put)],
    };
    return (await this.#keys.txn(txn, { signal, timeoutMs })).succeeded;
  }

  /**
   * Atomically replaces the value of a key with the result of `change`, and resolves to the resulting value. The key
   * keeps its lease unless `lease` is given.
   *
   * `change` receives `undefined` for a key that does not exist, and returns `undefined` to leave the key unchanged. It
   * runs again after each conflict, until the timeout. Errors are those of `runTransaction`.
   */
  async update(
    key: K,
    change: (value: V | undefined) => V | undefined | Promise<V | undefined>,
    options?: Pick<PutOptions, 'lease'> & CallOptions,
  ): Promise<V | undefined> {
    if (typeof change !== 'function') throw InvalidArgumentError.of('change', 'a function', change);
    checkCallOptions(options, ['lease']);
    const { lease, ...limits } = options ?? {};
    if (lease !== undefined) checkLeaseId(lease, 'lease', { allowNone: true });
    const stored = this.keyOf(key);
    return this.#runTransaction(async (txn) => {
      const kv = await txn.get(stored);
      const changed = await change(this.decodeValueAt(key, stored, kv?.value));
      if (changed !== undefined) txn.put(stored, this.encodeValue(changed), { lease: lease ?? kv?.lease });
      // Decode again, because `change` may have modified its argument.
      return this.decodeValueAt(key, stored, (await txn.get(stored))?.value);
    }, limits);
  }

  /** Deletes a key. */
  async delete(key: K, options?: CallOptions): Promise<void> {
    await this.#keys.delete(this.keyOf(key), options);
  }
}

/** The default of etcd's `--max-txn-ops`. */
const readsPerTxn = 128;

function pairsOf(keys: EtcdKeys): PairSource<ReadOptions> {
  return {
    get: async (key, options) => (await keys.range(key, options)).kvs[0]?.value,
    batchGet: (wanted, options) => batchGet(keys, wanted, options),
    scan: async (range, options) => (await keys.range(rangeOf(range), options)).kvs,
    reverseScan: async (range, options) => (await keys.range(rangeOf(range), { ...options, descending: true })).kvs,
    scanIterator: (range, { keyOnly, ...options } = {}) => keys.scan(rangeOf(range), { ...options, keysOnly: keyOnly }),
    reverseScanIterator: (range, { keyOnly, ...options } = {}) =>
      keys.scan(rangeOf(range), { ...options, keysOnly: keyOnly, descending: true }),
  };
}

/** Reads all keys at one revision. */
async function batchGet(
  keys: EtcdKeys,
  wanted: readonly Uint8Array[],
  options: ReadOptions = {},
): Promise<(Uint8Array | undefined)[]> {
  checkCallOptions(options, ['revision', 'serializable']);
  const { serializable, signal, timeoutMs } = options;
  let revision = options.revision ?? 0n;
  const values: (Uint8Array | undefined)[] = [];
  for (let at = 0; at < wanted.length; at += readsPerTxn) {
    const success = wanted.slice(at, at + readsPerTxn).map((key) => operation.range(key, { revision, serializable }));
    const response = await keys.txn({ success }, { signal, timeoutMs });
    if (revision === 0n) revision = response.revision;
    for (const { kvs } of response.results) values.push(kvs[0]?.value);
  }
  return values;
}

function rangeOf({ start, end }: { readonly start: Uint8Array; readonly end: Uint8Array }): KeyOrRange {
  return { start, end: end.length === 0 ? undefined : end };
}
