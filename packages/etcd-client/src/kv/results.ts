import { jsonReady } from '@tikv-client/runtime';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { KeyValue, keyValueOf } from './key-value.js';
import type { DeleteResult, PutResult, RangeResult } from './operations.js';

export function rangeResult(answer: etcdserverpb.RangeResponse, revision = revisionOf(answer)): RangeResult {
  const kvs = answer.kvs.map((kv) => new KeyValue(kv));
  return jsonReady({ kvs, count: answer.count, more: answer.more, revision });
}

export function putResult(answer: etcdserverpb.PutResponse, revision = revisionOf(answer)): PutResult {
  return jsonReady({ revision, previous: keyValueOf(answer.prevKv) });
}

export function deleteResult(answer: etcdserverpb.DeleteRangeResponse, revision = revisionOf(answer)): DeleteResult {
  const previous = answer.prevKvs.map((kv) => new KeyValue(kv));
  return jsonReady({ revision, deleted: answer.deleted, previous });
}

/** Returns the store's revision at the time of a response. */
export function revisionOf({ header }: { readonly header: etcdserverpb.ResponseHeader | undefined }): bigint {
  return header?.revision ?? 0n;
}
