import { PrefixView } from '@tikv-client/codec';
import type { PairSource, TupleKey, TuplePrefix, ViewCodec } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';
import { checkCallOptions } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import type { EtcdKeys } from './etcd-keys.js';
import type { PutOptions, RangeOptions } from './operations.js';
import { operation } from './txn.js';

/** Options of a read of one key or of a typed view. */
export type ReadOptions = Pick<RangeOptions, 'revision' | 'serializable'> & CallOptions;

/** A typed view of the keys under a prefix, as returned by `EtcdClient.prefix`. */
export class EtcdPrefix<V, K extends string | TupleKey = string> extends PrefixView<V, ReadOptions, K> {
  readonly #keys: EtcdKeys;

  /** Use `EtcdClient.prefix`. */
  constructor(keys: EtcdKeys, prefix: Uint8Array | TuplePrefix, codec: ViewCodec<V>) {
    super(pairsOf(keys), prefix, codec, InvalidArgumentError.of);
    this.#keys = keys;
  }

  /** Writes the value of a key. */
  async put(key: K, value: V, options?: Omit<PutOptions, 'previous' | 'ignoreValue'> & CallOptions): Promise<void> {
    await this.#keys.put(this.keyOf(key), this.encodeValue(value), options);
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
