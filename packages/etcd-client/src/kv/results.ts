import { jsonReady } from '@tikv-client/runtime';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { KeyValue, keyValueOf } from './key-value.js';
import type { DeleteResult, PutResult, RangeResult } from './operations.js';

export function rangeResult(response: etcdserverpb.RangeResponse, revision = revisionOf(response)): RangeResult {
  const kvs = response.kvs.map((kv) => new KeyValue(kv));
  return jsonReady({ kvs, count: response.count, more: response.more, revision });
}

export function putResult(response: etcdserverpb.PutResponse, revision = revisionOf(response)): PutResult {
  return jsonReady({ revision, previous: keyValueOf(response.prevKv) });
}

export function deleteResult(
  response: etcdserverpb.DeleteRangeResponse,
  revision = revisionOf(response),
): DeleteResult {
  const previous = response.prevKvs.map((kv) => new KeyValue(kv));
  return jsonReady({ revision, deleted: response.deleted, previous });
}

/** Returns the store's revision at the time of a response. */
export function revisionOf({ header }: { readonly header: etcdserverpb.ResponseHeader | undefined }): bigint {
  return header?.revision ?? 0n;
}
