import type { etcdserverpb as pb, mvccpb } from '@tikv-client/etcd-proto';
import { CompareResult, CompareTarget, SortOrder, SortTarget } from './enums.js';
import { bytes, enumValue, int64, ownBuffer } from './fields.js';
import type * as kv from './kv-messages.js';

// Conversions between `etcd3`'s messages of the KV service and `etcd-proto`'s. They name each field, because they run
// for every get and put.

/** An absent message is `null` in `etcd3`, although its declarations do not show that. */
export const absent = null as never;

export function fromHeader(header: pb.ResponseHeader | undefined): kv.IResponseHeader {
  if (header === undefined) return absent;
  return {
    cluster_id: String(header.clusterId),
    member_id: String(header.memberId),
    revision: String(header.revision),
    raft_term: String(header.raftTerm),
  };
}

/** `prefixLength` bytes are removed from the start of the key. */
export function fromKeyValue(pair: mvccpb.KeyValue | undefined, prefixLength = 0): kv.IKeyValue {
  if (pair === undefined) return absent;
  return {
    key: ownBuffer(prefixLength === 0 ? pair.key : pair.key.subarray(prefixLength)),
    create_revision: String(pair.createRevision),
    mod_revision: String(pair.modRevision),
    version: String(pair.version),
    value: ownBuffer(pair.value),
    lease: String(pair.lease),
  };
}

export function toRangeRequest(request: kv.IRangeRequest): pb.RangeRequest {
  return {
    key: bytes(request.key, 'key'),
    rangeEnd: bytes(request.range_end, 'range_end'),
    limit: int64(request.limit, 'limit'),
    revision: int64(request.revision, 'revision'),
    sortOrder: enumValue(SortOrder, request.sort_order, 'sort_order'),
    sortTarget: enumValue(SortTarget, request.sort_target, 'sort_target'),
    serializable: Boolean(request.serializable),
    keysOnly: Boolean(request.keys_only),
    countOnly: Boolean(request.count_only),
    minModRevision: int64(request.min_mod_revision, 'min_mod_revision'),
    maxModRevision: int64(request.max_mod_revision, 'max_mod_revision'),
    minCreateRevision: int64(request.min_create_revision, 'min_create_revision'),
    maxCreateRevision: int64(request.max_create_revision, 'max_create_revision'),
  };
}

export function fromRangeResponse({ header, kvs, more, count }: pb.RangeResponse): kv.IRangeResponse {
  return { kvs: kvs.map((pair) => fromKeyValue(pair)), header: fromHeader(header), more, count: String(count) };
}

export function toPutRequest(request: kv.IPutRequest): pb.PutRequest {
  return {
    key: bytes(request.key, 'key'),
    value: bytes(request.value, 'value'),
    lease: int64(request.lease, 'lease'),
    prevKv: Boolean(request.prev_kv),
    ignoreValue: Boolean(request.ignore_value),
    ignoreLease: Boolean(request.ignore_lease),
  };
}

export function fromPutResponse({ header, prevKv }: pb.PutResponse): kv.IPutResponse {
  return { header: fromHeader(header), prev_kv: fromKeyValue(prevKv) };
}

export function toDeleteRequest(request: kv.IDeleteRangeRequest): pb.DeleteRangeRequest {
  return {
    key: bytes(request.key, 'key'),
    rangeEnd: bytes(request.range_end, 'range_end'),
    prevKv: Boolean(request.prev_kv),
  };
}

export function fromDeleteResponse({ header, deleted, prevKvs }: pb.DeleteRangeResponse): kv.IDeleteRangeResponse {
  return { prev_kvs: prevKvs.map((pair) => fromKeyValue(pair)), header: fromHeader(header), deleted: String(deleted) };
}

export function toTxnRequest({ compare, success, failure }: kv.ITxnRequest): pb.TxnRequest {
  return {
    compare: compare?.map(toCompare) ?? [],
    success: success?.map(toOperation) ?? [],
    failure: failure?.map(toOperation) ?? [],
  };
}

export function fromTxnResponse({ header, succeeded, responses }: pb.TxnResponse): kv.ITxnResponse {
  return { responses: responses.map(fromOperation) as kv.IResponseOp[], header: fromHeader(header), succeeded };
}

/** Returns whether either branch of a transaction can write. */
export function writes({ success, failure }: pb.TxnRequest): boolean {
  return [...success, ...failure].some(({ request }) =>
    request?.$case === 'requestTxn' ? writes(request.requestTxn) : request?.$case !== 'requestRange',
  );
}

function toCompare(compare: kv.ICompare): pb.Compare {
  const target = enumValue(CompareTarget, compare.target, 'target');
  return {
    result: enumValue(CompareResult, compare.result, 'result'),
    target,
    key: bytes(compare.key, 'key'),
    rangeEnd: bytes(compare.range_end, 'range_end'),
    targetUnion: toOperand(compare, target),
  };
}

function toOperand(compare: kv.ICompare, target: CompareTarget): pb.Compare['targetUnion'] {
  switch (target) {
    case CompareTarget.Version:
      return { $case: 'version', version: int64(compare.version, 'version') };
    case CompareTarget.Create:
      return { $case: 'createRevision', createRevision: int64(compare.create_revision, 'create_revision') };
    case CompareTarget.Mod:
      return { $case: 'modRevision', modRevision: int64(compare.mod_revision, 'mod_revision') };
    case CompareTarget.Value:
      return { $case: 'value', value: bytes(compare.value, 'value') };
    case CompareTarget.Lease:
      return { $case: 'lease', lease: int64(compare.lease, 'lease') };
  }
}

function toOperation(operation: kv.IRequestOp): pb.RequestOp {
  const { request_range: range, request_put: put, request_delete_range: deletion, request_txn: txn } = operation;
  if (range) return { request: { $case: 'requestRange', requestRange: toRangeRequest(range) } };
  if (put) return { request: { $case: 'requestPut', requestPut: toPutRequest(put) } };
  if (deletion) return { request: { $case: 'requestDeleteRange', requestDeleteRange: toDeleteRequest(deletion) } };
  return { request: txn ? { $case: 'requestTxn', requestTxn: toTxnRequest(txn) } : undefined };
}

function fromOperation({ response }: pb.ResponseOp): Partial<kv.IResponseOp> & { response?: keyof kv.IResponseOp } {
  switch (response?.$case) {
    case 'responseRange':
      return { response_range: fromRangeResponse(response.responseRange), response: 'response_range' };
    case 'responsePut':
      return { response_put: fromPutResponse(response.responsePut), response: 'response_put' };
    case 'responseDeleteRange':
      return {
        response_delete_range: fromDeleteResponse(response.responseDeleteRange),
        response: 'response_delete_range',
      };
    case 'responseTxn':
      return { response_txn: fromTxnResponse(response.responseTxn), response: 'response_txn' };
    case undefined:
      return {};
  }
}
