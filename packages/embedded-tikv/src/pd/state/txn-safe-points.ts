import type { MetaKv } from './meta-kv.js';
import { PdStateError } from './pd-error.js';

const unifiedKey = '/tidb/store/gcworker/saved_safe_point';

/**
 * The txn safe points, kept as decimal text in PD's etcd under the keys that TiDB's GC worker uses. Clients and GC
 * workers that predate PD's GC states read and write those keys directly, and must see the same value as callers of the
 * GC state RPCs.
 */
export class TxnSafePoints {
  readonly #meta: MetaKv;

  constructor(meta: MetaKv) {
    this.#meta = meta;
  }

  /**
   * The txn safe point of a keyspace, or of the cluster-wide GC if `keyspaceId` is undefined. 0 if it was never set.
   */
  get(keyspaceId: number | undefined): bigint {
    const key = keyOf(keyspaceId);
    const text = Buffer.from(this.#meta.range(key, new Uint8Array(0)).kvs[0]?.value ?? new Uint8Array(0)).toString();
    if (!/^[0-9]*$/.test(text)) {
      throw new PdStateError('', `${key.toString()}: ${JSON.stringify(text)} is not a timestamp`);
    }
    return BigInt(text);
  }

  set(keyspaceId: number | undefined, ts: bigint): void {
    this.#meta.put(keyOf(keyspaceId), Buffer.from(ts.toString()));
  }
}

function keyOf(keyspaceId: number | undefined): Buffer {
  return Buffer.from(keyspaceId === undefined ? unifiedKey : `/keyspaces/tidb/${keyspaceId}${unifiedKey}`);
}
