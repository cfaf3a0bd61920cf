import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { StoredRange } from '../mvcc/stored-range.js';

// Responses whose key-values are still encoded as stored, so that large results need no decoding and re-encoding.
// Headers hold only the revision. The serving member completes the outermost one.

/** A `DeleteRangeResponse`. */
export interface StoredDeletion {
  header: etcdserverpb.ResponseHeader;
  readonly deleted: number;
  /** The previous key-values, if they were requested. */
  readonly records: readonly Uint8Array[];
}

/** A `TxnResponse`. */
export interface StoredTxn {
  header: etcdserverpb.ResponseHeader;
  readonly succeeded: boolean;
  readonly responses: readonly StoredResponse[];
}

/** A `ResponseOp`. */
export type StoredResponse =
  | { readonly kind: 'range'; readonly response: StoredRange }
  | { readonly kind: 'put'; readonly response: etcdserverpb.PutResponse }
  | { readonly kind: 'deleteRange'; readonly response: StoredDeletion }
  | { readonly kind: 'txn'; readonly response: StoredTxn };
