import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { InvalidArgumentError } from '@tikv-client/errors';
import { jsonReady } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { checkOptions } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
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
import { deleteResult, putResult, rangeResult, revisionOf } from './results.js';

/** An operation of a transaction, created with `operation`. `Result` is the type of its result. */
export interface Operation<Result = unknown> {
  /** The operation as a protobuf message. */
  readonly wire: etcdserverpb.RequestOp;
  /** Whether the operation modifies keys. */
  readonly writes: boolean;
  /** Converts the operation's protobuf response to its result. */
  read(answer: etcdserverpb.ResponseOp, revision: bigint): Result;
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
  range(range: KeyOrRange, options?: RangeOptions): Operation<RangeResult> {
    checkOptions(options, rangeOptionNames);
    return {
      wire: { request: { $case: 'requestRange', requestRange: rangeRequest(range, options) } },
      writes: false,
      read: ({ response }, revision) => rangeResult(part(response, 'responseRange').responseRange, revision),
    };
  },
  /** Writes a key. */
  put(key: Bytes, value: Bytes, options?: PutOptions): Operation<PutResult> {
    checkOptions(options, putOptionNames);
    return {
      wire: { request: { $case: 'requestPut', requestPut: putRequest(key, value, options) } },
      writes: true,
      read: ({ response }, revision) => putResult(part(response, 'responsePut').responsePut, revision),
    };
  },
  /** Deletes a key or range. */
  delete(range: KeyOrRange, options?: DeleteOptions): Operation<DeleteResult> {
    checkOptions(options, deleteOptionNames);
    return {
      wire: { request: { $case: 'requestDeleteRange', requestDeleteRange: deleteRequest(range, options) } },
      writes: true,
      read: ({ response }, revision) => {
        return deleteResult(part(response, 'responseDeleteRange').responseDeleteRange, revision);
      },
    };
  },
  /** Runs a nested transaction. */
  txn<const Success extends Operations = [], const Failure extends Operations = []>(
    txn: Txn<Success, Failure>,
  ): Operation<TxnResult<Success, Failure>> {
    const { request, writes } = txnRequest(txn);
    return {
      wire: { request: { $case: 'requestTxn', requestTxn: request } },
      writes,
      read: ({ response }, revision) => txnResult(txn, part(response, 'responseTxn').responseTxn, revision),
    };
  },
} as const;

export function txnRequest(txn: Txn): { request: etcdserverpb.TxnRequest; writes: boolean } {
  checkOptions(txn, ['compare', 'success', 'failure'], 'txn');
  const conditions = listOf<Condition>(txn.compare, 'compare');
  const [success, failure] = [listOf<Operation>(txn.success, 'success'), listOf<Operation>(txn.failure, 'failure')];
  return {
    request: {
      compare: conditions.map(({ wire }) => wire),
      success: success.map(({ wire }) => wire),
      failure: failure.map(({ wire }) => wire),
    },
    writes: [...success, ...failure].some(({ writes }) => writes),
  };
}

export function txnResult<Success extends Operations, Failure extends Operations>(
  txn: Txn<Success, Failure>,
  response: etcdserverpb.TxnResponse,
  revision = revisionOf(response),
): TxnResult<Success, Failure> {
  const { succeeded, responses } = response;
  const steps: Operations = (succeeded ? txn.success : txn.failure) ?? [];
  const results = steps.map((step, i) => step.read(responses[i] ?? { response: undefined }, revision));
  return jsonReady({ succeeded, revision, results }) as unknown as TxnResult<Success, Failure>;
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

function part<Case extends OpResponse['$case']>(
  response: OpResponse | undefined,
  $case: Case,
): Extract<OpResponse, { $case: Case }> {
  if (response?.$case === $case) return response as Extract<OpResponse, { $case: Case }>;
  throw new TypeError(`expected ${$case} in the response, got ${response?.$case ?? 'nothing'}`);
}
