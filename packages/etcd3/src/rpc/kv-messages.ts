import type { CompareResult, CompareTarget, SortOrder, SortTarget } from './enums.js';

// The fields of all messages are those of etcd's `rpc.proto`. 64-bit numbers in responses are decimal strings.

/** A 64-bit number in a request. */
export type Int64 = string | number;
/** A request, in which every field may be left out. */
export type Optional<Fields> = { [Name in keyof Fields]?: Fields[Name] | undefined };
/** A request without fields. */
export type Empty = Record<never, never>;
/** A response. */
export type WithHeader<Fields = unknown> = { header: IResponseHeader } & Fields;

/** The cluster, member, revision and Raft term of a response. */
export type IResponseHeader = { cluster_id: string; member_id: string; revision: string; raft_term: string };

/** A key with its value, revisions and lease. */
export type IKeyValue = {
  key: Buffer;
  value: Buffer;
  create_revision: string;
  mod_revision: string;
  version: string;
  lease: string;
};

/** A request to read a key or a range. */
export type IRangeRequest = Optional<{
  key: Buffer;
  range_end: Buffer;
  limit: Int64;
  revision: Int64;
  sort_order: SortOrder | keyof typeof SortOrder;
  sort_target: SortTarget | keyof typeof SortTarget;
  serializable: boolean;
  keys_only: boolean;
  count_only: boolean;
  min_mod_revision: Int64;
  max_mod_revision: Int64;
  min_create_revision: Int64;
  max_create_revision: Int64;
}>;

/** The response to `IRangeRequest`. */
export type IRangeResponse = WithHeader<{ kvs: IKeyValue[]; more: boolean; count: string }>;

/** A request to write a key. */
export type IPutRequest = Optional<{
  key: Buffer;
  value: Buffer;
  lease: Int64;
  prev_kv: boolean;
  ignore_value: boolean;
  ignore_lease: boolean;
}>;

/** The response to `IPutRequest`. */
export type IPutResponse = WithHeader<{ prev_kv: IKeyValue }>;

/** A request to delete a key or a range. */
export type IDeleteRangeRequest = Optional<{ key: Buffer; range_end: Buffer; prev_kv: boolean }>;

/** The response to `IDeleteRangeRequest`. */
export type IDeleteRangeResponse = WithHeader<{ deleted: string; prev_kvs: IKeyValue[] }>;

/** A condition of a transaction. `target` selects the field that holds the operand. */
export type ICompare = Optional<{
  key: Buffer;
  range_end: Buffer;
  result: CompareResult | keyof typeof CompareResult;
  target: CompareTarget | keyof typeof CompareTarget;
  version: Int64;
  create_revision: Int64;
  mod_revision: Int64;
  value: Buffer;
  lease: Int64;
}>;

/** An operation of a transaction. Set one field. */
export type IRequestOp = Optional<{
  request_range: IRangeRequest;
  request_put: IPutRequest;
  request_delete_range: IDeleteRangeRequest;
  request_txn: ITxnRequest;
}>;

/** The result of an operation of a transaction. Only the field for its type exists. */
export type IResponseOp = {
  response_range: IRangeResponse;
  response_put: IPutResponse;
  response_delete_range: IDeleteRangeResponse;
  response_txn: ITxnResponse;
};

/** A request to run a transaction. */
export type ITxnRequest = Optional<{ compare: ICompare[]; success: IRequestOp[]; failure: IRequestOp[] }>;

/** The response to `ITxnRequest`. */
export type ITxnResponse = WithHeader<{ succeeded: boolean; responses: IResponseOp[] }>;

/** A request to discard the history before a revision. */
export type ICompactionRequest = Optional<{ revision: Int64; physical: boolean }>;

/** The response to `ICompactionRequest`. */
export type ICompactionResponse = WithHeader;
