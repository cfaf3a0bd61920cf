import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { Bytes } from '../arguments/bytes.js';
import { checkOptions } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import { headerOf, withHeader } from '../call/response-header.js';
import type { ResponseHeader, WithHeader } from '../call/response-header.js';
import type { Condition } from './compare.js';
import {
  deleteOptionNames,
  deleteRequest,
  putOptionNames,
  putRequest,
  rangeOptionNames,
  rangeRequest,
} from './operations.js';
import type { DeleteOptions, DeleteResult, PutOptions, PutResult, RangeOptions, RangeResult } from './operations.js';
import { deleteResult, putResult, rangeResult } from './results.js';

/** An operation of a transaction, created with `operation`. `Result` is the type of its result. */
export interface Operation<Result = unknown> {
  /** The operation as a protobuf message. */
  readonly wire: etcdserverpb.RequestOp;
  /** Whether the operation modifies keys. */
  readonly writes: boolean;
  /** Whether the operation deletes a range whose `end` is present but `undefined`. */
  readonly hasUndefinedEnd?: boolean | undefined;
  /** Converts the operation's protobuf response to its result. `revision` and `header` are the transaction's. */
  read(answer: etcdserverpb.ResponseOp, revision: bigint, header?: ResponseHeader): Result;
}

type Operations = readonly Operation[];
type ResultsOf<Ops extends Operations> = { -readonly [I in keyof Ops]: Ops[I] extends Operation<infer R> ? R : never };

/** An atomic transaction. All of its operations take effect at one revision. */
export interface Txn<Success extends Operations = Operations, Failure extends Operations = Operations> {
  /** The conditions that select the branch. */
  readonly compare?: readonly Condition[] | undefined;
  /** The operations to run if all conditions hold. */
  readonly success?: Success | undefined;
  /** The operations to run otherwise. */
  readonly failure?: Failure | undefined;
}

/** The result of a transaction. `results` has one entry for each operation of the branch that ran, in order. */
export type TxnResult<Success extends Operations, Failure extends Operations> =
  | { readonly succeeded: true; readonly revision: bigint; readonly results: ResultsOf<Success> }
  | { readonly succeeded: false; readonly revision: bigint; readonly results: ResultsOf<Failure> };

/** The builders of transaction operations. */
export const operation = {
  /** Reads a key or range. */
  range(range: KeyOrRange, options?: RangeOptions): Operation<WithHeader<RangeResult>> {
    checkOptions(options, rangeOptionNames);
    return {
      wire: { request: { $case: 'requestRange', requestRange: rangeRequest(range, options) } },
      writes: false,
      read: reader('responseRange', ({ responseRange }, header) => rangeResult(responseRange, header)),
    };
  },
  /** Writes a key. */
  put(key: Bytes, value: Bytes, options?: PutOptions): Operation<WithHeader<PutResult>> {
    checkOptions(options, putOptionNames);
    return {
      wire: { request: { $case: 'requestPut', requestPut: putRequest(key, value, options) } },
      writes: true,
      read: reader('responsePut', ({ responsePut }, header) => putResult(responsePut, header)),
    };
  },
  /** Deletes a key or range. */
  delete(range: KeyOrRange, options?: DeleteOptions): Operation<WithHeader<DeleteResult>> {
    checkOptions(options, deleteOptionNames);
    return {
      wire: { request: { $case: 'requestDeleteRange', requestDeleteRange: deleteRequest(range, options) } },
      writes: true,
      ...(typeof range === 'object' && 'end' in range && range.end === undefined && { hasUndefinedEnd: true }),
      read: reader('responseDeleteRange', ({ responseDeleteRange }, header) =>
        deleteResult(responseDeleteRange, header),
      ),
    };
  },
  /** Runs a nested transaction. */
  txn<const Success extends Operations = [], const Failure extends Operations = []>(
    txn: Txn<Success, Failure>,
  ): Operation<WithHeader<TxnResult<Success, Failure>>> {
    const { request, writes, hasUndefinedEnd } = txnRequest(txn);
    return {
      wire: { request: { $case: 'requestTxn', requestTxn: request } },
      writes,
      ...(hasUndefinedEnd && { hasUndefinedEnd }),
      read: reader('responseTxn', ({ responseTxn }, header) => txnResult(txn, responseTxn, header)),
    };
  },
} as const;

export function txnRequest(txn: Txn): { request: etcdserverpb.TxnRequest; writes: boolean; hasUndefinedEnd: boolean } {
  checkOptions(txn, ['compare', 'success', 'failure'], 'txn');
  const conditions = listOf<Condition>(txn.compare, 'compare');
  const [success, failure] = [listOf<Operation>(txn.success, 'success'), listOf<Operation>(txn.failure, 'failure')];
  const operations = [...success, ...failure];
  return {
    request: {
      compare: conditions.map(({ wire }) => wire),
      success: success.map(({ wire }) => wire),
      failure: failure.map(({ wire }) => wire),
    },
    writes: operations.some(({ writes }) => writes),
    hasUndefinedEnd: operations.some(({ hasUndefinedEnd }) => hasUndefinedEnd === true),
  };
}

export function txnResult<Success extends Operations, Failure extends Operations>(
  txn: Txn<Success, Failure>,
  response: etcdserverpb.TxnResponse,
  header = headerOf(response),
): WithHeader<TxnResult<Success, Failure>> {
  const { succeeded, responses } = response;
  const { revision } = header;
  const steps: Operations = (succeeded ? txn.success : txn.failure) ?? [];
  const results = steps.map((step, i) => step.read(responses[i] ?? { response: undefined }, revision, header));
  return withHeader({ succeeded, revision, results }, header) as unknown as WithHeader<TxnResult<Success, Failure>>;
}

/** Checks that each item was built by `compare` or `operation`. The error names the index of an invalid item. */
function listOf<T extends { readonly wire: unknown }>(list: unknown, field: string): readonly T[] {
  if (list === undefined) return [];
  if (!Array.isArray(list)) throw InvalidArgumentError.of(`txn.${field}`, 'an array', list);
  for (const [i, item] of list.entries()) {
    if (typeof item === 'object' && item !== null && 'wire' in item) continue;
    const maker = field === 'compare' ? 'compare' : 'operation';
    throw InvalidArgumentError.of(`txn.${field}[${i}]`, `a value returned by a function of \`${maker}\``, item);
  }
  return list as readonly T[];
}

type OpResponse = Exclude<etcdserverpb.ResponseOp['response'], undefined>;

/** Returns the `read` function of an operation whose response must be of the kind `$case`. */
function reader<Case extends OpResponse['$case'], Result>(
  $case: Case,
  convert: (response: Extract<OpResponse, { $case: Case }>, header: ResponseHeader) => Result,
): Operation<Result>['read'] {
  return ({ response }, revision, header = { clusterId: 0n, memberId: 0n, revision, raftTerm: 0n }) => {
    if (response?.$case === $case) return convert(response as Extract<OpResponse, { $case: Case }>, header);
    throw new TypeError(`expected ${$case} in the response, got ${response?.$case ?? 'nothing'}`);
  };
}
