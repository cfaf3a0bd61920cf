import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { headerOf, withHeader } from '../call/response-header.js';
import type { WithHeader } from '../call/response-header.js';
import { KeyValue, keyValueOf } from './key-value.js';
import type { DeleteResult, PutResult, RangeResult } from './operations.js';

export function rangeResult(
  response: etcdserverpb.RangeResponse,
  header = headerOf(response),
): WithHeader<RangeResult> {
  const kvs = response.kvs.map((kv) => new KeyValue(kv));
  return withHeader({ kvs, count: response.count, more: response.more, revision: header.revision }, header);
}

export function putResult(response: etcdserverpb.PutResponse, header = headerOf(response)): WithHeader<PutResult> {
  return withHeader({ revision: header.revision, previous: keyValueOf(response.prevKv) }, header);
}

export function deleteResult(
  response: etcdserverpb.DeleteRangeResponse,
  header = headerOf(response),
): WithHeader<DeleteResult> {
  const previous = response.prevKvs.map((kv) => new KeyValue(kv));
  return withHeader({ revision: header.revision, deleted: response.deleted, previous }, header);
}

/** Returns the store's revision at the time of a response. */
export function revisionOf({ header }: { readonly header: etcdserverpb.ResponseHeader | undefined }): bigint {
  return header?.revision ?? 0n;
}
